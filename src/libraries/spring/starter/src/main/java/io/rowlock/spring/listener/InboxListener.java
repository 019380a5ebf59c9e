package io.rowlock.spring.listener;

import io.rowlock.positions.Inbox;
import io.rowlock.positions.InboxWakeUps;
import java.lang.reflect.InvocationHandler;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/** Sets up the container of a listener with {@code rowlock.inbox=true}, and is its error handler. */
final class InboxListener implements CommonErrorHandler {

    private static final Log LOG = LogFactory.getLog(InboxListener.class);

    private static final String SWITCH = "rowlock.inbox";
    private static final String DEAD_LETTER_TOPIC = "rowlock.inbox.dead-letter-topic";
    private static final String PREFIX = "rowlock.";
    private static final Set<String> NAMES =
            Set.of(SWITCH, DEAD_LETTER_TOPIC, PREFIX + Inbox.MAX_ATTEMPTS, PREFIX + Inbox.BACKOFF);

    private final ListenerTransaction transaction;
    private final InboxWakeUps wakeUps;

    // These are set before the container starts.
    private @Nullable Inbox inbox;
    private BooleanSupplier isPaused = () -> false;
    private BooleanSupplier isStopping = () -> false;

    InboxListener(ListenerTransaction transaction, InboxWakeUps wakeUps) {
        this.wakeUps = wakeUps;
        this.transaction = transaction;
    }

    /** @throws IllegalArgumentException if a property is misspelt */
    static boolean isWanted(KafkaListenerEndpoint endpoint) {
        Properties properties = Objects.requireNonNullElseGet(endpoint.getConsumerProperties(), Properties::new);
        for (String name : properties.stringPropertyNames()) {
            Assert.isTrue(
                    !name.startsWith(SWITCH) || NAMES.contains(name),
                    () -> "There is no property " + name + ": use one of " + new TreeSet<>(NAMES));
        }
        String value = properties.getProperty(SWITCH, "false").strip();
        Assert.isTrue(value.matches("true|false"), () -> SWITCH + " must be true or false, not '" + value + "'");
        return value.equals("true");
    }

    InvocationHandler consumer(ConsumerFactory<?, ?> factory, Consumer<?, ?> consumer, Map<String, Object> settings) {
        return new InboxConsumer(
                consumer,
                transaction,
                inbox(),
                wakeUps,
                new InboxDecoder(factory, settings),
                FirstStart.of(settings),
                isPaused,
                isStopping);
    }

    Inbox inbox() {
        return Objects.requireNonNull(inbox);
    }

    void install(AbstractMessageListenerContainer<?, ?> container, ListenerMethods methods, BooleanSupplier stops) {
        ContainerProperties properties = container.getContainerProperties();
        Object listener = Objects.requireNonNull(properties.getMessageListener());
        String[] topics = properties.getTopics();
        String group = container.getGroupId();
        if (topics == null || topics.length != 1 || group == null || listener instanceof BatchMessageListener) {
            throw methods.rejection("an inbox needs a group and one topic, and delivers no batches");
        }
        Properties own = properties.getKafkaConsumerProperties();
        inbox = Inbox.of(
                group,
                Objects.requireNonNull(topics[0]),
                name -> own.getProperty(PREFIX + name),
                own.getProperty(DEAD_LETTER_TOPIC));
        isPaused = container::isPauseRequested;
        isStopping = stops;
        if (container.getCommonErrorHandler() != null) {
            LOG.warn("Listener " + methods.name()
                    + " does not use its error handler, because its inbox retries records. For dead letters, set "
                    + DEAD_LETTER_TOPIC);
        }
        container.setCommonErrorHandler(this);
        properties.setMessageListener(ListenerProxy.of(
                listener,
                (onMessage, arguments) -> InboxConsumer.of(arguments[2])
                        .process(() ->
                                ReflectionUtils.invokeMethod(onMessage, listener, arguments[0], null, arguments[2]))));
    }

    @Override
    public boolean handleOne(
            Exception failure,
            ConsumerRecord<?, ?> record,
            Consumer<?, ?> consumer,
            MessageListenerContainer container) {
        InboxConsumer.of(consumer).fail(failure);
        return true;
    }

    @Override
    public void handleOtherException(
            Exception failure, Consumer<?, ?> consumer, MessageListenerContainer container, boolean isBatch) {
        LOG.warn("The container of listener " + container.getListenerId() + " failed, and continues", failure);
        InboxConsumer.of(consumer).fail(failure);
    }
}
