package io.rowlock.broker.simulation;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The nodes and the topic of one simulation, as faults and invariants see them from outside. */
public final class SimCluster {
    private static final int PARTITIONS = 3;

    public final SimWorld world;
    public final TopicShape topic;
    /** In the order of their ids, which begin at 1. */
    public final List<SimNode> nodes;

    public final PermittedLosses losses = new PermittedLosses(this);

    private final Set<Integer> givenUp = new TreeSet<>();

    /** For each partition, the epoch of the unclean election that last dropped records. Absent if that is unknown. */
    private final Map<Integer, Integer> uncleanEpochs = new HashMap<>();

    private final IsrDiskTracker inSyncDisks;
    private @Nullable TopicInfo last;
    private long lastVersion;
    private long oldUntil = -1;

    public SimCluster(SimWorld world, int nodeCount) {
        this.world = world;
        this.topic = new TopicShape(world.random.uuid(), "topic", PARTITIONS);
        this.nodes = IntStream.rangeClosed(1, nodeCount)
                .mapToObj(id -> new SimNode(world, id))
                .toList();
        this.inSyncDisks = new IsrDiskTracker(nodes, PARTITIONS);
    }

    /** Makes the topic, with a replica of each partition on every node. */
    public void createTopic(int minInSync) {
        createTopic(minInSync, Map.of());
    }

    public void createTopic(int minInSync, Map<String, String> configs) {
        createTopic(minInSync, nodes.size(), configs);
    }

