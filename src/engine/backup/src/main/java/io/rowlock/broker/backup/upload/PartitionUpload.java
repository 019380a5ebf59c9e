package io.rowlock.broker.backup.upload;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.LogComparison;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.BackupPartitionsResponse.UploadedPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Uploads one partition for one leader epoch. It extends the index of the published manifest, and nothing counts until a later manifest
 * lists it. So a fenced leader leaves only orphans. Thread-safe.
 */
final class PartitionUpload {

    private static final System.Logger LOG = System.getLogger(PartitionUpload.class.getName());
    private static final long NO_GENERATION = Long.MAX_VALUE;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /** A flush waits this long for open transactions, so that it usually needs one chunk. */
    private static final Duration TRANSACTION_WAIT = Duration.ofMillis(500);

    /** A chunk has the producers of this period. No client retries a batch for as long while its leader is up. */
    private static final Duration RETRY_PERIOD = Duration.ofHours(1);

    /** Between two checks of a partition that stays damaged, it pauses this many times as long as the last one took. */
    private static final int CHECK_PAUSE_FACTOR = 20;

    /** Eviction needs two manifests that list the repaired objects, and the next one may not have them yet. */
    private static final int MANIFESTS_AFTER_REPAIR = 3;

    private final BucketContext node;
    private final ManifestCache manifests;
    final Partition partition;
    private final int leaderEpoch;
    private final ToLongFunction<Partition> cleanedUntil;

    // Guarded by this object's lock.
    private ManifestId manifest = ManifestId.NONE;
    private PartitionIndex listed = PartitionIndex.EMPTY;
    private boolean evictable;
    private PartitionIndex offered = PartitionIndex.EMPTY;
    private UploadProgress progress = UploadProgress.of(PartitionIndex.EMPTY, true);
    private long oldestUnlisted = NO_GENERATION;
    private long oldestSinceOffer = NO_GENERATION;
    private long oldestOfRewrite = NO_GENERATION;
    private long flush;
    private long flushedAtNanos;
    private long target = -1;
    private long goal = -1;
    private boolean trimDue;
    private boolean finishing;
    private boolean damaged;
    private boolean checkDue;
    private long nextCheckNanos;
    private long evictsFromManifest;
    private final Set<String> losses = new LinkedHashSet<>();
    private List<String> offeredLosses = List.of();
    private final ChunkErasure erasure = new ChunkErasure();
    private boolean running;
    private @Nullable String problem;

    PartitionUpload(
            BucketContext node,
            ManifestCache manifests,
            Partition partition,
            int leaderEpoch,
            ToLongFunction<Partition> cleanedUntil) {
        this.cleanedUntil = cleanedUntil;
        this.node = node;
        this.manifests = manifests;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
    }

    PartitionId id() {
        return partition.key().id();
    }

    boolean isFor(Partition replica, int epoch) {
        return replica == partition && epoch == leaderEpoch;
    }

    /** A rewrite that read a value before a compaction, and the rest of the log after its tombstone had expired, would keep it. */
    synchronized boolean isRewriting() {
        return oldestOfRewrite != NO_GENERATION;
    }

    synchronized boolean isRewritingOrAdmitted() {
        return isRewriting() || erasure.admitted;
    }

    /** Lets the partition begin the rewrite that it waits for, if there is one. */
    synchronized boolean admitRewrite() {
        return !isRewritingOrAdmitted()
                && problem == null
                && !partition.settings().remote().copyDisabled()
                && erasure.admit(progress.index(), partition.settings().compaction() != null, manifest.number() + 1);
    }

