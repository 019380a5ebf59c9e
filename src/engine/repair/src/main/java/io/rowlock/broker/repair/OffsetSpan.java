package io.rowlock.broker.repair;

/** The offsets from {@code first} to {@code last}, both included. */
public record OffsetSpan(long first, long last) {
    static final OffsetSpan NONE = new OffsetSpan(Long.MAX_VALUE, -1);

    boolean isEmpty() {
        return first > last;
    }

    /** The smallest span that covers both. */
    OffsetSpan with(OffsetSpan other) {
        return other.isEmpty() ? this : new OffsetSpan(Math.min(first, other.first), Math.max(last, other.last));
    }

    boolean covers(OffsetSpan other) {
        return with(other).equals(this);
    }

    @Override
    public String toString() {
        return "offsets " + first + " to " + last;
    }
}
