package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.rules.LeaderIsolation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Where nodes agree on who leads partitions and who is in sync, beside {@link MetadataStore} and in the same store. Each
 * transaction is one change of metadata, and has compare-and-set in it: whoever was deposed changes nothing. Methods that take
 * many partitions may commit them in {@linkplain WriteBatches batches}.
 * Any node may call any of them; there is no controller.
 *
 * <p>Thread-safe, never blocks. As with {@link MetadataStore}, {@link MetadataUnavailableException} says nothing about the
 * outcome.
 */
public interface LeadershipStore extends RecoveryStore {

    /** How many nodes have to say that nobody listens where another one should, until that one is deposed. */
    int REFUSALS_TO_FENCE = 2;

    /** For how long what a witness said counts. */
    Duration PEER_REPORT_TTL = Duration.ofSeconds(5);

    /**
     * Changes in-sync replicas of partitions that {@code nodeId} leads, each partition for itself. One result per change, in the
     * same order; no partition stands twice in the list.
     *
     * <p>A change is refused unless the node leads under that leader epoch, its registration {@code brokerEpoch} is current and
     * not deposed, the partition epoch is that of the row, and every added member holds a replica and is active, with a lease
     * that runs, under the broker epoch given. A list of members without the leader is a defect.
     */
    CompletionStage<List<IsrChangeResult>> alterIsr(int nodeId, long brokerEpoch, List<IsrChange> changes);

    /**
     * Deposes all nodes whose leases have run out: they are fenced and have to register anew, and what they lead goes to
     * active in-sync replicas in the order of preference, under a new leader epoch. Wherever there is a leader then, they leave the
     * in-sync replicas. Where nobody can lead there is no leader, and the in-sync replicas stay as they are: any of them has
     * everything, and the first to register leads. Other nodes may do the same at the same time.
     *
     * <p>Where the store stood still, the leases of all have run out, and those whose renewals still wait are not to blame.
     * So nothing is done unless the asker's own lease was renewed within half its time to live, and was so again and again
     * for the whole of it: a renewal that comes more than half of it after the one before, or a registration, begins that
     * time anew. This is seen at the moment at which leases are found to have run out, however long the question waited.
     *
     * @param nodeId who asks. Nothing is done if {@code brokerEpoch} is not current or is deposed
     * @return whom this call deposed
     */
    CompletionStage<Set<Integer>> fenceExpiredNodes(int nodeId, long brokerEpoch);

    /**
     * Says that nobody listens where {@code refusing} should, under that broker epoch. As soon as {@link #REFUSALS_TO_FENCE}
     * live nodes have said so within {@link #PEER_REPORT_TTL}, and none of its renewals came in between, it is deposed as if
     * its lease had run out.
     *
     * @param witness another node, which says it under {@code witnessEpoch}; one whose lease does not run is not heard
     * @return whether that registration is deposed now
     */
    CompletionStage<Boolean> reportConnectionRefused(int witness, long witnessEpoch, int refusing, long refusingEpoch);

    /**
     * Says that {@code witness} does not hear a node any more from which it fetches, under that broker epoch, and whom else it
     * hears. That counts for {@link #PEER_REPORT_TTL}, however often the silent node renews its lease. What that one leads goes to
     * replicas that can have the followers which it lacks ({@link LeaderIsolation}), and does not go back as long as this is said; it
     * stays a member.
     *
     * @param witness another node, which says it under {@code witnessEpoch}; one that is not active, with a lease, is not heard
     * @return how many partitions have another leader for it now
     */
    CompletionStage<Integer> reportUnresponsive(
            int witness, long witnessEpoch, int silent, long silentEpoch, Set<Integer> heard);

    /**
     * Prepares a stop by plan: from now on the node is made leader of nothing and added to no in-sync replicas; what it leads
     * goes to other live in-sync replicas, and it leaves the in-sync replicas of all partitions that have another live member.
     * Does nothing if {@code brokerEpoch} is not current.
     *
     * @return the version of the metadata that contains it
     */
    CompletionStage<Long> beginControlledShutdown(int nodeId, long brokerEpoch);

    /**
     * Says of replicas on a node whether it can serve them: not after a disk or a log failed, until the partition is opened anew,
     * also by a later registration. One that is offline leads nothing and does not join in-sync replicas, whoever elects. What it
     * led goes to another active in-sync replica, and wherever there is a leader then, it leaves the in-sync replicas; where nobody
     * else can lead there is no leader until it, or another in-sync replica, is back; and where there is another that has everything,
     * that one alone, unless only room is missing. May be repeated; partitions that do not exist (any more), or have no replica there,
     * are left out.
     *
     * @param conditions by partition
     * @return false if {@code brokerEpoch} is not current or is deposed: then nothing was changed
     */
    CompletionStage<Boolean> reportReplicas(
            int nodeId, long brokerEpoch, Map<PartitionId, ReplicaCondition> conditions);

    /** Elects leaders because somebody asks for it. Each partition for itself; an outcome for each. */
    CompletionStage<Map<PartitionId, ElectionOutcome>> elect(ElectionType type, Set<PartitionId> partitions);

    /**
     * Has partitions moved to other nodes, or movements that are under way replaced or cancelled; each partition for itself. It is
     * done with the {@linkplain #alterIsr change of in-sync replicas} after which all wanted replicas are in sync: then the
     * others go, and one of the wanted leads.
     */
    CompletionStage<ReassignmentResult> reassign(Map<PartitionId, Reassignment> wanted);
}