    /** See {@link io.rowlock.broker.partition.remote.RemoteLogs#erase}. */
    synchronized boolean erase(long start, long end, long generation) {
        Manifest published = manifests.current();
        if (published == null) {
            return false;
        }
        follow(published);
        if (partition.settings().remote().copyDisabled() && listed.lastChunk() == null) {
            return progress.index().lastChunk() == null;
        }
        erasure.requireGeneration(generation);
        erasure.trimDue = !erasure.isTrimmed(progress.index(), start);
        return !erasure.trimDue
                && erasure.isTrimmed(listed, start)
                && (start == 0 || !isRewriting())
                && listed.end() >= end
                && erasure.isPublished(generation);
    }

    synchronized void reportSlowRewrite(AlertSink alerts) {
        if (erasure.expired && erasure.needsRewrite()) {
            alerts.report(
                    AlertKind.DELETION_DELAYED,
                    partition.key().topic(),
                    "The upload of the compacted partition " + partition + " takes more than "
                            + ObjectId.GENERATIONS_MAX + " intervals. Raise rowlock.object-storage.backup-interval.");
        }
    }

    /** Whether the local records are needed for objects that the bucket has lost. */
    synchronized boolean isRepairing() {
        return manifest.number() < evictsFromManifest;
    }

    /** The loss itself is stored with the next manifest, which is too late to prevent more of it. */
    void reportDroppedRecords(AlertSink alerts) {
        LogSnapshot log = partition.view().snapshot();
        PartitionIndex index = manifests.last().listing(id()).index();
        if (log != null
                && index.tiered()
                && index.end() < log.startOffset()
                && node.continuesWithoutUploads(partition.settings().remote())) {
            alerts.report(
                    AlertKind.DROPPING_RECORDS,
                    partition.key().topic(),
                    "Partition " + partition + " has dropped the offsets " + index.end() + " to "
                            + (log.startOffset() - 1) + " before their upload.");
        }
    }

    /** Continues from a newer manifest. The unlisted uploads stay only if that manifest has what this leader built them on. */
    private void follow(Manifest published) {
        if (published.id().equals(manifest)) {
            return;
        }
        Manifest.Listing listing = published.listing(partition.key().id());
        PartitionIndex now = listing.index();
        evictable = listing.evictableEnd() > 0;
        if (now.equals(offered)) {
            offeredLosses.forEach(losses::remove);
            erasure.onOfferPublished();
        }
        long oldest = now.equals(offered) ? oldestSinceOffer : oldestUnlisted;
        long oldestAllowed = published.id().number() + 1 - ObjectId.GENERATIONS_MAX;
        if ((!now.equals(offered) && !now.equals(listed)) || oldest < oldestAllowed || ignoresEvictions(progress)) {
            progress = UploadProgress.of(now, false);
            losses.clear();
            erasure.onRewritten(0);
            checkDue = damaged;
            offered = now;
            oldest = NO_GENERATION;
            oldestSinceOffer = NO_GENERATION;
            oldestOfRewrite = NO_GENERATION;
        } else if (oldestOfRewrite < oldestAllowed) {
            erasure.onExpired(published.id().number());
            progress = progress.withRewrite(null);
            oldestOfRewrite = NO_GENERATION;
        }
        oldestUnlisted = oldest;
        listed = now;
        manifest = published.id();
    }

    /** Whether tiering was turned off for this progress, and the manifest has allowed evictions again since. */
    private boolean ignoresEvictions(UploadProgress candidate) {
        return evictable && !candidate.index().tiered();
    }

