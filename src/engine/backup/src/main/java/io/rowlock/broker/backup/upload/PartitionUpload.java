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
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.BackupPartitionsResponse.UploadedPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Uploads one partition for one leader epoch. It extends the index of the published manifest, and nothing counts until a later manifest
 * lists it. So a fenced leader leaves only orphans. Thread-safe.
 *
 * <p>At most one task runs at a time. It copies what it needs under the lock, performs the steps that {@link UploadState}
 * chooses without holding the lock, and then passes its result to the {@link PendingIndex}.
 */
final class PartitionUpload {

    private static final System.Logger LOG = System.getLogger(PartitionUpload.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /** A flush waits this long for open transactions, so that it usually needs one chunk. */
    private static final Duration TRANSACTION_WAIT = Duration.ofMillis(500);

    /** A chunk has the producers of this period. No client retries a batch for as long while its leader is up. */
    private static final Duration RETRY_PERIOD = Duration.ofHours(1);

    /** What a task has copied under the lock when it started. */
    private record Task(
            UploadProgress before,
            long generation,
            long flushId,
            boolean evictable,
            boolean checkDue,
            IndexUpdate.Erasures erasures) {}

    private final BucketContext node;
    private final ManifestCache manifests;
    final Partition partition;
    private final int leaderEpoch;
    private final ToLongFunction<Partition> cleanedUntil;

    // Guarded by this object's lock.
    private final FlushGoal flush = new FlushGoal();
    private final DamageCheck damage = new DamageCheck();
    private final ChunkErasure erasure = new ChunkErasure();
    private final PendingIndex pending = new PendingIndex(erasure, damage);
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
        return pending.isRewriting();
    }

    synchronized boolean isRewritingOrAdmitted() {
        return isRewriting() || erasure.admitted;
    }

    /** Lets the partition begin the rewrite that it waits for, if there is one. */
    synchronized boolean admitRewrite() {
        return !isRewritingOrAdmitted()
                && problem == null
                && !partition.settings().remote().copyDisabled()
                && erasure.admit(
                        pending.progress().index(), partition.settings().compaction() != null, pending.generation());
    }

