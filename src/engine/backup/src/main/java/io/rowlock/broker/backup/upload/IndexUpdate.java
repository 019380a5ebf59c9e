package io.rowlock.broker.backup.upload;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkWriter;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.KeyRange;
import io.rowlock.broker.backup.format.PageRebuild;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.format.TrimmedChunk;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.LogComparison;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.DeletedRecords;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.ReadResult;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.retention.RetentionConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one task, which bring a partition's index closer to the leader's log. It blocks on the disk and on the bucket.
 *
 * <p>If a topic loses {@code remote.storage.enable} without {@code remote.log.delete.on.disable}, as in a restore of
 * PostgreSQL, the manifests keep its evicted records. With that setting, the leader drops them at once.
 */
final class IndexUpdate {

    /** Bounds the footer if segments are small, because a block has batches of one segment. */
    private static final int BLOCKS_MAX = 1_024;

    /** What a {@link ChunkErasure} needs from this task. */
    record Erasures(boolean firstChunk, boolean wholeLog, boolean holdsBackTiering) {}

    private final BucketContext node;
    private final Partition partition;
    private final PartitionView view;
    private final LogSnapshot log;
    private final PartitionId id;
    private final ExtentTree tree;
    private final long generation;
    private final byte[] producers;
    private final RemoteConfig config;
    private final Erasures erasures;

    boolean trimmedFirstChunk;
    boolean completedRewrite;

    /** Describes the records that this task has given up. */
    final List<String> losses = new ArrayList<>();

    /** @param view a leader's */
    IndexUpdate(
            BucketContext node,
            Partition partition,
            PartitionView view,
            long generation,
            byte[] producers,
            RemoteConfig config,
            Erasures erasures) {
        this.config = config;
        this.erasures = erasures;
        this.producers = producers;
        this.node = node;
        this.partition = partition;
        this.view = view;
        this.log = view.leaderLog();
        this.id = partition.key().id();
        this.tree = new ExtentTree(node.bucket(), id);
        this.generation = generation;
    }

    /**
     * Drops what the log contradicts, and what is deleted. The result ends at or after the log's start.
     *
     * @param evictable whether the published manifest allows evictions. The index then stays tiered. If tiering were turned on again, a
     *     leader would evict by that manifest, and an untiered index would take those records for deleted
     */
    PartitionIndex trim(PartitionIndex before, boolean evictable) throws IOException {
        PartitionIndex index = withArrivals(truncate(before), before.end());
        if (erasures.holdsBackTiering()) {
            return tree.dropBefore(index, log.startOffset());
        }
        if (!config.tiered()
                && (!index.tiered()
                        || BackupState.dropsEvictedRecords(node.image().topic(id.topicId())))) {
            if (index.tiered() && evictable) {
                return tree.dropBefore(index, log.startOffset());
            }
            return config.copyDisabled()
                    ? PartitionIndex.EMPTY
                    : tree.dropBefore(index.withTiered(false), log.startOffset());
        }
        // Until a topic is tiered, its local start is the log start. Without uploads, retention moves it.
        boolean localStartCounts = !index.tiered() || (config.copyDisabled() && log.startOffset() > index.end());
        long start = localStartCounts
                ? log.startOffset()
                : new LogComparison(index, log).tieredStart(DeletedRecords.in(node.image(), id));
        index = applyRetention(tree.dropBefore(index.withTiered(true), start));
        if (index.end() >= log.startOffset()) {
            return index;
        }
        losses.add("The offsets " + index.end() + " to " + (log.startOffset() - 1) + " of partition " + partition
                + " left the disks before the bucket had them. Consumers skip them.");
        return index.lastChunk() == null
                ? PartitionIndex.startingAt(log.startOffset(), true)
                : index.endingAt(log.startOffset());
    }

    private PartitionIndex truncate(PartitionIndex index) throws IOException {
        LogComparison comparison = new LogComparison(index, log);
        if (comparison.logExtendsBucket()) {
            return index;
        }
        if (index.epochs().latest() >= view.leaderEpoch()) {
            throw new IOException("the bucket has records of leader epoch "
                    + index.epochs().latest() + " that the leader of epoch " + view.leaderEpoch() + " lacks");
        }
        long end = comparison.commonEnd();
        if (end < index.recordsEnd()) {
            losses.add("The leader of partition " + partition + " has lost the offsets " + end + " to "
                    + (index.recordsEnd() - 1) + ". Manifest " + (generation - 1) + " lists them until it expires.");
        }
        return tree.truncate(index, end);
    }