    /** Returns the index for the manifest after {@code published}, and uploads what the flush needs. */
    synchronized UploadedPartition offer(
            Manifest published, long requestedFlush, boolean lacksObject, PartitionView view) {
        follow(published);
        noteDamage(lacksObject, requestedFlush != flush);
        if (requestedFlush != flush) {
            flush = requestedFlush;
            flushedAtNanos = node.clock().monotonicNanos();
            target = -1;
            goal = -1;
            trimDue = true;
        }
        // A new leader's high watermark may trail what the last one had committed.
        if (target < 0 && view.highWatermark() >= view.epochStartOffset()) {
            target = partition.settings().remote().copyDisabled() ? 0 : view.highWatermark();
        }
        boolean waited = node.clock().monotonicNanos() - flushedAtNanos
                > node.within(TRANSACTION_WAIT).toNanos();
        if (view.lastStableOffset() >= target || (goal < 0 && waited)) {
            goal = Math.min(target, view.lastStableOffset());
        }
        startIfDue();
        offered = progress.index();
        erasure.onOffered();
        offeredLosses = List.copyOf(losses);
        oldestSinceOffer = NO_GENERATION;
        return new UploadedPartition()
                .setTopicId(partition.key().topicId())
                .setIndex(partition.key().index())
                .setLeaderEpoch(leaderEpoch)
                .setTarget(new LogComparison(offered, view.leaderLog()).logExtendsBucket() ? target : -1)
                .setSettled(problem != null
                        || (!trimDue
                                && !checkDue
                                && !needsRepair(progress, view)
                                && target >= 0
                                && offered.end() >= target))
                .setListing(offered.equals(listed) ? null : offered.encode())
                .setIntact(damaged && !checkDue && progress.missing().isEmpty())
                .setDamage(describeDamage(view))
                .setLosses(offeredLosses)
                .setProblem(
                        problem == null && progress.isOutdated()
                                ? "its whole compacted log is being uploaded again"
                                : problem);
    }

    /**
     * Returns the index for a deleted topic's object, and uploads the rest of the log. It leaves the offers for manifests alone.
     *
     * @param view from after the topic's last append
     */
    synchronized UploadedPartition finish(Manifest published, PartitionView view) {
        follow(published);
        trimDue |= !finishing;
        finishing = true;
        goal = view.lastStableOffset();
        startIfDue();
        PartitionIndex index = progress.index();
        long end = view.leaderLog().endOffset();
        return new UploadedPartition()
                .setTopicId(id().topicId())
                .setIndex(id().index())
                .setLeaderEpoch(leaderEpoch)
                .setTarget(end)
                .setSettled(
                        !trimDue && index.end() >= end && new LogComparison(index, view.leaderLog()).logExtendsBucket())
                .setListing(index.encode())
                .setLosses(List.copyOf(losses))
                .setDamage(describeDamage(view))
                .setProblem(partition.settings().remote().copyDisabled() ? "remote.log.copy.disable is set" : problem);
    }

    private void noteDamage(boolean lacksObject, boolean newFlush) {
        if (lacksObject && !damaged) {
            checkDue = true;
            evictsFromManifest = manifest.number() + MANIFESTS_AFTER_REPAIR;
        } else if (lacksObject && newFlush) {
            checkDue |= node.clock().monotonicNanos() - nextCheckNanos >= 0;
        }
        damaged = lacksObject;
    }

    private @Nullable String describeDamage(PartitionView view) {
        List<Extent> missing = progress.missing();
        if (missing.isEmpty()) {
            return null;
        }
        Extent first = missing.get(0);
        return "the object " + node.bucket().keys().extent(partition.key().id(), first) + " with the offsets "
                + first.start() + " to " + (first.end() - 1) + " is missing or truncated"
                + (missing.size() > 1
                        ? ", and " + (missing.size() - 1) + " more up to offset "
                                + (missing.get(missing.size() - 1).end() - 1)
                        : "")
                + (IndexUpdate.canRepair(first, progress.index(), view.leaderLog())
                        ? ". The leader uploads those records again, unless remote.log.copy.disable is set"
                        : ". No node has those records: restore the object. Or run rowlock topic trim --before "
                                + first.end() + " on this partition, which also deletes all earlier records");
    }

    private boolean needsRepair(UploadProgress state, PartitionView view) {
        return !partition.settings().remote().copyDisabled()
                && state.missing().stream()
                        .anyMatch(each -> IndexUpdate.canRepair(each, state.index(), view.leaderLog()));
    }

