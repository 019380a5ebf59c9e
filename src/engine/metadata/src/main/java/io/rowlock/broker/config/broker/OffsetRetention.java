package io.rowlock.broker.config.broker;

import io.rowlock.broker.config.SettingLayers;
import java.time.Duration;

/**
 * How long the offsets of a group without members are retained.
 *
 * @param temporary for a temporary group. A group with a generated id no longer counts as one after it was in use for this long
 */
public record OffsetRetention(Duration permanent, Duration temporary) {

    /** How long the groups of a deleted topic are remembered, so that they start at the beginning of a new topic with its name. */
    public static final Duration FORMER_READERS = Duration.ofDays(30);

    private static final Duration TEMPORARY_DEFAULT = Duration.ofDays(7);

    /** The same time for all groups. */
    public static OffsetRetention of(Duration time) {
        return new OffsetRetention(time, time);
    }

    /** An explicit {@code offsets.retention.minutes} applies to all groups. */
    static OffsetRetention read(SettingLayers layers) {
        Duration time = Duration.ofMinutes(layers.intOf(BrokerConfigs.OFFSETS_RETENTION_MINUTES));
        return layers.isSet(BrokerConfigs.OFFSETS_RETENTION_MINUTES.name())
                ? of(time)
                : new OffsetRetention(time, TEMPORARY_DEFAULT);
    }
}
