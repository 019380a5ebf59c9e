package io.rowlock.broker.backup.download;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.LogComparison;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.backup.state.RunningUploads;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.DeletedRecords;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.remote.RemoteLogs;
import io.rowlock.broker.partition.remote.RemoteRange;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.ReadResult;
import io.rowlock.log.TimestampOffset;
import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@link RemoteLogs} of a node that has a bucket. It decides from the manifest in memory. Thread-safe.
 *
 * <p>DeleteRecords stores its offset in the metadata before it responds. A new leader would otherwise serve the deleted
 * records from the bucket until the next manifest.
 *
 * <p>The leader epochs of evicted records come from the index. A sink retries until this node's manifest has them.
 * OffsetForLeaderEpoch and share groups do not wait, so without those epochs a truncation appears at the local start.
 */
public final class BucketLogs implements RemoteLogs {

    private static final System.Logger LOG = System.getLogger(BucketLogs.class.getName());

    /** A search holds back the later responses on its connection. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(5);

    private final BucketContext node;
    private final ManifestCache manifests;
    private final RunningUploads uploads;
    private final BlockCache cache;
    private final EvictedReads reads;
    private final Map<Partition, LeaderCatchUp> catchUps = new ConcurrentHashMap<>();

    public BucketLogs(
            BucketContext node,
            ManifestCache manifests,
            RunningUploads uploads,
            LogEnvironment environment,
            Path dataDirectory) {
        this.node = node;
        this.manifests = manifests;
        this.uploads = uploads;
        this.cache =
                new BlockCache(environment, dataDirectory, node.config().sizes().cache());
        this.reads = new EvictedReads(
                node,
                cache,
                new DamagedReadsFile(environment.disk(), dataDirectory),
                id -> manifests.last().listing(id).index());
    }

    public void start() {
        reads.start();
    }

    public void report(AlertSink alerts) {
        reads.report(alerts);
        catchUps.values().forEach(each -> each.report(alerts));
    }

    private PartitionIndex index(Partition partition) {
        return manifests.last().listing(partition.key().id()).index();
    }

    @Override
    public RemoteRange range(Partition partition, LogSnapshot log) {
        Manifest current = manifests.current();
        Manifest.Listing listing = (current == null ? manifests.last() : current)
                .listing(partition.key().id());
        PartitionIndex index = listing.index();
        if (!index.tiered()) {
            // A later manifest may have allowed an eviction.
            boolean known = current != null || log.startOffset() == 0;
            return new RemoteRange(known ? log.startOffset() : 0, -1, known, -1, -1, 0, 0);
        }
        LogComparison comparison = new LogComparison(index, log);
        long start = comparison.tieredStart(
                DeletedRecords.in(node.image(), partition.key().id()));
        // Tiering may have been turned off and on since an outdated manifest.
        boolean agrees = current != null && comparison.logExtendsBucket();
        long listedEnd = agrees ? listing.evictableEnd() : 0;
        long evictableEnd = node.continuesWithoutUploads(partition.settings().remote()) ? Long.MAX_VALUE : listedEnd;
        return new RemoteRange(
                start,
                index.epochs().epochOf(start),
                true,
                index.lastChunk() == null ? -1 : index.recordsEnd(),
                index.epochs().latest(),
                uploads.isRepairing(partition.key().id()) ? 0 : evictableEnd,
                agrees ? index.start() : 0);
    }

    @Override
    public @Nullable LeaderEpochs evictedEpochs(Partition partition, LogSnapshot log, long offset) {
        PartitionIndex index = index(partition);
        long end = new LogComparison(index, log).explainedEnd();
        return index.tiered() && offset < end ? index.epochs().truncateFromEnd(end) : null;
    }

    @Override
    public PartitionRead read(
            Partition partition, long offset, int maxBytes, boolean atLeastOneBatch, boolean committed) {
        LogSnapshot log = partition.view().snapshot();
        RemoteRange range = log == null ? null : range(partition, log);
        if (log == null || range == null || !range.known()) {
            return new PartitionRead.Unavailable();
        }
        boolean current = manifests.current() != null;
        PartitionIndex index = index(partition);
        if (offset < range.start()) {
            return new PartitionRead.OutOfRange();
        }
        long end = new LogComparison(index, log).explainedEnd();
        if (offset >= index.recordsEnd()) {
            // A later manifest may have records in the gap at this index's end.
            return current && end == log.startOffset()
                    ? readAfterGap(partition, log, maxBytes, atLeastOneBatch, committed)
                    : new PartitionRead.Unavailable();
        }
        return offset < end && index.lastChunk() != null
                ? reads.read(partition.key().id(), index, offset, end, maxBytes, atLeastOneBatch, committed)
                : new PartitionRead.Unavailable();
    }

    @Override
    public long firstUploaded(Partition partition, long offset) {
        boolean current = manifests.current() != null;
        PartitionIndex index = index(partition);
        if (index.lastChunk() != null && offset < index.recordsEnd()) {
            return Math.max(offset, index.start());
        }
        return current || !BackupState.in(node.image()).exists() ? Long.MAX_VALUE : -1;
    }

    @Override
    public PartitionRead readUploaded(Partition partition, long offset, int maxBytes) {
        PartitionIndex index = index(partition);
        return reads.read(partition.key().id(), index, offset, index.recordsEnd(), maxBytes, true, false);
    }

    /** OFFSET_OUT_OF_RANGE would make a consumer skip the local records too, or read the whole partition again. */
    private static PartitionRead readAfterGap(
            Partition partition, LogSnapshot log, int maxBytes, boolean atLeastOneBatch, boolean committed) {
        PartitionView view = partition.view();
        try {
            ReadResult result = committed
                    ? log.readCommitted(
                            log.startOffset(),
                            Math.min(view.lastStableOffset(), log.endOffset()),
                            maxBytes,
                            atLeastOneBatch)
                    : log.read(
                            log.startOffset(),
                            Math.min(view.highWatermark(), log.endOffset()),
                            maxBytes,
                            atLeastOneBatch);
            return result instanceof ReadResult.FetchSlice slice
                    ? new PartitionRead.Found(slice)
                    : new PartitionRead.Unavailable();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "Cannot read partition " + partition, e);
            return new PartitionRead.Unavailable();
        }
    }

    @Override
    public CompletionStage<Optional<TimestampOffset>> offsetForTimestamp(
            Partition partition, long timestamp, long localStart) {
        LogSnapshot log = partition.view().snapshot();
        PartitionIndex index = index(partition);
        if (log == null || !index.tiered() || index.end() < localStart) {
            return CompletableFuture.failedFuture(new IOException("this node has not read the last manifest yet"));
        }
        if (maxTimestamp(partition, localStart) < timestamp) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        ChunkSearch search = new ChunkSearch(
                node.bucket(), partition.key().id(), range(partition, log).start(), localStart, timestamp);
        CompletableFuture<Optional<TimestampOffset>> result = new CompletableFuture<>();
        Scheduler.Timer limit = node.scheduler()
                .schedule(
                        SEARCH_TIMEOUT,
                        () -> result.completeExceptionally(new IOException("the bucket has not responded in time")));
        node.run(
                        node.config().pools().downloads(),
                        () -> result.isDone() ? Optional.<TimestampOffset>empty() : search.in(index))
                .whenComplete((found, failure) -> {
                    limit.cancel();
                    if (failure == null) {
                        result.complete(found);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
        return result;
    }

    @Override
    public long maxTimestamp(Partition partition, long localStart) {
        return index(partition).extents().stream()
                .filter(extent -> extent.start() < localStart)
                .mapToLong(Extent::maxTimestamp)
                .max()
                .orElse(-1);
    }

    @Override
    public ArrivalTimes arrivals(Partition partition, LogSnapshot log) {
        return index(partition).arrivals().truncateFromEnd(log.startOffset()).plus(log.arrivals(), 0, Long.MAX_VALUE);
    }

    @Override
    public long startOfLastBytes(Partition partition, long bytes) {
        PartitionIndex index = index(partition);
        long excess = Math.max(0, index.bytes() - bytes);
        for (Extent extent : index.extents()) {
            if (excess < extent.bytes()) {
                double share = extent.isChunk() ? 0 : (double) excess / extent.bytes();
                return extent.start() + Math.round(share * (extent.end() - extent.start()));
            }
            excess -= extent.bytes();
        }
        return index.end();
    }

    @Override
    public boolean erase(Partition partition, long start, long end, long generation) {
        return uploads.erase(partition, start, end, generation);
    }

    @Override
    public @Nullable List<Path> dropCache() throws IOException {
        return manifests.current() == null ? null : cache.dropAll();
    }

    @Override
    public long compactableEnd(Partition partition) {
        if (!BackupState.in(node.image()).exists()
                || partition.settings().remote().copyDisabled()) {
            return Long.MAX_VALUE;
        }
        if (uploads.isRewriting(partition.key().id())) {
            return 0;
        }
        return node.continuesWithoutUploads(partition.settings().remote())
                ? Long.MAX_VALUE
                : index(partition).end();
    }

    @Override
    public boolean holdsBack(
            Partition partition, int leaderEpoch, LogSnapshot log, boolean hasOpenTransactions, boolean admitted) {
        RemoteConfig config = partition.settings().remote();
        if (config.copyDisabled() && !config.tiered()) {
            return false;
        }
        LeaderCatchUp running = catchUps.get(partition);
        if (running != null && running.leaderEpoch() == leaderEpoch) {
            return !running.isComplete();
        }
        boolean behind = LeaderCatchUp.hasLostRestoredCopy(partition, index(partition), log)
                || mayLackRecords(partition, leaderEpoch, log, hasOpenTransactions, admitted);
        if (!behind && !manifests.isAwaited()) {
            return false;
        }
        LeaderCatchUp started = new LeaderCatchUp(node, manifests, partition, leaderEpoch, behind);
        catchUps.put(partition, started);
        started.start().thenRun(() -> catchUps.remove(partition, started));
        return true;
    }

    private boolean mayLackRecords(
            Partition partition, int leaderEpoch, LogSnapshot log, boolean hasOpenTransactions, boolean admitted) {
        RestoredTopic restored = partition.settings().remote().restored();
        if (restored != null
                && manifests.last().id().number() < restored.manifest()
                && log.lastRecordEpoch() < restored.firstEpoch()) {
            return true;
        }
        if (!BackupState.in(node.image()).exists()) {
            return false;
        }
        if (manifests.last().id().equals(ManifestId.NONE)) {
            // A new data directory. A partition is known to be empty only in its first epoch, or from an earlier
            // leader.
            TopicInfo topic = node.image().topic(partition.key().topicId());
            TopicStart start = topic == null ? TopicStart.ZERO : TopicStart.of(topic.configs());
            return log.endOffset() <= start.offset(partition.key().index())
                    && leaderEpoch > start.leaderEpoch()
                    && !admitted;
        }
        PartitionIndex index = index(partition);
        LinkedTopic link = partition.settings().link();
        boolean lostMarkers = hasOpenTransactions
                && log.endOffset() == index.recordsEnd()
                && index.lastChunk() != null
                && (link == null || link.state().isFinal());
        return lostMarkers || new LogComparison(index, log).logIsBehind();
    }
}
