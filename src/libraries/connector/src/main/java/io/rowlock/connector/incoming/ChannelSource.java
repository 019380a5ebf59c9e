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
import io.rowlock.connector.serde.SkippedRecordException;
import io.rowlock.connector.sql.PositionHandler;
import io.rowlock.connector.support.ChannelContext;
import io.rowlock.connector.support.Timers;
import io.rowlock.connector.transaction.PartitionLeases;
import io.rowlock.connector.transaction.PartitionLeases.Lease;
import io.rowlock.positions.GroupLimit;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** Turns the records of one consumer into messages. */
final class ChannelSource {

    /**
     * The parts that all sources of a channel share.
     *
     * @param splitsBatches whether a failed batch is delivered again in halves
     */
    record Shared(
            RecordDecoder decoder,
            MessageFactory factory,
            ChannelContext context,
            FailureStrategy failures,
            boolean splitsBatches,
            @Nullable Ordering ordering,
            @Nullable GroupLimit groupLimit,
            HeldBytes held,
            ChannelMetrics metrics,
            ClientMeters meters,
            java.util.function.Consumer<Throwable> failChannel) {}

    /** Records of one poll, with the partitions that were assigned at that time. */
    private record Batch(
            List<IncomingRecord> records,
            Map<TopicPartition, PartitionAckTracker> partitions,
            Map<TopicPartition, Lease> leases,
            Function<IncomingRecord, Decoded> decoder) {}