    /** Starts the next step, if there is one. */
    synchronized void startIfDue() {
        Manifest published = manifests.current();
        PartitionView view = partition.view();
        RemoteConfig config = partition.settings().remote();
        boolean compactsAhead = config.copyDisabled()
                ? progress.fromThisLog() || progress.rewrite() != null
                : progress.fromThisLog() && node.continuesWithoutUploads(config);
        if (compactsAhead && progress.index().lastChunk() != null) {
            progress = progress.interrupted();
            oldestOfRewrite = NO_GENERATION;
        }
        if (running || published == null || view.checkLeader(leaderEpoch) != ErrorCode.NONE) {
            return;
        }
        follow(published);
        if (trimDue
                || checkDue
                || erasure.trimDue
                || erasure.admitted
                || progress.isOutdated()
                || progress.rewrite() != null
                || needsRepair(progress, view)
                || needsChunk(progress.index(), view)) {
            running = true;
            CompletionStage<byte[]> producers = config.tiered()
                    ? partition.recentProducers(RETRY_PERIOD)
                    : CompletableFuture.completedFuture(new byte[0]);
            producers
                    .thenCompose(snapshot -> node.run(node.config().pools().uploads(), () -> step(snapshot)))
                    .exceptionallyCompose(this::onFailure)
                    .thenAccept(this::onStepEnded);
        }
    }

    private synchronized boolean needsChunk(PartitionIndex index, PartitionView view) {
        long pending = view.lastStableOffset() - index.end();
        if (pending <= 0 || partition.settings().remote().copyDisabled()) {
            return false;
        }
        LogSnapshot log = view.leaderLog();
        double bytesPerOffset = (double) log.sizeInBytes() / Math.max(1, log.endOffset() - log.firstSegmentOffset());
        return index.end() < goal
                || pending * bytesPerOffset >= node.config().sizes().chunk();
    }

    /** Returns whether it has changed anything. */
    private boolean step(byte[] producers) throws IOException {
        UploadProgress before;
        long generation;
        long forFlush;
        boolean mayEvict;
        boolean checks;
        IndexUpdate.Erasures erasures;
        RemoteConfig config = partition.settings().remote();
        long compactedEnd = config.tiered() && !config.copyDisabled() ? cleanedUntil.applyAsLong(partition) : 0;
        synchronized (this) {
            PartitionIndex index = progress.index();
            erasure.prepareTiering(
                    !index.tiered() && index.lastChunk() != null && compactedEnd > index.start(),
                    manifest.number() + 1);
            erasures = new IndexUpdate.Erasures(erasure.trimDue, erasure.admitted, erasure.holdsBackTiering());
            erasure.trimDue = false;
            mayEvict = evictable;
            checks = checkDue;
            before = progress;
            generation = manifest.number() + 1;
            forFlush = flush;
        }
        PartitionView view = partition.view();
        if (view.checkLeader(leaderEpoch) != ErrorCode.NONE) {
            return false;
        }
        IndexUpdate update = new IndexUpdate(node, partition, view, generation, producers, config, erasures);
        boolean agrees = new LogComparison(before.index(), view.leaderLog()).logExtendsBucket();
        if (checks && agrees) {
            return check(update, before);
        }
        // These come first, because trimming may need a missing page.
        boolean repairs = agrees && (before.isOutdated() || needsRepair(before, view));
        UploadProgress next = repairs
                ? repair(update, before, view, generation)
                : advance(update, before.with(update.trim(before.index(), mayEvict)), view, generation);
        synchronized (this) {
            long rewriteBegan = Math.min(generation, oldestOfRewrite);
            boolean accepted = accept(before, next, generation);
            if (accepted) {
                if (update.trimmedFirstChunk) {
                    erasure.onTrimmed(next.index());
                }
                if (update.completedRewrite) {
                    erasure.onRewritten(rewriteBegan);
                }
                losses.addAll(update.losses);
                update.losses.forEach(loss -> LOG.log(System.Logger.Level.WARNING, loss));
                trimDue &= repairs || forFlush != flush;
            }
            return !accepted || !next.equals(before);
        }
    }

