package io.rowlock.broker.cluster.memory;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.rollcall.Respondent;
import io.rowlock.broker.cluster.rollcall.RollCall;
import io.rowlock.broker.cluster.rollcall.RollCallCheck;
import io.rowlock.broker.cluster.rules.ChangeSummary;
import io.rowlock.broker.cluster.rules.DrainedNodes;
import io.rowlock.broker.cluster.rules.Lease;
import io.rowlock.broker.cluster.rules.MetadataReader;
import io.rowlock.broker.cluster.rules.MetadataTransaction;
import io.rowlock.broker.cluster.rules.Nodes;
import io.rowlock.broker.cluster.rules.RestoreRules;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.rules.StateMachineStore;
import io.rowlock.broker.cluster.rules.StoredReport;
import io.rowlock.broker.cluster.rules.StoredTopic;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.store.RetentionReport;
import io.rowlock.broker.cluster.store.RollCallException;
import io.rowlock.broker.cluster.store.SeenWriteSequences;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's metadata in the memory of one process, for tests and embedded brokers. It meets every contract of {@link MetadataStore}
 * and {@link LeadershipStore} except durability. Nodes in one process share an instance. Calls complete on the caller's thread.
 */
public final class InMemoryMetadataStore extends StateMachineStore {

    /** One process gives out fewer producer ids than this many bits hold. */
    private static final int PRODUCER_IDS_BITS = 32;

    /** A node that is more versions behind reads everything. */
    private static final int VERSIONS_RETAINED = 1_000;

    /** The state that all nodes' views of the store share. Guarded by its monitor. */
    private static final class Shared {
        final Clock clock;
        final List<Runnable> hints = new CopyOnWriteArrayList<>();
        final Map<PartitionId, PartitionProgress> progress = new HashMap<>();
        final Map<PartitionId, RetentionReport> retention = new HashMap<>();
        final InMemoryServer server;
        InMemoryRows rows;
        private long lastId;

        Shared(Clock clock, String clusterId) {
            this.clock = clock;
            this.rows = new InMemoryRows(clusterId, newId());
            this.server = new InMemoryServer(rows);
        }

        UUID newId() {
            return new UUID(++lastId, 0);
        }
    }

    private final Shared shared;
    private final LastSeenMetadata lastSeen;

    /** A new cluster. */
    public InMemoryMetadataStore(Clock clock, RandomSource random) {
        this(new Shared(clock, randomClusterId(random)), LastSeenMetadata.NONE);
    }

    /** Continues the cluster of an earlier process from its last image or an earlier one, as if all nodes had been killed. */
    public InMemoryMetadataStore(Clock clock, MetadataImage before) {
        this(new Shared(clock, before.clusterId()), LastSeenMetadata.NONE);
        InMemoryRows rows = shared.rows;
        long lastBrokerEpoch =
                before.nodes().stream().mapToLong(NodeInfo::brokerEpoch).max().orElse(0);
        rows.cluster = new MetadataReader.Cluster(before.clusterId(), before.version(), lastBrokerEpoch);
        rows.brokerConfigs = before.brokerOverrides();
        rows.entries = before.entries();
        before.topics().forEach(rows::put);
        before.nodes().forEach(node -> rows.nodes.put(node.id(), node));
        // The image has no producer ids, but each process registers a node before it gives out any.
        rows.nextProducerId = lastBrokerEpoch << PRODUCER_IDS_BITS;
    }

    private InMemoryMetadataStore(Shared shared, LastSeenMetadata lastSeen) {
        this.shared = shared;
        this.lastSeen = lastSeen;
    }

