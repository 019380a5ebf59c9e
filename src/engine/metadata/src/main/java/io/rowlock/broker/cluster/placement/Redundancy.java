package io.rowlock.broker.cluster.placement;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * The replication factor and the minimum ISR size that apply where nobody has set them.
 *
 * <p>A topic whose factor nobody chose is marked as <em>automatic</em>. The balancer raises its factor when nodes join, and lowers it
 * when an operator retires nodes.
 */
public final class Redundancy {

    /** Stands for a setting that has no explicit value. */
    public static final int UNSET = 0;

    public static final int REPLICAS = 3;

    private static final int MIN_ISR = 2;

    private Redundancy() {}

    /** The factor of an automatic topic. Nodes that are down count, so that a restart does not weaken the topics created meanwhile. */
    public static int automaticFactor(Collection<NodeInfo> registered, BrokerOverrides overrides) {
        return Math.max(1, Math.min(REPLICAS, usableNodes(registered, overrides)));
    }

    /** The number of registered nodes that are not cordoned. */
    public static int usableNodes(Collection<NodeInfo> registered, BrokerOverrides overrides) {
        Set<Integer> cordoned = ReassignmentConfigs.cordoned(overrides.allNodes());
        return (int) registered.stream()
                .filter(node -> !cordoned.contains(node.id()))
                .count();
    }

    public static int automaticFactor(MetadataImage image) {
        return automaticFactor(image.nodes(), image.brokerOverrides());
    }

    /** The factor of a new topic whose request has none. */
    public static int defaultFactor(MetadataImage image, BrokerSettings settings) {
        int explicit = settings.explicitReplicationFactor();
        return explicit == UNSET ? automaticFactor(image) : explicit;
    }

    public static boolean isAutomatic(Map<String, String> topicConfigs) {
        return HiddenConfig.AUTOMATIC_FACTOR.isIn(topicConfigs);
    }

    /** Returns the configs of a new topic with the mark, if all nodes know it. */
    public static Map<String, String> markAutomatic(Map<String, String> topicConfigs, MetadataImage image) {
        return FeatureLevels.finalizedIn(image).isEnabled(Feature.SAFE_DEFAULTS)
                ? HiddenConfig.AUTOMATIC_FACTOR.with(topicConfigs, "true")
                : topicConfigs;
    }

    /**
     * The ISR size that a partition needs to accept writes. With two replicas, a minimum of two would stop them at each restart.
     *
     * @param explicit {@code min.insync.replicas}, or {@link #UNSET}
     */
    public static int minIsr(int explicit, int replicationFactor) {
        if (explicit != UNSET) {
            return Math.min(explicit, replicationFactor);
        }
        return replicationFactor >= REPLICAS ? MIN_ISR : 1;
    }
}
