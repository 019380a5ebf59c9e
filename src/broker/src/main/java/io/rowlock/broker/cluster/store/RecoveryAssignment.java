package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.image.PartitionId;
import java.util.Map;
import java.util.Set;

/**
 * What a node has to know of partitions that {@linkplain RecoveryStore recover}.
 *
 * @param inProgress whether there is one, on whatever node
 * @param needsDirectoryReport whether the node has to {@linkplain RecoveryStore#reportDirectories say} which directories it has
 * @param replicas those that have a replica on the node, with their leader epochs
 * @param reported those of {@code replicas} of which the store has what this registration of the node said
 */
public record RecoveryAssignment(
        boolean inProgress,
        boolean needsDirectoryReport,
        Map<PartitionId, Integer> replicas,
        Set<PartitionId> reported) {

    /** Nothing does. */
    public static final RecoveryAssignment NONE = new RecoveryAssignment(false, false, Map.of(), Set.of());

    public RecoveryAssignment {
        replicas = Map.copyOf(replicas);
        reported = Set.copyOf(reported);
    }
}
