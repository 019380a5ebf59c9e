package io.rowlock.spring.listener;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.retrytopic.ListenerContainerFactoryConfigurer;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps the retries and dead letters of different groups apart. Spring names their topics after the original topic, so all services that
 * read it share them, and each would process the records that another has failed.
 */
final class RetryTopics {

    private RetryTopics() {}

    static boolean areUsedBy(KafkaListenerContainerFactory<?> factory) {
        return factory.getClass().getEnclosingClass() == ListenerContainerFactoryConfigurer.class;
    }

    /**
     * Prepares the container of the original topic. A record that was a dead letter before already names a group, and Spring would keep
     * that name. The group that fails now would then skip its own retry.
     */
    static void nameOwnGroup(MessageListenerContainer container) {
        ContainerProperties properties = container.getContainerProperties();
        Object listener = Objects.requireNonNull(properties.getMessageListener());
        properties.setMessageListener(ListenerProxy.of(listener, (onMessage, arguments) -> {
            try {
                ReflectionUtils.invokeMethod(onMessage, listener, arguments);
            } catch (RuntimeException e) {
                ((ConsumerRecord<?, ?>) arguments[0]).headers().remove(KafkaHeaders.ORIGINAL_CONSUMER_GROUP);
                throw e;
            }
        }));
    }

    /** Prepares the container of a retry or dead-letter topic. It still processes records that name no group. */
    static void skipOtherGroups(MessageListenerContainer container, MessageListenerContainer original) {
        ContainerProperties properties = container.getContainerProperties();
        Object listener = Objects.requireNonNull(properties.getMessageListener());
        properties.setMessageListener(ListenerProxy.of(listener, (onMessage, arguments) -> {
            Header group =
                    ((ConsumerRecord<?, ?>) arguments[0]).headers().lastHeader(KafkaHeaders.ORIGINAL_CONSUMER_GROUP);
            if (group == null
                    || group.value() == null
                    || new String(group.value(), UTF_8).equals(original.getGroupId())) {
                ReflectionUtils.invokeMethod(onMessage, listener, arguments);
            } else if (arguments.length > 1 && arguments[1] instanceof Acknowledgment manual) {
                manual.acknowledge();
            }
        }));
    }
}
