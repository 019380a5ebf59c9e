package io.rowlock.connector;

import io.rowlock.client.RecordHeader;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.providers.MetadataInjectableMessage;
import io.smallrye.reactive.messaging.providers.locals.ContextAwareMessage;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** A record as a message. Thread-safe. */
public final class IncomingKafkaRecord<K, T> implements ContextAwareMessage<T>, MetadataInjectableMessage<T> {

    private final IncomingKafkaRecordMetadata<K, T> source;
    private final Function<Metadata, CompletionStage<Void>> ack;
    private final BiFunction<Throwable, Metadata, CompletionStage<Void>> nack;
    private volatile Metadata metadata;

    public IncomingKafkaRecord(
            IncomingKafkaRecordMetadata<K, T> source,
            Metadata metadata,
            Function<Metadata, CompletionStage<Void>> ack,
            BiFunction<Throwable, Metadata, CompletionStage<Void>> nack) {
        this.source = source;
        this.metadata = metadata;
        this.ack = ack;
        this.nack = nack;
    }

    /** The same record, with others who hear what becomes of it. */
    public IncomingKafkaRecord<K, T> answeredBy(
            Function<Metadata, CompletionStage<Void>> newAck,
            BiFunction<Throwable, Metadata, CompletionStage<Void>> newNack) {
        return new IncomingKafkaRecord<>(source, metadata, newAck, newNack);
    }

    public IncomingKafkaRecordMetadata<K, T> source() {
        return source;
    }

    /** Null for a tombstone. */
    @Override
    public @Nullable T getPayload() {
        return source.getRecord().value();
    }

    public @Nullable K getKey() {
        return source.getKey();
    }

    public String getTopic() {
        return source.getTopic();
    }

    public int getPartition() {
        return source.getPartition();
    }

    public long getOffset() {
        return source.getOffset();
    }

    public Instant getTimestamp() {
        return source.getTimestamp();
    }

    public List<RecordHeader> getHeaders() {
        return source.getHeaders();
    }

    @Override
    public Metadata getMetadata() {
        return metadata;
    }

    @Override
    public Function<Metadata, CompletionStage<Void>> getAckWithMetadata() {
        return with -> here(ack.apply(with));
    }

    @Override
    public BiFunction<Throwable, Metadata, CompletionStage<Void>> getNackWithMetadata() {
        return (reason, with) -> here(nack.apply(reason, with));
    }

    /** The application goes on where it was, and not on the client's event loop. */
    private CompletionStage<Void> here(CompletionStage<Void> outcome) {
        return outcome.toCompletableFuture().isDone()
                ? outcome
                : Uni.createFrom()
                        .completionStage(outcome)
                        .emitOn(this::runOnMessageContext)
                        .subscribeAsCompletionStage();
    }

    @Override
    public synchronized void injectMetadata(Object further) {
        metadata = metadata.with(further);
    }
}
