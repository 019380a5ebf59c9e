package io.rowlock.broker.backup.undo;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkFooter;
import io.rowlock.broker.backup.format.ChunkWriter;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.format.SavedTopic;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Copies one partition of a saved topic inside the bucket, one chunk at a time. It blocks. Not thread-safe. */
final class ChunkCopier {
    private final BucketContext node;
    private final Bucket bucket;
    private final TopicRestore job;
    private final PartitionId from;
    private final PartitionId to;
    private final PartitionIndex source;
    private final ExtentTree tree;
    private final int closingEpoch;
    private final long generation;

    ChunkCopier(BucketContext node, TopicRestore job, SavedTopic topic, int partition, long generation) {
        this.node = node;
        this.bucket = node.bucket();
        this.job = job;
        this.from = new PartitionId(topic.id(), partition);
        this.to = new PartitionId(job.topicId(), partition);
        this.source = topic.indexes().get(partition);
        this.tree = new ExtentTree(bucket, from);
        this.closingEpoch = firstEpoch(topic) - 1;
        this.generation = generation;
    }

    /** Clients ignore metadata with a lower epoch than they have seen, and the topic may have had further elections. */
    static int firstEpoch(SavedTopic topic) {
        return topic.lastEpoch() + RollbackCheck.EPOCHS_MARGIN;
    }

    static boolean isComplete(PartitionIndex source, PartitionIndex copy) {
        return source.lastChunk() == null ? copy.end() == source.end() : copy.end() > source.recordsEnd();
    }

    /** Returns the copy with one more chunk. */
    PartitionIndex extend(PartitionIndex copy) throws IOException {
        Extent last = source.lastChunk();
        if (last == null) {
            return source;
        }
        Extent next = tree.chunkAt(source, copy.end());
        PartitionIndex longer = next == null
                ? close(copy, last)
                : new PartitionIndex(
                        source.start(),
                        next.end(),
                        source.tiered(),
                        source.epochs(),
                        Stream.concat(copy.extents().stream(), Stream.of(copy(next)))
                                .toList(),
                        source.arrivals());
        return new ExtentTree(bucket, to).fold(longer, generation, node::nonce);
    }

    private Extent copy(Extent chunk) throws IOException {
        ChunkFooter footer = bucket.readFooter(from, chunk);
        // A leader would find damaged records only after the replaced topic is gone.
        for (ChunkFooter.Block block : job.replaces() == null ? List.<ChunkFooter.Block>of() : footer.blocks()) {
            bucket.readBlock(from, chunk, block);
        }
        ObjectId object = chunk.object();
        Extent copy = new Extent(
                0,
                chunk.start(),
                chunk.end(),
                chunk.bytes(),
                chunk.maxTimestamp(),
                1,
                new ObjectId(generation, node.nonce(), object.size(), object.checkedBytes(), object.crc()));
        bucket.store()
                .copyFrom(
                        bucket.store(),
                        bucket.keys().extent(from, chunk),
                        bucket.keys().extent(to, copy),
                        object.size());
        return copy;
    }

    /**
     * Adds the abort markers that followed the last chunk, and a boundary. That ends the other transactions, and clears the producers'
     * sequences. A running producer that starts again at 0 would otherwise have its first batch taken for a duplicate.
     */
    private PartitionIndex close(PartitionIndex copy, Extent last) throws IOException {
        long now = node.clock().wallMillis();
        List<ByteBuf> batches = new ArrayList<>();
        List<AbortedTransaction> aborted = new ArrayList<>();
        for (AbortedTransaction each : bucket.readFooter(from, last).aborted()) {
            if (each.firstOffset() < last.end() && each.lastOffset() >= last.end()) {
                RecordBatch marker = new RecordBatch(
                        new EndTransactionMarker(false, 0).toBatch(each.producerId(), Short.MAX_VALUE, now));
                marker.setBaseOffset(last.end() + batches.size());
                marker.setPartitionLeaderEpoch(closingEpoch);
                batches.add(marker.buffer());
                aborted.add(new AbortedTransaction(each.producerId(), each.firstOffset(), marker.baseOffset(), 0));
            }
        }
        batches.add(
                new LinkBoundary(job.topicId(), last.end(), last.end() + batches.size()).toBatch(closingEpoch, now));
        ChunkWriter chunk = new ChunkWriter(copy, now);
        chunk.add(ByteBufUtil.getBytes(Unpooled.wrappedBuffer(batches.toArray(ByteBuf[]::new))), aborted);
        return chunk.upload(bucket, to, generation, node.nonce());
    }
}
