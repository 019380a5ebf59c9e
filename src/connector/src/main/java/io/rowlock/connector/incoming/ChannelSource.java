package io.rowlock.connector.incoming;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.IncomingKafkaRecord;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.commit.ChannelCommitter;
import io.rowlock.connector.commit.DeliveredRecord;
import io.rowlock.connector.commit.PartitionAckTracker;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.compat.SmallRyeMetadata;
import io.rowlock.connector.fault.FailureStrategy;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ChannelTracing;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.serde.RecordDecoder.Decoded;
import io.rowlock.connector.support.ChannelContext;
import io.rowlock.connector.support.Timers;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.TracingMetadata;
import io.smallrye.reactive.messaging.ce.CloudEventMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** What a channel reads with one consumer: from its records to messages, and from what the application says of them to commits. */
final class ChannelSource {

    /** What all intakes of a channel share. */
    record Shared(
            String channel,
            String group,
            RecordDecoder decoder,
            boolean addsSmallRyeMetadata,
            ChannelTracing tracing,
            ChannelContext context,
            FailureStrategy failures,
            @Nullable Ordering ordering,
            ChannelMetrics metrics,
            java.util.function.Consumer<Throwable> failChannel) {}

    /** Records that were there together, with what was known of their partitions then. */
    private record Batch(
            List<IncomingRecord> records,
            Map<TopicPartition, PartitionAckTracker> partitions,
            Function<IncomingRecord, Decoded> decoder) {}

    /** A record that is this consumer's to give to the application, and what comes of that. */
    private record AdmittedRecord(
            IncomingRecord record, DeliveredRecord delivery, Function<IncomingRecord, Decoded> decoder) {}

    /** Makes a message when the application asks for the next one: until then its partition may go to somebody else. Null for none. */
    interface LazyMessage extends Supplier<Uni<? extends @Nullable Message<?>>> {}

    private final Shared shared;
    private final ChannelCommitter commits;
    private final Consumer consumer;

    ChannelSource(Shared shared, ChannelCommitter commits, Consumer consumer) {
        this.shared = shared;
        this.commits = commits;
        this.consumer = consumer;
    }

    /** A message for each record. Begins to read when subscribed to, once. */
    Multi<LazyMessage> messages(int recordsMax) {
        Ordering ordering = shared.ordering();
        return ordering == null
                ? oneByOne(decoded(batches(recordsMax)))
                : orderedMessages(ordering, recordsMax)
                        .map(message -> () -> Uni.createFrom().item(message));
    }

    private Multi<IncomingKafkaRecord<Object, Object>> orderedMessages(Ordering ordering, int recordsMax) {
        KeyOrderedDispatcher<AdmittedRecord, IncomingKafkaRecord<Object, Object>> lanes = new KeyOrderedDispatcher<>(
                turn -> ordering.orderingKey(turn.record()),
                (turn, over) -> message(turn, over),
                ordering.maxConcurrency(),
                2 * recordsMax,
                shared.context());
        return lanes.dispatch(decoded(batches(recordsMax)).map(this::admitAll));
    }

    /** They are noted in the order of their offsets, in which their turns need not come. */
    private List<AdmittedRecord> admitAll(Batch batch) {
        List<AdmittedRecord> turns = new ArrayList<>();
        for (IncomingRecord record : batch.records()) {
            AdmittedRecord turn = admit(record, batch);
            if (turn != null) {
                turn.delivery().release();
                turns.add(turn);
            }
        }
        return turns;
    }

