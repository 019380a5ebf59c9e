package io.rowlock.connector.redrive;

import io.rowlock.client.Admin;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.ResolvedConfig;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.incoming.Inbound;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.observability.ChannelHealth;
import io.rowlock.connector.support.Timers;
import io.rowlock.positions.RedriveTopics;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Adds the records of a group's {@link RedriveTopics} to a channel. Such a topic exists only after the first redrive. From then on, a second
 * channel of the same kind reads it. A failure of that one does not affect the health of the first. Thread-safe.
 */
public final class RedrivenChannel implements Inbound {

    private static final System.Logger LOG = System.getLogger(RedrivenChannel.class.getName());

    private final Vertx vertx;
    private final Inbound main;
    private final ResolvedConfig resolved;
    private final ConnectorAttributesIncomingConfiguration config;
    private final String group;
    private final Function<ResolvedConfig, Inbound> factory;

    /** A server finds its configuration and resources by it, and the threads that start the readers have another one. */
    private final ClassLoader application = Thread.currentThread().getContextClassLoader();

    // These are guarded by this.
    private final Map<String, Inbound> readers = new HashMap<>();
    private @Nullable Future<?> nextCheck;
    private boolean isClosed;

    /** @param factory creates a channel like {@code main} with other settings */
    public RedrivenChannel(
            Vertx vertx, Inbound main, ResolvedConfig resolved, Function<ResolvedConfig, Inbound> factory) {
        this.vertx = vertx;
        this.main = main;
        this.resolved = resolved;
        this.config = new ConnectorAttributesIncomingConfiguration(resolved.config());
        this.group = ChannelGroup.of(config, resolved.attributes()).orElseThrow();
        this.factory = factory;
    }

    @Override
    public Multi<? extends Message<?>> messages() {
        Multi<? extends Message<?>> own = main.messages();
        return Multi.createFrom().safePublisher((Flow.Publisher<Message<?>>) subscriber -> {
            SideMerge<Message<?>> merge = new SideMerge<>(subscriber);
            own.subscribe(merge);
            checkAfter(RedriveTopics.CHECK_INTERVAL, merge);
        });
    }

    private synchronized void checkAfter(Duration pause, SideMerge<Message<?>> merge) {
        if (!isClosed && !main.health().hasFailed()) {
            nextCheck = Timers.SCHEDULER.schedule(() -> check(merge), pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void check(SideMerge<Message<?>> merge) {
        List<Inbound> failed = removeReaders(main.health().hasFailed());
        if (!failed.isEmpty()) {
            closeAll(failed)
                    .subscribe()
                    .with(done -> checkAfter(RedriveTopics.FAILURE_PAUSE, merge), failure -> pause(failure, merge));
            return;
        }
        existingTopics()
                .call(topics -> readAll(topics, merge))
                .subscribe()
                .with(topics -> checkAfter(RedriveTopics.CHECK_INTERVAL, merge), failure -> pause(failure, merge));
    }

    /** Most services of a secured cluster have no right on their redrive topics. A redrive reports that, so this is no warning. */
    private void pause(Throwable failure, SideMerge<Message<?>> merge) {
        LOG.log(Level.DEBUG, "Channel " + config.getChannel() + " cannot read its redrive topics", failure);
        checkAfter(RedriveTopics.FAILURE_PAUSE, merge);
    }

    private Uni<Set<String>> existingTopics() {
        List<String> names = TopicSelection.names(config);
        if (!config.getPattern()) {
            return admin().describeTopics(names.stream()
                            .map(topic -> RedriveTopics.name(group, topic))
                            .toList())
                    .map(Map::keySet);
        }
        return admin().topics()
                .map(all -> all.stream()
                        .filter(Pattern.compile(names.get(0)).asMatchPredicate())
                        .map(topic -> RedriveTopics.name(group, topic))
                        .filter(all::contains)
                        .collect(Collectors.toSet()));
    }

    /** Creating a channel may block. */
    private synchronized Uni<?> readAll(Set<String> topics, SideMerge<Message<?>> merge) {
        if (isClosed || readers.keySet().containsAll(topics)) {
            return Uni.createFrom().voidItem();
        }
        return Uni.createFrom()
                .completionStage(vertx.executeBlocking(
                                () -> {
                                    topics.forEach(topic -> read(topic, merge));
                                    return topics;
                                },
                                false)
                        .toCompletionStage());
    }

    private synchronized void read(String topic, SideMerge<Message<?>> merge) {
        if (isClosed || readers.containsKey(topic)) {
            return;
        }
        LOG.log(Level.INFO, "Channel {0} also reads its redriven dead letters in {1}", config.getChannel(), topic);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(application);
        try {
            Inbound reader = factory.apply(RedriveSettings.forTopic(resolved, topic));
            readers.put(topic, reader);
            reader.messages()
                    .onItem()
                    .transformToUniAndConcatenate(message -> Uni.createFrom().completionStage(merge.insert(message)))
                    .subscribe()
                    .with(inserted -> {}, reader.health()::markFailed);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Channel " + config.getChannel() + " failed to start reading " + topic, e);
            throw e;
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Removes the readers that have failed, or all. */
    private synchronized List<Inbound> removeReaders(boolean all) {
        List<Inbound> removed = new ArrayList<>(readers.values());
        removed.removeIf(reader -> !all && !reader.health().hasFailed());
        readers.values().removeAll(removed);
        return removed;
    }

    private static Uni<Void> closeAll(List<Inbound> channels) {
        return Uni.join()
                .all(channels.stream().map(Inbound::close).toList())
                .andCollectFailures()
                .replaceWithVoid();
    }

    @Override
    public Admin admin() {
        return main.admin();
    }

    @Override
    public List<Blockage> blockages() {
        return main.blockages();
    }

    @Override
    public ChannelHealth health() {
        return main.health();
    }

    @Override
    public Uni<Void> close() {
        synchronized (this) {
            isClosed = true;
            if (nextCheck != null) {
                nextCheck.cancel(false);
            }
        }
        List<Inbound> all = removeReaders(true);
        all.add(main);
        return all.size() == 1 ? main.close() : closeAll(all);
    }
}