    /** See {@link io.rowlock.broker.partition.remote.RemoteLogs#erase}. */
    synchronized boolean erase(long start, long end, long generation) {
        Manifest published = manifests.current();
        if (published == null) {
            return false;
        }
        follow(published);
        PartitionIndex listed = pending.listed();
        PartitionIndex uploaded = pending.progress().index();
        if (partition.settings().remote().copyDisabled() && listed.lastChunk() == null) {
            return uploaded.lastChunk() == null;
        }
        erasure.requireGeneration(generation);
        erasure.trimDue = !erasure.isTrimmed(uploaded, start);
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
        return damage.suspendsEviction(pending.manifestNumber());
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

    private void follow(Manifest published) {
        if (!pending.follows(published.id())) {
            pending.follow(published.id(), published.listing(id()));
        }
    }

    /** Returns the index for the manifest after {@code published}, and uploads what the flush needs. */
    synchronized UploadedPartition offer(
            Manifest published, long requestedFlush, boolean lacksObject, PartitionView view) {
        follow(published);
        long now = node.clock().monotonicNanos();
        boolean newFlush = requestedFlush != flush.id();
        damage.onAudit(lacksObject, newFlush, pending.manifestNumber(), now);
        if (newFlush) {
            flush.begin(requestedFlush, now);
        }
        flush.update(view, partition.settings().remote().copyDisabled(), now, node.within(TRANSACTION_WAIT));
        startIfDue();
        pending.onOffered();
        UploadProgress progress = pending.progress();
        PartitionIndex offered = progress.index();
        long target = flush.target();
        return new UploadedPartition()
                .setTopicId(partition.key().topicId())
                .setIndex(partition.key().index())
                .setLeaderEpoch(leaderEpoch)
                .setTarget(new LogComparison(offered, view.leaderLog()).logExtendsBucket() ? target : -1)
                .setSettled(problem != null
                        || (!flush.isTrimDue()
                                && !damage.isDue()
                                && !needsRepair(progress, view)
                                && target >= 0
                                && offered.end() >= target))
                .setListing(offered.equals(pending.listed()) ? null : offered.encode())
                .setIntact(damage.isChecked() && progress.missing().isEmpty())
                .setDamage(describeDamage(view))
                .setLosses(pending.losses())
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
        flush.finishAt(view.lastStableOffset());
        startIfDue();
        PartitionIndex index = pending.progress().index();
        // A deleted mirror topic copies no further markers, so its open transactions never end. Its source has those
        // records.
        long end = isMirror() ? view.lastStableOffset() : view.leaderLog().endOffset();
        return new UploadedPartition()
                .setTopicId(id().topicId())
                .setIndex(id().index())
                .setLeaderEpoch(leaderEpoch)
                .setTarget(end)
                .setSettled(!flush.isTrimDue()
                        && index.end() >= end
                        && new LogComparison(index, view.leaderLog()).logExtendsBucket())
                .setListing(index.encode())
                .setLosses(pending.losses())
                .setDamage(describeDamage(view))
                .setProblem(partition.settings().remote().copyDisabled() ? "remote.log.copy.disable is set" : problem);
    }

    private boolean isMirror() {
        LinkedTopic link = partition.settings().link();
        return link != null && link.state() == LinkedTopic.State.COPYING;
    }

    private @Nullable String describeDamage(PartitionView view) {
        UploadProgress progress = pending.progress();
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

    /** Starts a task, if there is work and none is running. */
    synchronized void startIfDue() {
        Manifest published = manifests.current();
        PartitionView view = partition.view();
        RemoteConfig config = partition.settings().remote();
        UploadProgress progress = pending.progress();
        boolean compactsAhead = config.copyDisabled()
                ? progress.fromThisLog() || progress.rewrite() != null
                : progress.fromThisLog() && node.continuesWithoutUploads(config);
        if (compactsAhead && progress.index().lastChunk() != null) {
            pending.interrupt();
        }
        if (running || published == null || view.checkLeader(leaderEpoch) != ErrorCode.NONE) {
            return;
        }
        follow(published);
        if (isDue(view)) {
            running = true;
            CompletionStage<byte[]> producers = config.tiered()
                    ? partition.recentProducers(RETRY_PERIOD)
                    : CompletableFuture.completedFuture(new byte[0]);
            producers
                    .thenCompose(snapshot -> node.run(node.config().pools().uploads(), () -> runTask(snapshot)))
                    .exceptionallyCompose(this::onFailure)
                    .thenAccept(this::onTaskEnded);
        }
    }

    private boolean isDue(PartitionView view) {
        UploadProgress progress = pending.progress();
        boolean requested = flush.isTrimDue() || damage.isDue() || erasure.trimDue || erasure.admitted;
        return UploadState.isDue(progress, requested, needsRepair(progress, view), needsChunk(progress.index(), view));
    }

    private synchronized boolean needsChunk(PartitionIndex index, PartitionView view) {
        long offsets = view.lastStableOffset() - index.end();
        if (offsets <= 0 || partition.settings().remote().copyDisabled()) {
            return false;
        }
        LogSnapshot log = view.leaderLog();
        double bytesPerOffset = (double) log.sizeInBytes() / Math.max(1, log.endOffset() - log.firstSegmentOffset());
        return index.end() < flush.goal()
                || offsets * bytesPerOffset >= node.config().sizes().chunk();
    }

    /** Blocks on the disk and on the bucket. Returns whether it has changed anything. */
    private boolean runTask(byte[] producers) throws IOException {
        RemoteConfig config = partition.settings().remote();
        Task task = beginTask(config.tiered() && !config.copyDisabled() ? cleanedUntil.applyAsLong(partition) : 0);
        PartitionView view = partition.view();
        if (view.checkLeader(leaderEpoch) != ErrorCode.NONE) {
            return false;
        }
        IndexUpdate update =
                new IndexUpdate(node, partition, view, task.generation(), producers, config, task.erasures());
        UploadState started = new UploadState.Started(
                task.before(),
                new LogComparison(task.before().index(), view.leaderLog()).logExtendsBucket(),
                task.checkDue(),
                needsRepair(task.before(), view));
        long beganNanos = node.clock().monotonicNanos();
        UploadProgress result = perform(started, task, update, view);
        if (started.next() == UploadStep.CHECK) {
            endCheck(task, result, beganNanos, node.clock().monotonicNanos());
            return true;
        }
        return endUpload(task, result, update, started.next() == UploadStep.TRIM);
    }

    private synchronized Task beginTask(long compactedEnd) {
        PartitionIndex index = pending.progress().index();
        erasure.prepareTiering(
                !index.tiered() && index.lastChunk() != null && compactedEnd > index.start(), pending.generation());
        IndexUpdate.Erasures erasures =
                new IndexUpdate.Erasures(erasure.trimDue, erasure.admitted, erasure.holdsBackTiering());
        erasure.trimDue = false;
        return new Task(
                pending.progress(), pending.generation(), flush.id(), pending.isEvictable(), damage.isDue(), erasures);
    }

    /** Performs the step that the state chooses, and the steps that follow it. */
    private UploadProgress perform(UploadState state, Task task, IndexUpdate update, PartitionView view)
            throws IOException {
        UploadProgress progress = state.progress();
        UploadStep step = state.next();
        if (state instanceof UploadState.Trimmed && (step == UploadStep.REWRITE || step == UploadStep.NONE)) {
            endAdmission(task);
        }
        return switch (step) {
            case CHECK -> progress.withMissing(update.rebuildPages(progress.index()));
            case REPAIR -> perform(repair(progress, update, view), task, update, view);
            case TRIM -> perform(trim(progress, task, update, view), task, update, view);
            case TRIM_FIRST_CHUNK -> progress.with(update.trimFirstChunk(progress.index()));
            case EXTEND -> update.extend(progress);
            case REWRITE -> rewrite(progress, task, update);
            case NONE -> progress;
        };
    }

    /** An admitted rewrite has had its turn, even if the log needed none. */
    private synchronized void endAdmission(Task task) {
        erasure.admitted &= !task.erasures().wholeLog();
    }

    private UploadState repair(UploadProgress before, IndexUpdate update, PartitionView view) throws IOException {
        synchronized (this) {
            damage.suspendEviction(pending.manifestNumber());
        }
        UploadProgress repaired = update.repair(before);
        return new UploadState.Repaired(repaired, needsChunk(repaired.index(), view));
    }

    private UploadState trim(UploadProgress before, Task task, IndexUpdate update, PartitionView view)
            throws IOException {
        UploadProgress trimmed = before.with(update.trim(before.index(), task.evictable()));
        return new UploadState.Trimmed(
                trimmed,
                task.erasures().firstChunk(),
                needsChunk(trimmed.index(), view),
                update.shouldRewrite(trimmed.index()));
    }

    private UploadProgress rewrite(UploadProgress before, Task task, IndexUpdate update) throws IOException {
        if (partition.settings().remote().copyDisabled() || !update.isCompacted(before.index())) {
            return before.interrupted();
        }
        synchronized (this) {
            pending.onRewriting(task.generation());
        }
        PartitionIndex rewrite = update.rewrite(before.rewrite());
        // It replaces all chunks at once. Replacing some could drop a tombstone, and keep the value before it.
        update.completedRewrite = rewrite.end() >= Math.max(before.index().end(), before.outdatedUntil());
        return update.completedRewrite ? UploadProgress.of(rewrite, true) : before.withRewrite(rewrite);
    }

    private synchronized void endCheck(Task task, UploadProgress result, long beganNanos, long endedNanos) {
        problem = null;
        damage.onChecked(pending.accept(task.before(), result, PendingIndex.NO_GENERATION), beganNanos, endedNanos);
    }

    /** Returns whether the progress has changed, by this task or by a manifest that has made its result obsolete. */
    private synchronized boolean endUpload(Task task, UploadProgress result, IndexUpdate update, boolean trimmed) {
        problem = null;
        long rewriteBegan = pending.oldestWithRewrite(task.generation());
        if (!pending.accept(task.before(), result, task.generation())) {
            return true;
        }
        if (update.trimmedFirstChunk) {
            erasure.onTrimmed(result.index());
        }
        if (update.completedRewrite) {
            erasure.onRewritten(rewriteBegan);
        }
        pending.addLosses(update.losses);
        update.losses.forEach(loss -> LOG.log(System.Logger.Level.WARNING, loss));
        if (trimmed) {
            flush.onTrimmed(task.flushId());
        }
        return !result.equals(task.before());
    }

    private synchronized CompletionStage<Boolean> onFailure(Throwable failure) {
        LOG.log(System.Logger.Level.DEBUG, "Cannot upload partition " + partition, failure);
        problem = OutageLogger.reason(failure);
        erasure.admitted = false;
        pending.discardRewrite();
        return node.pause(node.within(RETRY_DELAY)).thenApply(over -> true);
    }

    private synchronized void onTaskEnded(boolean changed) {
        running = false;
        if (changed || flush.isTrimDue()) {
            startIfDue();
        }
    }
}
