package io.rowlock.broker.backup.format;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.log.compaction.TrimmedRecords;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Copies a chunk without its records below the log start offset. */
public final class TrimmedChunk {

    private TrimmedChunk() {}

    /** Returns null if the chunk has no such records. Blocks. */
    public static @Nullable Extent write(
            Bucket bucket, PartitionId id, Extent chunk, long start, long generation, long nonce) throws IOException {
        ChunkFooter old = bucket.readFooter(id, chunk);
        List<byte[]> parts = new ArrayList<>();
        List<ChunkFooter.Block> blocks = new ArrayList<>();
        boolean changed = false;
        int size = 0;
        for (ChunkFooter.Block block : old.blocks()) {
            ByteBuf rest = Unpooled.buffer();
            // A truncated chunk keeps its later batches, because the footer describes their transactions.
            for (RecordBatch batch : RecordBatches.in(bucket.readBlock(id, chunk.endingAt(Long.MAX_VALUE), block))) {
                RecordBatch trimmed = TrimmedRecords.removeFrom(batch, start);
                changed |= trimmed.count() < batch.count();
                if (batch.nextOffset() > start) {
                    rest.writeBytes(trimmed.buffer(), trimmed.start(), trimmed.sizeInBytes());
                }
            }
            if (!changed && block.end() >= start) {
                return null;
            }
            if (rest.isReadable()) {
                byte[] bytes = ByteBufUtil.getBytes(rest);
                blocks.add(new ChunkFooter.Block(
                        size, bytes.length, block.end(), block.maxTimestamp(), Encoding.crc(bytes)));
                parts.add(bytes);
                size += bytes.length;
            }
        }
        byte[] producers = Objects.requireNonNullElse(bucket.readProducers(id, chunk), new byte[0]);
        byte[] footer = Encoding.encode(new ChunkFooter(blocks, old.aborted(), old.unfinished()), (fields, out) -> {
            fields.write(out);
            out.write(producers);
        });
        parts.add(footer);
        Extent copy = new Extent(
                0,
                Math.max(start, chunk.start()),
                chunk.end(),
                size,
                blocks.stream().mapToLong(ChunkFooter.Block::maxTimestamp).max().orElseThrow(),
                1,
                new ObjectId(generation, nonce, size + footer.length, footer.length, Encoding.crc(footer)));
        bucket.store().put(bucket.keys().extent(id, copy), parts);
        return copy;
    }
}