    private PartitionIndex applyRetention(PartitionIndex before) throws IOException {
        RetentionConfig retention = partition.retention();
        ArrivalTimes arrivals = before.arrivals().plus(log.arrivals(), log.startOffset(), before.end());
        PartitionIndex index = before;
        while (retention.deleteEnabled() && !index.extents().isEmpty()) {
            Extent first = index.extents().get(0);
            boolean excess = retention.bytes() != RetentionConfig.UNLIMITED
                    && index.bytes() - first.bytes() >= retention.bytes();
            if (!hasExpired(first, arrivals, retention) && !excess) {
                break;
            }
            long expiredEnd = index.extents().stream()
                    .takeWhile(each -> hasExpired(each, arrivals, retention))
                    .mapToLong(Extent::end)
                    .max()
                    .orElse(first.end());
            try {
                index = tree.dropBefore(index, expiredEnd);
            } catch (DamagedObjectException reportedByTheAudit) {
                // A lost page delays retention until it has expired itself, and must not stop the uploads.
                break;
            }
        }
        return index;
    }

    private boolean hasExpired(Extent extent, ArrivalTimes arrivals, RetentionConfig retention) {
        long ageStart = Math.max(extent.maxTimestamp(), arrivals.of(extent.end() - 1));
        return ageStart >= 0 && node.clock().wallMillis() - ageStart > retention.maxAgeMillis(extent.end());
    }

    /** Adds the log's arrival times from this offset on. An index without any also takes those of its earlier uploads. */
    private PartitionIndex withArrivals(PartitionIndex index, long from) {
        if (log.arrivals().isEmpty() || !FeatureLevels.finalizedIn(node.image()).isEnabled(Feature.SAFE_DEFAULTS)) {
            return index;
        }
        ArrivalTimes known = index.arrivals();
        return index.withArrivals(known.plus(log.arrivals(), known.isEmpty() ? index.start() : from, index.end()));
    }

    /**
     * Uploads one chunk of the records below the last stable offset, if there are any.
     *
     * <p>A value is uploaded, compaction stops waiting for uploads, and the value's tombstone expires. The following records then show that
     * they were compacted. With them, the index would bring the value back, so only a rewrite may replace it.
     */
    UploadProgress extend(UploadProgress progress) throws IOException {
        PartitionIndex index = progress.index();
        ChunkWriter chunk = read(index, view.lastStableOffset());
        return chunk.isCompacted() && isCompacted(index) && !progress.fromThisLog()
                ? progress.outdated(view.lastStableOffset())
                : progress.with(upload(chunk, index));
    }

    boolean isCompacted(PartitionIndex index) {
        return (partition.settings().compaction() != null || erasures.holdsBackTiering()) && !index.tiered();
    }

    private PartitionIndex upload(ChunkWriter chunk, PartitionIndex index) throws IOException {
        return chunk.blockCount() == 0
                ? index
                : tree.fold(
                        withArrivals(chunk.upload(node.bucket(), id, generation, node.nonce()), index.end()),
                        generation,
                        node::nonce);
    }

    /** Replaces the first chunk if it has records below the log start. It reads the bucket, because the others may be evicted. */
    PartitionIndex trimFirstChunk(PartitionIndex index) throws IOException {
        trimmedFirstChunk = true;
        Extent trimmed = index.extents().isEmpty()
                ? null
                : TrimmedChunk.write(
                        node.bucket(), id, index.extents().get(0), index.start(), generation, node.nonce());
        return trimmed == null
                ? index
                : tree.replace(index, Map.of(index.extents().get(0), List.of(trimmed)));
    }

    /** Writes the lost pages again whose extents exist, and returns the objects that are still missing. */
    List<Extent> rebuildPages(PartitionIndex index) throws IOException {
        List<Extent> missing = findMissing(index);
        boolean rebuilt = false;
        for (Extent extent : missing) {
            rebuilt |= !extent.isChunk()
                    && !new PageRebuild(node.bucket(), id, extent)
                            .writeTo(node.bucket())
                            .isEmpty();
        }
        return rebuilt ? findMissing(index) : missing;
    }

