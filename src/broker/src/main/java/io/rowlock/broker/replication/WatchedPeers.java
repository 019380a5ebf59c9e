package io.rowlock.broker.replication;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Whom a node watches although it follows nothing there: those that come next by their ids, in a ring. So each node is watched by
 * as many, two of which are needed to notice its end, and the connections do not grow with the square of the nodes.
 */
final class WatchedPeers {

    /** Two witnesses, and one in their place. */
    static final int COUNT = 3;

    private WatchedPeers() {}

    static Set<Integer> of(int self, MetadataImage now) {
        return now.nodes().stream()
                .filter(node -> node.id() != self && node.isServing())
                .map(NodeInfo::id)
                .sorted(Comparator.comparing((Integer id) -> id < self).thenComparing(id -> id))
                .limit(COUNT)
                // In the same order in every process, so that simulations repeat.
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
