package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.StageResult;
import io.rowlock.protocol.ErrorCode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One partition's part of a produce request on its way through the owner. Holds a reference to the records until the log has
 * taken or refused them; completes exactly once, on the owner's thread.
 */
public final class PartitionAppend {

    /** Kafka's {@code acks}: wait for every in-sync replica. */
    public static final short ACKS_ALL = -1;

    private final Partition partition;
    private final ByteBuf records;
    private final short acks;
    private final long deadlineNanos;
    private final Consumer<AppendOutcome> completion;
    private long baseOffset = -1;
    private long lastOffset = -1;
    private long logAppendTime = -1;
    private boolean released;
    /** Null once it has run, and where nobody wants to know. */
    private @Nullable Runnable onRecordsReleased;
    /** Null unless this one is timed. */
    private @Nullable AppendTimer timer;

    /**
     * Takes over the caller's reference to {@code records}, one validated batch.
     *
     * @param acks 0, 1 or {@link #ACKS_ALL}
     * @param deadlineNanos monotonic time after which waiting for other replicas ends with REQUEST_TIMED_OUT
     */
    public PartitionAppend(
            Partition partition, ByteBuf records, short acks, long deadlineNanos, Consumer<AppendOutcome> completion) {
        this.partition = partition;
        this.records = records;
        this.acks = acks;
        this.deadlineNanos = deadlineNanos;
        this.completion = completion;
    }

    /** Has the time from now on measured; to be called before it is handed over. */
    public void measure() {
        timer = new AppendTimer(partition.owner(), partition.metrics());
    }

    /**
     * Has {@code action} run once, on the owner's thread, when the log holds the records in memory no longer: they are written,
     * or refused. That is before the append completes, which may have to wait for other replicas. To be called before it is
     * handed over.
     */
    public void onRecordsReleased(Runnable action) {
        onRecordsReleased = action;
    }

    /** The log has written or refused the records. */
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

    /** Takes what the log decided; returns whether that waits for the log's next write. */
    boolean accept(StageResult result) {
        if (result instanceof StageResult.Rejected refusal) {
            reject(refusal.error(), refusal.message());
            return false;
        }
        if (result instanceof StageResult.Staged given) {
            assign(given.baseOffset(), given.lastOffset(), given.logAppendTime());
        } else if (result instanceof StageResult.Duplicate original) {
            assign(original.baseOffset(), original.lastOffset(), original.logAppendTime());
        }
        releaseRecords();
        return true;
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

    /** Kafka returns the log start offset with errors about the producer's state. */
    private long logStartOffsetWith(ErrorCode error) {
        boolean aboutProducer =
                error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER || error == ErrorCode.INVALID_PRODUCER_EPOCH;
        LogSnapshot log = aboutProducer ? partition.view().snapshot() : null;
        return log == null ? -1 : log.startOffset();
    }
}
