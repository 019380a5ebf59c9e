package io.rowlock.broker.coordinator.store.group;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The offsets of one group that a link has read from its source.
 *
 * @param offsets all belong to that group; at least one
 * @param readAtMillis when the link read them
 * @param failbackMillis by topic id, the time before which commits do not count as local, such as when a reverse link took over the topic
 */
public record OffsetCopy(
        String groupId, List<OffsetCommit> offsets, long readAtMillis, Map<UUID, Long> failbackMillis) {

    /** A link refreshes its offsets every hour, so they are retained this long even if the broker's setting is shorter. */
    public static final Duration RETENTION_MIN = Duration.ofHours(2);

    /** What the store did with a copy. */
    public enum Outcome {
        STORED,
        /** The group has a local commit, a pending offset or a position in one of the copy's topics. */
        COMMITTED_LOCALLY,
        /** One of the partitions has an offset that was read later. */
        STALE
    }

    /** @param outcomes one for each copy, in order. Those of lost slots have no meaning */
    public record Result(Set<Integer> lostSlots, List<Outcome> outcomes) {}

    /** The time before which the copy may replace local commits in a topic, or -1. */
    public long replacesBeforeMillis(UUID topicId) {
        return failbackMillis.getOrDefault(topicId, -1L);
    }
}
