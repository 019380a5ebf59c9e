package io.rowlock.node.backup;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkFooter;
import io.rowlock.broker.backup.format.ChunkWriter;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reads all records of one copied partition, and removes the damaged ones from its index. The others keep their offsets. For one run.
 *
 * <p>A lost marker would leave its transaction open, or give it the outcome of the producer's next one. So each gap gets markers for the
 * transactions that are open at its start, with the outcomes that the earlier footers have.
 */
final class PartitionSalvage {

    /** @param abortedAt the offset of its marker, or -1 if it was committed */
    private record OpenTransaction(long producerId, short epoch, long abortedAt) {}

    private final Bucket bucket;
    private final PartitionId id;
    private final PartitionIndex index;
    private final long generation;
    private final RandomSource random = new SystemRandom();
    private final Map<Extent, List<Extent>> replacements = new HashMap<>();
    private final Map<Long, OpenTransaction> open = new TreeMap<>();

    /** The start and the exclusive end of each gap. */
    private final NavigableMap<Long, Long> gaps = new TreeMap<>();

    /** @param bucket of the new cluster */
    PartitionSalvage(Bucket bucket, PartitionId id, PartitionIndex index, long generation) {
        this.bucket = bucket;
        this.id = id;
        this.index = index;
        this.generation = generation;
    }

    PartitionIndex run() throws IOException {
        visit(index.extents());
        if (replacements.isEmpty()) {
            return index;
        }
        ExtentTree tree = new ExtentTree(bucket, id);
        PartitionIndex intact = tree.replace(index, replacements);
        return tree.fold(tree.truncate(intact, intact.recordsEnd()), generation, random::nextLong);
    }

    /** The lost offsets, such as "0 to 9". */
    List<String> gaps() {
        return gaps.entrySet().stream()
                .map(gap -> gap.getKey() + " to " + (gap.getValue() - 1))
                .toList();
    }

    private void visit(List<Extent> extents) throws IOException {
        for (Extent extent : extents) {
            try {
                if (extent.isChunk()) {
                    visitBlocks(extent, bucket.readFooter(id, extent));
                } else {
                    visit(bucket.readPage(id, extent));
                }
            } catch (DamagedObjectException e) {
                ChunkWriter markers = writerFor(extent);
                addGap(markers, extent, extent.start(), extent.end());
                replace(extent, markers);
            }
        }
    }

    private void visitBlocks(Extent chunk, ChunkFooter footer) throws IOException {
        ChunkWriter intact = writerFor(chunk);
        boolean damaged = false;
        long from = chunk.start();
        for (ChunkFooter.Block block : footer.blocks()) {
            if (from >= chunk.end()) {
                break;
            }
            try {
                ByteBuf batches = bucket.readBlock(id, chunk, block);
                track(batches, footer);
                if (batches.isReadable()) {
                    intact.add(ByteBufUtil.getBytes(batches), footer.aborted());
                }
            } catch (DamagedObjectException e) {
                damaged = true;
                addGap(intact, chunk, from, Math.min(block.end(), chunk.end()));
            }
            from = block.end();
        }
        if (damaged) {
            replace(chunk, intact);
        }
    }

    private static ChunkWriter writerFor(Extent extent) {
        return new ChunkWriter(PartitionIndex.startingAt(extent.start(), false), extent.maxTimestamp());
    }

    private void replace(Extent extent, ChunkWriter chunk) throws IOException {
        replacements.put(
                extent,
                chunk.blockCount() == 0
                        ? List.of()
                        : chunk.upload(bucket, id, generation, random.nextLong())
                                .extents());
    }

    private void track(ByteBuf batches, ChunkFooter footer) {
        for (int at = 0; at < batches.writerIndex(); ) {
            RecordBatch batch = new RecordBatch(batches, at);
            if (LinkBoundary.mayBe(batch)) {
                open.clear();
            } else if (batch.isControl()) {
                open.remove(batch.producerId());
            } else if (batch.isTransactional()) {
                open.computeIfAbsent(
                        batch.producerId(),
                        producer -> new OpenTransaction(producer, batch.producerEpoch(), abortedAt(batch, footer)));
            }
            at += batch.sizeInBytes();
        }
    }

    private static long abortedAt(RecordBatch batch, ChunkFooter footer) {
        return footer.aborted().stream()
                .filter(each -> each.producerId() == batch.producerId()
                        && each.firstOffset() <= batch.baseOffset()
                        && batch.baseOffset() <= each.lastOffset())
                .mapToLong(AbortedTransaction::lastOffset)
                .findFirst()
                .orElse(-1);
    }

    /** The aborts come first, in case the gap has fewer offsets than there are open transactions. */
    private void addGap(ChunkWriter chunk, Extent extent, long from, long until) throws IOException {
        Map.Entry<Long, Long> last = gaps.lastEntry();
        gaps.put(last != null && last.getValue() == from ? last.getKey() : from, until);
        long offset = Math.max(from, index.start());
        List<OpenTransaction> ended = open.values().stream()
                .filter(each -> each.abortedAt() < until)
                .sorted(Comparator.comparing(each -> each.abortedAt() < 0))
                .limit(Math.max(0, until - offset))
                .toList();
        for (OpenTransaction transaction : ended) {
            RecordBatch marker = new RecordBatch(new EndTransactionMarker(transaction.abortedAt() < 0, 0)
                    .toBatch(transaction.producerId(), transaction.epoch(), extent.maxTimestamp()));
            marker.setPartitionLeaderEpoch(Math.max(0, index.epochs().epochOf(offset)));
            marker.setBaseOffset(offset++);
            open.remove(transaction.producerId());
            chunk.add(ByteBufUtil.getBytes(marker.buffer()), abortedLater(from, until));
        }
    }

    /** If no chunk follows, the leader takes the outcomes of the remaining transactions from this one's footer. */
    private List<AbortedTransaction> abortedLater(long from, long until) {
        return open.values().stream()
                .filter(each -> each.abortedAt() >= until)
                .map(each -> new AbortedTransaction(each.producerId(), from, each.abortedAt(), from))
                .toList();
    }
}
