package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeDefaults;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.cluster.loss.UncleanPartitions;
import io.rowlock.broker.cluster.store.MovedReplica;
import io.rowlock.broker.cluster.undo.DeletedTopicIds;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.metrics.TrafficByTopic;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds this node's replicas and keeps them in line with the cluster metadata. Opens assigned partitions, applies
 * leader changes, and removes deleted partitions.
 *
 * <p>One thread at a time calls {@link #apply}. Any thread may call the other methods.
 */
public final class ReplicaManager {

    private static final System.Logger LOG = System.getLogger(ReplicaManager.class.getName());
    private static final UUID BY_NAME = new UUID(0, 0);
    /** The broker epoch of a node that is not in the metadata image. */
    private static final long UNREGISTERED = -1;

    private final ReplicaEnvironment environment;
    private final List<PartitionOwner> owners;
    private final PartitionLogManager logs;
    private final Function<TopicInfo, PartitionSettings> settings;
    /** By topic id and partition index. An element is null if this node has no replica. */
    private final Map<UUID, @Nullable Partition[]> replicas = new ConcurrentHashMap<>();

    private final TrafficByTopic traffic = new TrafficByTopic();

    private volatile MetadataImage image = MetadataImage.EMPTY;
    /** Completes when all work that {@link #apply} started has ended. */
    private volatile CompletableFuture<Void> settling = CompletableFuture.completedFuture(null);
    /** Written under this object's lock. */
    private volatile boolean closing;

    /**
     * @param owners at least one; the partitions are spread over them
     * @param settings derives the partition settings from a topic's configuration
     */
    public ReplicaManager(
            ReplicaEnvironment environment,
            List<PartitionOwner> owners,
            PartitionLogManager logs,
            Function<TopicInfo, PartitionSettings> settings) {
        this.environment = environment;
        this.owners = List.copyOf(owners);
        this.logs = logs;
        this.settings = settings;
    }

    /** Finds a partition by topic id, or by topic name if the id is zero and the name is not empty. */
    public PartitionLookup find(UUID topicId, String topicName, int index) {
        return BY_NAME.equals(topicId) && !topicName.isEmpty()
                ? find(topicName, index)
                : locate(image.topic(topicId), index, ErrorCode.UNKNOWN_TOPIC_ID);
    }

    /** Finds a partition for a request that has no topic ids. */
    public PartitionLookup find(String topicName, int index) {
        return locate(image.topic(topicName), index, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /** Returns the name of the topic with that id, or null. */
    public @Nullable String topicName(UUID topicId) {
        TopicInfo topic = image.topic(topicId);
        return topic == null ? null : topic.name();
    }

    private PartitionLookup locate(@Nullable TopicInfo topic, int index, ErrorCode unknownTopic) {
        if (topic == null) {
            return PartitionLookup.missing(unknownTopic);
        }
        if (index < 0 || index >= topic.partitions().size()) {
            return PartitionLookup.missing(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        @Nullable Partition[] held = replicas.get(topic.id());
        // While partitions are being added, the image has more of them than the array.
        Partition partition = held == null || index >= held.length ? null : held[index];
        return partition == null
                ? PartitionLookup.missing(ErrorCode.NOT_LEADER_OR_FOLLOWER)
                : new PartitionLookup(partition, ErrorCode.NONE);
    }

    /** Applies a metadata change. */
    public synchronized void apply(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (closing) {
            // A log opened now would stay open after the clean-shutdown marker is written.
            return;
        }
        // Set first, so that a request for a deleted topic finds it unknown rather than leaderless.
        image = next;
        logs.setDeletedTopics(topicId -> DeletedTopicIds.contains(next, topicId));
        logs.queue().startGroup();
        List<CompletableFuture<Void>> changes = new ArrayList<>();
        changes.add(settling);
        if (previous == MetadataImage.EMPTY) {
            logs.reportDifferences(next, environment.nodeId());
        }
        if (delta.complete()) {
            // The store does not know these topics, but did not report them as deleted. Their files stay.
            previous.topics().stream()
                    .filter(topic -> next.topic(topic.id()) == null
                            && !delta.deletedTopics().contains(topic.id()))
                    .forEach(topic -> changes.addAll(retire(topic.id(), false)));
        }
        delta.deletedTopics().forEach(topicId -> changes.addAll(retire(topicId, true)));
        NodeInfo self = next.node(environment.nodeId());
        long brokerEpoch = self == null ? UNREGISTERED : self.brokerEpoch();
        boolean sameDefaults = delta.brokerOverrides() == null && !NodeDefaults.differ(previous, next);
        if (sameDefaults) {
            delta.partitions()
                    .forEach((id, changed) -> changes.addAll(assignIfConfigValid(
                            previous.topic(id), Objects.requireNonNull(next.topic(id)), changed, brokerEpoch, false)));
        }
        Collection<TopicInfo> touched = sameDefaults ? delta.topics() : next.topics();
        // A complete image may come from a store that was restored to before a replica moved here. Deleting that
        // replica could
        // destroy the last copy of its records, so replicas that the image does not assign here keep their files.
        knownFirst(touched, previous).forEach(topic -> {
            TopicInfo before = sameDefaults ? previous.topic(topic.id()) : null;
            changes.addAll(assignIfConfigValid(before, topic, topic.partitions(), brokerEpoch, delta.complete()));
        });
        if ((previous == MetadataImage.EMPTY || delta.complete()) && mayHaveObsoleteDirectories(next)) {
            changes.add(removeObsoleteDirectories().exceptionally(failure -> {
                LOG.log(System.Logger.Level.ERROR, "Cannot search the data directory for obsolete replicas", failure);
                return null;
            }));
        }
        settling = CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new));
    }

    private static boolean mayHaveObsoleteDirectories(MetadataImage image) {
        return !image.entries().get(DeletedTopicIds.STORED).isEmpty()
                || !image.entries().get(MovedReplica.STORED).isEmpty();
    }

    /** Removes the directories of the topics that were deleted, and of the replicas that moved away, while this node was down. */
    public CompletableFuture<Void> removeObsoleteDirectories() {
        return logs.directories().thenCompose(this::removeIfObsolete);
    }

    /** Holds the lock, so that a replica which is assigned here again opens its log only after the removal. */
    private synchronized CompletableFuture<Void> removeIfObsolete(List<PartitionKey> directories) {
        if (closing) {
            return CompletableFuture.completedFuture(null);
        }
        List<CompletableFuture<Void>> removals = directories.stream()
                .filter(key -> locate(image.topic(key.topicId()), key.index(), ErrorCode.UNKNOWN_TOPIC_ID)
                                .partition()
                        == null)
                .filter(key -> DeletedTopicIds.contains(image, key.topicId()) || hasMoved(key.id()))
                .map(logs::removeUnopened)
                .toList();
        CompletableFuture<Void> removed = CompletableFuture.allOf(removals.toArray(CompletableFuture[]::new));
        // A shutdown waits for them.
        settling = CompletableFuture.allOf(settling, removed);
        return removed;
    }

    private boolean hasMoved(PartitionId id) {
        return new MovedReplica(environment.nodeId(), id).isObsolete(image);
    }

    /** Orders known topics before new ones, so that an election does not wait for thousands of topics in the same delta. */
    private static List<TopicInfo> knownFirst(Collection<TopicInfo> topics, MetadataImage previous) {
        return topics.stream()
                .sorted(Comparator.comparing(topic -> previous.topic(topic.id()) == null))
                .toList();
    }

    /**
     * Completes when all applied changes have taken effect. Never fails, because a failure takes the partition offline.
     */
    public CompletionStage<Void> settled() {
        return settling;
    }

    /**
     * Completes when the open partitions have taken the roles and settings applied so far, and the logs of the named topics are
     * open or deleted. Does not wait for the logs of other topics.
     */
    public CompletionStage<Void> settled(Collection<String> topics) {
        if (closing) {
            // The owners are about to stop.
            return settling;
        }
        // An owner runs its tasks in order, so an empty task ends after those that apply() gave it.
        Stream<CompletableFuture<Void>> roles =
                owners.stream().map(owner -> CompletableFuture.runAsync(() -> {}, owner::execute));
        return CompletableFuture.allOf(
                Stream.concat(Stream.of(logs.queue().await(topics)), roles).toArray(CompletableFuture[]::new));
    }

    /** The partitions that have a directory on this node, whether or not they are assigned to it. */
    public CompletionStage<Set<PartitionId>> directories() {
        return logs.directories()
                .thenApply(keys -> keys.stream().map(PartitionKey::id).collect(Collectors.toSet()));
    }

    /** Skips a topic with settings that this version rejects, so that the other topics are still served. */
    private List<CompletableFuture<Void>> assignIfConfigValid(
            @Nullable TopicInfo before,
            TopicInfo topic,
            List<PartitionInfo> changed,
            long brokerEpoch,
            boolean keepFiles) {
        try {
            return assign(before, topic, changed, brokerEpoch, keepFiles);
        } catch (InvalidSettingException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Cannot apply the metadata of topic {0}: {1}. Fix its rows in rowlock.config, then "
                            + "restart the node.",
                    topic.name(),
                    e.getMessage());
            return List.of();
        }
    }

    /**
     * @param before the topic as last applied, so that unchanged partitions are skipped; null to apply all
     * @param changed the partitions of the topic that may have changed
     * @param brokerEpoch this node's broker epoch in the same image
     * @param keepFiles whether a partition that is no longer assigned to this node keeps its directory
     */
    private List<CompletableFuture<Void>> assign(
            @Nullable TopicInfo before,
            TopicInfo topic,
            List<PartitionInfo> changed,
            long brokerEpoch,
            boolean keepFiles) {
        PartitionSettings topicSettings = settings.apply(topic);
        TopicStart start = TopicStart.of(topic.configs());
        List<PartitionInfo> applied =
                before != null && before.configs().equals(topic.configs()) ? before.partitions() : List.of();
        @Nullable Partition[] held = replicas.getOrDefault(topic.id(), new Partition[0]);
        @Nullable Partition[] next = Arrays.copyOf(held, topic.partitions().size());
        List<CompletableFuture<Void>> changes = new ArrayList<>();
        for (PartitionInfo info : changed) {
            if (info.replicas().contains(environment.nodeId())) {
                Partition partition = next[info.index()];
                if (partition == null) {
                    partition = create(topic, info.index(), topicSettings);
                    next[info.index()] = partition;
                    if (hasMoved(partition.key().id())) {
                        changes.add(logs.removeUnopened(partition.key()));
                    }
                    changes.add(logs.open(
                            partition,
                            info.offlineReplicas().contains(environment.nodeId()),
                            start.offset(info.index())));
                } else if (info.index() < applied.size()
                        && applied.get(info.index()).equals(info)) {
                    continue;
                }
                Partition target = partition;
                // Opening a log does not give the replica a role, so this step is awaited separately.
                OffsetGap gap = image.entries()
                        .get(OffsetGap.STORED)
                        .getOrDefault(target.key().id(), OffsetGap.NONE);
                changes.add(target.owner()
                        .run(target, () -> target.applyAssignment(info, brokerEpoch, topicSettings, gap)));
            } else {
                Partition moved = next[info.index()];
                if (moved != null) {
                    next[info.index()] = null;
                    changes.add(keepFiles ? logs.close(moved) : logs.remove(moved));
                }
            }
        }
        replicas.put(topic.id(), next);
        return changes;
    }

    private Partition create(TopicInfo topic, int index, PartitionSettings topicSettings) {
        PartitionKey key = new PartitionKey(topic.id(), topic.name(), index);
        PartitionOwner owner = owners.get(Math.floorMod(topic.id().hashCode() + index, owners.size()));
        return new Partition(key, traffic.of(topic.id(), topic.name()), environment, owner, topicSettings);
    }

    private List<CompletableFuture<Void>> retire(UUID topicId, boolean deleted) {
        @Nullable Partition[] held = replicas.remove(topicId);
        traffic.remove(topicId);
        return held == null
                ? List.of()
                : Arrays.stream(held)
                        .filter(Objects::nonNull)
                        .map(partition -> deleted ? logs.delete(partition) : logs.close(partition))
                        .toList();
    }

    /**
     * Stops applying metadata, closes all partitions, and records a clean shutdown. Blocks the thread that completes
     * the result.
     */
    public CompletionStage<Void> close(long brokerEpoch) {
        CompletableFuture<Void> last;
        synchronized (this) {
            closing = true;
            last = settling;
        }
        return last.thenCompose(settled -> {
            List<CompletableFuture<Void>> closing = List.copyOf(replicas.keySet()).stream()
                    .flatMap(topicId -> retire(topicId, false).stream())
                    .toList();
            return CompletableFuture.allOf(closing.toArray(CompletableFuture[]::new))
                    .thenRun(() -> logs.markCleanShutdown(brokerEpoch));
        });
    }

    /** Reports the partition and topic metrics. Visits every partition. Any thread. */
    public void read(MetricSink sink) {
        PartitionGauges gauges = new PartitionGauges(environment.nodeId(), image);
        all().forEach(gauges::add);
        gauges.read(sink);
        traffic.read(sink, gauges.logBytes());
        environment.metrics().read(sink);
    }

    /** The traffic counters of all topics. Any thread. */
    public TrafficByTopic traffic() {
        return traffic;
    }

    /** Every replica on this node. */
    public Stream<Partition> all() {
        return replicas.values().stream()
                .flatMap(Arrays::stream)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull);
    }

    /** See {@link UncleanPartitions}. */
    public boolean isUnclean(PartitionId id) {
        return image.entries().get(UncleanPartitions.STORED).contains(id);
    }
}