    /** Returns the objects of the index that the bucket lacks, in offset order. */
    private List<Extent> findMissing(PartitionIndex index) throws IOException {
        Bucket bucket = node.bucket();
        Set<Extent> missing = new LinkedHashSet<>();
        String after = "";
        do {
            KeyRange range = new KeyRange(bucket, bucket.keys().partition(id), after, Map.of());
            missing.addAll(range.missing(id, index.extents()));
            after = range.next();
        } while (!after.isEmpty());
        return List.copyOf(missing);
    }

    /** Whether the log has records for a missing object, or they are deleted. Only a chunk can be divided at the local start. */
    static boolean canRepair(Extent missing, PartitionIndex index, LogSnapshot log) {
        return !index.tiered() || (missing.isChunk() ? missing.end() - 1 : missing.start()) >= log.startOffset();
    }

    /** Uploads the records of the first missing object that the log has. A compacted log may lack their tombstones, and needs a rewrite. */
    UploadProgress repair(UploadProgress progress) throws IOException {
        PartitionIndex index = progress.index();
        if (isCompacted(index)) {
            return progress.outdated(view.lastStableOffset());
        }
        Map<Extent, List<Extent>> replacements = new HashMap<>();
        List<Extent> remaining = new ArrayList<>();
        boolean uploaded = false;
        for (Extent missing : progress.missing()) {
            if (uploaded || !canRepair(missing, index, log)) {
                remaining.add(missing);
                continue;
            }
            long from = Math.max(missing.start(), log.startOffset());
            List<Extent> chunks = uploadRange(from, missing.end());
            uploaded = !chunks.isEmpty();
            if (index.tiered() && from > Math.max(missing.start(), index.start())) {
                chunks.add(0, missing.endingAt(from));
                remaining.add(chunks.get(0));
            }
            replacements.put(missing, chunks);
        }
        return progress.withMissing(remaining)
                .with(tree.fold(tree.replace(index, replacements), generation, node::nonce));
    }

    private List<Extent> uploadRange(long from, long until) throws IOException {
        PartitionIndex range = PartitionIndex.startingAt(from, false);
        while (range.end() < until) {
            ChunkWriter chunk = read(range, until);
            if (chunk.blockCount() == 0) {
                if (partition.view().leaderLog().startOffset() > range.end()) {
                    throw new IOException("offset " + range.end() + " left the disk during the repair of its object");
                }
                break;
            }
            range = chunk.upload(node.bucket(), id, generation, node.nonce());
        }
        return new ArrayList<>(range.extents());
    }

    private ChunkWriter read(PartitionIndex index, long until) throws IOException {
        BackupConfig.Sizes sizes = node.config().sizes();
        ChunkWriter chunk = new ChunkWriter(index, node.clock().wallMillis());
        chunk.setProducers(producers);
        boolean more = true;
        while (more && chunk.size() <= sizes.chunk() - sizes.block() && chunk.blockCount() < BLOCKS_MAX) {
            more = chunk.end() < until && addBlock(chunk, until, sizes.block());
        }
        return chunk;
    }

    private boolean addBlock(ChunkWriter chunk, long until, int maxBytes) throws IOException {
        if (!(log.readVerified(chunk.end(), until, maxBytes, true) instanceof ReadResult.FetchSlice slice)) {
            return false;
        }
        byte[] bytes = slice.records().readAndRelease();
        if (bytes.length > 0) {
            chunk.add(bytes, slice.aborted());
        }
        return bytes.length > 0;
    }

    /** Whether compaction has made a new upload of the whole log worthwhile. That also merges small chunks. */
    boolean shouldRewrite(PartitionIndex index) {
        long local = log.sizeInBytes();
        return isCompacted(index)
                && (erasures.wholeLog()
                        || index.bytes() > 2 * local
                        || index.objects()
                                > 64 + 16 * local / node.config().sizes().chunk());
    }

    /** Continues a new upload of the whole log, or begins one. */
    PartitionIndex rewrite(@Nullable PartitionIndex sofar) throws IOException {
        PartitionIndex index = tree.dropBefore(sofar == null ? PartitionIndex.EMPTY : sofar, log.startOffset());
        return upload(read(index, view.lastStableOffset()), index);
    }
}
