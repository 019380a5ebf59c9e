package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.balance.BalancerChange;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.rollcall.Incarnation;
import io.rowlock.broker.cluster.rollcall.Respondent;
import io.rowlock.broker.cluster.store.AddPartitionsResult;
import io.rowlock.broker.cluster.store.AlterConfigsResult;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.CreateTopicResult;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.store.DemotionOutcome;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.ForwardingStore;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.cluster.store.ReassignmentResult;
import io.rowlock.broker.cluster.store.RecoveryAssignment;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.cluster.store.RetentionReport;
import io.rowlock.broker.cluster.store.SeenWriteSequences;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.cluster.undo.TopicRestore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One process's view of the metadata store. It records each position that it sees before the process acts on it. */
final class SimStore extends ForwardingStore implements LeadershipStore {
    private final SimWorld world;
    private final InMemoryMetadataStore cluster;
    private final SimStoreConnection line;
    private final LastSeenMetadataFile seen;
    private final EventCounts events;
    private final Executor disk;
    /** The incarnation that the latest request has reached. */
    private @Nullable Incarnation reached;

    SimStore(SimWorld world, SimStoreConnection line, LastSeenMetadataFile seen, Executor disk) {
        super(world.store);
        this.world = world;
        this.cluster = world.store;
        this.line = line;
        this.seen = seen;
        this.disk = disk;
        this.events = world.events;
    }

    /** A response in flight. */
    private record Answer<T extends @Nullable Object>(
            T value, @Nullable TimelinePosition shown, Incarnation server) {}

    private <T extends @Nullable Object> CompletionStage<T> ask(
            Function<InMemoryMetadataStore, CompletionStage<T>> request) {
        return line.call(() -> put(request)).thenCompose(this::afterSync).thenApply(this::take);
    }

    /** A response with a new position waits for the disk. */
    private <T extends @Nullable Object> CompletionStage<Answer<T>> afterSync(Answer<T> answer) {
        TimelinePosition shown = answer.shown();
        return shown == null || shown.equals(seen.latest())
                ? CompletableFuture.completedFuture(answer)
                : CompletableFuture.supplyAsync(() -> answer, disk);
    }

    private <T extends @Nullable Object> CompletionStage<Answer<T>> put(
            Function<InMemoryMetadataStore, CompletionStage<T>> request) {
        Way way = new Way();
        Incarnation server = cluster.rollCall().current();
        reached = server;
        return request.apply(cluster.seenBy(way)).thenApply(value -> new Answer<T>(value, way.shown, server));
    }

    private <T extends @Nullable Object> T take(Answer<T> answer) {
        if (!answer.server().equals(reached)) {
            throw new MetadataUnavailableException("a late response of the former primary", null);
        }
        if (answer.value() instanceof MetadataDelta delta) {
            seen.noteLeaderships(delta);
        }
        TimelinePosition shown = answer.shown();
        if (shown != null) {
            seen.advanceTo(shown);
        }
        return answer.value();
    }

    /** The store sees the process's position at once. The process sees the store's only with the response. */
    private final class Way implements LastSeenMetadata {
        private @Nullable TimelinePosition shown;

        @Override
        public @Nullable TimelinePosition latest() {
            return seen.latest();
        }

        @Override
        public void advanceTo(TimelinePosition mark) {
            shown = mark;
        }

        @Override
        public MetadataImage image() {
            return seen.image();
        }

        @Override
        public Set<Integer> nodes() {
            return seen.nodes();
        }

        @Override
        public int ledEpoch(PartitionId partition) {
            return seen.ledEpoch(partition);
        }

        @Override
        public @Nullable Respondent respondent() {
            return seen.respondent();
        }

        @Override
        public SeenWriteSequences sequences() {
            return seen.sequences();
        }
    }

    @Override
    public CompletionStage<RegistrationResult> register(NodeRegistration node) {
        // A node deletes its broker-epoch before it registers.
        return CompletableFuture.runAsync(() -> {}, disk)
                .thenCompose(synced -> line.callInOrder(() -> put(to -> to.register(node))))
                .thenApply(this::take);
    }

    @Override
    public CompletionStage<LeaseRenewal> renewLease(int nodeId, long brokerEpoch, Duration ttl) {
        return line.call(() -> put(to -> to.renewLease(nodeId, brokerEpoch, ttl)))
                .thenApply(this::take);
    }

