package io.rowlock.broker.balancer.plan;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.config.replication.BalancerValues;
import io.rowlock.planner.Mobility;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Everything that one check of the balancer plans from.
 *
 * @param dead the nodes that have been down for {@code balancer.dead.node.ms}
 * @param disks of the nodes that have responded
 * @param mobility what may change in each partition to even out the counts
 * @param countsDue whether to check the counts even if the nodes have not changed
 */
public record ClusterView(
        MetadataImage image,
        BalancerValues settings,
        Set<Integer> dead,
        Map<Integer, DiskReport> disks,
        Function<PartitionId, Mobility> mobility,
        boolean countsDue,
        long nowMillis) {}