    private boolean check(IndexUpdate update, UploadProgress before) throws IOException {
        long began = node.clock().monotonicNanos();
        List<Extent> missing = update.rebuildPages(before.index());
        long ended = node.clock().monotonicNanos();
        synchronized (this) {
            checkDue = !accept(before, before.withMissing(missing), NO_GENERATION);
            nextCheckNanos = ended + CHECK_PAUSE_FACTOR * (ended - began);
        }
        return true;
    }

    private UploadProgress repair(IndexUpdate update, UploadProgress before, PartitionView view, long generation)
            throws IOException {
        if (before.isOutdated()) {
            return rewrite(update, before, generation);
        }
        synchronized (this) {
            evictsFromManifest = manifest.number() + MANIFESTS_AFTER_REPAIR;
        }
        UploadProgress repaired = update.repair(before);
        return !repaired.isOutdated() && needsChunk(repaired.index(), view) ? update.extend(repaired) : repaired;
    }

    private UploadProgress advance(IndexUpdate update, UploadProgress trimmed, PartitionView view, long generation)
            throws IOException {
        if (update.erasures.firstChunk()) {
            return trimmed.with(update.trimFirstChunk(trimmed.index()));
        }
        if (needsChunk(trimmed.index(), view)) {
            return update.extend(trimmed);
        }
        synchronized (this) {
            erasure.admitted &= !update.erasures.wholeLog();
        }
        return trimmed.rewrite() != null || update.shouldRewrite(trimmed.index())
                ? rewrite(update, trimmed, generation)
                : trimmed;
    }

    private UploadProgress rewrite(IndexUpdate update, UploadProgress before, long generation) throws IOException {
        if (partition.settings().remote().copyDisabled() || !update.isCompacted(before.index())) {
            return before.interrupted();
        }
        synchronized (this) {
            oldestOfRewrite = Math.min(oldestOfRewrite, generation);
        }
        PartitionIndex rewrite = update.rewrite(before.rewrite());
        // It replaces all chunks at once. Replacing some could drop a tombstone, and keep the value before it.
        update.completedRewrite = rewrite.end() >= Math.max(before.index().end(), before.outdatedUntil());
        return update.completedRewrite ? UploadProgress.of(rewrite, true) : before.withRewrite(rewrite);
    }

    @SuppressWarnings("ReferenceEquality") // A manifest may have replaced the progress with an equal one.
    private synchronized boolean accept(UploadProgress before, UploadProgress next, long generation) {
        problem = null;
        long oldest = next.rewrite() == null ? Math.min(generation, oldestOfRewrite) : generation;
        boolean current = progress == before
                && !ignoresEvictions(next)
                && oldest >= manifest.number() + 1 - ObjectId.GENERATIONS_MAX;
        if (current) {
            progress = next;
        }
        if (current && !next.index().equals(before.index())) {
            oldestUnlisted = Math.min(oldestUnlisted, oldest);
            oldestSinceOffer = Math.min(oldestSinceOffer, oldest);
        }
        if (progress.rewrite() == null) {
            oldestOfRewrite = NO_GENERATION;
        }
        return current;
    }

    private synchronized CompletionStage<Boolean> onFailure(Throwable failure) {
        LOG.log(System.Logger.Level.DEBUG, "Cannot upload partition " + partition, failure);
        problem = OutageLogger.reason(failure);
        erasure.admitted = false;
        progress = progress.withRewrite(null);
        oldestOfRewrite = NO_GENERATION;
        return node.pause(node.within(RETRY_DELAY)).thenApply(over -> true);
    }

    private synchronized void onStepEnded(boolean changed) {
        running = false;
        if (changed || trimDue) {
            startIfDue();
        }
    }
}
