package io.rowlock.broker.backup.control;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.spi.BackupSection;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.backup.state.ManifestCache;
import io.rowlock.broker.backup.undo.TopicCopy;
import io.rowlock.broker.cluster.backup.AuditState;
import io.rowlock.broker.cluster.backup.BackupProblem;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.DeletedRecords;
import io.rowlock.broker.cluster.backup.ManifestAdoption;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a manifest each interval, while this node is the active one with the lowest id. Thread-safe.
 *
 * <p>It needs no lease. A manifest counts once the metadata names it, and that change succeeds only on top of the manifest that it
 * continues. Each round first looks for later manifests in the bucket, so a restored PostgreSQL forgets nothing.
 *
 * <p>A restored PostgreSQL may lack a tiered topic that a node writes back later. After the adoption of a manifest that
 * is two or more ahead, the manifests therefore keep the tiered partitions that the metadata lacks. See
 * {@link ManifestAdoption}.
 */
public final class BackupCoordinator {

    private static final System.Logger LOG = System.getLogger(BackupCoordinator.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration OVERDUE_AFTER = Duration.ofMinutes(1);

    private final BucketContext node;
    private final GrowingTimeout queries;
    private final ManifestCache manifests;
    private final ClusterAccess cluster;
    private final ObjectCollector collector;
    private final OutageLogger outage;
    private final PeriodicTask checks;
    private final ObjectAudit audit = new ObjectAudit();

    // Used by one stage at a time.
    private @Nullable RecordBarrier barrier;
    private ManifestId lastPublished = ManifestId.NONE;
    private long problemStoredAtNanos;

    public BackupCoordinator(BucketContext node, ManifestCache manifests, ClusterAccess cluster) {
        this.node = node;
        this.queries = new GrowingTimeout(node.clock());
        this.manifests = manifests;
        this.cluster = cluster;
        this.collector = new ObjectCollector(node);
        this.outage = new OutageLogger(
                node.clock(), LOG, "The backup to " + node.store().location());
        this.checks =
                new PeriodicTask(node.scheduler(), () -> node.within(CHECK_INTERVAL), this::check, outage::failed);
        this.problemStoredAtNanos = node.clock().monotonicNanos();
    }

    public void start() {
        checks.startNow();
    }

    public void stop() {
        checks.stop();
    }

    /** See {@link ObjectCollector#collectedBelow}. */
    public long collectedBelow() {
        return collector.collectedBelow();
    }

    private CompletionStage<Void> check() {
        return Stages.call(() -> isDue(node.image()) ? publishNext() : CompletableFuture.<Void>completedFuture(null))
                .exceptionallyCompose(
                        failure -> storeProblem(failure).thenCompose(done -> node.pause(node.within(RETRY_DELAY))));
    }

    /** Any node reports an overdue backup, because the node that should publish it may hang or have no bucket. */
    public void report(AlertSink alerts) {
        MetadataImage image = node.image();
        BackupState state = BackupState.in(image);
        Duration limit = node.config().interval().multipliedBy(2).plus(OVERDUE_AFTER);
        List<BackupProblem> problems = BackupProblem.in(image);
        if (!problems.isEmpty()) {
            problems.forEach(each ->
                    alerts.report(AlertKind.BACKUP_PROBLEM, each.topic(), "The backup has a problem: " + each.text()));
        } else if (!state.problem().isEmpty()) {
            // The text may name a topic that the user may not describe.
            alerts.report(
                    AlertKind.BACKUP_PROBLEM, "", "The backup has a problem. The view rowlock.v_backup has its cause.");
        } else if (node.runningSince(state.recoverableAtMillis()).compareTo(limit) > 0) {
            alerts.report(
                    AlertKind.BACKUP_PROBLEM,
                    "",
                    "The backup is overdue. Check the log and rowlock.object-storage.url of node "
                            + image.firstActiveNode() + ".");
        }
        if (image.firstActiveNode() == cluster.nodeId()) {
            collector.report(alerts);
        }
    }

    private boolean isDue(MetadataImage image) {
        BackupState state = BackupState.in(image);
        return image.firstActiveNode() == cluster.nodeId()
                && (state.timeline() != ProducerIdFloor.timeline(image)
                        || TopicRestore.needsManifestAfter(
                                image, state.manifest().number())
                        || Math.abs(node.clock().wallMillis() - state.manifest().startedAtMillis())
                                >= node.config().interval().toMillis());
    }

    private CompletionStage<Void> publishNext() {
        MetadataImage image = node.image();
        long timeline = ProducerIdFloor.timeline(image);
        BackupState state = BackupState.in(image);
        return node.run(node.config().pools().control(), () -> newestManifest(image))
                .thenCompose(base -> base.id().equals(state.manifest()) && state.timeline() == timeline
                        ? CompletableFuture.completedFuture(base)
                        : publish(
                                        state.manifest(),
                                        timeline,
                                        base,
                                        stateOf(base, timeline, state.problem(), state.audit())::storeIn)
                                .thenApply(done -> base))
                .thenCompose(base -> collect(base, state.audit())
                        .thenCompose(
                                result -> publish(base.id(), timeline, result).thenRun(() -> onPublished(result))));
    }

    private CompletionStage<ManifestRound.Result> collect(Manifest base, AuditState audited) {
        return TopicCopy.advanceAll(node, cluster.metadata(), base)
                .thenCompose(copies -> collect(base, audited, copies));
    }

    private CompletionStage<ManifestRound.Result> collect(
            Manifest base, AuditState audited, Map<PartitionId, PartitionIndex> copies) {
        return node.run(node.config().pools().control(), () -> audit.advance(node.bucket(), base, audited))
                .thenCompose(found -> barrierFor(base)
                        .thenCompose(waiting ->
                                new ManifestRound(node, cluster, base, waiting, found, queries).run(copies)));
    }

    private Manifest newestManifest(MetadataImage image) throws IOException {
        ManifestId stored = BackupState.in(image).manifest();
        Bucket bucket = node.bucket();
        List<ManifestId> found = bucket.manifests(stored.number());
        if (found.isEmpty()) {
            return replaceMissing(image, stored);
        }
        ManifestId newest = found.get(found.size() - 1);
        ManifestId chosen = newest.number() == stored.number() && found.contains(stored) ? stored : newest;
        Manifest known = manifests.last();
        return known.id().equals(chosen) ? known : bucket.readManifest(chosen);
    }

    /** Continues from an earlier manifest, or starts in an empty bucket. */
    private Manifest replaceMissing(MetadataImage image, ManifestId stored) throws IOException {
        Bucket bucket = node.bucket();
        List<ManifestId> earlier = stored.number() == 0 ? List.of() : bucket.manifests(0);
        // Replicas evict what two consecutive manifests list, so only the one before the published one has all evicted
        // records.
        boolean outdated = earlier.isEmpty() || earlier.get(earlier.size() - 1).number() < stored.number() - 1;
        if (outdated && BackupState.holdsEvictedRecords(image)) {
            throw new IOException(
                    "the bucket has " + (earlier.isEmpty() ? "nothing" : "only outdated manifests") + " below "
                            + bucket.keys().root() + ", but tiered topics need their records from there."
                            + " Correct rowlock.object-storage.url, or copy those objects to it");
        }
        if (earlier.isEmpty() && RestoreOrigin.needsBucket(image)) {
            throw new IOException("the bucket has nothing below "
                    + bucket.keys().root() + ". Set rowlock.object-storage.url as it was set for rowlock restore");
        }
        Manifest source = earlier.isEmpty()
                ? Manifest.empty(image.clusterId())
                : bucket.readManifest(earlier.get(earlier.size() - 1));
        // Its time makes the next manifest due at once, also after a failure.
        ManifestId id = new ManifestId(
                stored.number() + 1,
                node.clock().wallMillis() - node.config().interval().toMillis(),
                node.nonce());
        Manifest first = new Manifest(
                image.clusterId(), id, source.recoverableAtMillis(), source.sections(), source.partitions());
        bucket.write(first);
        return first;
    }

    /** Keeps a barrier that the last manifest has not passed, because under a steady backlog no new one would ever be passed. */
    private CompletionStage<RecordBarrier> barrierFor(Manifest base) {
        RecordBarrier waiting = barrier;
        if (waiting != null && base.id().equals(lastPublished) && base.recoverableAtMillis() < waiting.readAtMillis()) {
            return CompletableFuture.completedFuture(waiting);
        }
        long readAt = node.clock().wallMillis();
        return node.run(node.config().pools().control(), this::readPrecedingSections)
                .thenCompose(sections -> cluster.metadata().catchUp().thenApply(current -> {
                    RecordBarrier next = new RecordBarrier(readAt, sections, node.image());
                    barrier = next;
                    return next;
                }));
    }

    private Map<String, byte[]> readPrecedingSections() throws IOException {
        Map<String, byte[]> sections = new HashMap<>();
        for (BackupSection section : node.config().sections()) {
            if (section.precedesRecords()) {
                sections.put(section.name(), section.read(node.image()));
            }
        }
        return sections;
    }

    private BackupState stateOf(Manifest manifest, long timeline, String problem, AuditState audited) {
        return new BackupState(
                manifest.id(),
                timeline,
                manifest.recoverableAtMillis(),
                manifest.bytes(),
                node.store().location(),
                problem,
                audited);
    }

    private CompletionStage<Void> publish(ManifestId expected, long timeline, ManifestRound.Result result) {
        BackupState next = stateOf(result.manifest(), timeline, "", result.audit());
        return publish(
                expected,
                timeline,
                result.manifest(),
                entries -> BackupProblem.store(entries, next, next.location(), result.problems()));
    }

    private CompletionStage<Void> publish(
            ManifestId expected, long timeline, Manifest manifest, Consumer<EntryEditor> storeState) {
        MetadataImage image = node.image();
        List<PartitionId> deleted = image.entries().get(DeletedRecords.STORED).keySet().stream()
                .filter(id -> image.topic(id.topicId()) == null)
                .toList();
        // An eviction needs two manifests, so the next one has no evicted records of a topic that the metadata lacks.
        boolean farAhead = manifest.id().number() > expected.number() + 1;
        long now = node.clock().wallMillis();
        Set<UUID> listed = topicsOf(manifest.partitions());
        Set<UUID> unknown = topicsOf(manifest.tieredPartitionsNotIn(image));
        return cluster.metadata()
                .transact(entries -> {
                    ManifestId stored = entries.get(BackupState.STORED).manifest();
                    boolean follows = (stored.equals(expected) || stored.equals(manifest.id()))
                            && entries.get(ProducerIdFloor.STORED) == timeline;
                    if (follows) {
                        storeState.accept(entries);

                        DeletedRecords.remove(entries, deleted);
                        if (farAhead) {
                            ManifestAdoption.keepUnknownPartitions(
                                    entries, now + node.config().retention().toMillis());
                        } else {
                            ManifestAdoption.update(entries, image, listed, unknown, now);
                        }
                    }
                    return follows;
                })
                .thenAccept(published -> {
                    if (!published) {
                        throw new LostRaceException();
                    }
                    if (farAhead && !unknown.isEmpty()) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "The bucket has tiered partitions that PostgreSQL lacks, of the topics with the ids "
                                        + unknown + ". Start the nodes that have them.");
                    }
                });
    }

    private static Set<UUID> topicsOf(Map<PartitionId, Manifest.Listing> partitions) {
        return partitions.keySet().stream().map(PartitionId::topicId).collect(Collectors.toCollection(TreeSet::new));
    }

    private void onPublished(ManifestRound.Result result) {
        lastPublished = result.manifest().id();
        if (result.problems().isEmpty()) {
            outage.succeeded();
        } else {
            outage.failed(new IOException(BackupProblem.join(result.problems())));
        }
        // The source of a restore must not expire.
        if (TopicRestore.in(node.image()).stream().noneMatch(TopicRestore::isRunning)) {
            collector.startIfDue(lastPublished);
        }
    }

    /** Stores the failure for the SQL view, at most once in an interval. Never fails. */
    private CompletionStage<Boolean> storeProblem(Throwable failure) {
        if (Stages.cause(failure) instanceof LostRaceException) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Discarding a manifest, because another node has published one meanwhile");
            return CompletableFuture.completedFuture(false);
        }
        outage.failed(failure);
        long now = node.clock().monotonicNanos();
        if (!BackupState.in(node.image()).problem().isEmpty()
                && now - problemStoredAtNanos < node.config().interval().toNanos()) {
            return CompletableFuture.completedFuture(false);
        }
        problemStoredAtNanos = now;
        return cluster.metadata()
                .transact(entries -> {
                    BackupProblem.store(
                            entries,
                            entries.get(BackupState.STORED),
                            node.store().location(),
                            List.of(BackupProblem.ofCluster(OutageLogger.reason(failure))));
                    return true;
                })
                .exceptionally(unstored -> {
                    LOG.log(System.Logger.Level.DEBUG, "Cannot store the backup's problem", unstored);
                    return false;
                });
    }

    /** Two nodes run a round while the duty moves between them. The backup is as current as the winner's manifest. */
    private static final class LostRaceException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
