package io.rowlock.broker.cluster.image;

import java.util.List;

/**
 * Replicas that left the in-sync ones and yet have everything below the high watermark, because it stands still since (Kafka's
 * eligible leader replicas, KIP-966): they lead where no in-sync replica can.
 *
 * <p>What says that it stands still is {@code minInSync}, and not a setting, of which the store and the leader may have heard
 * different things. Else the store, for which two in-sync replicas are the minimum, would keep a replica that left, while the
 * leader, for which one is enough by now, acknowledges more records alone and dies: elected, that replica would lack them. So a
 * leader that is to do with fewer changes the number here first, which has the store let go of those that it kept.
 *
 * @param minIsr the leader's promise: with fewer in-sync replicas it does not move the high watermark; 1 or more
 * @param replicas in order of preference; empty unless there are fewer in-sync replicas than that
 */
public record EligibleLeaderReplicas(int minIsr, List<Integer> replicas) {

    /** Of a partition whose leader has promised nothing. */
    public static final EligibleLeaderReplicas NONE = new EligibleLeaderReplicas(1, List.of());

    public EligibleLeaderReplicas {
        replicas = List.copyOf(replicas);
    }

    /**
     * What follows from a change of the in-sync replicas, of which nobody has lost anything.
     *
     * @param all replicas of the partition, in order of preference
     */
    EligibleLeaderReplicas afterIsrChange(List<Integer> all, List<Integer> formerlyInSync, List<Integer> inSync) {
        if (inSync.size() >= minIsr) {
            return without(replicas);
        }
        return new EligibleLeaderReplicas(
                minIsr,
                all.stream()
                        .filter(id -> formerlyInSync.contains(id) || replicas.contains(id))
                        .filter(id -> !inSync.contains(id))
                        .toList());
    }

    public EligibleLeaderReplicas without(List<Integer> nodes) {
        return nodes.stream().noneMatch(replicas::contains)
                ? this
                : new EligibleLeaderReplicas(
                        minIsr,
                        replicas.stream().filter(id -> !nodes.contains(id)).toList());
    }

    public EligibleLeaderReplicas withMinIsr(int newMinInSync) {
        return newMinInSync == minIsr ? this : new EligibleLeaderReplicas(newMinInSync, replicas);
    }
}
