package io.rowlock.connector.commit;

import io.rowlock.client.OffsetAndMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What is done of a partition behind the offset that is committed. It is written into the text that goes with each commit, so that a slow
 * record, and not all that came after it, is read again after a restart. Clients that do not know the text read all again. Immutable.
 */
final class AckedOffsetRanges {

    static final AckedOffsetRanges NONE = new AckedOffsetRanges(0, 0, Set.of());

    /** Kafka's brokers take 4096 bytes by default. */
    private static final int LENGTH_MAX = 4_000;

    private static final String PREFIX = "rowlock:";
    private static final int RADIX = Character.MAX_RADIX;

    private final long from;
    private final long end;
    private final Set<Long> unacked;

    private AckedOffsetRanges(long from, long end, Set<Long> open) {
        this.from = from;
        this.end = end;
        this.unacked = open;
    }

    /**
     * The text for a commit.
     *
     * @param open offsets that are not done, in order; the first is to be committed
     * @param end the offset behind the last record that was delivered
     */
    static String encode(List<Long> open, long end) {
        long from = open.get(0);
        StringBuilder offsets = new StringBuilder();
        long known = end;
        for (long offset : open) {
            if (offsets.length() > LENGTH_MAX) {
                // What is behind this one is read again.
                known = offset;
                break;
            }
            offsets.append(',').append(Long.toString(offset - from, RADIX));
        }
        return PREFIX + Long.toString(known - from, RADIX) + offsets;
    }

    /** What a commit says; nothing if it is another client's, or not readable. */
    static AckedOffsetRanges decode(OffsetAndMetadata commit) {
        if (!commit.metadata().startsWith(PREFIX)) {
            return NONE;
        }
        String[] numbers = commit.metadata().substring(PREFIX.length()).split(",");
        try {
            long from = commit.offset();
            Set<Long> open = new HashSet<>();
            for (int i = 1; i < numbers.length; i++) {
                open.add(from + Long.parseLong(numbers[i], RADIX));
            }
            return new AckedOffsetRanges(from, from + Long.parseLong(numbers[0], RADIX), open);
        } catch (NumberFormatException e) {
            return NONE;
        }
    }

    boolean contains(long offset) {
        return offset >= from && offset < end && !unacked.contains(offset);
    }

    /** The offset that is committed, where reading goes on. */
    long from() {
        return from;
    }
}
