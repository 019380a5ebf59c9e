package io.rowlock.broker.backup.control;

import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.spi.BackupSection;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.backup.AuditState;
import io.rowlock.broker.cluster.backup.BackupProblem;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.ManifestAdoption;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.BackupPartitionsRequest;
import io.rowlock.protocol.message.BackupPartitionsResponse;
import io.rowlock.protocol.message.BackupPartitionsResponse.UploadedPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the next manifest from the leaders, and writes it to the bucket. Its stages run one after the other. */
final class ManifestRound {

    private static final System.Logger LOG = System.getLogger(ManifestRound.class.getName());
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FIRST_POLL = Duration.ofMillis(50);
    private static final Duration POLL_MAX = Duration.ofSeconds(2);

    /** After this time, or one interval, a manifest lists what there is. */
    private static final Duration FLUSH_TIME_MAX = Duration.ofMinutes(1);

    /** @param problems what the manifest lacks */
    record Result(Manifest manifest, List<BackupProblem> problems, AuditState audit) {}

    private final BucketContext node;
    private final ClusterAccess cluster;
    private final Manifest base;
    private final RecordBarrier barrier;
    private final ObjectAudit.Result audit;
    private final ManifestId id;
    private final GrowingTimeout timeout;
    private final long deadlineNanos;
    private final Map<PartitionId, UploadedPartition> offers = new ConcurrentHashMap<>();
    private final Map<Integer, String> absences = new ConcurrentHashMap<>();
    private final Set<PartitionId> damaged = new HashSet<>();
    private final List<BackupProblem> damage = new ArrayList<>();

    ManifestRound(
            BucketContext node,
            ClusterAccess cluster,
            Manifest base,
            RecordBarrier barrier,
            ObjectAudit.Result audit,
            GrowingTimeout timeout) {
        this.timeout = timeout;
        this.audit = audit;
        this.node = node;
        this.cluster = cluster;
        this.base = base;
        this.barrier = barrier;
        this.id = new ManifestId(base.id().number() + 1, node.clock().wallMillis(), node.nonce());
        this.deadlineNanos = node.clock().monotonicNanos()
                + Math.min(FLUSH_TIME_MAX.toNanos(), node.config().interval().toNanos());
    }

    /** @param copies the partitions that are being restored, and have no leaders yet */
    CompletionStage<Result> run(Map<PartitionId, PartitionIndex> copies) {
        return poll(1).thenCompose(done -> cluster.metadata().catchUp())
                .thenCompose(current -> storeLosses())
                .thenCompose(current -> node.run(node.config().pools().control(), () -> write(copies)));
    }

    /** Precedes the manifest, which another node may adopt. A leader forgets a loss once a manifest has its index. */
    private CompletionStage<Boolean> storeLosses() {
        List<Loss> losses = new ArrayList<>();
        offers.forEach((partition, offer) -> {
            TopicInfo topic = node.image().topic(partition.topicId());
            if (topic != null) {
                offer.losses()
                        .forEach(message ->
                                losses.add(new Loss("the backup", topic.name(), List.of(partition.index()), message)));
            }
        });
        return losses.isEmpty()
                ? CompletableFuture.completedFuture(false)
                : cluster.metadata().transact(entries -> {
                    Loss.report(entries, losses);
                    return true;
                });
    }

    /** Queries the leaders until all have flushed. */
    private CompletionStage<Void> poll(int attempt) {
        Set<Integer> leaders = new TreeSet<>();
        for (TopicInfo topic : node.image().topics()) {
            for (PartitionInfo info : topic.partitions()) {
                UploadedPartition offer = offers.get(new PartitionId(topic.id(), info.index()));
                if (offer == null || !offer.settled()) {
                    leaders.add(info.leader());
                }
            }
        }
        if (leaders.isEmpty() || node.clock().monotonicNanos() - deadlineNanos > 0) {
            return CompletableFuture.completedFuture(null);
        }
        leaders.remove(PartitionInfo.NO_LEADER);
        Duration pause = new Backoff(FIRST_POLL, node.within(POLL_MAX)).pause(attempt);
        return Stages.forEach(leaders, this::query)
                .thenCompose(done -> node.pause(pause))
                .thenCompose(over -> poll(attempt + 1));
    }

    private CompletionStage<Boolean> query(int leader) {
        BackupPartitionsRequest request = new BackupPartitionsRequest()
                .setManifest(base.id().toString())
                .setFlush(id.nonce())
                .setDamaged(audit.state().damagedNames())
                .setLocation(node.store().location());
        return timeout.call(
                        REQUEST_TIMEOUT,
                        limit -> cluster.peers()
                                .send(leader, ApiKey.BACKUP_PARTITIONS, request, BackupPartitionsResponse.class, limit))
                .exceptionally(failure -> new BackupPartitionsResponse().setProblem(OutageLogger.reason(failure)))
                .thenApply(response -> {
                    absences.compute(leader, (any, before) -> response.problem());
                    response.partitions().forEach(this::add);
                    return true;
                });
    }

    /** A fenced leader may lack records that the manifest lists, and would drop them. */
    private void add(UploadedPartition offer) {
        PartitionId partition = new PartitionId(offer.topicId(), offer.index());
        PartitionInfo info = node.image().partition(partition);
        if (info != null && offer.leaderEpoch() >= info.leaderEpoch()) {
            offers.put(partition, offer);
        }
    }

