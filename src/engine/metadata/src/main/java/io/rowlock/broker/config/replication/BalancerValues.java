package io.rowlock.broker.config.replication;

import io.rowlock.broker.config.SettingLayers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the balancer.
 *
 * @param enabled null for the cluster's default
 * @param rate in bytes per second
 */
public record BalancerValues(
        @Nullable Boolean enabled,
        Duration deadAfter,
        long rate,
        int movesMax,
        Duration interval,
        Duration rest,
        int diskPercent,
        Set<String> excludedTopics) {

    /** True also in a cluster whose balancer is off only because it is older than the balancer. */
    public boolean raisesFactors() {
        return !Boolean.FALSE.equals(enabled);
    }

    public static BalancerValues read(SettingLayers layers) {
        String enabled = layers.valueOrNull(BalancerConfigs.ENABLE);
        return new BalancerValues(
                enabled == null ? null : Boolean.valueOf(enabled),
                layers.durationOf(BalancerConfigs.DEAD_NODE_MS),
                layers.longOf(BalancerConfigs.THROTTLED_RATE),
                layers.intOf(BalancerConfigs.MAX_MOVES),
                layers.durationOf(BalancerConfigs.CHECK_INTERVAL_MS),
                layers.durationOf(BalancerConfigs.REST_MS),
                layers.intOf(BalancerConfigs.DISK_PERCENT),
                Set.copyOf(List.of(layers.value(BalancerConfigs.EXCLUDED_TOPICS).split(","))));
    }
}