    /** As {@link #messages}, with all records that are there in one. */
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
                .map(all -> all.isEmpty()
                        ? null
                        : BatchMessage.of(all, shared.context().newContext()));
    }

    /**
     * As {@link #messages}, each not before its record is so old.
     *
     * @param inLists whether the application gets lists, as from {@link #batchMessages}; here each has one record
     */
    Multi<LazyMessage> delayedMessages(Duration age, boolean inLists) {
        Multi<Batch> single = batches(1).onItem().transformToUniAndConcatenate(batch -> {
            Duration rest = commits.remainingDelay(batch.records().get(0).timestampMillis(), age);
            Uni<Batch> now = Uni.createFrom().item(batch);
            return rest.isZero()
                    ? now
                    : now.onItem()
                            .delayIt()
                            .onExecutor(Timers.SCHEDULER)
                            .by(rest)
                            .emitOn(shared.context());
        });
        return inLists ? decoded(single).map(this::batchMessage) : oneByOne(decoded(single));
    }

    private Multi<LazyMessage> oneByOne(Multi<Batch> batches) {
        return batches.onItem()
                .transformToMultiAndConcatenate(batch ->
                        Multi.createFrom().iterable(batch.records()).map(record -> () -> message(record, batch)));
    }

    private Multi<Batch> batches(int recordsMax) {
        return consumer.batches(recordsMax)
                // On the client's event loop, where partitions come and go.
                .map(records -> new Batch(records, commits.partitions(), shared.decoder()::decode))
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
                        .map(results -> new Batch(batch.records(), batch.partitions(), results))
                        .onFailure()
                        .invoke(shared.failChannel())
                        .emitOn(shared.context()));
    }

    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> message(IncomingRecord record, Batch batch) {
        AdmittedRecord turn = admit(record, batch);
        return turn == null ? Uni.createFrom().nullItem() : message(turn, () -> {});
    }

    /** Null if others have the record, or had it. */
    private @Nullable AdmittedRecord admit(IncomingRecord record, Batch batch) {
        PartitionAckTracker partition = batch.partitions().get(record.topicPartition());
        if (partition == null || partition.isRevoked()) {
            return null;
        }
        boolean wasDoneBefore = partition.wasAckedByPreviousOwner(record.offset());
        DeliveredRecord delivery = commits.deliver(partition, record.offset());
        if (wasDoneBefore) {
            delivery.markDone();
            return null;
        }
        return new AdmittedRecord(record, delivery, batch.decoder());
    }

    /**
     * What the application gets of a record, with which it counts as busy from here on; null if others have it by now, or it cannot be read.
     *
     * @param over run when the application is done with it
     */
    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> message(AdmittedRecord turn, Runnable over) {
        DeliveredRecord delivery = turn.delivery();
        commits.begin(delivery);
        if (delivery.partition().isRevoked()) {
            delivery.release();
            return Uni.createFrom().nullItem();
        }
        shared.metrics().processingStarted();
        try {
            return Uni.createFrom().item(newMessage(turn, over));
        } catch (RuntimeException e) {
            // It cannot be read, or the application's commit strategy has no metadata for it.
            // The next one comes when this is over: a topic full of such records must not fill a buffer with dead
            // letters.
            return fail(delivery, turn.record(), e, Metadata.empty())
                    .onFailure()
                    .recoverWithUni(Uni.createFrom().nothing())
                    .emitOn(shared.context())
                    .replaceWith(Uni.createFrom().nullItem());
        }
    }

    private IncomingKafkaRecord<Object, Object> newMessage(AdmittedRecord turn, Runnable over) {
        IncomingRecord record = turn.record();
        DeliveredRecord delivery = turn.delivery();
        // First of all, since it is to hear of what cannot be read as well.
        List<Object> applications = commits.metadata(record);
        RecordDecoder decoder = shared.decoder();
        Decoded decoded = turn.decoder().apply(record);
        IncomingRecord open = decoded.record();
        Object key = decoded.key();
        Object value = decoded.value();
        IncomingKafkaRecordMetadata<Object, Object> source =
                new IncomingKafkaRecordMetadata<>(open, shared.channel(), decoder, key, value);
        List<Object> metadata = new ArrayList<>(List.of(source, shared.context().newContext()));
        metadata.addAll(applications);
        if (ForeignTypes.HAS_SMALLRYE_METADATA && shared.addsSmallRyeMetadata()) {
            metadata.add(SmallRyeMetadata.incoming(source));
        }
        TracingMetadata trace = shared.tracing().traceReceive(record, shared.group());
        if (trace != null) {
            metadata.add(trace);
        }
        CloudEventMetadata<Object> event = decoder.event(open, key, value);
        if (event != null) {
            metadata.add(event);
        }
        return new IncomingKafkaRecord<>(
                source,
                Metadata.from(metadata),
                any -> {
                    recordOutcome(delivery, record, null);
                    return commits.done(delivery, record).whenComplete((done, failure) -> {
                        over.run();
                        if (failure != null) {
                            // The runtime asks for no further messages then: others are to have the partitions.
                            shared.failChannel().accept(failure);
                        }
                    });
                },
                (reason, with) ->
                        fail(delivery, record, reason, with).invoke(over).subscribeAsCompletionStage());
    }

    /** An application may say twice what came of a message. */
    private void recordOutcome(DeliveredRecord delivery, IncomingRecord record, @Nullable Throwable failure) {
        if (delivery.isFirstOutcome()) {
            shared.metrics().processingEnded(record.topic(), delivery.startNanos(), failure);
        }
    }

    /** Fails if that ends the channel. */
    private Uni<Void> fail(
            DeliveredRecord delivery, IncomingRecord record, Throwable reason, @Nullable Metadata metadata) {
        recordOutcome(delivery, record, reason);
        return Uni.createFrom()
                .deferred(
                        () -> shared.failures().handle(record, reason, metadata == null ? Metadata.empty() : metadata))
                .chain(() -> Uni.createFrom().completionStage(() -> commits.failed(delivery, record)))
                .onFailure()
                .invoke(failure -> {
                    delivery.release();
                    shared.failChannel().accept(failure);
                });
    }

    ChannelCommitter commits() {
        return commits;
    }

    /** Completes when what is in process is done and committed, after {@code limit} at the latest. */
    Uni<Void> close(Duration limit) {
        return consumer.close(limit);
    }
}
