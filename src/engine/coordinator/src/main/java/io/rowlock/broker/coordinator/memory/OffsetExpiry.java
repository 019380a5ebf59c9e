package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.consumer.TemporaryGroups;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;

/**
 * Decides which offsets of one group have expired. PostgreSQL has the same rule in {@code OffsetRows}, and {@code GroupExpiryContract}
 * tests both.
 *
 * @param groupRetention applies to each offset that has no retention of its own
 */
record OffsetExpiry(GroupRow group, Duration groupRetention, long nowNanos) {

    static OffsetExpiry of(GroupRow group, Collection<StoredOffset> offsets, OffsetRetention retention, long nowNanos) {
        long lastUse =
                offsets.stream().mapToLong(StoredOffset::committedAtNanos).reduce(group.phaseSinceNanos(), Math::max);
        boolean hasLivedLong =
                Duration.ofNanos(lastUse - group.createdAtNanos()).compareTo(retention.temporary()) >= 0;
        boolean isTemporary = TemporaryGroups.isTemporary(group.snapshot().groupId(), group.isReused() || hasLivedLong);
        return new OffsetExpiry(group, isTemporary ? retention.temporary() : retention.permanent(), nowNanos);
    }

    boolean hasExpired(StoredOffset stored, TopicInfo topic) {
        StoredGroup snapshot = group.snapshot();
        Duration retention = stored.retentionOr(groupRetention);
        if (!hasElapsed(stored.committedAtNanos(), retention)
                || RetentionConsumers.of(topic.configs()).includes(snapshot.groupId())) {
            return false;
        }
        if (snapshot.isEmpty()) {
            return snapshot.protocolType() == null || hasElapsed(group.phaseSinceNanos(), retention);
        }
        Set<String> subscribed = snapshot.subscribedTopics();
        return snapshot.isStable() && subscribed != null && !subscribed.contains(topic.name());
    }

    private boolean hasElapsed(long sinceNanos, Duration time) {
        return Duration.ofNanos(nowNanos - sinceNanos).compareTo(time) >= 0;
    }
}
