package io.rowlock.connector.commit;

import io.rowlock.client.OffsetAndMetadata;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The offsets beyond the committed offset that are already acknowledged. They are stored in the commit's metadata, so
 * that a restart reads only the unacknowledged records again. Other clients ignore the metadata and read everything
 * from the committed offset. Immutable.
 *
 * <p>MirrorMaker and a restore change a commit's offset, and keep its metadata. The ranges would then name records that were never
 * processed. The metadata therefore also has the offset and the origin of the records, and applies only while both match.
 */
final class AckedOffsetRanges {

    static final AckedOffsetRanges NONE = new AckedOffsetRanges(0, 0, Set.of(), RecordOrigin.NONE);

    /** Below Kafka's default {@code offset.metadata.max.bytes} of 4096. */
    private static final int LENGTH_MAX = 3_980;

    private static final String PREFIX = "rowlock:";
    /** The origin and the length come before the unacknowledged offsets. */
    private static final int FIXED_NUMBERS = 4;

    private static final int RADIX = Character.MAX_RADIX;

    private final long from;
    private final long end;
    private final Set<Long> unacked;
    private final RecordOrigin origin;

    private AckedOffsetRanges(long from, long end, Set<Long> unacked, RecordOrigin origin) {
        this.origin = origin;
        this.from = from;
        this.end = end;
        this.unacked = unacked;
    }

    /**
     * Returns the metadata for a commit.
     *
     * @param unacked the unacknowledged offsets in ascending order. The first is the offset to commit
     * @param end the offset after the last delivered record
     * @param origin covers all delivered records
     */
    static String encode(List<Long> unacked, long end, RecordOrigin origin) {
        long from = unacked.get(0);
        StringBuilder offsets = new StringBuilder();
        long known = end;
        for (long offset : unacked) {
            if (offsets.length() > LENGTH_MAX) {
                // No room for more: all records from this one on are read again.
                known = offset;
                break;
            }
            offsets.append(',').append(Long.toString(offset - from, RADIX));
        }
        return header(from)
                + LongStream.of(origin.topicHash(), origin.leaderEpoch(), origin.timestampMillis(), known - from)
                        .mapToObj(number -> Long.toString(number, RADIX))
                        .collect(Collectors.joining(","))
                + offsets;
    }

    private static String header(long from) {
        return PREFIX + Long.toString(from, RADIX) + ":";
    }

    /** Parses a commit's metadata. Returns {@link #NONE} if it is another client's, another offset's, or malformed. */
    static AckedOffsetRanges decode(OffsetAndMetadata commit) {
        long from = commit.offset();
        String header = header(from);
        if (!commit.metadata().startsWith(header)) {
            return NONE;
        }
        long[] numbers;
        try {
            numbers = Arrays.stream(commit.metadata().substring(header.length()).split(","))
                    .mapToLong(number -> Long.parseLong(number, RADIX))
                    .toArray();
        } catch (NumberFormatException e) {
            return NONE;
        }
        if (numbers.length <= FIXED_NUMBERS) {
            return NONE;
        }
        return new AckedOffsetRanges(
                from,
                from + numbers[3],
                Arrays.stream(numbers)
                        .skip(FIXED_NUMBERS)
                        .mapToObj(each -> from + each)
                        .collect(Collectors.toSet()),
                new RecordOrigin((int) numbers[0], (int) numbers[1], numbers[2]));
    }

    boolean contains(long offset, RecordOrigin record) {
        return offset >= from && offset < end && !unacked.contains(offset) && origin.covers(record);
    }

    /** Returns the committed offset, where consumption resumes. */
    long from() {
        return from;
    }
}
