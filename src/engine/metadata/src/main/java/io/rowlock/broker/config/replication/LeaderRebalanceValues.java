package io.rowlock.broker.config.replication;

import io.rowlock.broker.config.SettingLayers;
import java.time.Duration;

/**
 * The settings for automatic preferred leader elections.
 *
 * @param interval the time between two checks
 */
public record LeaderRebalanceValues(boolean enabled, Duration interval) {

    public static LeaderRebalanceValues read(SettingLayers layers) {
        long seconds = layers.longOf(LeadershipConfigs.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS);
        return new LeaderRebalanceValues(
                layers.booleanOf(LeadershipConfigs.AUTO_LEADER_REBALANCE_ENABLE),
                Duration.ofSeconds(Math.min(SettingLayers.DURATION_MS_MAX / 1000, seconds)));
    }
}
