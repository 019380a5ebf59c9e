package io.rowlock.client.internal.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A topic as the cluster last described it. Immutable.
 *
 * @param partitions by their index, without gaps
 */
public record TopicLeaders(String name, UUID id, List<Leader> partitions) {

    /**
     * Who leads a partition.
     *
     * @param nodeId {@link #NO_LEADER} for none
     * @param epoch of the leadership; -1 if it was not told
     */
    public record Leader(int nodeId, int epoch) {
        static final int NO_LEADER = -1;

        public boolean isKnown() {
            return nodeId != NO_LEADER;
        }
    }

    public TopicLeaders {
        partitions = List.copyOf(partitions);
    }

    /**
     * This topic, with leaders from {@code before} where those are newer: one broker may know less than another (KIP-320).
     */
    TopicLeaders keepNewerLeaders(TopicLeaders before) {
        if (!id.equals(before.id)) {
            return this;
        }
        List<Leader> newest = new ArrayList<>(partitions);
        for (int i = 0; i < Math.min(newest.size(), before.partitions.size()); i++) {
            if (before.partitions.get(i).epoch() > newest.get(i).epoch()) {
                newest.set(i, before.partitions.get(i));
            }
        }
        return new TopicLeaders(name, id, newest);
    }

    TopicLeaders withLeader(int partition, Leader leader) {
        List<Leader> changed = new ArrayList<>(partitions);
        changed.set(partition, leader);
        return new TopicLeaders(name, id, changed);
    }
}
