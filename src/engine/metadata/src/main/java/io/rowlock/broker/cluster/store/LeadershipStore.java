package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.balance.BalancerChange;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.PartitionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * The part of the metadata store that changes leaders and ISRs. Any node may call any method, because there is no
 * controller.
 *
 * <p>Each transaction checks the caller's epochs, so a fenced node changes nothing. A method that takes many partitions
 * may commit them in {@linkplain WriteBatches batches}.
 *
 * <p>Thread-safe and non-blocking. After a {@link MetadataUnavailableException} the outcome is unknown, as in
 * {@link MetadataStore}.
 */
public interface LeadershipStore extends RecoveryStore {

    /** The number of nodes that must report a refused connection before a peer is fenced. */
    int REFUSALS_TO_FENCE = 2;

    /** How long a report of a refused connection or an unresponsive leader counts. */
    Duration PEER_REPORT_TTL = Duration.ofSeconds(5);

    /**
     * Changes the ISRs of partitions that {@code nodeId} leads. Returns one independent result per change, in the same
     * order. A partition may be listed only once, and each new ISR must include the leader.
     *
     * <p>A change is rejected unless all of these hold:
     * <ul>
     *   <li>{@code brokerEpoch} is the node's current registration, and is not fenced.
     *   <li>The node leads in that leader epoch, and the partition epoch is current.
     *   <li>Each new member is a replica, and is active with a valid lease under the given broker epoch.
     * </ul>
     */
    CompletionStage<List<IsrChangeResult>> alterIsr(int nodeId, long brokerEpoch, List<IsrChange> changes);

    /**
     * Fences all nodes whose leases have expired. They have to register again. Other nodes may call this concurrently.
     *
     * <p>Each partition that they led gets a new leader epoch, and the first active ISR or ELR member as its leader.
     * They leave the ISR of every partition that has a leader. A partition without a candidate keeps its ISR, and the
     * first member to register leads.
     *
     * <p>A stall of the store expires the leases of healthy nodes too. So nothing happens unless the caller's own lease
     * is steady: for a whole lease period, each renewal came within half a period of the previous one. A registration
     * restarts that period. The store checks this when it reads the leases, however long the call was queued.
     *
     * @param nodeId the caller. Nothing happens if {@code brokerEpoch} is stale or fenced
     * @return the nodes that this call fenced
     */
    CompletionStage<Set<Integer>> fenceExpiredNodes(int nodeId, long brokerEpoch);

    /**
     * Reports that a connection to {@code peer} was refused. The peer is fenced once {@link #REFUSALS_TO_FENCE} live
     * nodes have reported that within {@link #PEER_REPORT_TTL}, and it has not renewed its lease since.
     *
     * @param reporter another node. Its report is ignored unless its lease is valid
     * @return whether the registration {@code peerEpoch} is fenced now
     */
    CompletionStage<Boolean> reportConnectionRefused(int reporter, long reporterEpoch, int peer, long peerEpoch);

    /**
     * Reports that the leader {@code peer} does not respond to fetches. The report counts for {@link #PEER_REPORT_TTL},
     * even if the peer renews its lease. Partitions move from the peer to replicas that can reach enough followers, and
     * do not return while the report counts. The peer is not fenced.
     *
     * @param reporter another node. Its report is ignored unless it is active and its lease is valid
     * @param reachable the nodes that do respond to the reporter
     * @return the number of partitions that got a new leader
     */
    CompletionStage<Integer> reportUnresponsive(
            int reporter, long reporterEpoch, int peer, long peerEpoch, Set<Integer> reachable);

    /**
     * Starts a controlled shutdown. The node's leaderships move to other live ISR members, and it leaves each ISR that
     * has another live member. From now on it gets no leadership and joins no ISR. Does nothing if {@code brokerEpoch}
     * is stale.
     *
     * @return the metadata version that contains the change
     */
    CompletionStage<Long> beginControlledShutdown(int nodeId, long brokerEpoch);

    /**
     * Like {@link #beginControlledShutdown}, unless that would leave a partition with fewer live ISR members than its
     * minimum. The check and the change are one transaction, so two nodes cannot each count on the other. A partition
     * with no more replicas than its minimum does not count.
     *
     * @param minIsr {@code min.insync.replicas} by topic id, or 0 where it is unset; 1 for other topics
     * @return the partitions that need the node. Nothing has changed unless the list is empty
     */
    CompletionStage<List<PartitionId>> tryControlledShutdown(int nodeId, long brokerEpoch, Map<UUID, Integer> minIsr);

    /** Demotes a node, and {@linkplain #relieveDemoted relieves} it. If its disk hangs and no partition needs it, it is fenced too. */
    CompletionStage<DemotionOutcome> demote(int nodeId, long brokerEpoch, Demotion.Cause cause);

    /** Applies {@link Demotion#relieve} to the partitions of a node, if it is demoted. Returns how many have changed. */
    CompletionStage<Integer> relieveDemoted(int nodeId);

    /**
     * Reports whether the node can serve its replicas. A replica is offline from a disk or log failure until the node
     * reopens it, also across registrations. Idempotent; ignores partitions that do not exist or have no replica on the
     * node.
     *
     * <p>An offline replica never leads and never joins an ISR. Its leadership moves to another active ISR member, and
     * it leaves the ISR if the partition has a leader. Otherwise the partition waits for an ISR member to return. It
     * does not wait for a {@linkplain ReplicaCondition#FAILED failed} replica if another one has all acknowledged
     * records.
     *
     * @return false if {@code brokerEpoch} is stale or fenced, in which case nothing changed
     */
    CompletionStage<Boolean> reportReplicas(
            int nodeId, long brokerEpoch, Map<PartitionId, ReplicaCondition> conditions);

    /** Runs requested elections, and returns an independent outcome for each partition. */
    CompletionStage<Map<PartitionId, ElectionOutcome>> elect(ElectionType type, Set<PartitionId> partitions);

    /**
     * Starts, replaces or cancels reassignments, independently for each partition. A reassignment completes with the
     * {@linkplain #alterIsr ISR change} that adds the last target replica. That change removes the other replicas, and
     * a target replica leads.
     */
    CompletionStage<ReassignmentResult> reassign(Map<PartitionId, Reassignment> reassignments);

    /**
     * Commits a check of the balancer. The result is false, and no partition changes, unless all of these hold:
     * <ul>
     *   <li>{@code brokerEpoch} is the node's current registration, and its lease is valid.
     *   <li>The balancer's state, the dynamic broker settings and the partitions to move are those that the node saw.
     *   <li>All target replicas are active, and no replication factor changes.
     *   <li>No partition is recovering from a restore.
     * </ul>
     */
    CompletionStage<Committed<Boolean>> balance(int nodeId, long brokerEpoch, BalancerChange change);
}
