package io.rowlock.connector;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.commit.CheckpointEntry;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.support.ApiAccess;
import io.rowlock.connector.transaction.PartitionLeases.Lease;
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

/** The message that an incoming channel emits for one record. Thread-safe. */
public final class IncomingKafkaRecord<K extends @Nullable Object, T extends @Nullable Object>
        implements ContextAwareMessage<T>, MetadataInjectableMessage<T> {

    static {
        ApiAccess.register(new Access());
    }

    private final IncomingKafkaRecordMetadata<K, T> source;
    private final Function<Metadata, CompletionStage<Void>> ack;
    private final BiFunction<Throwable, Metadata, CompletionStage<Void>> nack;
    private volatile Metadata metadata;

    IncomingKafkaRecord(
            IncomingKafkaRecordMetadata<K, T> source,
            Metadata metadata,
            Function<Metadata, CompletionStage<Void>> ack,
            BiFunction<Throwable, Metadata, CompletionStage<Void>> nack) {
        this.source = source;
        this.metadata = metadata;
        this.ack = ack;
        this.nack = nack;
    }

    /** Returns the record's value, or null for a tombstone. */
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

    public Headers<RecordHeader> getHeaders() {
        return source.getHeaders();
    }

    @Override
    public Metadata getMetadata() {
        return metadata;
    }

    @Override
    public Function<Metadata, CompletionStage<Void>> getAckWithMetadata() {
        return with -> onMessageContext(ack.apply(with));
    }

    @Override
    public BiFunction<Throwable, Metadata, CompletionStage<Void>> getNackWithMetadata() {
        return (reason, with) -> onMessageContext(nack.apply(reason, with));
    }

    /** Completes on the message's context, so that the application does not continue on the client's event loop. */
    private CompletionStage<Void> onMessageContext(CompletionStage<Void> outcome) {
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

    /** Lets the connector's other packages use the package-private members of the API. */
    private static final class Access extends ApiAccess {

        @Override
        public <K, T> IncomingKafkaRecord<K, T> message(
                IncomingKafkaRecordMetadata<K, T> source,
                Metadata metadata,
                Function<Metadata, CompletionStage<Void>> ack,
                BiFunction<Throwable, Metadata, CompletionStage<Void>> nack) {
            return new IncomingKafkaRecord<>(source, metadata, ack, nack);
        }

        @Override
        public <K, T> IncomingKafkaRecordMetadata<K, T> recordMetadata(
                IncomingRecord record,
                String channel,
                RecordDecoder decoder,
                @Nullable Lease lease,
                @Nullable K key,
                @Nullable T value) {
            return new IncomingKafkaRecordMetadata<>(record, channel, decoder, lease, key, value);
        }

        @Override
        public <K, T> IncomingKafkaRecordBatchMetadata<K, T> batchMetadata(
                List<IncomingKafkaRecordMetadata<K, T>> records) {
            return new IncomingKafkaRecordBatchMetadata<>(records);
        }

        @Override
        public <S> CheckpointMetadata<S> checkpointMetadata(CheckpointEntry<S> entry) {
            return new CheckpointMetadata<>(entry);
        }

        @Override
        public SerializationException serializationException(String message, @Nullable Throwable cause) {
            return new SerializationException(message, cause);
        }

        @Override
        public <K, T> IncomingKafkaRecordMetadata<K, T> metadataOf(IncomingKafkaRecord<K, T> message) {
            return message.source;
        }

        @Override
        public IncomingRecord recordOf(IncomingKafkaRecordMetadata<?, ?> metadata) {
            return metadata.source();
        }

        @Override
        public @Nullable Lease leaseOf(IncomingKafkaRecordMetadata<?, ?> metadata) {
            return metadata.lease();
        }

        @Override
        public RecordDecoder decoderOf(IncomingKafkaRecordMetadata<?, ?> metadata) {
            return metadata.decoder();
        }
    }
}
