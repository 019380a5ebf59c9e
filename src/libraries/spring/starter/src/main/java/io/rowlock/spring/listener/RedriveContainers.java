package io.rowlock.spring.listener;

import io.rowlock.positions.RedriveTopics;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ConsumerSeekAware;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Gives a listener a second container for its group's {@link RedriveTopics topic}, once a redrive has created that. The container starts,
 * pauses and stops with the listener's own. Thread-safe.
 */
final class RedriveContainers implements AutoCloseable {

    private static final Log LOG = LogFactory.getLog(RedriveContainers.class);
    private static final long REQUEST_TIMEOUT_SECONDS = 5;

    private final AdminClients admins;
    private final ScheduledExecutorService checks;
    private final List<Follower> followers = new CopyOnWriteArrayList<>();

    RedriveContainers(AdminClients admins) {
        this.admins = admins;
        CustomizableThreadFactory threads = new CustomizableThreadFactory("rowlock-redrive-watch-");
        threads.setDaemon(true);
        checks = Executors.newSingleThreadScheduledExecutor(threads);
    }

    /**
     * Does nothing for a listener that could mistake a copy: one with several topics sees the redrive topic as the record's, and one that
     * seeks would do so there too.
     *
     * @param settings those of the container's consumers
     * @param factory creates a container from the endpoint's current state
     */
    void follow(
            KafkaListenerEndpoint endpoint,
            MessageListenerContainer main,
            Map<String, Object> settings,
            Supplier<MessageListenerContainer> factory) {
        Object group = settings.get(ConsumerConfig.GROUP_ID_CONFIG);
        String groupId = main.getGroupId() != null || group == null ? main.getGroupId() : group.toString();
        if (endpoint instanceof MethodKafkaListenerEndpoint<?, ?> method
                && !(method.getBean() instanceof ConsumerSeekAware)
                && topicsOf(endpoint).size() == 1
                && groupId != null) {
            Follower follower = new Follower(
                    method,
                    main,
                    RedriveTopics.name(groupId, topicsOf(endpoint).iterator().next()),
                    settings,
                    factory);
            followers.add(follower);
            long millis = RedriveTopics.CHECK_INTERVAL.toMillis();
            var unused = checks.scheduleWithFixedDelay(follower::check, millis, millis, TimeUnit.MILLISECONDS);
        }
    }

    private static Collection<String> topicsOf(KafkaListenerEndpoint endpoint) {
        return Objects.requireNonNullElse(endpoint.getTopics(), List.of());
    }

    /** Waits for the records in process. A container starts again if its listener is still running at the next check. */
    void stop() {
        followers.forEach(Follower::stop);
    }

    @Override
    public void close() {
        checks.shutdownNow();
        stop();
    }

    private final class Follower {

        private final MethodKafkaListenerEndpoint<?, ?> endpoint;
        private final MessageListenerContainer main;
        private final String topic;
        private final Map<String, Object> settings;
        private final Supplier<MessageListenerContainer> factory;
        private volatile @Nullable MessageListenerContainer container;

        /** Confined to the thread of the checks. */
        private long pausedUntilNanos = System.nanoTime();

        Follower(
                MethodKafkaListenerEndpoint<?, ?> endpoint,
                MessageListenerContainer main,
                String topic,
                Map<String, Object> settings,
                Supplier<MessageListenerContainer> factory) {
            this.endpoint = endpoint;
            this.main = main;
            this.topic = topic;
            this.settings = settings;
            this.factory = factory;
        }

        void check() {
            try {
                if (container == null && main.isRunning() && System.nanoTime() - pausedUntilNanos >= 0 && exists()) {
                    LOG.info("Group " + main.getGroupId() + " also reads its redriven dead letters in " + topic);
                    container = create();
                }
                followMain();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException e) {
                // Most services of a secured cluster have no right on their redrive topics. A redrive reports that.
                LOG.debug("Cannot describe " + topic, e);
                pause();
            } catch (RuntimeException e) {
                LOG.warn("Group " + main.getGroupId() + " failed to start reading " + topic, e);
                pause();
            }
        }

        private void pause() {
            pausedUntilNanos = System.nanoTime() + RedriveTopics.FAILURE_PAUSE.toNanos();
        }

        private boolean exists() throws InterruptedException, ExecutionException, TimeoutException {
            try {
                admins.of(settings)
                        .describeTopics(List.of(topic))
                        .allTopicNames()
                        .get(REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
                return true;
            } catch (ExecutionException e) {
                if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                    return false;
                }
                throw e;
            }
        }

        private MessageListenerContainer create() {
            String[] own = topicsOf(endpoint).toArray(String[]::new);
            MessageListenerContainer created;
            endpoint.setTopics(topic);
            try {
                created = factory.get();
            } finally {
                endpoint.setTopics(own);
            }
            // The two containers share the endpoint's properties.
            Properties before = created.getContainerProperties().getKafkaConsumerProperties();
            Properties properties = new Properties();
            before.stringPropertyNames().forEach(name -> properties.setProperty(name, before.getProperty(name)));
            properties.putAll(before);
            properties.setProperty(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
            properties.setProperty(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, "1");
            for (String id : List.of(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, ConsumerConfig.CLIENT_ID_CONFIG)) {
                if (settings.containsKey(id)) {
                    properties.setProperty(id, settings.get(id) + "-" + topic);
                }
            }
            created.getContainerProperties().setKafkaConsumerProperties(properties);
            if (created instanceof ConcurrentMessageListenerContainer<?, ?> concurrent) {
                concurrent.setConcurrency(1);
            }
            if (created instanceof AbstractMessageListenerContainer<?, ?> named) {
                named.setBeanName(Objects.requireNonNullElse(main.getListenerId(), "listener") + "-redrive");
            }
            return created;
        }

        private synchronized void followMain() {
            MessageListenerContainer own = container;
            if (own == null) {
                return;
            } else if (!main.isRunning()) {
                stop();
            } else if (!own.isRunning() && System.nanoTime() - pausedUntilNanos >= 0) {
                own.start();
                // A container stops itself if it lacks a right.
                pause();
            }
            if (main.isPauseRequested()) {
                own.pause();
            } else if (own.isPauseRequested()) {
                own.resume();
            }
        }

        synchronized void stop() {
            MessageListenerContainer own = container;
            if (own != null && own.isRunning()) {
                own.stop();
            }
        }
    }
}