    public void createTopic(int minInSync, int factor, Map<String, String> configs) {
        List<List<Integer>> placement = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) {
            List<Integer> replicas = new ArrayList<>();
            for (int j = 0; j < factor; j++) {
                replicas.add(1 + (i + j) % factor);
            }
            placement.add(replicas);
        }
        createTopic(minInSync, placement, configs);
    }

    /** Lets the next election give the lost offsets to new records, as it does during an upgrade, or if its gap is too small. */
    public void reuseLostOffsets() {
        world.store
                .updateEntries(entries -> {
                    entries.update(
                            FeatureLevels.FINALIZED, Map.of(), Set.of(List.of(Feature.SAFE_DEFAULTS.featureName())));
                    return true;
                })
                .toCompletableFuture()
                .join();
    }

    public void createTopic(int minInSync, List<List<Integer>> placement) {
        createTopic(minInSync, placement, Map.of());
    }

    public void createTopic(int minInSync, List<List<Integer>> placement, Map<String, String> others) {
        Map<String, String> configs = new HashMap<>(others);
        boolean isDefault = placement.stream()
                .allMatch(replicas -> Redundancy.minIsr(Redundancy.UNSET, replicas.size()) == minInSync);
        // The scenarios with a bucket give the nodes another default.
        if (!isDefault || world.bucket() != null) {
            configs.put("min.insync.replicas", Integer.toString(minInSync));
        }
        world.store
                .createTopics(List.of(new NewTopic(topic.id(), topic.name(), false, placement, configs)))
                .toCompletableFuture()
                .join();
    }

    /** The store's metadata at this moment. */
    public MetadataImage image() {
        return MetadataImage.EMPTY.apply(changesSince(0));
    }

    /** A partition's batches: those that are evicted, and then those of the log. */
    public List<RecordBatch> batches(int partition, LogSnapshot log) {
        return batches(new PartitionId(topic.id(), partition), log);
    }

    List<RecordBatch> batches(PartitionId id, LogSnapshot log) {
        List<RecordBatch> batches = new ArrayList<>(evicted(id, log.startOffset()));
        batches.addAll(Records.batches(log));
        return batches;
    }

    private List<RecordBatch> evicted(PartitionId id, long localStart) {
        SimBucket bucket = world.bucket();
        if (bucket == null || localStart == 0) {
            return List.of();
        }
        MetadataImage image = image();
        Bucket objects = bucket.of(image.clusterId());
        try {
            PartitionIndex index = objects.readManifest(BackupState.in(image).manifest())
                    .listing(id)
                    .index();
            return SimBucket.read(objects, id, index).stream()
                    .filter(batch -> batch.baseOffset() < localStart)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public SimNode node(int id) {
        return nodes.get(id - 1);
    }

    /** The topic as the store has it at this moment. */
    public TopicInfo topicInfo() {
        TopicInfo known = last;
        if (known == null || !changesSince(lastVersion).isEmpty()) {
            MetadataDelta all = changesSince(0);
            known = all.topics().stream()
                    .filter(one -> one.id().equals(topic.id()))
                    .findFirst()
                    .orElseThrow();
            last = known;
            lastVersion = all.version();
        }
        return known;
    }

    /** The store's version at the last call of {@link #topicInfo}. */
    long version() {
        return lastVersion;
    }

    /** Restores the store to an older state. */
    public void restoreStore(Runnable restore) {
        recordIsr();
        long before = lastVersion;
        List<TransactionSnapshot> transactions = world.groupStore.contents().transactions();
        world.restores.retiredBelow(world.store.producerIdFloor());
        restore.run();
        world.store.restart(true);
        topicInfo();
        world.trace(() -> "the store returns to version " + lastVersion + " from " + before);
        // Transaction writes raise no version, but their lost marks start a new timeline too.
        boolean lostMarks = !transactions.equals(world.groupStore.contents().transactions());
        if (lostMarks) {
            world.events.count(
                    lastVersion < before ? "restores that lost versions and marks" : "restores that lost only marks");
        }
        if (lastVersion < before || lostMarks) {
            world.events.count("restores that lost commits");
        }
        world.events.count("stores put back");
        oldUntil = lastVersion + RollbackCheck.MARGIN;
        inSyncDisks.onStoreRestored();
        giveUpLost();
    }

    /** Replaces a node's disk with an empty one or an older copy. */
    public void replaceDisk(Runnable replacement) {
        recordIsr();
        replacement.run();
        giveUpLost();
    }

    /** Records the disks of the ISR, unless the store is rolled back. */
    public void recordIsr() {
        TopicInfo now = topicInfo();
        if (!isStoreRolledBack()) {
            inSyncDisks.update(now);
            losses.update(now);
        }
    }

    private void giveUpLost() {
        for (int partition : inSyncDisks.lost()) {
            losses.onIsrForgotten(partition);
            uncleanEpochs.remove(partition);
            if (givenUp.add(partition)) {
                world.events.count("partitions lost with all disks in sync and the store");
            }
        }
    }

    /** Whether the store was restored and the roll call has no result yet, so that {@link #topicInfo} may be stale. */
    public boolean isStoreRolledBack() {
        return lastVersion <= oldUntil && world.store.rollCall().blocksChanges();
    }

    private MetadataDelta changesSince(long version) {
        return world.store.changesSince(version).toCompletableFuture().join();
    }

    /** Runs an unclean election for the partitions that wait for an operator. */
    public void electUncleanly() {
        electUncleanly(this::waitsForOperator);
    }

    public void electUncleanly(Predicate<PartitionInfo> selected) {
        if (world.store.rollCall().blocksChanges()) {
            return;
        }
        Set<PartitionId> waiting = topicInfo().partitions().stream()
                .filter(selected)
                .map(each -> new PartitionId(topic.id(), each.index()))
                .collect(Collectors.toSet());
        world.store
                .elect(ElectionType.UNCLEAN, waiting)
                .toCompletableFuture()
                .join()
                .forEach((id, outcome) -> {
                    if (outcome == ElectionOutcome.ELECTED) {
                        givenUp.add(id.index());
                        losses.onUncleanElection(topicInfo().partitions().get(id.index()));
                        uncleanEpochs.put(
                                id.index(),
                                topicInfo().partitions().get(id.index()).leaderEpoch());
                        world.events.count("unclean elections");
                    }
                });
    }

    /** Whether the log has an epoch from the last unclean election or later, and so has truncated the dropped records. */
    boolean followsUncleanElection(int partition, LogSnapshot log) {
        return log.latestEpoch() >= uncleanEpochs.getOrDefault(partition, Integer.MAX_VALUE);
    }

    /** Whether an unclean election dropped records of the partition that a node may still serve. */
    public boolean isGivenUp(int partition) {
        return givenUp.contains(partition);
    }

    /**
     * Whether an unclean election ever dropped records of the partition. Only {@link #losses} can excuse a missing record.
     */
    public boolean wasGivenUp(int partition) {
        return losses.anySince(partition, 0);
    }

    public boolean isAnyGivenUp() {
        return !givenUp.isEmpty();
    }

    /** Call once all nodes have seen the unclean elections. Returns the affected partitions. */
    public Set<Integer> endGivingUp() {
        Set<Integer> all = Set.copyOf(givenUp);
        givenUp.clear();
        return all;
    }

    /** A node's view of a partition; null if the node is down or has no replica. */
    @Nullable
    public PartitionView view(int nodeId, int partition) {
        SimBrokerProcess run = nodeId < 1 ? null : node(nodeId).run();
        Partition replica = run == null ? null : run.replica(topic.id(), partition);
        return replica == null ? null : replica.view();
    }

    /**
     * The last ISR member may have lost records to a power loss or with its disk, so only an operator may elect a
     * leader.
     */
    public boolean waitsForOperator(PartitionInfo info) {
        return info.leader() < 0
                && info.inSyncReplicas().isEmpty()
                && (topicInfo().partitions().contains(info)
                        ? inSyncDisks.lastIsrMayLackRecords(info.index())
                        : info.replicas().stream().anyMatch(id -> node(id).lossyStarts() > 0));
    }

    /** The full state, for diagnosing a failure. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(world.store.rollCall().toString());
        nodes.forEach(node -> text.append('\n').append(node));
        changesSince(0).nodes().forEach(node -> text.append('\n').append(node));
        for (PartitionInfo info : topicInfo().partitions()) {
            text.append('\n').append(info);
            for (SimNode node : nodes) {
                PartitionView view = view(node.id, info.index());
                LogSnapshot log = view == null ? null : view.snapshot();
                text.append("\n  on ")
                        .append(node.id)
                        .append(" ends at ")
                        .append(log == null ? -1 : log.endOffset())
                        .append(": ")
                        .append(view);
            }
        }
        return text.toString();
    }
}
