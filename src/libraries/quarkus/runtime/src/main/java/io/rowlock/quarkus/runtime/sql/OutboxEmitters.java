package io.rowlock.quarkus.runtime.sql;

import io.rowlock.connector.cdi.RowlockConnector;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.reactive.messaging.EmitterConfiguration;
import io.smallrye.reactive.messaging.EmitterFactory;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.annotations.EmitterFactoryFor;
import io.smallrye.reactive.messaging.providers.extension.EmitterImpl;
import io.smallrye.reactive.messaging.providers.extension.MutinyEmitterImpl;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Replaces SmallRye's emitter factories. An ordinary emitter buffers messages and may pass them to another thread, so that of an outbox
 * channel writes directly. Its send completes when the row is inserted, because the caller may wait for it inside the transaction.
 */
public final class OutboxEmitters {

    private OutboxEmitters() {}

    /** Creates each {@link Emitter}. */
    @Singleton
    @Alternative
    @Priority(1)
    @EmitterFactoryFor(Emitter.class)
    public static class Plain implements EmitterFactory<EmitterImpl<Object>> {

        private final RowlockConnector connector;

        Plain(@Any RowlockConnector connector) {
            this.connector = connector;
        }

        @Override
        public EmitterImpl<Object> createEmitter(EmitterConfiguration config, long bufferSize) {
            Consumer<Message<?>> outbox = connector.sqlMethods().outbox(config.name());
            if (outbox == null) {
                return new EmitterImpl<>(config, bufferSize);
            }
            return new EmitterImpl<>(config, bufferSize) {
                @Override
                public CompletionStage<Void> send(Object payload) {
                    outbox.accept(Message.of(Objects.requireNonNull(payload, "payload")));
                    return CompletableFuture.completedFuture(null);
                }

                @Override
                public <M extends Message<?>> void send(M message) {
                    outbox.accept(message);
                }
            };
        }
    }

    /** Creates each {@link MutinyEmitter}. */
    @Singleton
    @Alternative
    @Priority(1)
    @EmitterFactoryFor(MutinyEmitter.class)
    public static class Mutiny implements EmitterFactory<MutinyEmitterImpl<Object>> {

        private final RowlockConnector connector;

        Mutiny(@Any RowlockConnector connector) {
            this.connector = connector;
        }

        @Override
        public MutinyEmitterImpl<Object> createEmitter(EmitterConfiguration config, long bufferSize) {
            Consumer<Message<?>> outbox = connector.sqlMethods().outbox(config.name());
            Function<Message<?>, Uni<Void>> sender =
                    connector.sqlMethods().reactive().outbox(config.name());
            if (outbox == null || sender == null) {
                return new MutinyEmitterImpl<>(config, bufferSize);
            }
            return new MutinyEmitterImpl<>(config, bufferSize) {
                /** All other methods call this one. */
                @Override
                public <M extends Message<?>> Uni<Void> sendMessage(M message) {
                    return sender.apply(message);
                }

                @Override
                public Cancellable sendAndForget(Object payload) {
                    return sendMessageAndForget(Message.of(Objects.requireNonNull(payload, "payload")));
                }

                /** Throws if the record cannot be written. That includes a reactive transaction, which could commit without it. */
                @Override
                public <M extends Message<?>> Cancellable sendMessageAndForget(M message) {
                    outbox.accept(message);
                    return () -> {};
                }
            };
        }
    }
}