    @Override
    public CompletionStage<Void> releaseLease(int nodeId, long brokerEpoch) {
        return ask(to -> to.releaseLease(nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<MetadataDelta> changesSince(long version) {
        return ask(to -> to.changesSince(version)).whenComplete((delta, failure) -> seen.persistMarks());
    }

    @Override
    public CompletionStage<List<CreateTopicResult>> createTopics(List<NewTopic> topics) {
        return ask(to -> to.createTopics(topics));
    }

    @Override
    public CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds) {
        return ask(to -> to.deleteTopics(topicIds));
    }

    @Override
    public CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds, List<DeletedName> names) {
        return ask(to -> to.deleteTopics(topicIds, names));
    }

    @Override
    public CompletionStage<List<AlterConfigsResult>> alterConfigs(List<ConfigChange> changes) {
        return ask(to -> to.alterConfigs(changes));
    }

    @Override
    public CompletionStage<List<AddPartitionsResult>> addPartitions(List<NewPartitions> additions) {
        return ask(to -> to.addPartitions(additions));
    }

    @Override
    public <T> CompletionStage<Committed<T>> updateEntries(Function<EntryEditor, T> rule) {
        return ask(to -> to.updateEntries(rule));
    }

    @Override
    public CompletionStage<Long> allocateProducerIds(int count) {
        return ask(to -> to.allocateProducerIds(count));
    }

    @Override
    public CompletionStage<Void> reportRetention(List<RetentionReport> reports) {
        return ask(to -> to.reportRetention(reports));
    }

    @Override
    public CompletionStage<Void> reportProgress(List<PartitionProgress> progress) {
        return ask(to -> to.reportProgress(progress));
    }

    @Override
    public CompletionStage<List<IsrChangeResult>> alterIsr(int nodeId, long brokerEpoch, List<IsrChange> changes) {
        return ask(to -> to.alterIsr(nodeId, brokerEpoch, changes));
    }

    @Override
    public CompletionStage<Set<Integer>> fenceExpiredNodes(int nodeId, long brokerEpoch) {
        return ask(to -> to.fenceExpiredNodes(nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<Boolean> reportConnectionRefused(
            int witness, long reporterEpoch, int refusing, long refusingEpoch) {
        return ask(to -> to.reportConnectionRefused(witness, reporterEpoch, refusing, refusingEpoch));
    }

    @Override
    public CompletionStage<Integer> reportUnresponsive(
            int witness, long reporterEpoch, int silent, long silentEpoch, Set<Integer> heard) {
        return ask(to -> to.reportUnresponsive(witness, reporterEpoch, silent, silentEpoch, heard)
                .thenApply(moved -> {
                    events.count("partitions taken from silent leaders", moved);
                    return moved;
                }));
    }

    @Override
    public CompletionStage<Long> beginControlledShutdown(int nodeId, long brokerEpoch) {
        return ask(to -> to.beginControlledShutdown(nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<DemotionOutcome> demote(int nodeId, long brokerEpoch, Demotion.Cause cause) {
        return ask(to -> to.demote(nodeId, brokerEpoch, cause));
    }

    @Override
    public CompletionStage<Integer> relieveDemoted(int nodeId) {
        return ask(to -> to.relieveDemoted(nodeId));
    }

    @Override
    public CompletionStage<List<PartitionId>> tryControlledShutdown(
            int nodeId, long brokerEpoch, Map<UUID, Integer> minIsr) {
        return ask(to -> to.tryControlledShutdown(nodeId, brokerEpoch, minIsr));
    }

    @Override
    public CompletionStage<Boolean> reportReplicas(
            int nodeId, long brokerEpoch, Map<PartitionId, ReplicaCondition> conditions) {
        return ask(to -> to.reportReplicas(nodeId, brokerEpoch, conditions));
    }

    @Override
    public CompletionStage<Map<PartitionId, ElectionOutcome>> elect(ElectionType type, Set<PartitionId> partitions) {
        return ask(to -> to.elect(type, partitions));
    }

    @Override
    public CompletionStage<RecoveryAssignment> recoveryAssignment(int nodeId, long brokerEpoch) {
        events.count("questions about recovering partitions");
        return ask(to -> to.recoveryAssignment(nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<Void> reportDirectories(int nodeId, long brokerEpoch, Set<PartitionId> partitions) {
        return ask(to -> to.reportDirectories(nodeId, brokerEpoch, partitions));
    }

    @Override
    public CompletionStage<Void> reportLogEnds(int nodeId, long brokerEpoch, List<ReplicaReport> reports) {
        return ask(to -> to.reportLogEnds(nodeId, brokerEpoch, reports));
    }

    @Override
    public CompletionStage<Committed<Boolean>> balance(int nodeId, long brokerEpoch, BalancerChange change) {
        BalancerInvariants checks = world.balancer();
        return ask(to -> checks == null
                ? to.balance(nodeId, brokerEpoch, change)
                : checks.observe(() -> to.balance(nodeId, brokerEpoch, change)));
    }

    @Override
    public CompletionStage<ReassignmentResult> reassign(Map<PartitionId, Reassignment> wanted) {
        return ask(to -> to.reassign(wanted));
    }

    /** Drops all hints, so polling alone has to work. */
    @Override
    public void onChangeHint(Runnable hint) {}

    @Override
    public SeenWriteSequences seenSequences() {
        return seen.sequences();
    }

    @Override
    public CompletionStage<Void> finishRestore(TopicRestore job, NewTopic topic, @Nullable List<SavedOffset> backedUp) {
        return ask(to -> to.finishRestore(job, topic, backedUp));
    }

    @Override
    public CompletionStage<Void> beginDeletion(List<UUID> topicIds, PendingDeletion mark) {
        return ask(to -> to.beginDeletion(topicIds, mark));
    }
}
