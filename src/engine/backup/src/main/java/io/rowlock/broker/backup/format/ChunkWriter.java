package io.rowlock.broker.backup.format;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.GapBatches;
import io.rowlock.broker.partition.fetch.FetchedBatches;
import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatches;
import io.rowlock.protocol.record.RecordReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects consecutive blocks of a partition's batches, and uploads them as one chunk. Not thread-safe. */
public final class ChunkWriter {

    /** The header of an unvalidated batch can understate its timestamps. Within this age, retention is early by less than that. */
    private static final long TRUSTED_AGE_MILLIS = Duration.ofHours(1).toMillis();

    private static final long DECOMPRESSED_BYTES_MAX = 256 << 20;

    private final PartitionIndex before;
    private final long nowMillis;
    private final List<byte[]> parts = new ArrayList<>();
    private final List<ChunkFooter.Block> blocks = new ArrayList<>();
    private final Set<AbortedTransaction> aborted = new LinkedHashSet<>();
    private final Set<Long> unfinished = new TreeSet<>();
    private LeaderEpochs epochs;
    private long end;
    private int size;
    private boolean compacted;
    private byte[] producers = new byte[0];

    /** @param before the index that the chunk continues */
    public ChunkWriter(PartitionIndex before, long nowMillis) {
        this.before = before;
        this.nowMillis = nowMillis;
        this.epochs = before.epochs();
        this.end = before.end();
    }

    public long end() {
        return end;
    }

    public int size() {
        return size;
    }

    /** Whether compaction has removed a record from the batches, or before one of them. */
    public boolean isCompacted() {
        return compacted;
    }

    /** See {@link Bucket#readProducers}. */
    public void setProducers(byte[] snapshot) {
        producers = snapshot;
    }

    public int blockCount() {
        return blocks.size();
    }

    /**
     * @param bytes whole batches below the last stable offset
     * @throws IOException if a batch is damaged. It must not get a valid checksum in the bucket
     */
    public void add(byte[] bytes, List<AbortedTransaction> overlapping) throws IOException {
        ByteBuf batches = Unpooled.wrappedBuffer(bytes);
        try {
            FetchedBatches.validate(batches, Integer.MAX_VALUE);
        } catch (IllegalArgumentException e) {
            throw new IOException("the local log is damaged: " + e.getMessage(), e);
        }
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            maxTimestamp = Math.max(maxTimestamp, maxTimestamp(batch));
            track(batch);
        }
        blocks.add(new ChunkFooter.Block(size, bytes.length, end, maxTimestamp, Encoding.crc(bytes)));
        parts.add(bytes);
        size += bytes.length;
        aborted.addAll(overlapping);
    }

    private void track(RecordBatch batch) {
        if (batch.partitionLeaderEpoch() > epochs.latest()) {
            epochs = epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset());
        }
        if (batch.isControl()) {
            unfinished.remove(batch.producerId());
        } else if (batch.isTransactional()) {
            unfinished.add(batch.producerId());
        }
        compacted |= GapBatches.lacksRecords(batch, end);
        end = batch.nextOffset();
    }

    private long maxTimestamp(RecordBatch batch) {
        long newest = batch.maxTimestamp();
        if (newest < nowMillis - TRUSTED_AGE_MILLIS) {
            try (RecordReader records = RecordReader.open(batch, DECOMPRESSED_BYTES_MAX)) {
                while (records.nextTimestamp()) {
                    newest = Math.max(newest, records.timestamp());
                }
            } catch (InvalidRecordsException e) {
                // Records that cannot be read count as new, so that retention keeps them for its full time.
                return nowMillis;
            }
        }
        return newest;
    }

    /** Uploads the chunk, and returns the index with it. There must be a block. */
    public PartitionIndex upload(Bucket bucket, PartitionId partition, long generation, long nonce) throws IOException {
        byte[] footer = Encoding.encode(
                new ChunkFooter(blocks, List.copyOf(aborted), List.copyOf(unfinished)), (fields, out) -> {
                    fields.write(out);
                    out.write(producers);
                });
        long maxTimestamp =
                blocks.stream().mapToLong(ChunkFooter.Block::maxTimestamp).max().orElseThrow();
        Extent chunk = new Extent(
                0,
                before.end(),
                end,
                size,
                maxTimestamp,
                1,
                new ObjectId(generation, nonce, size + footer.length, footer.length, Encoding.crc(footer)));
        bucket.store()
                .put(
                        bucket.keys().extent(partition, chunk),
                        Stream.concat(parts.stream(), Stream.of(footer)).toList());
        return new PartitionIndex(
                before.start(),
                end,
                before.tiered(),
                epochs,
                Stream.concat(before.extents().stream(), Stream.of(chunk)).toList(),
                before.arrivals());
    }
}
