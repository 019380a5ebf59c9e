package io.rowlock.broker.backup.download;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkFooter;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Downloads blocks into the {@link BlockCache}, with as few requests as it can. Thread-safe and blocking. */
final class BlockLoader {

    private static final System.Logger LOG = System.getLogger(BlockLoader.class.getName());

    private static final int BLOCKS_AHEAD = 3;

    /** Up to this size, a second request costs more than the bytes of the other blocks. */
    private static final int SMALL_CHUNK_BYTES = 1 << 20;

    private final BucketContext node;
    private final BlockCache cache;
    private final RecentObjects<ChunkFooter> footers = new RecentObjects<>();
    private final RecentObjects<List<Extent>> pages = new RecentObjects<>();

    BlockLoader(BucketContext node, BlockCache cache) {
        this.node = node;
        this.cache = cache;
    }

    /** Loads the first block with a batch at or after the offset. */
    void load(PartitionId partition, PartitionIndex index, long offset) throws IOException {
        CachedBlock loadedMeanwhile = cache.find(partition, offset);
        if (loadedMeanwhile != null && loadedMeanwhile.belongsTo(index)) {
            return;
        }
        ExtentTree tree = new ExtentTree(
                node.bucket(),
                partition,
                page -> pages.get(page, () -> node.bucket().readPage(partition, page)));
        for (Extent chunk = tree.chunkAt(index, offset); chunk != null; chunk = tree.chunkAt(index, chunk.end())) {
            Bucket.BlockRead block = read(partition, chunk, offset);
            if (block.batches().isReadable()) {
                List<Long> following = blockEnds(chunk, block.footer(), offset);

                cache.add(
                        partition,
                        Math.min(offset, new RecordBatch(block.batches(), 0).baseOffset()),
                        block.batches(),
                        block.footer(),
                        following);
                // Afterwards, so that a stalled request for the next page does not withhold this block.
                addChunkEnds(following, tree, index, chunk);
                return;
            }
        }
        throw new IOException("the bucket has no record at or after offset " + offset + " of partition " + partition);
    }

    private Bucket.BlockRead read(PartitionId partition, Extent chunk, long offset) throws IOException {
        Bucket bucket = node.bucket();
        if (isSmall(chunk)) {
            return bucket.readSmallChunk(partition, chunk, offset);
        }
        ChunkFooter footer = footers.get(chunk, () -> bucket.readFooter(partition, chunk));
        return new Bucket.BlockRead(
                footer, bucket.readBlock(partition, chunk, Objects.requireNonNull(footer.blockAt(offset))));
    }

    private boolean isSmall(Extent chunk) {
        return chunk.object().size() <= SMALL_CHUNK_BYTES
                && chunk.bytes() <= node.config().sizes().block();
    }

    private static List<Long> blockEnds(Extent chunk, ChunkFooter footer, long offset) {
        return footer.blocks().stream()
                .map(block -> Math.min(block.end(), chunk.end()))
                .filter(end -> end > offset)
                .distinct()
                .limit(BLOCKS_AHEAD)
                .collect(Collectors.toCollection(CopyOnWriteArrayList::new));
    }

    /** A quiet partition has one small chunk for each backup, and its reader would otherwise wait for them one by one. */
    private void addChunkEnds(List<Long> following, ExtentTree tree, PartitionIndex index, Extent chunk) {
        try {
            for (Extent next = chunk; following.size() < BLOCKS_AHEAD; ) {
                next = tree.chunkAt(index, next.end());
                if (next == null || !isSmall(next)) {
                    return;
                }
                following.add(next.end());
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read ahead. The read that needs this page reports it", e);
        }
    }
}
