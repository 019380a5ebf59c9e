package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.partition.metrics.TopicWriter;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.transaction.TransactionalWrite;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.StageResult;
import io.rowlock.protocol.ErrorCode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One partition's batch of a produce request. Holds a reference to the records until the log has staged or rejected
 * them. Completes exactly once, on the owner.
 */
public final class PartitionAppend {

    /** The value of {@code acks} that waits for the whole ISR. */
    public static final short ACKS_ALL = -1;

    private final Partition partition;
    private final ByteBuf records;
    private final short acks;
    private final long deadlineNanos;
    private final Consumer<AppendOutcome> completion;
    private Object connection = this;
    private AppendOrigin origin = AppendOrigin.CLIENT;
    private TopicWriter writer = TopicWriter.OTHERS;

    /** Null unless the batch is transactional. */
    private @Nullable TransactionalWrite transaction;

    private long baseOffset = -1;
    private long lastOffset = -1;
    private long logAppendTime = -1;
    private boolean released;
    /** Null if unset or already run. */
    private @Nullable Runnable onRecordsReleased;
    /** Null unless {@link #measure} was called. */
    private @Nullable AppendTimer timer;

    /**
     * Takes over the caller's reference to {@code records}, which is one validated batch.
     *
     * @param acks 0, 1 or {@link #ACKS_ALL}
     * @param deadlineNanos the monotonic time at which the wait for followers ends with REQUEST_TIMED_OUT
     */
    public PartitionAppend(
            Partition partition, ByteBuf records, short acks, long deadlineNanos, Consumer<AppendOutcome> completion) {
        this.partition = partition;
        this.records = records;
        this.acks = acks;
        this.deadlineNanos = deadlineNanos;
        this.completion = completion;
    }

    /**
     * Describes where the batch came from. Call it before {@link PartitionOwner#append}.
     *
     * @param from identifies the connection, whose batches the partition appends in order
     * @param write null unless the batch is transactional
     */
    public void setSource(Object from, @Nullable TransactionalWrite write) {
        connection = from;
        transaction = write;
    }

    /** Names the writer for the topic's traffic counters. Call it before {@link PartitionOwner#append}. */
    public void setWriter(TopicWriter from) {
        writer = from;
    }

    TopicWriter writer() {
        return origin == AppendOrigin.LINK ? TopicWriter.LINK : writer;
    }

    Object connection() {
        return connection;
    }

    @Nullable
    TransactionalWrite transaction() {
        return transaction;
    }

    void setOrigin(AppendOrigin from) {
        origin = from;
    }

    AppendOrigin origin() {
        return origin;
    }

    /** Records this append's stages in the produce latency metrics. Call it before {@link PartitionOwner#append}. */
    public void measure() {
        timer = new AppendTimer(partition.owner(), partition.metrics());
    }

    /**
     * Runs {@code action} once, on the owner, when the records are written or rejected and so no longer held in memory.
     * That happens before the append completes, which may wait for followers. Call it before
     * {@link PartitionOwner#append}.
     */
    public void onRecordsReleased(Runnable action) {
        onRecordsReleased = action;
    }

    /** Called when the log has written or rejected the records. */
    void notifyRecordsReleased() {
        Runnable action = onRecordsReleased;
        if (action != null) {
            onRecordsReleased = null;
            action.run();
        }
    }

    @Nullable
    AppendTimer timer() {
        return timer;
    }

    public Partition partition() {
        return partition;
    }

    ByteBuf records() {
        return records;
    }

    boolean isAcksAll() {
        return acks == ACKS_ALL;
    }

    boolean isAcksZero() {
        return acks == 0;
    }

    long lastOffset() {
        return lastOffset;
    }

    boolean isExpired(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    /**
     * Applies the result of staging. Returns true if the append now waits for the next write, and false if it was
     * rejected.
     */
    boolean accept(StageResult result) {
        if (result instanceof StageResult.Rejected rejected) {
            reject(rejected.error(), rejected.message());
            return false;
        }
        if (result instanceof StageResult.Staged staged) {
            assign(staged.baseOffset(), staged.lastOffset(), staged.logAppendTime());
        } else if (result instanceof StageResult.Duplicate original) {
            assign(original.baseOffset(), original.lastOffset(), original.logAppendTime());
        }
        releaseRecords();
        return true;
    }

    /** Returns the append of the gap before this one, with the same {@code acks} and deadline. */
    PartitionAppend forGap(ByteBuf batches, Consumer<AppendOutcome> onOutcome) {
        PartitionAppend first = new PartitionAppend(partition, batches, acks, deadlineNanos, onOutcome);
        first.setOrigin(AppendOrigin.LINK);
        return first;
    }

    private void assign(long base, long last, long appendTime) {
        baseOffset = base;
        lastOffset = last;
        logAppendTime = appendTime;
    }

    private void releaseRecords() {
        if (!released) {
            released = true;
            records.release();
        }
    }

    void acknowledge(long logStartOffset) {
        if (timer != null) {
            timer.onAcknowledged();
        }
        completion.accept(new AppendOutcome(ErrorCode.NONE, null, baseOffset, logAppendTime, logStartOffset));
    }

    void reject(ErrorCode error, @Nullable String message) {
        timer = null;
        releaseRecords();
        notifyRecordsReleased();
        completion.accept(new AppendOutcome(error, message, -1, -1, logStartOffsetWith(error)));
    }

    /** Kafka returns the log start offset with errors about the producer's state, but not for a fenced transaction. */
    private long logStartOffsetWith(ErrorCode error) {
        boolean aboutProducer = error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                || (error == ErrorCode.INVALID_PRODUCER_EPOCH && transaction == null);
        LogSnapshot log = aboutProducer ? partition.view().snapshot() : null;
        return log == null ? -1 : log.startOffset();
    }
}
