package io.rowlock.client.internal.consumer;

import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.metadata.OffsetLookup;
import io.rowlock.ports.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Selects where a group continues without a valid offset, and logs what that leaves out. Confined to the client's event loop. */
final class ResetPolicy {

    private static final System.Logger LOG = System.getLogger(ResetPolicy.class.getName());
    private static final long CLOCK_SKEW_MILLIS = 60_000;

    private final String group;
    private final OffsetReset reset;
    private final OffsetLookup lookup;
    private final CommittedOffsetFetcher committed;
    private final Clock clock;

    /** The topics in which the group began with another client. */
    private final Set<String> inherited = new HashSet<>();

    private boolean keepsBacklog;
    private long startedAtMillis;

    ResetPolicy(String group, OffsetReset reset, OffsetLookup lookup, CommittedOffsetFetcher committed, Clock clock) {
        this.group = group;
        this.reset = reset;
        this.lookup = lookup;
        this.committed = committed;
        this.clock = clock;
        keepsBacklog = reset == OffsetReset.AUTO;
        startedAtMillis = clock.wallMillis();
    }

    /** See {@link io.rowlock.client.Consumer#keepBacklog}. */
    void keepBacklog(long sinceMillis) {
        keepsBacklog |= reset == OffsetReset.LATEST;
        startedAtMillis = sinceMillis;
    }

    boolean keepsBacklog() {
        return keepsBacklog;
    }

    /**
     * Looks up the group's first start. Fails with a retriable error unless every leader responds.
     *
     * @param isStored whether the result is committed. Otherwise each rebalance would repeat all records since the consumer's start
     */
    CompletionStage<Map<TopicPartition, Long>> firstOffsets(Set<TopicPartition> partitions, boolean isStored) {
        if (!startsAtFirstRecord()) {
            return recentOffsets(partitions, isStored);
        }
        return committed.fetchAll().thenCompose(offsets -> {
            offsets.forEach(this::noteCommitted);
            Map<Boolean, Set<TopicPartition>> bySkip = partitions.stream()
                    .collect(Collectors.partitioningBy(id -> inherited.contains(id.topic()), Collectors.toSet()));
            return recentOffsets(bySkip.getOrDefault(true, Set.of()), isStored)
                    .thenCombine(
                            find(bySkip.getOrDefault(false, Set.of()), OffsetLookup.EARLIEST), (recent, earliest) -> {
                                Map<TopicPartition, Long> first = new HashMap<>(recent);
                                first.putAll(earliest);
                                return first;
                            });
        });
    }

    private boolean startsAtFirstRecord() {
        return reset == OffsetReset.EARLIEST || (reset == OffsetReset.AUTO && !CommitMarks.isTemporary(group));
    }

    /**
     * Notes one of the group's offsets. Kafka's clients start at the end, and may never commit in a quiet partition, so a group that
     * began with them has skipped that partition's history. Not any offset shows that, however: two members of a new group start
     * together, and one commits its start before the other looks. Only {@linkplain CommitMarks#isInherited inherited} offsets count.
     */
    void noteCommitted(TopicPartition id, OffsetAndMetadata offset) {
        if (reset == OffsetReset.AUTO && CommitMarks.isInherited(offset)) {
            inherited.add(id.topic());
        }
    }

    private CompletionStage<Map<TopicPartition, Long>> recentOffsets(Set<TopicPartition> partitions, boolean isStored) {
        return (isStored ? sinceStart(partitions) : find(partitions, OffsetLookup.LATEST))
                .thenCombine(find(partitions, OffsetLookup.EARLIEST), (first, logStarts) -> {
                    first.forEach(
                            (id, offset) -> logFirstStart(id, offset, offset - logStarts.getOrDefault(id, offset)));
                    return first;
                });
    }

    /**
     * A consumer needs seconds to join its group, or to notice a new topic, and the end would skip the records of that time. An old record
     * with a timestamp in the future must not bring the topic's history with it.
     */
    private CompletionStage<Map<TopicPartition, Long>> sinceStart(Set<TopicPartition> partitions) {
        return find(partitions, OffsetLookup.LATEST)
                .thenCompose(ends -> find(partitions, startedAtMillis)
                        .thenCombine(find(partitions, clock.wallMillis() + CLOCK_SKEW_MILLIS), (recent, future) -> {
                            Map<TopicPartition, Long> first = new HashMap<>(ends);
                            recent.forEach((id, offset) -> {
                                if (!offset.equals(future.get(id))) {
                                    first.merge(id, offset, Math::min);
                                }
                            });
                            return first;
                        }));
    }

    private CompletionStage<Map<TopicPartition, Long>> find(Set<TopicPartition> partitions, long timestamp) {
        return lookup.findAll(partitions.stream().collect(Collectors.toMap(id -> id, id -> timestamp)));
    }

    private void logFirstStart(TopicPartition id, long offset, long leftOut) {
        if (leftOut > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Group " + group + " has no offset in " + id + ", and starts at offset " + offset
                            + ". That leaves out up to " + leftOut
                            + " earlier records. To process them, stop its consumers and reset its offsets");
        }
    }

    /** Warns of an offset that is out of range. Returns true to continue at the log start offset, and false for the end. */
    boolean continuesAtLogStart(TopicPartition id, long rejected, long logStart) {
        boolean isDeleted = rejected < logStart;
        boolean atStart = startsAtFirstRecord() || (keepsBacklog && isDeleted);
        String event = isDeleted
                ? " has lost the offsets " + rejected + " to " + (logStart - 1) + " of " + id
                        + ", which were deleted before it read them"
                : " is at offset " + rejected + ", which " + id + " does not have";
        LOG.log(
                System.Logger.Level.WARNING,
                "Group " + group + event + ". It continues at "
                        + (atStart ? "offset " + logStart : "the end, because it reads only new records"));
        return atStart;
    }

    Map<TopicPartition, OffsetAndMetadata> withMarks(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return keepsBacklog || startsAtFirstRecord() ? CommitMarks.add(group, offsets, inherited) : offsets;
    }
}
