package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** ListOffsets requests. The results omit partitions without a leader. */
public final class Offsets {

    private static final long EARLIEST = -2;
    private static final long LATEST = -1;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final int CONSUMER = -1;

    private Offsets() {}

    /** A partition's start offset, and the offset after its last readable record. */
    public record Range(long start, long end) {

        public long limit(long offset) {
            return Math.max(start, Math.min(end, offset));
        }
    }

    /** @param stable whether a range ends at the last stable offset, instead of the high watermark */
    public static Map<TopicPartition, Range> ranges(
            AdminSession session, Collection<Topics.Partition> partitions, boolean stable) {
        Map<TopicPartition, Long> starts = list(session, partitions, EARLIEST, false);
        List<Topics.Partition> known = partitions.stream()
                .filter(each -> starts.containsKey(each.id()))
                .toList();
        Map<TopicPartition, Long> ends = list(session, known, LATEST, stable);
        Map<TopicPartition, Range> ranges = new TreeMap<>(Topics.ORDER);
        ends.forEach((id, end) -> {
            long start = Objects.requireNonNull(starts.get(id));
            ranges.put(id, new Range(start, Math.max(start, end)));
        });
        return ranges;
    }

    /** Like {@link #ranges}, but fails if a partition has no leader. */
    public static Map<TopicPartition, Range> allRanges(AdminSession session, List<Topics.Partition> partitions) {
        Map<TopicPartition, Range> ranges = ranges(session, partitions, false);
        for (Topics.Partition partition : partitions) {
            if (!ranges.containsKey(partition.id())) {
                throw partition.noLeader();
            }
        }
        return ranges;
    }

    /** Returns the ranges up to the high watermarks. Omits partitions that do not exist, or that the user may not describe. */
    public static Map<TopicPartition, Range> visibleRanges(AdminSession session, Set<TopicPartition> partitions) {
        return ranges(session, Topics.current(session, partitions), false);
    }

    /** Returns the first offset on each leader's disk. */
    public static Map<TopicPartition, Long> localStarts(AdminSession session, Collection<Topics.Partition> partitions) {
        return list(session, partitions, EARLIEST_LOCAL, false);
    }

    /** Returns the last offset of each tiered partition in the bucket, or -1. */
    public static Map<TopicPartition, Long> lastTiered(AdminSession session, Collection<Topics.Partition> partitions) {
        return list(session, partitions, LATEST_TIERED, false);
    }

    /** Returns the first offset at or after a time, or -1 without such a record. */
    static Map<TopicPartition, Long> since(AdminSession session, Collection<Topics.Partition> partitions, long millis) {
        return list(session, partitions, millis, false);
    }

    private static Map<TopicPartition, Long> list(
            AdminSession session, Collection<Topics.Partition> partitions, long timestamp, boolean stable) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (!attempt(session, partitions, timestamp, stable, offsets).isEmpty() && !session.allowsPartialResults()) {
            Set<TopicPartition> missing =
                    partitions.stream().map(Topics.Partition::id).collect(Collectors.toCollection(HashSet::new));
            session.retrying(() -> {
                missing.removeAll(offsets.keySet());
                AdminSession.requireAll(attempt(session, Topics.current(session, missing), timestamp, stable, offsets));
                return offsets;
            });
        }
        return offsets;
    }

    private static Map<Integer, CommandException> attempt(
            AdminSession session,
            Collection<Topics.Partition> partitions,
            long timestamp,
            boolean stable,
            Map<TopicPartition, Long> offsets) {
        Map<Integer, List<TopicPartition>> byLeader = Topics.byLeader(partitions);
        return session.gather(
                byLeader.keySet(),
                leader -> new ListOffsetsRequest()
                        .setReplicaId(CONSUMER)
                        .setIsolationLevel((byte) (stable ? 1 : 0))
                        .setTimeoutMs(session.requestTimeoutMs())
                        .setTopics(Topics.byTopic(
                                Objects.requireNonNull(byLeader.get(leader)),
                                (topic, indexes) -> new ListOffsetsTopic()
                                        .setName(topic)
                                        .setPartitions(indexes.stream()
                                                .map(index -> new ListOffsetsPartition()
                                                        .setPartitionIndex(index)
                                                        .setTimestamp(timestamp))
                                                .toList()))),
                ListOffsetsResponse.class,
                (leader, response) -> read(response, offsets));
    }

    /** Stores all offsets before it reports an error. */
    private static void read(ListOffsetsResponse response, Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, Short> errors = new LinkedHashMap<>();
        for (ListOffsetsTopicResponse topic : response.topics()) {
            for (ListOffsetsPartitionResponse partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partitionIndex());
                if (partition.errorCode() == 0) {
                    offsets.put(id, partition.offset());
                } else {
                    errors.put(id, partition.errorCode());
                }
            }
        }
        errors.forEach((id, code) -> AdminErrors.checkLeader(code, null, "get the offsets of " + id));
    }
}
