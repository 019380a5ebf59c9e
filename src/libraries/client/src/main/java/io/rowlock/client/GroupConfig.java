package io.rowlock.client;

import io.rowlock.client.internal.consumer.CommitMarks;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The group settings of a {@link Consumer}.
 *
 * @param id the group id
 * @param instanceId makes this a static member (KIP-345); null for a dynamic member. A static member keeps its
 *     partitions if it returns within {@code sessionTimeout}. It triggers a rebalance if it then has no partition of
 *     one of its topics
 * @param assignors the supported assignors, in order of preference. With only {@link Assignor#COOPERATIVE_STICKY}, a
 *     rebalance revokes only the partitions that move. Such members can share a group with Kafka consumers that use
 *     default settings
 * @param sessionTimeout how long the coordinator waits for a heartbeat before it reassigns this member's partitions
 * @param heartbeatInterval the time between heartbeats; keep it well below a third of {@code sessionTimeout}
 * @param rebalanceTimeout how long the group waits for this member in a rebalance. A {@link RebalanceListener} gets 80%
 *     of it. It does not limit the processing time of a record
 */
public record GroupConfig(
        String id,
        @Nullable String instanceId,
        List<Assignor> assignors,
        Duration sessionTimeout,
        Duration heartbeatInterval,
        Duration rebalanceTimeout) {

    public GroupConfig {
        assignors = List.copyOf(assignors);
        if (id.isEmpty() || assignors.isEmpty()) {
            throw new IllegalArgumentException("a group needs an id and an assignor");
        }
        if (heartbeatInterval.isNegative()
                || heartbeatInterval.isZero()
                || heartbeatInterval.compareTo(sessionTimeout) >= 0
                || rebalanceTimeout.isNegative()
                || rebalanceTimeout.isZero()) {
            throw new IllegalArgumentException(
                    "heartbeatInterval, sessionTimeout and rebalanceTimeout must be positive, and"
                            + " heartbeatInterval shorter than sessionTimeout: "
                            + heartbeatInterval + ", " + sessionTimeout + ", " + rebalanceTimeout);
        }
    }

    /** Returns the settings for a group, with the timeouts of Kafka's consumer and cooperative rebalancing. */
    public static GroupConfig of(String id) {
        return new GroupConfig(
                id,
                null,
                List.of(Assignor.COOPERATIVE_STICKY),
                Duration.ofSeconds(45),
                Duration.ofSeconds(3),
                Duration.ofMinutes(5));
    }

    /** Whether the id contains a UUID. Such a group is taken to last only as long as its process. See {@link OffsetReset#AUTO}. */
    public boolean isTemporary() {
        return CommitMarks.isTemporary(id);
    }

    public GroupConfig withInstanceId(@Nullable String instance) {
        return new GroupConfig(id, instance, assignors, sessionTimeout, heartbeatInterval, rebalanceTimeout);
    }

    public GroupConfig withAssignors(List<Assignor> preferred) {
        return new GroupConfig(id, instanceId, preferred, sessionTimeout, heartbeatInterval, rebalanceTimeout);
    }

    public GroupConfig withSessionTimeout(Duration timeout) {
        return new GroupConfig(id, instanceId, assignors, timeout, heartbeatInterval, rebalanceTimeout);
    }

    public GroupConfig withHeartbeatInterval(Duration interval) {
        return new GroupConfig(id, instanceId, assignors, sessionTimeout, interval, rebalanceTimeout);
    }

    public GroupConfig withRebalanceTimeout(Duration timeout) {
        return new GroupConfig(id, instanceId, assignors, sessionTimeout, heartbeatInterval, timeout);
    }
}
