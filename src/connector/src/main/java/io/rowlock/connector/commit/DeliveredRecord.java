package io.rowlock.connector.commit;

/** A record that the application was given. Any thread may say what came of it. */
public final class DeliveredRecord {

    private enum State {
        IN_PROCESS,
        DONE,
        /** Nobody works at it any more, and it is to be read again. */
        RELEASED
    }

    private final PartitionAckTracker partition;
    private final long offset;
    private volatile long startNanos;
    private volatile State state = State.IN_PROCESS;
    private boolean hasOutcome;

    DeliveredRecord(PartitionAckTracker partition, long offset, long atNanos) {
        this.partition = partition;
        this.offset = offset;
        this.startNanos = atNanos;
    }

    public PartitionAckTracker partition() {
        return partition;
    }

    long offset() {
        return offset;
    }

    /** Since when the application has it. */
    public long startNanos() {
        return startNanos;
    }

    /** Whether nobody has asked before. */
    public synchronized boolean isFirstOutcome() {
        boolean isFirst = !hasOutcome;
        hasOutcome = true;
        return isFirst;
    }

    boolean isDone() {
        return state == State.DONE;
    }

    boolean isInProcess() {
        return state == State.IN_PROCESS;
    }

    /** The application gets it now: where records wait for each other that is not when they came. */
    void begin(long nowNanos) {
        if (state == State.RELEASED) {
            startNanos = nowNanos;
            state = State.IN_PROCESS;
        }
    }

    public void markDone() {
        state = State.DONE;
        partition.onSettled();
    }

    public void release() {
        state = State.RELEASED;
        partition.onSettled();
    }

    @Override
    public String toString() {
        return partition.id() + "@" + offset;
    }
}
