package io.rowlock.broker.cluster.image;

import java.util.ArrayList;
import java.util.List;

/**
 * A partition as the cluster agreed on it. A change of it is a copy by one of the methods that begin with {@code with}, which are
 * the only ones to know all of its parts.
 *
 * @param index from 0
 * @param leader node id, or {@link #NO_LEADER}
 * @param leaderEpoch grows with every new leadership, also of the same node
 * @param partitionEpoch grows with every change of this row
 * @param replicas node ids in order of preference; while the partition moves to other nodes the wanted ones, then those to go
 * @param inSyncReplicas a subset of {@code replicas}
 * @param offlineReplicas those whose nodes say that they cannot serve them, because a disk or a log failed: none of them leads
 * @param addingReplicas those of {@code replicas} that came with a reassignment which is under way; empty if there is none
 * @param removingReplicas those of {@code replicas} that go once the others are in sync; empty if there are none
 * @param elr those of {@code replicas} that are not in sync, and have all that was acknowledged to all
 */
public record PartitionInfo(
        int index,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> replicas,
        List<Integer> inSyncReplicas,
        List<Integer> offlineReplicas,
        List<Integer> addingReplicas,
        List<Integer> removingReplicas,
        EligibleLeaderReplicas elr) {

    /** Kafka's mark for a partition without a leader. */
    public static final int NO_LEADER = -1;

    public PartitionInfo {
        replicas = List.copyOf(replicas);
        inSyncReplicas = List.copyOf(inSyncReplicas);
        offlineReplicas = List.copyOf(offlineReplicas);
        addingReplicas = List.copyOf(addingReplicas);
        removingReplicas = List.copyOf(removingReplicas);
    }

    /** One that does not move to other nodes, and of which no replica is offline. */
    public PartitionInfo(
            int index,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> replicas,
            List<Integer> inSyncReplicas) {
        this(
                index,
                leader,
                leaderEpoch,
                partitionEpoch,
                replicas,
                inSyncReplicas,
                List.of(),
                List.of(),
                List.of(),
                EligibleLeaderReplicas.NONE);
    }

    /** Whether a reassignment is under way. */
    public boolean isReassigning() {
        return !addingReplicas.isEmpty() || !removingReplicas.isEmpty();
    }

    /** The replicas once the reassignment is done; all of them if there is none. */
    public List<Integer> targetReplicas() {
        return without(replicas, removingReplicas);
    }

    /** The replicas as they were before the reassignment; all of them if there is none. */
    public List<Integer> originalReplicas() {
        return without(replicas, addingReplicas);
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        if (some.isEmpty()) {
            return all;
        }
        List<Integer> rest = new ArrayList<>(all);
        rest.removeAll(some);
        return rest;
    }

    /** A new leadership, also where the leader stays the same; or none. */
    public PartitionInfo withLeader(int newLeader, List<Integer> inSync) {
        return new PartitionInfo(
                index,
                newLeader,
                leaderEpoch + 1,
                partitionEpoch + 1,
                replicas,
                inSync,
                offlineReplicas,
                addingReplicas,
                removingReplicas,
                elr.afterIsrChange(replicas, inSyncReplicas, inSync));
    }

    /** Other in-sync replicas under the same leadership. */
    public PartitionInfo withIsr(List<Integer> inSync) {
        return new PartitionInfo(
                index,
                leader,
                leaderEpoch,
                partitionEpoch + 1,
                replicas,
                inSync,
                offlineReplicas,
                addingReplicas,
                removingReplicas,
                elr.afterIsrChange(replicas, inSyncReplicas, inSync));
    }

    /**
     * Other replicas, where a reassignment begins, changes or ends. Where one of them goes, a new leadership begins, also of the
     * same leader: the node may come back with an empty log, of which its former fetches say nothing.
     *
     * @param newLeader in sync, or {@link #NO_LEADER}
     * @param newReplicas with those in {@code inSync}, {@code adding} and {@code removing}
     */
    public PartitionInfo withReplicas(
            int newLeader,
            List<Integer> newReplicas,
            List<Integer> inSync,
            List<Integer> adding,
            List<Integer> removing) {
        boolean sameLeadership = newLeader == leader && newReplicas.containsAll(replicas);
        return new PartitionInfo(
                index,
                newLeader,
                sameLeadership ? leaderEpoch : leaderEpoch + 1,
                partitionEpoch + 1,
                newReplicas,
                inSync,
                offlineReplicas.stream().filter(newReplicas::contains).toList(),
                adding,
                removing,
                elr.afterIsrChange(newReplicas, inSyncReplicas, inSync));
    }

    /** A greater leader epoch: those between may have been given out in a part of the metadata that was lost. */
    public PartitionInfo withEpochsSkipped(int epochs) {
        return new PartitionInfo(
                index,
                leader,
                leaderEpoch + epochs,
                partitionEpoch,
                replicas,
                inSyncReplicas,
                offlineReplicas,
                addingReplicas,
                removingReplicas,
                elr);
    }

    /**
     * Other replicas that their nodes cannot serve.
     *
     * @param nextPartitionEpoch of the change that this is a part of
     */
    public PartitionInfo withOffline(List<Integer> offline, int nextPartitionEpoch) {
        return new PartitionInfo(
                index,
                leader,
                leaderEpoch,
                nextPartitionEpoch,
                replicas,
                inSyncReplicas,
                offline,
                addingReplicas,
                removingReplicas,
                elr);
    }

    /** The same change with other replicas on standby. */
    public PartitionInfo withElr(EligibleLeaderReplicas other) {
        return new PartitionInfo(
                index,
                leader,
                leaderEpoch,
                partitionEpoch,
                replicas,
                inSyncReplicas,
                offlineReplicas,
                addingReplicas,
                removingReplicas,
                other);
    }
}
