package io.rowlock.broker.backup.download;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkFooter;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.LogComparison;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.fetch.FollowResult;
import io.rowlock.broker.partition.fetch.LeaderOffsets;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Gives an elected replica the records that only the bucket has, before it leads. That happens after a restore, a lost disk or an unclean
 * election. The replica follows the bucket as it would follow a leader. Its stages run one after the other.
 */
final class LeaderCatchUp {

    private static final System.Logger LOG = System.getLogger(LeaderCatchUp.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration MANIFEST_POLL = Duration.ofMillis(200);

    private enum Outcome {
        CONTINUE,
        COMPLETE,
        NOT_ELECTED
    }

    private final BucketContext node;
    private final ManifestCache manifests;
    private final Partition partition;
    private final PartitionId id;
    private final int leaderEpoch;
    private final boolean behind;
    private final OutageLogger outage;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean complete;
    private boolean announced;

    /** @param behind false if the replica waits only {@linkplain ManifestCache#isAwaited briefly} for the manifest */
    LeaderCatchUp(BucketContext node, ManifestCache manifests, Partition partition, int leaderEpoch, boolean behind) {
        this.behind = behind;
        this.node = node;
        this.manifests = manifests;
        this.partition = partition;
        this.id = partition.key().id();
        this.leaderEpoch = leaderEpoch;
        this.outage = new OutageLogger(
                node.clock(), LOG, "Downloading partition " + partition + ", which has no leader until then,");
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    boolean isComplete() {
        return complete;
    }

    /** Any thread. */
    void report(AlertSink alerts) {
        if (!complete) {
            alerts.report(
                    AlertKind.PARTITION_DOWNLOADING,
                    partition.key().topic(),
                    Objects.requireNonNullElse(
                            outage.current(),
                            "Partition " + partition
                                    + " has no leader until this node has its records from the bucket."));
        }
    }

    /** Completes when the replica leads, or was not elected after all. */
    CompletionStage<Void> start() {
        node.pause(Duration.ZERO).thenRun(this::next);
        return ended;
    }

    private void next() {
        partition
                .followerLog()
                .position(leaderEpoch)
                .thenCompose(position -> position instanceof FollowResult.Continue
                        ? step()
                        : CompletableFuture.completedFuture(Outcome.NOT_ELECTED))
                .exceptionallyCompose(failure -> {
                    outage.failed(failure);
                    return node.pause(node.within(RETRY_DELAY)).thenApply(over -> Outcome.CONTINUE);
                })
                .thenAccept(outcome -> {
                    if (outcome == Outcome.NOT_ELECTED) {
                        ended.complete(null);
                        return;
                    }
                    if (outcome == Outcome.COMPLETE) {
                        outage.succeeded();
                        complete = true;
                        partition.reconsiderRole();
                    }
                    node.pause(complete ? RETRY_DELAY : Duration.ZERO).thenRun(this::next);
                });
    }

    private CompletionStage<Outcome> step() {
        Manifest manifest = manifests.current();
        LogSnapshot log = partition.view().snapshot();
        if (complete || (manifest == null && !behind && !announced && !manifests.isAwaited())) {
            return CompletableFuture.completedFuture(Outcome.COMPLETE);
        }
        if (manifest == null || log == null) {
            return node.pause(MANIFEST_POLL).thenApply(over -> Outcome.CONTINUE);
        }
        Manifest.Listing listing = manifest.listing(id);
        PartitionIndex index = listing.index();
        LogComparison comparison = new LogComparison(index, log);
        if (!comparison.logIsBehind()) {
            if (hasLostRestoredCopy(partition, index, log)) {
                return CompletableFuture.failedFuture(
                        new IOException("the bucket lacks its restored records from offset " + log.endOffset()
                                + " on. See docs/manage/backup-and-restore.md#restore-a-topic"));
            }
            return log.endOffset() == index.recordsEnd()
                    ? endTransactions(index, log)
                    : CompletableFuture.completedFuture(Outcome.COMPLETE);
        }
        if (!announced) {
            announced = true;
            LOG.log(
                    System.Logger.Level.INFO,
                    "Partition " + partition + " ends at offset " + log.endOffset() + " here, and at "
                            + index.recordsEnd() + " in the bucket. Downloading it before this node leads it.");
        }
        long from = firstNeeded(listing);
        if (log.endOffset() < from || !comparison.bucketExtendsLog()) {
            return node.run(node.config().pools().downloads(), () -> evictedProducers(index, from))
                    .thenCompose(producers ->
                            partition.followerLog().truncateFullyAndStartAt(leaderEpoch, from, producers.orElse(null)))
                    .thenApply(result -> Outcome.CONTINUE);
        }
        return node.run(node.config().pools().downloads(), () -> download(index, log.endOffset()))
                .thenCompose(batches -> batches.isReadable()
                        ? append(batches, index).thenApply(result -> Outcome.CONTINUE)
                        : endTransactions(index, log));
    }

    /** A shorter copy does not count, because it is the backup of a log whose other records an operator has given up. */
    static boolean hasLostRestoredCopy(Partition partition, PartitionIndex index, LogSnapshot log) {
        return index.end() == 0
                && partition
                        .settings()
                        .remote()
                        .lacksRestoredRecords(partition.key().index(), log);
    }

    /** Without them, the leader would append the retry of a batch below {@code from} again. */
    private Optional<byte[]> evictedProducers(PartitionIndex index, long from) throws IOException {
        Extent last = index.lastChunk();
        return Optional.ofNullable(
                last == null || from <= index.start() ? null : node.bucket().readProducers(id, last));
    }

    /** A tiered partition needs only its tail, which has the last leader epoch and the unfinished transactions. */
    private long firstNeeded(Manifest.Listing listing) {
        RemoteConfig config = partition.settings().remote();
        PartitionIndex index = listing.index();
        Extent last = index.lastChunk();
        if (last == null || !index.tiered() || !config.tiered()) {
            return index.start();
        }
        return config.copyDisabled()
                ? last.end()
                : Math.max(index.start(), Math.min(last.start(), listing.evictableEnd()));
    }

    /** The batches of one block that end after the offset. Empty if there are no more. */
    private ByteBuf download(PartitionIndex index, long offset) throws IOException {
        Bucket bucket = node.bucket();
        ExtentTree tree = new ExtentTree(bucket, id);
        for (Extent chunk = tree.chunkAt(index, offset); chunk != null; chunk = tree.chunkAt(index, chunk.end())) {
            ByteBuf batches = bucket.readBlock(
                    id,
                    chunk,
                    Objects.requireNonNull(bucket.readFooter(id, chunk).blockAt(offset)));
            while (batches.isReadable() && new RecordBatch(batches, batches.readerIndex()).nextOffset() <= offset) {
                batches.skipBytes(new RecordBatch(batches, batches.readerIndex()).sizeInBytes());
            }
            if (batches.isReadable()) {
                return batches.slice();
            }
        }
        return Unpooled.EMPTY_BUFFER;
    }

    private CompletionStage<FollowResult> append(ByteBuf batches, PartitionIndex index) {
        return partition
                .followerLog()
                .appendFromLeader(
                        leaderEpoch,
                        batches,
                        new LeaderOffsets(index.recordsEnd(), index.start(), index.arrivals()),
                        Runnable::run);
    }

    /** A chunk ends below the last stable offset, so each of its transactions had an outcome. The markers after it are lost. */
    private CompletionStage<Outcome> endTransactions(PartitionIndex index, LogSnapshot log) {
        Extent last = index.lastChunk();
        return partition.localProducers().thenCompose(producers -> {
            List<ActiveProducer> open = producers.stream()
                    .filter(producer -> producer.txnFirstOffset() >= 0)
                    .toList();
            // The source of a link has its own markers for these offsets.
            LinkedTopic link = partition.settings().link();
            if (last == null || open.isEmpty() || (link != null && !link.state().isFinal())) {
                return CompletableFuture.completedFuture(Outcome.COMPLETE);
            }
            return node.run(
                            node.config().pools().downloads(),
                            () -> markers(open, node.bucket().readFooter(id, last), log.endOffset()))
                    .thenCompose(markers -> append(markers, index))
                    .thenApply(result -> Outcome.CONTINUE);
        });
    }

    private ByteBuf markers(List<ActiveProducer> open, ChunkFooter footer, long end) {
        List<ByteBuf> batches = new ArrayList<>();
        for (ActiveProducer producer : open) {
            boolean commit = !footer.isAborted(producer.producerId(), end);
            RecordBatch marker =
                    new RecordBatch(new EndTransactionMarker(commit, Math.max(0, producer.coordinatorEpoch()))
                            .toBatch(
                                    producer.producerId(),
                                    producer.epoch(),
                                    node.clock().wallMillis()));
            marker.setBaseOffset(end + batches.size());
            marker.setPartitionLeaderEpoch(leaderEpoch);
            batches.add(marker.buffer());
        }
        return Unpooled.copiedBuffer(batches.toArray(ByteBuf[]::new));
    }
}
