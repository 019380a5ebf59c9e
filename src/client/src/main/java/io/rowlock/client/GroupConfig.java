package io.rowlock.client;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a consumer takes part in a group.
 *
 * @param id of the group
 * @param instanceId of this member, which makes it a static one (KIP-345): it keeps its partitions when it comes back within {@code
 *     sessionTimeout}, and has the group divide anew if it then got nothing of one of its topics; null for none
 * @param assignors in order of preference. With {@link Assignor#COOPERATIVE_STICKY} alone a rebalance takes away only what moves; such
 *     members and those of Kafka's client at its defaults can share a group
 * @param sessionTimeout after how long without a sign of life the others get the partitions
 * @param heartbeatInterval between signs of life; well below a third of {@code sessionTimeout}
 * @param rebalanceTimeout how long the group waits for a member that has to give up partitions; four fifths of it are for {@link
 *     RebalanceListener}. It is no bound on how long a record may take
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
                    "heartbeatInterval has to be shorter than sessionTimeout, and all have to be positive: "
                            + heartbeatInterval + ", " + sessionTimeout + ", " + rebalanceTimeout);
        }
    }

    /** With the timeouts of Kafka's consumer, and cooperative rebalances. */
    public static GroupConfig of(String id) {
        return new GroupConfig(
                id,
                null,
                List.of(Assignor.COOPERATIVE_STICKY),
                Duration.ofSeconds(45),
                Duration.ofSeconds(3),
                Duration.ofMinutes(5));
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

    /** Whether all partitions that do not move stay. */
    public boolean isCooperative() {
        return assignors.equals(List.of(Assignor.COOPERATIVE_STICKY));
    }
}
