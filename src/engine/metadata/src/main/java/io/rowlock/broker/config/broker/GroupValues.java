package io.rowlock.broker.config.broker;

import static io.rowlock.broker.config.SettingLayers.DURATION_MS_MAX;

import io.rowlock.broker.config.SettingLayers;

/**
 * The settings for groups and committed offsets. Times are in milliseconds, unless the name says otherwise.
 *
 * @param offsetMetadataMax characters
 */
public record GroupValues(
        int initialRebalanceDelayMs,
        int sessionTimeoutMinMs,
        int sessionTimeoutMaxMs,
        int sizeMax,
        int commitTimeoutMs,
        OffsetRetention offsetsRetention,
        long retentionCheckIntervalMs,
        int offsetMetadataMax) {

    public static GroupValues read(SettingLayers layers) {
        return new GroupValues(
                layers.intOf(BrokerConfigs.GROUP_INITIAL_REBALANCE_DELAY_MS),
                layers.intOf(BrokerConfigs.GROUP_MIN_SESSION_TIMEOUT_MS),
                layers.intOf(BrokerConfigs.GROUP_MAX_SESSION_TIMEOUT_MS),
                layers.intOf(BrokerConfigs.GROUP_MAX_SIZE),
                layers.intOf(BrokerConfigs.OFFSETS_COMMIT_TIMEOUT_MS),
                OffsetRetention.read(layers),
                Math.min(DURATION_MS_MAX, layers.longOf(BrokerConfigs.OFFSETS_RETENTION_CHECK_INTERVAL_MS)),
                layers.intOf(BrokerConfigs.OFFSET_METADATA_MAX_BYTES));
    }
}
