package io.rowlock.broker.config.broker;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.SettingLayers;

/** The limits for connections and requests. The accessors of {@link BrokerSettings} describe them. */
public record RequestLimits(
        int requestBytes,
        long queuedBytes,
        int connections,
        long idleMs,
        int fetchBytes,
        int fetchSessions,
        int describedPartitions) {

    public static RequestLimits read(SettingLayers layers) {
        return new RequestLimits(
                layers.intOf(BrokerConfigs.SOCKET_REQUEST_MAX_BYTES),
                layers.longOf(BrokerConfigs.QUEUED_MAX_REQUEST_BYTES),
                layers.intOf(BrokerConfigs.MAX_CONNECTIONS),
                // -1 is the only negative value that the setting takes.
                Math.max(
                        0,
                        layers.durationOf(BrokerConfigs.CONNECTIONS_MAX_IDLE_MS).toMillis()),
                layers.intOf(BrokerConfigs.FETCH_MAX_BYTES),
                layers.intOf(BrokerConfigs.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS),
                layers.intOf(BrokerConfigs.MAX_REQUEST_PARTITION_SIZE_LIMIT));
    }

    public void checkConsistency() {
        if (queuedBytes != -1 && queuedBytes < requestBytes) {
            String name = BrokerConfigs.QUEUED_MAX_REQUEST_BYTES.name();
            throw new InvalidSettingException(
                    name,
                    name + "=" + queuedBytes + " leaves no room for a request of "
                            + BrokerConfigs.SOCKET_REQUEST_MAX_BYTES.name() + "=" + requestBytes
                            + ": write at least as much, or -1");
        }
    }
}