    private static String randomClusterId(RandomSource random) {
        UUID id = random.uuid();
        ByteBuffer bytes =
                ByteBuffer.allocate(16).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /** The same cluster for a node that remembers what it has seen, and so detects a restore. */
    public InMemoryMetadataStore seenBy(LastSeenMetadata node) {
        return new InMemoryMetadataStore(shared, node);
    }

    /** Copies everything except progress reports. Running the result restores that copy. */
    public Runnable backUp() {
        synchronized (shared) {
            currentPosition();
            InMemoryRows copy = shared.rows.copy();
            return () -> {
                synchronized (shared) {
                    shared.rows = copy.copy();
                }
            };
        }
    }

    /** Begins a new incarnation. After a promotion, the roll call waits for every node. */
    public void restart(boolean promoted) {
        synchronized (shared) {
            shared.server.restart(promoted);
        }
    }

    public RollCallCheck rollCall() {
        synchronized (shared) {
            return shared.server.check(reader());
        }
    }

    /** The operator's SQL function {@code go_on_without}: the roll call and recovering partitions stop waiting for this node. */
    public void goOnWithout(int nodeId) {
        synchronized (shared) {
            InMemoryRows rows = shared.rows;
            Nodes nodes = reader().nodes();
            if (rows.rollCall.isOpenAndFull() && rows.rollCall.waitsFor().contains(nodeId)) {
                rows.rollCall = nodes.hasValidLease(nodeId) ? rows.rollCall : rows.rollCall.without(nodeId);
                return;
            }
            reader().recoveringOn(nodeId).forEach((id, row) -> {
                StoredReport report = rows.replicaReports.get(Map.entry(id, nodeId));
                boolean canLead = report != null
                        && report.isCurrent(row.info(), nodes)
                        && nodes.isLive(nodeId)
                        && !row.info().offlineReplicas().contains(nodeId);
                if (!canLead) {
                    rows.replicaReports.put(Map.entry(id, nodeId), new StoredReport(id, nodeId, 0, null));
                }
            });
            if (!nodes.isLive(nodeId)) {
                rows.searchedNodes.replace(nodeId, true);
            }
        }
    }

    @Override
    protected <T> CompletionStage<T> transact(Mode mode, Function<MetadataTransaction, T> rule) {
        return checked(() -> {
            if (mode != Mode.DRY_RUN
                    && mode != Mode.UNLOCKED
                    && lastSeen.respondent() != null
                    && rollCall().blocksChanges()) {
                throw new RollCallException(rollCall());
            }
            return mode == Mode.DRY_RUN ? rule.apply(new MetadataTransaction(reader())) : commit(rule);
        });
    }

    @Override
    protected LastSeenMetadata lastSeen() {
        return lastSeen;
    }

    @Override
    protected CompletionStage<Map<UUID, Integer>> countDependentRows(List<UUID> topicIds) {
        return locked(() -> reader().topics(topicIds, List.of()).stream()
                .collect(Collectors.toMap(StoredTopic::id, StoredTopic::partitionCount)));
    }

    @Override
    public CompletionStage<LeaseRenewal> renewLease(int nodeId, long brokerEpoch, Duration ttl) {
        return locked(() -> {
            InMemoryRows rows = shared.rows;
            NodeInfo node = rows.nodes.get(nodeId);
            Lease lease = rows.leases.get(nodeId);
            if (lease == null || !reader().nodes().isServing(nodeId, brokerEpoch)) {
                return node != null && node.brokerEpoch() > brokerEpoch ? LeaseRenewal.REPLACED : LeaseRenewal.FENCED;
            }
            long now = shared.clock.monotonicNanos();
            rows.leases.put(
                    nodeId, new Lease(now, now + ttl.toNanos(), lease.isFresh(now) ? lease.steadySinceNanos() : now));
            // A simulated clock can give a report and a later renewal the same time.
            rows.refusals.removeIf(report -> report.peer() == nodeId);
            if (lastSeen.respondent() != null && rollCall().blocksLeases()) {
                throw new RollCallException(rollCall());
            }
            return LeaseRenewal.CONFIRMED;
        });
    }

    @Override
    public CompletionStage<MetadataDelta> changesSince(long since) {
        return checked(() -> {
            MetadataDelta delta = shared.rows.changesSince(since);
            lastSeen.noteLeaderships(delta);
            return delta;
        });
    }

    @Override
    public CompletionStage<Void> reportProgress(List<PartitionProgress> reports) {
        return this.<@Nullable Void>locked(() -> {
            for (PartitionProgress report : reports) {
                merge(
                        shared.progress,
                        new PartitionId(report.topicId(), report.partition()),
                        report,
                        report::isNewerThan);
            }
            return null;
        });
    }

    @Override
    public CompletionStage<Void> reportRetention(List<RetentionReport> reports) {
        return this.<@Nullable Void>locked(() -> {
            for (RetentionReport report : reports) {
                PartitionId id = new PartitionId(report.topicId(), report.partition());
                merge(shared.retention, id, report, before -> report.leaderEpoch() >= before.leaderEpoch());
            }
            return null;
        });
    }

    private <R> void merge(Map<PartitionId, R> reports, PartitionId id, R report, Predicate<R> replaces) {
        if (shared.rows.partition(id) != null) {
            reports.merge(id, report, (before, now) -> replaces.test(before) ? now : before);
        }
    }

    @Override
    public void onChangeHint(Runnable hint) {
        shared.hints.add(hint);
    }

    /** Whether {@code brokerEpoch} is the node's latest registration, and the node is neither fenced nor stopped. */
    public boolean isCurrent(int nodeId, long brokerEpoch) {
        synchronized (shared) {
            return reader().nodes().isServing(nodeId, brokerEpoch);
        }
    }

    @Override
    public SeenWriteSequences seenSequences() {
        return lastSeen.sequences();
    }

    /** Stores the mark, unless its writer's counter is below {@code confirmed}. Returns whether it did. */
    public boolean storeMark(WriteSequence mark, long confirmed) {
        synchronized (shared) {
            boolean continues = shared.rows.writeCounters.getOrDefault(mark.writer(), 0L) >= confirmed;
            if (continues) {
                shared.rows.writeCounters.merge(mark.writer(), mark.counter(), Math::max);
            }
            return continues;
        }
    }

    /** See {@link ProducerIdFloor}. */
    public long producerIdFloor() {
        synchronized (shared) {
            return shared.rows.entries.get(ProducerIdFloor.STORED);
        }
    }

    /** Returns the offsets of the topics that were restored since the last call. */
    public List<SavedOffset> takeRestoredOffsets() {
        synchronized (shared) {
            List<SavedOffset> offsets = List.copyOf(shared.rows.restoredOffsets);
            shared.rows.restoredOffsets.clear();
            return offsets;
        }
    }

    /** Returns the events since the last call. */
    public List<TopicEvent> takeTopicEvents() {
        synchronized (shared) {
            List<TopicEvent> events = List.copyOf(shared.rows.topicEvents);
            shared.rows.topicEvents.clear();
            return events;
        }
    }

    /** Whether the node's lease is valid. */
    public boolean isAlive(int nodeId) {
        synchronized (shared) {
            return reader().nodes().hasValidLease(nodeId);
        }
    }

    /** Null if the topic does not exist. */
    public @Nullable String topicName(UUID topicId) {
        TopicInfo topic = storedTopic(topicId);
        return topic == null ? null : topic.name();
    }

    public @Nullable TopicInfo storedTopic(UUID topicId) {
        synchronized (shared) {
            return shared.rows.topics.get(topicId);
        }
    }

    /** The partition's last retention report, or null. */
    public @Nullable RetentionReport retention(UUID topicId, int partition) {
        synchronized (shared) {
            return shared.retention.get(new PartitionId(topicId, partition));
        }
    }

    /** The partition's last progress report, or null. */
    public @Nullable PartitionProgress progress(UUID topicId, int partition) {
        synchronized (shared) {
            return shared.progress.get(new PartitionId(topicId, partition));
        }
    }

    private InMemoryReader reader() {
        return new InMemoryReader(shared.rows, shared.progress, shared.clock.monotonicNanos());
    }

    private <T> T commit(Function<MetadataTransaction, T> rule) {
        InMemoryReader reader = reader();
        InMemoryRows rows = reader.rows();
        MetadataTransaction tx = new MetadataTransaction(reader);
        T result = rule.apply(tx);
        tx.writeTo(new InMemoryWriter(rows, reader.nowNanos(), shared::newId));
        ChangeSummary summary = tx.summary();
        if (!summary.isEmpty()) {
            long version = tx.version();
            rows.cluster = new MetadataReader.Cluster(rows.cluster.clusterId(), version, tx.lastBrokerEpoch());
            rows.changes.put(version, summary);
            rows.changes.headMap(version - VERSIONS_RETAINED, true).clear();
        }
        if (!summary.deletedTopics().isEmpty()) {
            shared.progress.keySet().removeIf(id -> summary.deletedTopics().contains(id.topicId()));
            shared.retention.keySet().removeIf(id -> summary.deletedTopics().contains(id.topicId()));
        }
        return result;
    }

    private TimelinePosition currentPosition() {
        InMemoryRows rows = shared.rows;
        long version = rows.cluster.version();
        rows.changeIds.headMap(version - RollbackCheck.MARGIN).clear();
        return new TimelinePosition(
                rows.cluster.clusterId(),
                rows.timeline,
                version,
                rows.changeIds.computeIfAbsent(version, any -> shared.newId()));
    }

    private boolean lacks(WriteSequence mark) {
        return mark.floor() >= producerIdFloor()
                && shared.rows.writeCounters.getOrDefault(mark.writer(), 0L) < mark.counter();
    }

    /** Like {@link #locked}, after checking that the store was not restored since this node's last call. */
    private <T> CompletionStage<T> checked(Supplier<T> work) {
        return locked(() -> {
            TimelinePosition seen = lastSeen.latest();
            boolean foundLoss = false;
            if (seen != null) {
                InMemoryRows rows = shared.rows;
                RollbackCheck check = new RollbackCheck(
                        currentPosition(),
                        rows.changeIds.get(seen.version()),
                        seen.timeline().equals(rows.timeline) || rows.formerTimelines.contains(seen.timeline()),
                        lastSeen.sequences().all().stream().anyMatch(this::lacks));
                commit(tx -> RestoreRules.reconcile(tx, seen, check, rows.rollCall, lastSeen));
                foundLoss = !check.continues(seen);
            }
            answerRollCall(foundLoss);
            T result = work.get();
            lastSeen.advanceTo(currentPosition());
            return result;
        });
    }

    private void answerRollCall(boolean foundLoss) {
        Respondent node = lastSeen.respondent();
        if (node == null || !rollCall().needs(node)) {
            return;
        }
        InMemoryRows rows = shared.rows;
        RollCall answered = rollCall()
                .answer(
                        node,
                        rows.nodes.values().stream().collect(Collectors.toMap(NodeInfo::id, NodeInfo::directoryId)),
                        foundLoss);
        RollCall next = DrainedNodes.excuse(answered, reader());
        rows.rollCall = next;
        if (next.endsInDoubt()) {
            commit(tx -> RestoreRules.startTimelineInDoubt(tx, currentPosition(), lastSeen));
        }
        if (next.waitsFor().isEmpty()) {
            rows.rollCall = RollCall.ended(next.incarnation());
            next.givenUp().forEach(this::goOnWithout);
        }
    }

    /** Runs {@code work} under the monitor, and the hints outside it. */
    private <T extends @Nullable Object> CompletionStage<T> locked(Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        boolean changed;
        synchronized (shared) {
            long before = shared.rows.cluster.version();
            try {
                result.complete(work.get());
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
            changed = shared.rows.cluster.version() != before;
        }
        if (changed) {
            shared.hints.forEach(Runnable::run);
        }
        return result;
    }
}