    private Result write(Map<PartitionId, PartitionIndex> copies) throws IOException {
        MetadataImage image = node.image();
        Map<PartitionId, Manifest.Listing> listings = new HashMap<>(base.tieredPartitionsNotIn(image));
        listings.keySet().removeIf(id -> !ManifestAdoption.keepsUnknownPartitions(image, id.topicId()));
        copies.forEach((partition, index) -> listings.put(
                partition,
                new Manifest.Listing(index, evictableEnd(base.listing(partition).index(), index))));
        List<BackupProblem> behind = new ArrayList<>();
        for (TopicInfo topic : image.topics()) {
            for (PartitionInfo info : topic.partitions()) {
                PartitionId partition = new PartitionId(topic.id(), info.index());
                UploadedPartition offer = offers.get(partition);
                PartitionIndex before = base.listing(partition).index();
                byte[] offered = offer == null ? null : offer.listing();
                PartitionIndex index = offered == null ? before : PartitionIndex.decode(offered);
                if (!index.equals(PartitionIndex.EMPTY)) {
                    long evictableEnd = BackupState.dropsEvictedRecords(topic) ? 0 : evictableEnd(before, index);
                    listings.put(partition, new Manifest.Listing(index, evictableEnd));
                }
                noteDamage(topic, partition, offer);
                if (offer == null ? barrier.waitsFor(partition) : !barrier.isPassedBy(partition, offer, index)) {
                    behind.add(new BackupProblem(
                            topic.name(),
                            "partition " + topic.name() + "-" + info.index() + " is behind: " + cause(info, offer)));
                }
            }
        }
        Manifest manifest = new Manifest(
                base.clusterId(),
                id,
                behind.isEmpty() ? barrier.readAtMillis() : base.recoverableAtMillis(),
                writeSections(image, behind.isEmpty()),
                listings);
        node.bucket().write(manifest);
        List<BackupProblem> problems = Stream.of(
                        summary(damage),
                        summary(behind),
                        Optional.ofNullable(audit.failure()).map(BackupProblem::ofCluster))
                .flatMap(Optional::stream)
                .toList();
        return new Result(manifest, problems, new AuditState(audit.state().cursor(), damaged));
    }

    private static Optional<BackupProblem> summary(List<BackupProblem> all) {
        return all.stream()
                .min(Comparator.comparing(BackupProblem::text))
                .map(first -> new BackupProblem(
                        first.topic(), first.text() + (all.size() > 1 ? " (and " + (all.size() - 1) + " more)" : "")));
    }

    private void noteDamage(TopicInfo topic, PartitionId partition, @Nullable UploadedPartition offer) {

        if (!audit.state().damaged().contains(partition)) {
            return;
        }
        String name = "partition " + topic.name() + "-" + partition.index();
        if (offer != null && offer.intact()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The bucket had lost objects of {0}, and its backup is complete again. Earlier manifests may lack them.",
                    name);
        } else {
            damaged.add(partition);
            damage.add(new BackupProblem(
                    topic.name(),
                    name + " is damaged: "
                            + Objects.requireNonNullElse(
                                    offer == null ? null : offer.damage(),
                                    "an object is missing, and its leader has not replaced it yet")));
        }
    }

    /** The end of the records that both indexes list. The epochs differ if the index was truncated and extended again. */
    private static long evictableEnd(PartitionIndex before, PartitionIndex next) {
        long end = Math.min(before.recordsEnd(), next.recordsEnd());
        boolean same = end <= next.start()
                || before.epochs().epochOf(end - 1) == next.epochs().epochOf(end - 1);
        return before.tiered() && next.tiered() && same ? end : 0;
    }

    private String cause(PartitionInfo info, @Nullable UploadedPartition offer) {
        if (offer != null) {
            return Objects.requireNonNullElse(
                    offer.problem(), "its upload is under way, or waits for an open transaction");
        }
        return info.leader() < 0
                ? "it has no leader"
                : "node " + info.leader() + " does not report it: "
                        + absences.getOrDefault(info.leader(), "it does not lead it yet");
    }

    private Map<String, ObjectId> writeSections(MetadataImage image, boolean barrierPassed) throws IOException {
        Map<String, ObjectId> sections = new TreeMap<>(base.sections());
        for (BackupSection section : node.config().sections()) {
            byte[] content = !section.precedesRecords()
                    ? section.read(image)
                    : barrierPassed ? barrier.sections().get(section.name()) : null;
            ObjectId stored = sections.get(section.name());
            if (content != null && (stored == null || !stored.hasContent(content))) {
                sections.put(
                        section.name(), node.bucket().writeSection(section.name(), content, id.number(), node.nonce()));
            } else if (stored != null && !node.bucket().hasSection(section.name(), stored)) {
                repairSection(section.name(), stored, content);
            }
        }
        return sections;
    }

    /** The same key also repairs the earlier manifests. */
    private void repairSection(String name, ObjectId stored, byte @Nullable [] content) throws IOException {
        String problem = "the object " + node.bucket().keys().section(name, stored) + " is missing or damaged";
        if (content == null) {
            damage.add(BackupProblem.ofCluster(problem + ", and is replaced once no partition is behind"));
        } else {
            LOG.log(System.Logger.Level.WARNING, "Uploading a section again, because {0}", problem);
            node.bucket().writeSection(name, content, stored.generation(), stored.nonce());
        }
    }
}
