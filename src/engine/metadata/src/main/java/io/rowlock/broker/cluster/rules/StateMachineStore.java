package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.balance.BalancerChange;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.AddPartitionsResult;
import io.rowlock.broker.cluster.store.AlterConfigsResult;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.CreateTopicResult;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.store.DemotionOutcome;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.cluster.store.ReassignmentResult;
import io.rowlock.broker.cluster.store.RecoveryAssignment;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.cluster.store.UnregisterResult;
import io.rowlock.broker.cluster.store.WriteBatches;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.cluster.undo.TopicRestore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A metadata store whose rules are those of this package. A subclass supplies {@link #transact}, and implements what involves no
 * rule: lease renewal, reading changes, and progress reports.
 */
public abstract class StateMachineStore implements MetadataStore, LeadershipStore {

    /** Estimated rows for one config change, which is decided only inside the transaction. */
    private static final int CONFIG_CHANGE_ROWS = 4;

    /** How a store schedules, locks and retries a transaction. */
    public enum Mode {
        /** Takes no lock. May add only changes that need no version. */
        UNLOCKED,
        /** Takes no lock, and its changes are dropped. */
        DRY_RUN,
        /** Like {@link #ELECTION}, for a registration. */
        REGISTRATION,
        /** Takes the cluster lock ahead of bulk writers. Safe to repeat after a lost response. */
        ELECTION,
        /** Like {@link #ELECTION}, but a repeat would return another result. */
        ELECTION_ONCE,
        /** Takes the cluster lock after elections. Safe to repeat after a lost response. */
        BULK,
        /** Like {@link #BULK}, but a repeat would return another result. */
        BULK_ONCE
    }

    /** Runs {@code rule}, writes its changes, raises the version if they need one, and commits. May run the rule again. */
    protected abstract <T> CompletionStage<T> transact(Mode mode, Function<MetadataTransaction, T> rule);

    /** The number of rows that go with each topic when it is deleted. Only sizes the batches. */
    protected abstract CompletionStage<Map<UUID, Integer>> countDependentRows(List<UUID> topicIds);

    /** What the calling node has seen. */
    protected abstract LastSeenMetadata lastSeen();

    private CompletionStage<Void> run(Mode mode, Consumer<MetadataTransaction> rule) {
        return transact(mode, tx -> {
                    rule.accept(tx);
                    return true;
                })
                .thenAccept(done -> {});
    }

    /** For a rule that is polled and rarely has work: takes the lock only if a dry run counts a change. */
    private CompletionStage<Integer> transactIfNeeded(Mode mode, Function<MetadataTransaction, Integer> rule) {
        return transact(Mode.DRY_RUN, rule)
                .thenCompose(count -> count == 0 ? CompletableFuture.completedFuture(0) : transact(mode, rule));
    }

    // Nodes

    @Override
    public CompletionStage<RegistrationResult> register(NodeRegistration node) {
        return transact(Mode.REGISTRATION, tx -> RegistrationRules.register(tx, node));
    }

    @Override
    public CompletionStage<Committed<UnregisterResult>> unregister(int nodeId) {
        return commitOnce(tx -> RegistrationRules.unregister(tx, nodeId, true));
    }

    @Override
    public CompletionStage<Long> beginControlledShutdown(int nodeId, long brokerEpoch) {
        return transact(Mode.ELECTION, tx -> FencingRules.beginShutdown(tx, nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<DemotionOutcome> demote(int nodeId, long brokerEpoch, Demotion.Cause cause) {
        // A node with a hung disk repeats its request each second, which must not take the lock.
        Function<MetadataTransaction, DemotionOutcome> rule =
                tx -> DemotionRules.demote(tx, nodeId, brokerEpoch, cause);
        return transact(
                        Mode.DRY_RUN,
                        tx -> Optional.of(rule.apply(tx))
                                .filter(any -> tx.summary().isEmpty()))
                .thenCompose(unchanged -> unchanged.isPresent()
                        ? CompletableFuture.completedFuture(unchanged.get())
                        : transact(Mode.ELECTION, rule));
    }

    @Override
    public CompletionStage<Integer> relieveDemoted(int nodeId) {
        return transactIfNeeded(Mode.ELECTION, tx -> DemotionRules.relieve(tx, nodeId));
    }

    @Override
    public CompletionStage<List<PartitionId>> tryControlledShutdown(
            int nodeId, long brokerEpoch, Map<UUID, Integer> minIsr) {
        // A waiting node polls this, so it takes the lock only if it is likely to pass.
        return transact(Mode.UNLOCKED, tx -> FencingRules.partitionsNeeding(tx, nodeId, brokerEpoch, minIsr))
                .thenCompose(needing -> needing.isEmpty()
                        ? transact(Mode.ELECTION, tx -> FencingRules.tryShutdown(tx, nodeId, brokerEpoch, minIsr))
                        : CompletableFuture.completedFuture(needing));
    }

    @Override
    public CompletionStage<Void> releaseLease(int nodeId, long brokerEpoch) {
        return run(Mode.ELECTION, tx -> FencingRules.completeShutdown(tx, nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<Set<Integer>> fenceExpiredNodes(int nodeId, long brokerEpoch) {
        // Every node polls this and rarely finds an expired lease, so the first check takes no lock.
        return transact(Mode.UNLOCKED, tx -> FencingRules.expired(tx.read().nodes(), nodeId, brokerEpoch))
                .thenCompose(expired -> expired.isEmpty()
                        ? CompletableFuture.completedFuture(expired)
                        : transact(Mode.ELECTION_ONCE, tx -> FencingRules.fenceExpired(tx, nodeId, brokerEpoch)));
    }

    @Override
    public CompletionStage<Boolean> reportConnectionRefused(
            int reporter, long reporterEpoch, int peer, long peerEpoch) {
        // The report commits before the count. In one transaction, two concurrent reporters would each count only their
        // own report,
        // and neither would fence the peer.
        return run(Mode.UNLOCKED, tx -> FencingRules.reportRefusal(tx, reporter, reporterEpoch, peer, peerEpoch))
                .thenCompose(stored -> transact(
                        Mode.UNLOCKED, tx -> FencingRules.verdict(tx, reporter, reporterEpoch, peer, peerEpoch)))
                .thenCompose(verdict -> verdict == FencingRules.Verdict.DUE
                        ? transact(
                                Mode.ELECTION,
                                tx -> FencingRules.fenceRefusing(tx, reporter, reporterEpoch, peer, peerEpoch))
                        : CompletableFuture.completedFuture(verdict == FencingRules.Verdict.FENCED));
    }

    @Override
    public CompletionStage<Integer> reportUnresponsive(
            int reporter, long reporterEpoch, int peer, long peerEpoch, Set<Integer> reachable) {
        return transact(
                        Mode.UNLOCKED,
                        tx -> IsolationRules.report(tx, reporter, reporterEpoch, peer, peerEpoch, reachable))
                .thenCompose(valid -> valid
                        ? transactIfNeeded(Mode.ELECTION_ONCE, tx -> IsolationRules.moveLeaders(tx, peer))
                        : CompletableFuture.completedFuture(0));
    }

    @Override
    public CompletionStage<Long> allocateProducerIds(int count) {
        return transact(Mode.ELECTION, tx -> {
            long first = tx.read().nextProducerId();
            tx.add(new MetadataChange.ProducerIdsAllocated(first + count));
            return first;
        });
    }

    // Topics and configs

    @Override
    public CompletionStage<List<CreateTopicResult>> createTopics(List<NewTopic> topics) {
        return WriteBatches.of(
                        topics,
                        topic -> 1L + topic.replicas().size() + topic.configs().size())
                .submitForList(batch -> transact(Mode.BULK, tx -> TopicRules.create(tx, batch)));
    }

    @Override
    public CompletionStage<Void> beginDeletion(List<UUID> topicIds, PendingDeletion mark) {
        return WriteBatches.of(topicIds, id -> CONFIG_CHANGE_ROWS)
                .submit(batch -> transact(Mode.BULK, tx -> TopicRules.beginDeletion(tx, batch, mark)))
                .thenAccept(counts -> {});
    }

    @Override
    public CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds) {
        return deleteTopics(topicIds, List.of());
    }

    @Override
    public CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds, List<DeletedName> names) {
        return WriteBatches.of(topicIds)
                .submitForMap(this::countDependentRows)
                .thenCompose(rows -> WriteBatches.of(topicIds, id -> 1L + rows.getOrDefault(id, 0))
                        .submitForList(batch -> transact(Mode.BULK_ONCE, tx -> TopicRules.delete(tx, batch, names))));
    }

    @Override
    public CompletionStage<Void> finishRestore(TopicRestore job, NewTopic topic, @Nullable List<SavedOffset> backedUp) {
        return run(Mode.BULK, tx -> TopicRestoreRules.finish(tx, job, topic, backedUp));
    }

    @Override
    public CompletionStage<List<AddPartitionsResult>> addPartitions(List<NewPartitions> additions) {
        return WriteBatches.of(additions, added -> 1L + added.replicas().size())
                .submitForList(batch -> transact(Mode.BULK_ONCE, tx -> TopicRules.addPartitions(tx, batch)));
    }

    @Override
    public CompletionStage<List<AlterConfigsResult>> alterConfigs(List<ConfigChange> changes) {
        return WriteBatches.of(changes, change -> CONFIG_CHANGE_ROWS)
                .submitForList(batch -> transact(Mode.BULK, tx -> ConfigRules.alter(tx, batch)));
    }

    @Override
    public <T> CompletionStage<Committed<T>> updateEntries(Function<EntryEditor, T> rule) {
        return commitOnce(tx -> rule.apply(tx.entries()));
    }

    private <T> CompletionStage<Committed<T>> commitOnce(Function<MetadataTransaction, T> rule) {
        return transact(Mode.BULK_ONCE, tx -> new Committed<>(rule.apply(tx), tx.version()));
    }

    // Partitions

    @Override
    public CompletionStage<List<IsrChangeResult>> alterIsr(int nodeId, long brokerEpoch, List<IsrChange> changes) {
        return WriteBatches.of(changes)
                .submitForList(batch ->
                        transact(Mode.ELECTION_ONCE, tx -> LeadershipRules.alterIsr(tx, nodeId, brokerEpoch, batch)));
    }

    @Override
    public CompletionStage<Boolean> reportReplicas(
            int nodeId, long brokerEpoch, Map<PartitionId, ReplicaCondition> conditions) {
        return WriteBatches.of(conditions.entrySet())
                .submit(batch -> transact(
                        Mode.ELECTION, tx -> LeadershipRules.reportReplicas(tx, nodeId, brokerEpoch, toMap(batch))))
                .thenApply(accepted -> !accepted.contains(false));
    }

    @Override
    public CompletionStage<Map<PartitionId, ElectionOutcome>> elect(ElectionType type, Set<PartitionId> partitions) {
        // Only an unclean election gives leaders to partitions that have none.
        Mode mode = type == ElectionType.UNCLEAN ? Mode.ELECTION_ONCE : Mode.BULK_ONCE;
        return WriteBatches.of(partitions)
                .submitForMap(batch -> transact(mode, tx -> LeadershipRules.elect(tx, type, batch)));
    }

    @Override
    public CompletionStage<ReassignmentResult> reassign(Map<PartitionId, Reassignment> reassignments) {
        return WriteBatches.of(reassignments.entrySet())
                .submit(batch -> transact(Mode.BULK_ONCE, tx -> ReassignmentRules.reassign(tx, toMap(batch))))
                .thenApply(ReassignmentResult::merge);
    }

    @Override
    public CompletionStage<Committed<Boolean>> balance(int nodeId, long brokerEpoch, BalancerChange change) {
        return commitOnce(tx -> BalancerRules.apply(tx, nodeId, brokerEpoch, change));
    }

    // Recovery after a restore

    @Override
    public CompletionStage<RecoveryAssignment> recoveryAssignment(int nodeId, long brokerEpoch) {
        return transact(Mode.UNLOCKED, tx -> RecoveryRules.assignment(tx, nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<Void> reportDirectories(int nodeId, long brokerEpoch, Set<PartitionId> partitions) {
        return run(Mode.ELECTION, tx -> RecoveryRules.reportDirectories(tx, nodeId, brokerEpoch, partitions));
    }

    @Override
    public CompletionStage<Void> reportLogEnds(int nodeId, long brokerEpoch, List<ReplicaReport> logs) {
        List<ReplicaReport> reports = logs.stream()
                .map(log -> log.withLedEpoch(lastSeen().ledEpoch(log.partition())))
                .toList();
        // A node without news calls this each second, for hours if another node is missing.
        CompletionStage<Integer> elected = reports.isEmpty()
                ? transactIfNeeded(Mode.ELECTION, RecoveryRules::electLeaders)
                : run(Mode.ELECTION, tx -> RecoveryRules.reportReplicas(tx, nodeId, brokerEpoch, reports))
                        .thenCompose(stored -> transact(Mode.ELECTION, RecoveryRules::electLeaders));
        return elected.thenAccept(count -> {});
    }

    private static <V> Map<PartitionId, V> toMap(List<Map.Entry<PartitionId, V>> entries) {
        return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
