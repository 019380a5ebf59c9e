package io.rowlock.broker.simulation.replication;

import io.rowlock.broker.partition.SeededReplicas;
import io.rowlock.testkit.Mutant;
import io.rowlock.testkit.Mutant.Change;
import java.io.IOException;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Deliberate replication and transaction bugs, each as a source change with the simulation that has to find it. */
@SuppressWarnings("ImmutableEnumChecker") // the list is a copy that nothing changes
enum PlantedBug {
    REMOVAL_COUNTS_BEFORE_IT_IS_CONFIRMED(
            SeededReplicas.class,
            11,
            new Change("partition.isr.IsrState", "new LinkedHashSet<>(maximalIsr)", "new LinkedHashSet<>()")),
    ADDITION_IN_FLIGHT_IS_FORGOTTEN(
            SeededCluster.class,
            33,
            new Change(
                    "partition.LeaderRole",
                    "for (int member : isr.maximalIsr())",
                    "for (int member : isr.committedIsr())")),
    REGISTRATION_RAISES_NO_EPOCH(
            SeededPowerLosses.class,
            5,
            new Change(
                    "cluster.rules.PartitionRules", "return p.withLeader(nodeId, p.inSyncReplicas());", "return p;")),
    IN_SYNC_AFTER_AN_UNCLEAN_RESTART(
            SeededCluster.class,
            4,
            new Change(
                    "cluster.rules.RegistrationRules",
                    "!node.directory().mayLackRecordsOf(partition.topicId())",
                    "true")),
    TRUNCATION_TO_THE_HIGH_WATERMARK(
            SeededReplicas.class,
            229,
            new Change(
                    "partition.FollowerRole",
                    "long to = divergenceOffset(view, diverging);",
                    "long to = published.get().highWatermark();")),
    FOLLOWER_TAKES_ANSWERS_OF_ANOTHER_EPOCH(
            SeededReplicas.class,
            7,
            new Change(
                    "partition.FollowerLog", "follower != null && follower.follows(leaderEpoch)", "follower != null")),
    /** The fetch handler checks the epoch too, but the epoch may change before the owner runs the fetch. */
    LEADER_COUNTS_FETCHES_OF_ANOTHER_EPOCH(
            SeededReplicas.class,
            14,
            new Change("partition.LeaderRole", "|| fetch.leaderEpoch() != epoch || offset > end", "|| offset > end")),
    FOLLOWER_ACKNOWLEDGES_BEFORE_IT_HAS_SYNCED(
            SeededReplicas.class,
            912,
            new Change("partition.FollowerRole", "&& log.confirmedEndOffset() >= log.endOffset()", "")),
    LEADER_ACKNOWLEDGES_BEFORE_IT_HAS_SYNCED(
            SeededReplicas.class,
            23,
            new Change(
                    "partition.LeaderRole",
                    "long localEnd = log.confirmedEndOffset();",
                    "long localEnd = log.endOffset();")),
    ELECTION_OUTSIDE_OF_THE_IN_SYNC_REPLICAS(
            SeededCluster.class,
            1,
            new Change(
                    "cluster.rules.PartitionRules",
                    "p.inSyncReplicas().contains(id) && wanted.test(id)",
                    "wanted.test(id)")),
    DUPLICATE_IS_ACKNOWLEDGED_AT_ONCE(
            SeededReplicas.class,
            0,
            new Change(
                    "partition.PartitionAppend",
                    "assign(original.baseOffset(), original.lastOffset(), original.logAppendTime());",
                    "assign(original.baseOffset(), original.lastOffset(), original.logAppendTime());"
                            + " releaseRecords(); acknowledge(0); return false;")),
    /** The coordinator does not retry a marker that met a former leader. */
    MARKER_IS_LOST(
            SeededTransactions.class,
            68,
            new Change(
                    "transaction.peer.MarkerSender",
                    "error == ErrorCode.NONE || error == ErrorCode.INVALID_PRODUCER_EPOCH",
                    "error == ErrorCode.NONE || error == ErrorCode.INVALID_PRODUCER_EPOCH"
                            + " || error == ErrorCode.NOT_LEADER_OR_FOLLOWER")),
    LATE_WRITE_AFTER_AN_ABORT(
            SeededLateWrites.class,
            6,
            new Change(
                    "transaction.state.TransactionMachine",
                    "included ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE",
                    "ErrorCode.NONE")),
    STALE_COORDINATOR_WRITES(
            SeededTransactions.class,
            12,
            new Change(
                    "coordinator.memory.InMemoryTransactionStore",
                    "Set<Integer> lost = groups.lost(held);",
                    "Set<Integer> lost = Set.of();")),
    ABORT_COMMITS_OFFSETS(
            SeededTransactions.class,
            1,
            new Change("coordinator.memory.InMemoryTransactionStore", "if (decided.state().isCommit()", "if (true")),
    DELAYED_V1_MARKER_ENDS_THE_NEXT_TRANSACTION(
            SeededTransactions.class,
            66,
            new Change(
                    "partition.LeaderTransactions",
                    "marker.transactionNumber() < current.transactionNumber()",
                    "false"));

    private static final int REPLICAS_SEEDS_MAX = 900;
    private static final int CLUSTER_SEEDS_MAX = 600;
    private static final int TRANSACTION_SEEDS_END = 300;

    private final Class<? extends LongFunction<@Nullable String>> simulation;
    /** The first seed to try, which is known to find the bug. */
    private final long firstSeed;

    private final List<Change> changes;

    PlantedBug(Class<? extends LongFunction<@Nullable String>> simulation, long firstSeed, Change... changes) {
        this.simulation = simulation;
        this.firstSeed = firstSeed;
        this.changes = List.of(changes);
    }

    long firstSeed() {
        return firstSeed;
    }

    /** The number of seeds to try, because unrelated changes can alter the history of the first one. */
    int seedsMax() {
        if (simulation == SeededTransactions.class) {
            return TRANSACTION_SEEDS_END - (int) firstSeed;
        }
        return simulation == SeededReplicas.class ? REPLICAS_SEEDS_MAX : CLUSTER_SEEDS_MAX;
    }

    /** The same simulation of a broker without the bug. */
    LongFunction<@Nullable String> control() {
        if (simulation == SeededLateWrites.class) {
            return new SeededLateWrites();
        }
        if (simulation == SeededPowerLosses.class) {
            return new SeededPowerLosses();
        }
        return simulation == SeededReplicas.class ? new SeededReplicas() : new SeededCluster();
    }

    /** The simulation of a broker with the bug. It returns the failure of a seed, or null. */
    @SuppressWarnings("unchecked") // by the constructor
    LongFunction<@Nullable String> simulation() {
        try {
            return new Mutant("io.rowlock.broker", changes.toArray(new Change[0]))
                    .create(simulation, LongFunction.class);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
