package io.rowlock.connector.incoming;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.IncomingKafkaRecord;
import io.rowlock.connector.commit.ChannelCommitter;
import io.rowlock.connector.commit.DeliveredRecord;
import io.rowlock.connector.commit.PartitionAckTracker;
import io.rowlock.connector.commit.Redelivery;
import io.rowlock.connector.fault.DelayedRetryStrategy;
import io.rowlock.connector.fault.FailureStrategy;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ClientMeters;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.serde.RecordDecoder.Decoded;
import io.rowlock.connector.sql.PositionHandler;
import io.rowlock.connector.support.ChannelContext;
import io.rowlock.connector.support.Timers;
import io.rowlock.connector.transaction.PartitionLeases;
import io.rowlock.connector.transaction.PartitionLeases.Lease;
import io.rowlock.positions.JvmExit;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Turns the records of one consumer into messages, and passes their acks and nacks to the committer and the failure
 * strategy.
 */
final class ChannelSource {

    private static final System.Logger LOG = System.getLogger(ChannelSource.class.getName());

    /** The parts that all sources of a channel share. */
    record Shared(
            RecordDecoder decoder,
            MessageFactory factory,
            ChannelContext context,
            FailureStrategy failures,
            @Nullable Ordering ordering,
            ChannelMetrics metrics,
            ClientMeters meters,
            java.util.function.Consumer<Throwable> failChannel) {}

    /** Records of one poll, with the partitions that were assigned at that time. */
    private record Batch(
            List<IncomingRecord> records,
            Map<TopicPartition, PartitionAckTracker> partitions,
            Map<TopicPartition, Lease> leases,
            Function<IncomingRecord, Decoded> decoder) {}

    /** A record of an assigned partition that is tracked and ready for delivery. */
    private record AdmittedRecord(
            IncomingRecord record, DeliveredRecord delivery, Lease lease, Function<IncomingRecord, Decoded> decoder) {}

    /**
     * Creates a message only on demand, because its partition may be revoked until then. Yields null for no message.
     */
    interface LazyMessage extends Supplier<Uni<? extends @Nullable Message<?>>> {}

    private final Shared shared;
    private final ChannelCommitter committer;
    private final PartitionLeases leases;
    private final @Nullable PositionHandler positions;
    private final Redelivery redelivery;
    private final Consumer consumer;
    private volatile boolean isClosing;

    /** Whether a record has failed during a stop. The ack of a later one could commit past it. */
    private volatile boolean isInterrupted;

    ChannelSource(
            Shared shared,
            ChannelCommitter committer,
            PartitionLeases leases,
            @Nullable PositionHandler positions,
            Redelivery redelivery,
            Consumer consumer) {
        this.redelivery = redelivery;
        this.shared = shared;
        this.committer = committer;
        this.leases = leases;
        this.positions = positions;
        this.consumer = consumer;
    }

    /** Emits one message for each record, for one subscriber. Consumption starts on subscription. */
    Multi<LazyMessage> messages(int recordsMax) {
        Ordering ordering = shared.ordering();
        return ordering == null
                ? oneByOne(decoded(batches(recordsMax)))
                : orderedMessages(ordering, recordsMax)
                        .map(message -> () -> Uni.createFrom().item(message));
    }

    private Multi<IncomingKafkaRecord<Object, Object>> orderedMessages(Ordering ordering, int recordsMax) {
        KeyOrderedDispatcher<AdmittedRecord, IncomingKafkaRecord<Object, Object>> dispatcher =
                new KeyOrderedDispatcher<>(
                        admitted -> ordering.orderingKey(admitted.record()),
                        this::message,
                        ordering.maxConcurrency(),
                        2 * recordsMax,
                        shared.context());
        return dispatcher.dispatch(decoded(batches(recordsMax)).map(this::admitAll));
    }

    /** Tracks the records in offset order, although they may be dispatched in another order. */
    private List<AdmittedRecord> admitAll(Batch batch) {
        List<AdmittedRecord> queued = new ArrayList<>();
        for (IncomingRecord record : batch.records()) {
            AdmittedRecord admitted = admit(record, batch);
            if (admitted != null) {
                admitted.delivery().release();
                queued.add(admitted);
            }
        }
        return queued;
    }

