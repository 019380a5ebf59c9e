package io.rowlock.node.cli.session;

import io.rowlock.client.TopicPartition;
import io.rowlock.node.cli.terminal.CommandException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** ListOffsets requests. The results omit partitions without a leader. */
public final class Offsets {

    private Offsets() {}

    public static Map<TopicPartition, Long> starts(Session session, Collection<Topics.Partition> partitions) {
        return Session.await(session.client().admin().earliestOffsets(led(partitions)), "get the start offsets");
    }

    public static Map<TopicPartition, Long> ends(Session session, Collection<Topics.Partition> partitions) {
        return Session.await(session.client().admin().latestOffsets(led(partitions)), "get the end offsets");
    }

    /** Returns the first offset at or after a time. Without such a record, it is the end offset. */
    static Map<TopicPartition, Long> since(Session session, Collection<Topics.Partition> partitions, long millis) {
        Map<TopicPartition, Long> times = led(partitions).stream().collect(Collectors.toMap(id -> id, id -> millis));
        return Session.await(session.client().admin().offsetsSince(times), "get the offsets for the time");
    }

    /**
     * Chooses an offset for each partition, and limits it to the partition's range. Fails if a partition has no leader.
     *
     * @param choice receives the partition and its end offset
     */
    public static Map<TopicPartition, Long> withinRange(
            Session session, List<Topics.Partition> partitions, BiFunction<TopicPartition, Long, Long> choice) {
        Map<TopicPartition, Long> starts = starts(session, partitions);
        Map<TopicPartition, Long> ends = ends(session, partitions);
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        for (Topics.Partition partition : partitions) {
            Long start = starts.get(partition.id());
            Long end = ends.get(partition.id());
            if (start == null || end == null) {
                throw new CommandException(
                        CommandException.Reason.UNAVAILABLE,
                        "The partition " + partition.id() + " has no leader.",
                        null);
            }
            offsets.put(partition.id(), Math.max(start, Math.min(end, choice.apply(partition.id(), end))));
        }
        return offsets;
    }

    private static List<TopicPartition> led(Collection<Topics.Partition> partitions) {
        return partitions.stream()
                .filter(each -> each.leader() != null)
                .map(Topics.Partition::id)
                .toList();
    }
}
