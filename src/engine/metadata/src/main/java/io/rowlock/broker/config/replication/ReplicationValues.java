package io.rowlock.broker.config.replication;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.SettingLayers;
import io.rowlock.broker.config.definition.Setting;
import java.time.Duration;

/**
 * The replication settings. Sizes are in bytes.
 *
 * @param socketTimeout at least as long as {@code fetchWaitMax}
 * @param lagTimeMax at least as long as {@code fetchWaitMax}
 * @param nearestRead whether consumers are sent to a replica in their rack
 */
public record ReplicationValues(
        int fetchMinBytes,
        Duration fetchWaitMax,
        int fetchMaxBytes,
        int fetchResponseMaxBytes,
        Duration fetchBackoff,
        Duration socketTimeout,
        Duration lagTimeMax,
        boolean nearestRead) {

    public static ReplicationValues read(SettingLayers layers) {
        return new ReplicationValues(
                layers.intOf(ReplicationConfigs.FETCH_MIN_BYTES),
                layers.durationOf(ReplicationConfigs.FETCH_WAIT_MAX_MS),
                layers.intOf(ReplicationConfigs.FETCH_MAX_BYTES),
                layers.intOf(ReplicationConfigs.FETCH_RESPONSE_MAX_BYTES),
                layers.durationOf(ReplicationConfigs.FETCH_BACKOFF_MS),
                layers.durationOf(ReplicationConfigs.SOCKET_TIMEOUT_MS),
                layers.durationOf(ReplicationConfigs.LAG_TIME_MAX_MS),
                layers.valueOrNull(ReplicationConfigs.SELECTOR_CLASS) != null);
    }

    public void checkConsistency() {
        checkWait(ReplicationConfigs.SOCKET_TIMEOUT_MS, socketTimeout);
        checkWait(ReplicationConfigs.LAG_TIME_MAX_MS, lagTimeMax);
    }

    /** A follower in a long poll must not be treated as failed. */
    private void checkWait(Setting limit, Duration value) {
        if (value.compareTo(fetchWaitMax) < 0) {
            throw new InvalidSettingException(
                    limit.name(),
                    limit.name() + "=" + value.toMillis() + " is less than "
                            + ReplicationConfigs.FETCH_WAIT_MAX_MS.name() + "=" + fetchWaitMax.toMillis()
                            + ": write at least as much");
        }
    }
}