    /** Like {@link #messages}, with all available records in one message. */
    Multi<LazyMessage> batchMessages(int recordsMax) {
        return decoded(batches(recordsMax)).map(this::batchMessage);
    }

    private LazyMessage batchMessage(Batch batch) {
        return () -> Multi.createFrom()
                .iterable(batch.records())
                .onItem()
                .transformToUniAndConcatenate(record -> message(record, batch))
                .collect()
                .asList()
                .map(all -> all.isEmpty() ? null : shared.factory().batch(all));
    }

    /**
     * Like {@link #messages}, but delays each record until it has reached {@code age}.
     *
     * @param asBatches whether to emit batch messages, each with one record
     */
    Multi<LazyMessage> delayedMessages(Duration age, boolean asBatches) {
        Multi<Batch> single = batches(1).onItem().transformToUniAndConcatenate(batch -> {
            Duration rest = committer.remainingDelay(batch.records().get(0).timestampMillis(), age);
            IncomingRecord counted =
                    DelayedRetryStrategy.withCount(batch.records().get(0));
            Uni<Batch> now = Uni.createFrom()
                    .item(new Batch(List.of(counted), batch.partitions(), batch.leases(), batch.decoder()));
            return rest.isZero()
                    ? now
                    : now.onItem()
                            .delayIt()
                            .onExecutor(Timers.SCHEDULER)
                            .by(rest)
                            .emitOn(shared.context());
        });
        return asBatches ? decoded(single).map(this::batchMessage) : oneByOne(decoded(single));
    }

    private Multi<LazyMessage> oneByOne(Multi<Batch> batches) {
        return batches.onItem()
                .transformToMultiAndConcatenate(batch ->
                        Multi.createFrom().iterable(batch.records()).map(record -> () -> message(record, batch)));
    }

    private Multi<Batch> batches(int recordsMax) {
        return consumer.batches(recordsMax)
                .invoke(shared.meters()::consumed)
                // Runs on the client's event loop, where the assignment changes.
                .map(records -> new Batch(records, committer.partitions(), leases.current(), shared.decoder()::decode))
                .onItem()
                .transformToUniAndConcatenate(
                        batch -> Uni.createFrom().item(batch).emitOn(shared.context()))
                .onFailure()
                .invoke(shared.failChannel());
    }

    /** Runs deserializers that may block ahead of the messages, for one batch at a time and only on demand. */
    private Multi<Batch> decoded(Multi<Batch> batches) {
        if (!shared.decoder().mayBlock()) {
            return batches;
        }
        return batches.onItem()
                .transformToUniAndConcatenate(batch -> shared.decoder()
                        .decodeOnWorker(batch.records())
                        .map(results -> new Batch(batch.records(), batch.partitions(), batch.leases(), results))
                        .onFailure()
                        .invoke(shared.failChannel())
                        .emitOn(shared.context()));
    }

    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> message(IncomingRecord record, Batch batch) {
        AdmittedRecord admitted = admit(record, batch);
        return admitted == null ? Uni.createFrom().nullItem() : message(admitted, () -> {});
    }

    /** Starts tracking a record. Returns null if its partition is revoked or rewound, or if the previous owner acknowledged it. */
    private @Nullable AdmittedRecord admit(IncomingRecord record, Batch batch) {
        PartitionAckTracker partition = batch.partitions().get(record.topicPartition());
        Lease lease = batch.leases().get(record.topicPartition());
        if (partition == null || partition.isRevoked() || lease == null || !lease.isCurrent()) {
            return null;
        }
        boolean wasDoneBefore = partition.wasAckedByPreviousOwner(record.offset());
        DeliveredRecord delivery = committer.deliver(partition, record.offset());
        if (wasDoneBefore) {
            delivery.markDone();
            return null;
        }
        return new AdmittedRecord(record, delivery, lease, batch.decoder());
    }

