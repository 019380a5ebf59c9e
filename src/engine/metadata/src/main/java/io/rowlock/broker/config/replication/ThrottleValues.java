package io.rowlock.broker.config.replication;

import io.rowlock.broker.config.SettingLayers;

/** The rates for throttled replicas outside the ISR, in bytes per second. {@link Long#MAX_VALUE} means no limit. */
public record ThrottleValues(long fromLeaders, long toFollowers) {

    public static ThrottleValues read(SettingLayers layers) {
        return new ThrottleValues(
                layers.longOf(ReplicationConfigs.LEADER_THROTTLED_RATE),
                layers.longOf(ReplicationConfigs.FOLLOWER_THROTTLED_RATE));
    }
}
