package io.rowlock.connector.outgoing;

import io.smallrye.common.annotation.Identifier;
import io.smallrye.reactive.messaging.OutgoingInterceptor;
import io.smallrye.reactive.messaging.OutgoingMessageMetadata;
import io.smallrye.reactive.messaging.providers.helpers.CDIUtils;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Applies a channel's {@link OutgoingInterceptor} as SmallRye does in the channel's stream, which the messages of an outbox bypass. */
public final class OutboxInterceptor {

    private OutboxInterceptor() {}

    public static UnaryOperator<Message<?>> of(String channel, BeanManager beans) {
        Instance<OutgoingInterceptor> all =
                beans.createInstance().select(OutgoingInterceptor.class, Any.Literal.INSTANCE);
        Instance<OutgoingInterceptor> own = all.select(Identifier.Literal.of(channel));
        return CDIUtils.getSortedInstances(own.isUnsatisfied() ? all.select(Default.Literal.INSTANCE) : own).stream()
                .findFirst()
                .<UnaryOperator<Message<?>>>map(interceptor -> message -> intercept(interceptor, message))
                .orElse(UnaryOperator.identity());
    }

    private static Message<?> intercept(OutgoingInterceptor interceptor, Message<?> message) {
        Message<?> sent = interceptor.beforeMessageSend(
                message.getMetadata(OutgoingMessageMetadata.class).isPresent()
                        ? message
                        : message.addMetadata(new OutgoingMessageMetadata<>()));
        return sent.withAck(() -> sent.ack().thenRun(() -> interceptor.onMessageAck(sent)))
                .withNack(reason -> sent.nack(reason).thenRun(() -> interceptor.onMessageNack(sent, reason)));
    }
}
