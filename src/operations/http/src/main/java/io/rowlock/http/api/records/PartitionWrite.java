package io.rowlock.http.api.records;

import io.netty.buffer.ByteBuf;
import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.records.RecordBatches;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The records of one write for one partition. It sends one batch at a time, and a retry has the same producer and sequence. */
final class PartitionWrite {

    private static final long BATCH_BYTES = 512 << 10;

    private static final int CACHED_BATCHES = 5;

    /** The leader has appended the batch, but its followers have not confirmed it. */
    private static final Set<ErrorCode> APPENDED =
            Set.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);

    /** The leader has records of this epoch, but the batch is neither the next one nor among the last five. */
    private static final Set<ErrorCode> SEQUENCE_ERRORS =
            Set.of(ErrorCode.DUPLICATE_SEQUENCE_NUMBER, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);

    /** How a write treats a record that the leader rejects. */
    enum Rejection {
        /** The record fails, and the next ones are sent. */
        SKIP,
        /** The next records fail too. Each record's sequence is then its position, whichever records a repeat finds invalid. */
        STOP
    }

    /** @param offset null after a failure, or if the leader no longer knows where it wrote the original of a repeated record */
    record Result(
            int partition, @Nullable Long offset, @Nullable CommandException failure) {}

    private final TopicPartition id;
    private final Supplier<BatchProducer> epochs;
    private final Rejection rejection;
    private final List<OutgoingRecord> records = new ArrayList<>();

    /** One for each record before the unsent batches. */
    private final List<Result> results = new ArrayList<>();

    private final Deque<Integer> unsentBatchSizes = new ArrayDeque<>();
    private long lastBatchBytes;

    /**
     * The positions of the records that got a sequence error. They were written earlier if the leader then acknowledges as many batches as it
     * caches. With fewer, it would still have known a true repeat.
     */
    private final List<Integer> unconfirmed = new ArrayList<>();

    private int acknowledgedSinceSequenceError;

    private @Nullable BatchProducer producer;
    private int sequence;

    /** The failure that left the outcome of the current batch unknown. */
    private @Nullable CommandException doubt;

    /** Reported instead of a later failure, which could suggest that the batch was not written. */
    private @Nullable CommandException appended;

    /**
     * @param first the epoch with which every partition of the write starts
     * @param epochs supplies another one after each skipped record
     */
    PartitionWrite(TopicPartition id, BatchProducer first, Supplier<BatchProducer> epochs, Rejection rejection) {
        this.producer = first;
        this.id = id;
        this.epochs = epochs;
        this.rejection = rejection;
    }

    /** Returns the record's position, for {@link #result}. */
    int add(OutgoingRecord record) {
        long size = RecordJson.size(record.key(), record.value(), record.headers());
        if (records.isEmpty() || lastBatchBytes + size > BATCH_BYTES) {
            unsentBatchSizes.add(0);
            lastBatchBytes = 0;
        }
        unsentBatchSizes.add(unsentBatchSizes.removeLast() + 1);
        lastBatchBytes += size;
        records.add(record);
        return records.size() - 1;
    }

    Result result(int position) {
        return results.get(position);
    }

    boolean isDone() {
        return unsentBatchSizes.isEmpty();
    }

    /** Whether the partition may have the current batch, although no leader has acknowledged it. */
    boolean isInDoubt() {
        return doubt != null && !isDone();
    }

    ByteBuf encodeBatch() {
        RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE);
        if (producer == null) {
            producer = epochs.get();
        }
        if (!producer.equals(BatchProducer.NONE)) {
            builder.producer(producer.id(), producer.epoch(), sequence);
        }
        return RecordBatches.build(
                builder, records.subList(results.size(), results.size() + unsentBatchSizes.getFirst()));
    }

    /** Returns the failure if the batch must wait for a retry. */
    @Nullable
    CommandException onResponse(PartitionProduceResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.NONE) {
            if (++acknowledgedSinceSequenceError == CACHED_BATCHES) {
                unconfirmed.forEach(position -> results.set(position, new Result(id.partition(), null, null)));
                unconfirmed.clear();
            }
            finishBatch(response.baseOffset(), null);
            return null;
        }
        CommandException failure = AdminErrors.ofLeader(error, response.errorMessage(), "produce to " + id);
        if (SEQUENCE_ERRORS.contains(error)) {
            acknowledgedSinceSequenceError = 0;
            int first = results.size();
            finishBatch(null, conflict(error, "an earlier attempt with this sequence wrote other batches"));
            for (int position = first; position < results.size(); position++) {
                unconfirmed.add(position);
            }
        } else if (error == ErrorCode.INVALID_PRODUCER_EPOCH) {
            abandon(conflict(error, "the producer has already written to it with a higher sequence"));
        } else if (RecordBatches.RECORD_ERRORS.contains(error)) {
            onRecordError(failure);
        } else if (APPENDED.contains(error)) {
            appended = failure;
            return onUnknownOutcome(failure);
        } else if (error == ErrorCode.NOT_LEADER_OR_FOLLOWER || error == ErrorCode.KAFKA_STORAGE_ERROR) {
            return onUnknownOutcome(failure);
        } else if (error.isRetriable()) {
            return failure;
        } else {
            abandon(failure);
        }
        return null;
    }

    private CommandException conflict(ErrorCode error, String cause) {
        return AdminErrors.failure(error, "Cannot produce to " + id + ": " + cause + " (" + error + ")");
    }

    /** Returns the failure if the batch must wait for a retry. */
    @Nullable
    CommandException onUnknownOutcome(CommandException failure) {
        if (BatchProducer.NONE.equals(producer)) {
            abandon(failure);
            return null;
        }
        doubt = failure;
        return failure;
    }

    private void onRecordError(CommandException failure) {
        int size = unsentBatchSizes.getFirst();
        if (doubt != null) {
            // The batch may have been valid, and written, at an earlier attempt. Its parts would then be written again.
            abandon(doubt);
        } else if (size > 1) {
            unsentBatchSizes.removeFirst();
            unsentBatchSizes.addFirst(size - size / 2);
            unsentBatchSizes.addFirst(size / 2);
        } else if (rejection == Rejection.STOP) {
            finishBatch(null, failure);
            abandon(conflict(ErrorCode.OPERATION_NOT_ATTEMPTED, "it rejected an earlier record of this request"));
        } else {
            // The rejected record has taken a sequence, so the next records need an epoch without that gap.
            finishBatch(null, failure);
            producer = null;
            sequence = 0;
            unconfirmed.clear();
        }
    }

    private void finishBatch(@Nullable Long baseOffset, @Nullable CommandException failure) {
        int size = unsentBatchSizes.removeFirst();
        for (int i = 0; i < size; i++) {
            results.add(new Result(id.partition(), baseOffset == null ? null : baseOffset + i, failure));
        }
        sequence += size;
        doubt = null;
        appended = null;
    }

    /** Fails the unsent records. */
    void abandon(CommandException failure) {
        if (isDone()) {
            return;
        }
        CommandException reported = Objects.requireNonNullElse(appended, failure);
        // A repeat may still confirm these, so they must not look like a conflict.
        unconfirmed.forEach(position -> results.set(position, new Result(id.partition(), null, reported)));
        while (!isDone()) {
            finishBatch(null, reported);
        }
    }
}
