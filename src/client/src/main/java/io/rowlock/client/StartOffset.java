package io.rowlock.client;

import io.rowlock.client.internal.metadata.OffsetLookup;

/** Where to begin to read a partition. Immutable. */
public final class StartOffset {

    /** How {@link #value} is meant. */
    public enum Kind {
        OFFSET,
        /** As ListOffsets takes them: milliseconds, or {@link OffsetLookup#EARLIEST} and {@link OffsetLookup#LATEST}. */
        TIMESTAMP,
        COMMITTED
    }

    private static final StartOffset EARLIEST = new StartOffset(Kind.TIMESTAMP, OffsetLookup.EARLIEST);
    private static final StartOffset LATEST = new StartOffset(Kind.TIMESTAMP, OffsetLookup.LATEST);
    private static final StartOffset COMMITTED = new StartOffset(Kind.COMMITTED, 0);

    private final Kind kind;
    private final long value;

    private StartOffset(Kind kind, long value) {
        this.kind = kind;
        this.value = value;
    }

    /** At the first record that is there. */
    public static StartOffset earliest() {
        return EARLIEST;
    }

    /** Behind the last record that is there. */
    public static StartOffset latest() {
        return LATEST;
    }

    /** At that offset; where the log does not have it, {@link ConsumerConfig#autoOffsetReset} counts. */
    public static StartOffset at(long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("an offset is 0 or more, not " + offset);
        }
        return new StartOffset(Kind.OFFSET, offset);
    }

    /** At the first record whose timestamp is not before that one; behind the last record if there is none. */
    public static StartOffset since(long timestampMillis) {
        if (timestampMillis < 0) {
            throw new IllegalArgumentException("a timestamp is 0 or more, not " + timestampMillis);
        }
        return new StartOffset(Kind.TIMESTAMP, timestampMillis);
    }

    /** Where the group committed last, or else as {@link ConsumerConfig#autoOffsetReset} says. */
    public static StartOffset committed() {
        return COMMITTED;
    }

    public Kind kind() {
        return kind;
    }

    /** An offset or a timestamp. */
    public long value() {
        return value;
    }
}
