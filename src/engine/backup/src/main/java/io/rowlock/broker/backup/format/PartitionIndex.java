package io.rowlock.broker.backup.format;

import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.retention.ArrivalTimes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the bucket has of one partition. Pages replace runs of extents, so its size grows with the logarithm of the chunks. The first
 * and the last extent are chunks.
 *
 * @param start the log start offset, which may lie inside the first chunk
 * @param end the offset at which the next upload continues
 * @param tiered whether {@code start} is independent of the replicas' local start
 * @param epochs the leader epochs of the records
 * @param arrivals empty until {@code Feature.SAFE_DEFAULTS} is on, because release 1.2.0 cannot read them
 */
public record PartitionIndex(
        long start, long end, boolean tiered, LeaderEpochs epochs, List<Extent> extents, ArrivalTimes arrivals) {

    private static final int TIERED = 1;
    private static final int HAS_ARRIVALS = 2;

    public static final PartitionIndex EMPTY = startingAt(0, false);

    public PartitionIndex {
        extents = List.copyOf(extents);
    }

    public static PartitionIndex startingAt(long offset, boolean tiered) {
        return new PartitionIndex(offset, offset, tiered, LeaderEpochs.NONE, List.of(), ArrivalTimes.NONE);
    }

    public long bytes() {
        return extents.stream().mapToLong(Extent::bytes).sum();
    }

    public long objects() {
        return extents.stream().mapToLong(Extent::objects).sum();
    }

    /** Null if there are no records. */
    public @Nullable Extent lastChunk() {
        return extents.isEmpty() ? null : extents.get(extents.size() - 1);
    }

    /** The offset after the last record. It is below {@link #end} if the leader had deleted records before their upload. */
    public long recordsEnd() {
        Extent last = lastChunk();
        return last == null ? end : last.end();
    }

    public PartitionIndex withTiered(boolean next) {
        return new PartitionIndex(start, end, next, epochs, extents, arrivals);
    }

    public PartitionIndex endingAt(long offset) {
        return new PartitionIndex(start, offset, tiered, epochs, extents, arrivals);
    }

    PartitionIndex withExtents(List<Extent> next) {
        return new PartitionIndex(start, end, tiered, epochs, next, arrivals);
    }

    public PartitionIndex withArrivals(ArrivalTimes next) {
        return new PartitionIndex(start, end, tiered, epochs, extents, next);
    }

    /** The format number of an object with these indexes. Release 1.2.0 reads only format 1. */
    static int formatOf(Stream<PartitionIndex> indexes) {
        return indexes.allMatch(index -> index.arrivals().isEmpty()) ? 1 : 2;
    }

    /** @throws IOException with a message that continues the name of the object */
    static void requireKnownFormat(int format) throws IOException {
        if (format != 1 && format != 2) {
            throw new IOException("has format " + format + ", which a later release has written");
        }
    }

    public byte[] encode() {
        return Encoding.encode(this, PartitionIndex::write);
    }

    public static PartitionIndex decode(byte[] bytes) throws IOException {
        return Encoding.decode(bytes, PartitionIndex::read);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeLong(start);
        out.writeLong(end);
        out.writeByte((tiered ? TIERED : 0) | (arrivals.isEmpty() ? 0 : HAS_ARRIVALS));
        writeBytes(epochs.encode(), out);
        Encoding.writeList(extents, Extent::write, out);
        if (!arrivals.isEmpty()) {
            writeBytes(arrivals.encode(), out);
        }
    }

    private static void writeBytes(byte[] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static PartitionIndex read(DataInputStream in) throws IOException {
        long start = in.readLong();
        long end = in.readLong();
        int flags = in.readByte();
        return new PartitionIndex(
                start,
                end,
                (flags & TIERED) != 0,
                Objects.requireNonNull(LeaderEpochs.decode(in.readNBytes(in.readInt()))),
                Encoding.readList(Extent::read, in),
                (flags & HAS_ARRIVALS) == 0
                        ? ArrivalTimes.NONE
                        : Objects.requireNonNull(ArrivalTimes.decode(in.readNBytes(in.readInt()))));
    }
}