    /**
     * Creates the message for a record, which is in process from now on. Yields null if the partition was revoked
     * meanwhile, or if the record cannot be deserialized.
     *
     * @param onProcessed runs when the application has finished the record
     */
    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> message(AdmittedRecord admitted, Runnable onProcessed) {
        DeliveredRecord delivery = admitted.delivery();
        committer.begin(delivery);
        if (delivery.partition().isRevoked() || isInterrupted) {
            delivery.release();
            return Uni.createFrom().nullItem();
        }
        shared.metrics().processingStarted();
        try {
            return Uni.createFrom().item(newMessage(admitted, onProcessed));
        } catch (RuntimeException e) {
            // Deserialization or the commit handler's metadata failed. The next record waits for the failure strategy,
            // so that a topic full of bad records cannot fill the producer's buffer with dead letters.
            return fail(delivery, admitted.record(), e, Metadata.empty())
                    .onFailure()
                    .recoverWithUni(Uni.createFrom().nothing())
                    .emitOn(shared.context())
                    .replaceWith(Uni.createFrom().nullItem());
        }
    }

    private IncomingKafkaRecord<Object, Object> newMessage(AdmittedRecord admitted, Runnable onProcessed) {
        IncomingRecord record = admitted.record();
        DeliveredRecord delivery = admitted.delivery();
        // Call the commit handler first, because it must also see records that fail to deserialize.
        List<Object> handlerMetadata =
                positions == null ? committer.metadata(record) : List.of(positions.claim(delivery.partition(), record));
        return shared.factory()
                .message(
                        record,
                        admitted.decoder().apply(record),
                        admitted.lease(),
                        handlerMetadata,
                        any -> ack(delivery, record, onProcessed),
                        (reason, with) -> fail(delivery, record, reason, with)
                                .invoke(onProcessed)
                                .subscribeAsCompletionStage());
    }

    private CompletionStage<Void> ack(DeliveredRecord delivery, IncomingRecord record, Runnable onProcessed) {
        Throwable hidden = positions == null ? null : positions.hiddenFailure(record);
        if (hidden != null) {
            return fail(delivery, record, hidden, null).invoke(onProcessed).subscribeAsCompletionStage();
        }
        recordOutcome(delivery, record, null);
        if (isInterrupted) {
            delivery.release();
            return CompletableFuture.completedFuture(null);
        }
        redelivery.passed(delivery);
        return committer.done(delivery, record).whenComplete((done, failure) -> {
            onProcessed.run();
            if (failure != null) {
                // The runtime requests no more messages after this, so release the partitions.
                shared.failChannel().accept(failure);
            }
        });
    }

    /** Records metrics only for the first outcome, because an application may ack or nack a message twice. */
    private void recordOutcome(DeliveredRecord delivery, IncomingRecord record, @Nullable Throwable failure) {
        if (delivery.isFirstOutcome()) {
            shared.metrics().processingEnded(record.topic(), delivery.startNanos(), failure);
        }
    }

    /** Applies the failure strategy, unless a stop or the database is the cause. Fails if the channel stops as a result. */
    private Uni<Void> fail(
            DeliveredRecord delivery, IncomingRecord record, Throwable reason, @Nullable Metadata metadata) {
        recordOutcome(delivery, record, reason);
        if (isClosing || JvmExit.hasBegun()) {
            isInterrupted = true;
            LOG.log(
                    System.Logger.Level.INFO,
                    "Record {0} has failed while its channel stops, and will be read again: {1}",
                    record,
                    reason);
            delivery.release();
            return Uni.createFrom().voidItem();
        }
        Uni<Void> handled = redelivery.takesOver(record, reason)
                ? redelivery.retry(consumer, delivery, record, reason)
                : Uni.createFrom()
                        .deferred(() -> shared.failures()
                                .handle(record, reason, metadata == null ? Metadata.empty() : metadata))
                        .chain(() -> Uni.createFrom().completionStage(() -> committer.failed(delivery, record)))
                        .invoke(() -> redelivery.passed(delivery));
        return handled.onFailure().invoke(failure -> {
            delivery.release();
            shared.failChannel().accept(failure);
        });
    }

    List<Blockage> blockages() {
        return redelivery.blockages();
    }

    Optional<String> stall() {
        return positions == null ? Optional.empty() : positions.stall();
    }

    Consumer consumer() {
        return consumer;
    }

    ChannelCommitter commits() {
        return committer;
    }

    /** Completes when the records in process are acknowledged and committed, or after {@code limit}. */
    Uni<Void> close(Duration limit) {
        isClosing = true;
        return consumer.close(limit);
    }
}
