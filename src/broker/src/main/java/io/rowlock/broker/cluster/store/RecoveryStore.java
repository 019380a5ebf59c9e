package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.image.PartitionId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * How partitions find their leaders after the store was put back to an older state. What it says of leaders and in-sync replicas
 * is then out of date, and so nobody leads, until all replicas of a partition have told what they have, or an operator has
 * said to go on without the others: then the log with the newest leader epoch leads, of those the longest ({@link
 * RecoveryDecision}). {@linkplain ElectionType#UNCLEAN Unclean elections} pass such partitions by. Thread-safe, never blocks.
 *
 * <p>Where partitions may have moved to nodes of which the store knows no more, all nodes first say which directories they have.
 * Who has one is a replica from then on, until the others have what it has.
 */
public interface RecoveryStore {

    /**
     * What recovers, as {@code nodeId} has to know it.
     *
     * @param brokerEpoch of its latest registration
     */
    CompletionStage<RecoveryAssignment> recoveryAssignment(int nodeId, long brokerEpoch);

    /**
     * Says of which partitions the node has a directory, whatever is in it. Counts once, also for later registrations; a node that was deposed is
     * not heard. Partitions that do not recover, or do not exist, are left out.
     */
    CompletionStage<Void> reportDirectories(int nodeId, long brokerEpoch, Set<PartitionId> partitions);

    /**
     * Says what replicas have, and gives leaders to all partitions that can have one now. What was said under an earlier registration
     * of the node is void, and what is said of a partition that does not recover, or has another leader epoch, is not heard.
     */
    CompletionStage<Void> reportLogEnds(int nodeId, long brokerEpoch, List<ReplicaReport> reports);
}
