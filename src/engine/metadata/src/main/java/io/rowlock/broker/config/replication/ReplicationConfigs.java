package io.rowlock.broker.config.replication;

import static io.rowlock.broker.config.definition.Importance.HIGH;
import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.SettingType.STRING;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;

/** The broker settings of replication. */
public final class ReplicationConfigs {

    static final Setting FETCH_MIN_BYTES = Setting.named("replica.fetch.min.bytes", INT, "1")
            .validatedBy(atLeast(0))
            .importance(HIGH)
            .documented("The minimum record bytes in a response to a follower. The leader"
                    + " waits up to replica.fetch.wait.max.ms for them.");

    static final Setting FETCH_WAIT_MAX_MS = Setting.named("replica.fetch.wait.max.ms", INT, "500")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("How long a follower's fetch waits on the leader for new records, in milliseconds.");

    static final Setting FETCH_MAX_BYTES = Setting.named("replica.fetch.max.bytes", INT, "1048576")
            .validatedBy(atLeast(0))
            .documented(
                    "The maximum bytes per partition in a follower's fetch. A single larger batch is still returned.");

    static final Setting FETCH_RESPONSE_MAX_BYTES = Setting.named("replica.fetch.response.max.bytes", INT, "10485760")
            .validatedBy(atLeast(1))
            .documented("The maximum bytes in a response to a follower. The follower also pauses fetching"
                    + " from a leader while that many bytes wait to be written and synced.");

    static final Setting FETCH_BACKOFF_MS = Setting.named("replica.fetch.backoff.ms", INT, "1000")
            .validatedBy(atLeast(0))
            .documented("The maximum backoff before a follower retries a failed fetch, in"
                    + " milliseconds. The first retries come sooner.");

    static final Setting SOCKET_TIMEOUT_MS = Setting.named("replica.socket.timeout.ms", INT, "30000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented(
                    "How long a follower waits for a response from a leader before it reconnects, in milliseconds.");

    static final Setting LAG_TIME_MAX_MS = Setting.named("replica.lag.time.max.ms", LONG, "30000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("How long a follower may lag before the leader removes it from the ISR, in milliseconds.");

    private static final String RACK_AWARE = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    static final Setting SELECTOR_CLASS = Setting.named("replica.selector.class", STRING, null)
            .supportedOnly("custom selector classes are not loaded", RACK_AWARE)
            .documented("Set to org.apache.kafka.common.replica.RackAwareReplicaSelector to direct consumers to an"
                    + " in-sync replica in their client.rack. If unset, consumers read from the leader.");

    private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);

    public static final Setting LEADER_THROTTLED_RATE = Setting.named(
                    "leader.replication.throttled.rate", LONG, UNLIMITED)
            .validatedBy(atLeast(0))
            .documented("The maximum rate at which this node sends records to followers outside the ISR, in"
                    + " bytes per second. Applies to leader.replication.throttled.replicas.");

    public static final Setting FOLLOWER_THROTTLED_RATE = Setting.named(
                    "follower.replication.throttled.rate", LONG, UNLIMITED)
            .validatedBy(atLeast(0))
            .documented("The maximum rate at which this node fetches records for its replicas outside the ISR, in"
                    + " bytes per second. Applies to follower.replication.throttled.replicas.");

    public static final List<Setting> ALL = List.of(
            FETCH_MIN_BYTES,
            FETCH_WAIT_MAX_MS,
            FETCH_MAX_BYTES,
            FETCH_RESPONSE_MAX_BYTES,
            FETCH_BACKOFF_MS,
            SOCKET_TIMEOUT_MS,
            LAG_TIME_MAX_MS,
            SELECTOR_CLASS,
            LEADER_THROTTLED_RATE,
            FOLLOWER_THROTTLED_RATE);

    private ReplicationConfigs() {}
}