    /** An admitted record that is ready for delivery. */
    private record Ready(AdmittedRecord admitted, Function<IncomingRecord, Decoded> decoder) {}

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
    private final RecordOutcomes outcomes;
    private final @Nullable BatchSplitter splitter;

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
        this.outcomes = new RecordOutcomes(shared, committer, positions, redelivery, consumer);
        this.splitter =
                shared.splitsBatches() ? new BatchSplitter(outcomes, this::repeatedBatch, positions != null) : null;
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
        KeyOrderedDispatcher<Ready, IncomingKafkaRecord<Object, Object>> dispatcher = new KeyOrderedDispatcher<>(
                ready -> ordering.orderingKey(ready.admitted().record),
                this::orderedMessage,
                ordering.maxConcurrency(),
                2 * recordsMax,
                this::dispatch);
        return dispatcher.dispatch(decoded(batches(recordsMax)).map(this::admitAll));
    }

    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> orderedMessage(
            Ready first, Collection<Ready> behind, IntConsumer onProcessed) {
        GroupLimit limit = shared.groupLimit();
        if (limit == null) {
            return message(first, () -> onProcessed.accept(1));
        }
        Map<AdmittedRecord, Ready> group = new LinkedHashMap<>();
        Stream.concat(Stream.of(first), behind.stream())
                .limit(Math.min(limit.records(), first.admitted().groupSizeMax))
                .forEach(each -> group.put(each.admitted(), each));
        List<AdmittedRecord> records = List.copyOf(group.keySet());
        // A method that has failed may have changed the payloads.
        Uni<Function<AdmittedRecord, Ready>> decoded = records.stream().allMatch(each -> each.metadata == null)
                ? Uni.createFrom()
                        .<Function<AdmittedRecord, Ready>>item(each -> Objects.requireNonNull(group.get(each)))
                : decoder(records.stream().map(AdmittedRecord::restored).toList())
                        .map(decoder -> each -> new Ready(each, decoder));
        return decoded.chain(ready -> message(
                ready.apply(first.admitted()),
                new GroupDelivery(
                        outcomes,
                        limit,
                        records,
                        each -> create(ready.apply(each), outcomes.settlement(each, () -> {})),
                        onProcessed)));
    }

    /** A dispatcher whose task has thrown would wait for ever. */
    private void dispatch(Runnable task) {
        shared.context().execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                shared.failChannel().accept(e);
            }
        });
    }

    /** Tracks the records in offset order, although they may be dispatched in another order. */
    private List<Ready> admitAll(Batch batch) {
        List<Ready> queued = new ArrayList<>();
        for (IncomingRecord record : batch.records()) {
            AdmittedRecord admitted = admit(record, batch);
            if (admitted != null) {
                admitted.delivery.release();
                queued.add(new Ready(admitted, batch.decoder()));
            }
        }
        return queued;
    }

    /** Like {@link #messages}, with all available records in one message. */
    Multi<LazyMessage> batchMessages(int recordsMax) {
        Multi<Batch> polled = positions == null
                ? batches(recordsMax)
                : batches(recordsMax)
                        .onItem()
                        .transformToMultiAndConcatenate(batch -> Multi.createFrom()
                                .iterable(positions.transactionsOf(batch.records()))
                                .map(some -> new Batch(some, batch.partitions(), batch.leases(), batch.decoder())));
        Multi<LazyMessage> whole = decoded(polled).map(batch -> () -> batchMessage(admitAll(batch), splitter));
        return splitter == null ? whole : splitter.withHalves(whole);
    }

    /** Deserializes the records again, because the failed method may have changed their payloads, as Hibernate does with an entity. */
    private LazyMessage repeatedBatch(List<AdmittedRecord> records) {
        return () -> decoder(records.stream().map(AdmittedRecord::restored).toList())
                .chain(decoder -> batchMessage(
                        records.stream().map(each -> new Ready(each, decoder)).toList(), splitter));
    }

    private Uni<@Nullable Message<?>> batchMessage(List<Ready> records, @Nullable BatchSplitter splitting) {
        List<AdmittedRecord> included = new ArrayList<>();
        return Multi.createFrom()
                .iterable(records)
                .onItem()
                .transformToUniAndConcatenate(ready ->
                        message(ready, () -> {}).onItem().ifNotNull().invoke(() -> included.add(ready.admitted())))
                .collect()
                .asList()
                .map(all -> {
                    if (all.isEmpty()) {
                        return null;
                    }
                    Message<Object> batch = shared.factory().batch(all);
                    return splitting == null ? batch : splitting.splittable(batch, included);
                });
    }

    /**
     * Like {@link #messages}, for a retry topic. It delays each record until it has reached {@code age}.
     *
     * @param group the channel's group. The retries of other groups are skipped
     * @param asBatches whether to emit batch messages, each with one record
     */
    Multi<LazyMessage> delayedMessages(Duration age, String group, boolean asBatches) {
        return batches(1).onItem().transformToUniAndConcatenate(batch -> {
            IncomingRecord record =
                    DelayedRetryStrategy.withCount(batch.records().get(0));
            if (DelayedRetryStrategy.isOfAnotherGroup(record, group)) {
                return Uni.createFrom().<LazyMessage>item(() -> skip(record, batch));
            }
            return after(committer.remainingDelay(record.timestampMillis(), age))
                    .chain(() -> decoder(List.of(record)))
                    .map(decoder -> new Batch(List.of(record), batch.partitions(), batch.leases(), decoder))
                    .<LazyMessage>map(
                            due -> () -> asBatches ? batchMessage(admitAll(due), null) : message(record, due));
        });
    }

    private Uni<Void> after(Duration delay) {
        Uni<Void> now = Uni.createFrom().voidItem();
        return delay.isZero()
                ? now
                : now.onItem().delayIt().onExecutor(Timers.SCHEDULER).by(delay).emitOn(shared.context());
    }

    private Uni<@Nullable Message<?>> skip(IncomingRecord record, Batch batch) {
        AdmittedRecord admitted = admit(record, batch);
        return admitted == null ? Uni.createFrom().nullItem() : withoutMessage(outcomes.skip(admitted));
    }

    /** Yields null after a record's outcome, and nothing if that has stopped the channel. */
    private <T> Uni<@Nullable T> withoutMessage(Uni<Void> outcome) {
        return outcome.onFailure()
                .recoverWithUni(Uni.createFrom().nothing())
                .emitOn(shared.context())
                .replaceWith(Uni.createFrom().nullItem());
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
                        batch -> shared.held().room().replaceWith(batch).emitOn(shared.context()))
                .onFailure()
                .invoke(shared.failChannel());
    }

    /** Runs deserializers that may block ahead of the messages, for one batch at a time and only on demand. */
    private Multi<Batch> decoded(Multi<Batch> batches) {
        if (!shared.decoder().mayBlock()) {
            return batches;
        }
        return batches.onItem()
                .transformToUniAndConcatenate(batch -> decoder(batch.records())
                        .map(results -> new Batch(batch.records(), batch.partitions(), batch.leases(), results)));
    }

    private Uni<Function<IncomingRecord, Decoded>> decoder(List<IncomingRecord> records) {
        return shared.decoder().mayBlock()
                ? shared.decoder()
                        .decodeOnWorker(records)
                        .onFailure()
                        .invoke(shared.failChannel())
                        .emitOn(shared.context())
                : Uni.createFrom().<Function<IncomingRecord, Decoded>>item(shared.decoder()::decode);
    }

    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> message(IncomingRecord record, Batch batch) {
        AdmittedRecord admitted = admit(record, batch);
        return admitted == null ? Uni.createFrom().nullItem() : message(new Ready(admitted, batch.decoder()), () -> {});
    }

    /** Starts tracking a record. Returns null if its partition is revoked or rewound, or if the previous owner acknowledged it. */
    private @Nullable AdmittedRecord admit(IncomingRecord record, Batch batch) {
        PartitionAckTracker partition = batch.partitions().get(record.topicPartition());
        Lease lease = batch.leases().get(record.topicPartition());
        if (partition == null || partition.isRevoked() || lease == null || !lease.isCurrent()) {
            return null;
        }
        boolean wasDoneBefore = partition.wasAckedByPreviousOwner(record);
        DeliveredRecord delivery = committer.deliver(partition, record.offset());
        if (wasDoneBefore) {
            delivery.markDone();
            return null;
        }
        return new AdmittedRecord(record, delivery, lease, shared.held());
    }

    /** @param onProcessed runs when the application has finished the record */
    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> message(Ready ready, Runnable onProcessed) {
        return message(ready, outcomes.settlement(ready.admitted(), onProcessed));
    }

    /**
     * Creates the message for a record, which is in process from now on. Yields null if the partition was revoked
     * meanwhile, or if the record cannot be deserialized.
     */
    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> message(Ready ready, Settlement settlement) {
        AdmittedRecord admitted = ready.admitted();
        if (!outcomes.begin(admitted)) {
            return Uni.createFrom().nullItem();
        }
        try {
            return Uni.createFrom().item(create(ready, settlement));
        } catch (SkippedRecordException e) {
            return withoutMessage(outcomes.skipBegun(admitted));
        } catch (RuntimeException | Error e) {
            // Deserialization or the commit handler's metadata failed. The next record waits for the failure strategy,
            // so that a topic full of bad records cannot fill the producer's buffer with dead letters.
            shared.factory().traceUnreadable(admitted.record, e);
            return withoutMessage(outcomes.fail(admitted, e, Metadata.empty()));
        }
    }

    private IncomingKafkaRecord<Object, Object> create(Ready ready, Settlement settlement) {
        AdmittedRecord admitted = ready.admitted();
        // Call the commit handler first, because it must also see records that fail to deserialize.
        List<Object> metadata = new ArrayList<>(outcomes.metadata(admitted));
        metadata.addAll(settlement.metadata());
        if (splitter != null || shared.groupLimit() != null) {
            admitted.saveBytes();
        }
        return shared.factory()
                .message(
                        admitted.record,
                        ready.decoder().apply(admitted.record),
                        admitted.lease,
                        metadata,
                        () -> outcomes.hiddenFailure(admitted),
                        any -> settlement.ack(),
                        settlement::nack);
    }

    void checkForRewind() {
        Objects.requireNonNull(positions).checkForRewind(consumer);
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
        outcomes.beginClose();
        return consumer.close(limit);
    }
}
