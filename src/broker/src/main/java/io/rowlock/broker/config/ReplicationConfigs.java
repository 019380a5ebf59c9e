package io.rowlock.broker.config;

import static io.rowlock.broker.config.Importance.HIGH;
import static io.rowlock.broker.config.SettingType.INT;
import static io.rowlock.broker.config.SettingType.LONG;
import static io.rowlock.broker.config.SettingType.STRING;
import static io.rowlock.broker.config.ValueRule.atLeast;

import java.util.List;

/** The broker settings of replication. */
final class ReplicationConfigs {

    static final Setting FETCH_MIN_BYTES = Setting.named("replica.fetch.min.bytes", INT, "1")
            .validatedBy(atLeast(0))
            .importance(HIGH)
            .documented("How many bytes of records a leader has before it answers a follower that could wait longer.");

    static final Setting FETCH_WAIT_MAX_MS = Setting.named("replica.fetch.wait.max.ms", INT, "500")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("How many milliseconds a leader lets a follower wait that has nothing to fetch.");

    static final Setting FETCH_MAX_BYTES = Setting.named("replica.fetch.max.bytes", INT, "1048576")
            .validatedBy(atLeast(0))
            .documented(
                    "How many bytes of one partition a follower fetches at once; a larger batch comes all the same.");

    static final Setting FETCH_RESPONSE_MAX_BYTES = Setting.named("replica.fetch.response.max.bytes", INT, "10485760")
            .validatedBy(atLeast(1))
            .documented(
                    "How many bytes a follower fetches from one leader at once, and how many of them may wait to be written"
                            + " and synced before it fetches more.");

    static final Setting FETCH_BACKOFF_MS = Setting.named("replica.fetch.backoff.ms", INT, "1000")
            .validatedBy(atLeast(0))
            .documented(
                    "The longest pause, in milliseconds, before a follower tries again what failed; the first pauses are"
                            + " shorter.");

    static final Setting SOCKET_TIMEOUT_MS = Setting.named("replica.socket.timeout.ms", INT, "30000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented(
                    "How many milliseconds a follower waits for a connection to a leader, or for an answer on it, before it"
                            + " begins anew.");

    static final Setting LAG_TIME_MAX_MS = Setting.named("replica.lag.time.max.ms", LONG, "30000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("How many milliseconds a follower may stay behind before it leaves the in-sync replicas.");

    private static final String RACK_AWARE = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    static final Setting SELECTOR_CLASS = Setting.named("replica.selector.class", STRING, null)
            .supportedOnly("a node takes no classes of others", RACK_AWARE)
            .documented(
                    "Whether leaders send consumers that name their rack (client.rack) to an in-sync replica there; without it"
                            + " they read from the leader.");

    private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);

    static final Setting LEADER_THROTTLED_RATE = Setting.named("leader.replication.throttled.rate", LONG, UNLIMITED)
            .validatedBy(atLeast(0))
            .documented(
                    "How many bytes per second followers that are not in sync copy from this node, of the replicas in"
                            + " leader.replication.throttled.replicas.");

    static final Setting FOLLOWER_THROTTLED_RATE = Setting.named("follower.replication.throttled.rate", LONG, UNLIMITED)
            .validatedBy(atLeast(0))
            .documented("How many bytes per second this node copies of replicas that are not in sync, of those in"
                    + " follower.replication.throttled.replicas.");

    static final List<Setting> ALL = List.of(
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
