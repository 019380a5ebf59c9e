package io.rowlock.log.retention;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * When a partition's late records arrived. A record is late if its timestamp is missing or clearly older than its arrival, so most
 * partitions have no entry. A record's age counts from the later of its timestamp and {@link #of}. Immutable.
 *
 * <p>An entry says that the late records from its offset up to the next entry had arrived by its time. Offsets and times both increase
 * strictly. The entries name no segment, so they are valid on every replica and in the bucket, and no rewrite of a file changes them.
 */
public final class ArrivalTimes {

    public static final ArrivalTimes NONE = new ArrivalTimes(new long[0], new long[0]);

    /** The time of a record that no entry covers. */
    public static final long UNKNOWN = -1;

    /** Further entries are merged, which makes some records a few percent younger than they are. */
    static final int ENTRIES_MAX = 256;

    private static final int ENTRY_BYTES = 2 * Long.BYTES;

    private final long[] starts;
    private final long[] times;

    private ArrivalTimes(long[] starts, long[] times) {
        this.starts = starts;
        this.times = times;
    }

    public boolean isEmpty() {
        return starts.length == 0;
    }

    /** The wall-clock time by which the late records up to and including this offset had arrived, or {@link #UNKNOWN}. */
    public long of(long offset) {
        int entry = floor(offset);
        return entry < 0 ? UNKNOWN : times[entry];
    }

    /** The time of the first entry, or {@link #UNKNOWN}. */
    public long earliest() {
        return isEmpty() ? UNKNOWN : times[0];
    }

    /** The time of the last entry, or {@link #UNKNOWN}. */
    public long latest() {
        return of(Long.MAX_VALUE);
    }

    /** The first offset whose time is at or after this one, or {@link Long#MAX_VALUE}. */
    public long firstOffsetSince(long millis) {
        int found = Arrays.binarySearch(times, millis);
        int entry = found >= 0 ? found : -found - 1;
        return entry < starts.length ? starts[entry] : Long.MAX_VALUE;
    }

    private int floor(long offset) {
        int found = Arrays.binarySearch(starts, offset);
        return found >= 0 ? found : -found - 2;
    }

    /** Returns a copy in which the records from {@code offset} on have this time, or this instance if its last entry is as late. */
    public ArrivalTimes plus(long offset, long millis) {
        if (millis <= latest()) {
            return this;
        }
        int kept = floor(offset - 1) + 1;
        long[] newStarts = Arrays.copyOf(starts, kept + 1);
        long[] newTimes = Arrays.copyOf(times, kept + 1);
        newStarts[kept] = offset;
        newTimes[kept] = millis;
        ArrivalTimes longer = new ArrivalTimes(newStarts, newTimes);
        return newStarts.length > ENTRIES_MAX ? longer.merged() : longer;
    }

    /** Returns a copy in which no entry is later than this time, by which all its records had arrived. {@link #UNKNOWN} changes nothing. */
    public ArrivalTimes cappedAt(long millis) {
        if (millis == UNKNOWN || latest() <= millis) {
            return this;
        }
        long offset = firstOffsetSince(millis);
        return truncateFromEnd(offset).plus(offset, millis);
    }

    /** Returns a copy that continues with the times that {@code other} has for the offsets from {@code from} up to {@code until}. */
    public ArrivalTimes plus(ArrivalTimes other, long from, long until) {
        ArrivalTimes result = cappedAt(other.of(until - 1));
        for (int i = Math.max(0, other.floor(from)); i < other.starts.length; i++) {
            long start = Math.max(from, other.starts[i]);
            if (start < until) {
                result = result.plus(start, other.times[i]);
            }
        }
        return result;
    }

    /** Returns the later of both times for each offset. */
    ArrivalTimes max(ArrivalTimes other) {
        ArrivalTimes result = NONE;
        for (long start : LongStream.concat(Arrays.stream(starts), Arrays.stream(other.starts))
                .sorted()
                .toArray()) {
            result = result.plus(start, Math.max(of(start), other.of(start)));
        }
        return result;
    }

    /**
     * Gives one entry's records the time of the next, so that none expires early. It chooses the entry whose error is smallest beside its
     * age. The first has no lower bound for its error, and merging it again and again would keep its records for ever.
     */
    private ArrivalTimes merged() {
        int best = 1;
        for (int i = 2; i < starts.length - 1; i++) {
            best = errorOfMerging(i) < errorOfMerging(best) ? i : best;
        }
        return new ArrivalTimes(without(starts, best + 1), without(times, best));
    }

    private double errorOfMerging(int entry) {
        return (times[entry + 1] - times[entry - 1]) / (latest() - times[entry + 1] + 1.0);
    }

    private static long[] without(long[] values, int index) {
        long[] rest = Arrays.copyOf(values, values.length - 1);
        System.arraycopy(values, index + 1, rest, index, rest.length - index);
        return rest;
    }

    /** Returns a copy without the entries that end at or before {@code startOffset}. */
    public ArrivalTimes truncateFromStart(long startOffset) {
        return slice(Math.max(0, floor(startOffset)), starts.length);
    }

    /** Returns a copy without the entries that begin at or after {@code endOffset}. */
    public ArrivalTimes truncateFromEnd(long endOffset) {
        return slice(0, floor(endOffset - 1) + 1);
    }

    private ArrivalTimes slice(int from, int until) {
        return until - from == starts.length
                ? this
                : new ArrivalTimes(Arrays.copyOfRange(starts, from, until), Arrays.copyOfRange(times, from, until));
    }

    /** The number of entries, each offset and time, and a CRC32C of these, all big-endian. */
    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(2 * Integer.BYTES + starts.length * ENTRY_BYTES);
        out.putInt(starts.length);
        for (int i = 0; i < starts.length; i++) {
            out.putLong(starts[i]).putLong(times[i]);
        }
        return out.putInt(checksum(out.array(), out.position())).array();
    }

    /** Parses the output of {@link #encode()}, and ignores any bytes after it. Returns null if it is damaged. */
    public static @Nullable ArrivalTimes decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int count = bytes.length < Integer.BYTES ? -1 : in.getInt();
        if (count < 0 || count > ENTRIES_MAX || in.remaining() < count * ENTRY_BYTES + Integer.BYTES) {
            return null;
        }
        long[] starts = new long[count];
        long[] times = new long[count];
        for (int i = 0; i < count; i++) {
            starts[i] = in.getLong();
            times[i] = in.getLong();
        }
        return checksum(bytes, in.position()) == in.getInt() ? new ArrivalTimes(starts, times) : null;
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ArrivalTimes that
                && Arrays.equals(starts, that.starts)
                && Arrays.equals(times, that.times);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(starts);
    }

    @Override
    public String toString() {
        return "arrivals " + Arrays.toString(times) + " from " + Arrays.toString(starts);
    }
}
