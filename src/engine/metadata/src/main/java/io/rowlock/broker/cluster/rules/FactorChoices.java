package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Collects the topics whose replication factor an operator's reassignments choose. It is no longer {@linkplain Redundancy automatic}. */
final class FactorChoices {

    private final MetadataTransaction tx;
    private final Nodes nodes;
    private final Set<UUID> topics = new HashSet<>();

    FactorChoices(MetadataTransaction tx, Nodes nodes) {
        this.tx = tx;
        this.nodes = nodes;
    }

    void onReassigned(UUID topicId, PartitionInfo before, List<Integer> target) {
        if (target.size() != before.targetReplicas().size() && !isDrain(before, target)) {
            topics.add(topicId);
        }
    }

    /** A drain chooses no factor. It only removes the replicas that the remaining nodes cannot take. */
    private boolean isDrain(PartitionInfo before, List<Integer> target) {
        BrokerOverrides overrides = tx.read().brokerConfigs();
        return !Collections.disjoint(before.targetReplicas(), ReassignmentConfigs.cordoned(overrides.allNodes()))
                && target.size() == Redundancy.automaticFactor(nodes.byId().values(), overrides);
    }

    void store() {
        if (topics.isEmpty()) {
            return;
        }
        List<StoredTopic> changed = tx.read().topics(topics, List.of()).stream()
                .filter(topic -> Redundancy.isAutomatic(topic.configs()))
                .map(topic -> topic.withConfigs(HiddenConfig.AUTOMATIC_FACTOR.with(topic.configs(), null)))
                .toList();
        if (!changed.isEmpty()) {
            tx.add(new MetadataChange.TopicConfigsChanged(changed));
        }
    }
}
