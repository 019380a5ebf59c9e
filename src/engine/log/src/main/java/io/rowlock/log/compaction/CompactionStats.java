package io.rowlock.log.compaction;

/** The running totals of one compaction. Not thread-safe. */
public final class CompactionStats {

    private long bytesMapped;
    private long bytesRead;
    private long bytesWritten;
    private long recordsRetained;
    private long recordsRemoved;

    private long mapBytes;

    void addMapped(long bytes, long mapBytesNow) {
        bytesMapped += bytes;
        mapBytes = Math.max(mapBytes, mapBytesNow);
    }

    void addCopied(long read, long written) {
        bytesRead += read;
        bytesWritten += written;
    }

    void addRetained(int records) {
        recordsRetained += records;
    }

    void addRemoved(int records) {
        recordsRemoved += records;
    }

    /** The bytes of dirty records that were read to build the offset map. */
    public long bytesMapped() {
        return bytesMapped;
    }

    /** The bytes of the segments that were cleaned. */
    public long bytesRead() {
        return bytesRead;
    }

    public long bytesWritten() {
        return bytesWritten;
    }

    public long recordsRetained() {
        return recordsRetained;
    }

    public long recordsRemoved() {
        return recordsRemoved;
    }

    /** The peak size of the offset map, in bytes. */
    public long mapBytes() {
        return mapBytes;
    }
}
