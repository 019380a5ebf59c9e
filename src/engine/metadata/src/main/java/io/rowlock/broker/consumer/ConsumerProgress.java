package io.rowlock.broker.consumer;

import io.rowlock.broker.config.topic.RetentionConsumers;
import java.util.Map;
import java.util.Set;

/**
 * What a database has committed about a consumer.
 *
 * @param group the group whose ACLs apply, and by which {@code retention.consumers} can also name it. It differs from the name
 *     only for an inbox that has taken over from a group
 * @param offsets the next offset in each partition that has one
 * @param active whether a group has members that subscribe to the topic, or a sink is open
 * @param committedAtMillis the time of the last commit, or -1
 * @param completed the records after a queue's offsets that need no further work
 * @param deadLetterTopic of an inbox, or empty
 * @param reused see {@link TemporaryGroups#isTemporary}
 * @param mirrored the partitions whose committed offset only shows a position in an application's database
 */
public record ConsumerProgress(
        ConsumerId id,
        String group,
        Map<Integer, Long> offsets,
        boolean active,
        long committedAtMillis,
        long completed,
        Waiting waiting,
        String deadLetterTopic,
        boolean reused,
        Set<Integer> mirrored) {

    /** The progress of a sink, which is never temporary. */
    public ConsumerProgress(
            ConsumerId id,
            String group,
            Map<Integer, Long> offsets,
            boolean active,
            long committedAtMillis,
            long completed,
            Waiting waiting,
            String deadLetterTopic) {
        this(id, group, offsets, active, committedAtMillis, completed, waiting, deadLetterTopic, false, Set.of());
    }

    /** Limits the heap that one read of a database needs. A read with more offsets fails with a {@link TooManyOffsetsException}. */
    public static final int OFFSETS_MAX = 300_000;

    /**
     * The records that an inbox has read from its topic, and that no worker has processed.
     *
     * @param oldestMillis their lowest timestamp, or -1
     */
    public record Waiting(long records, long oldestMillis) {
        public static final Waiting NONE = new Waiting(0, -1);
    }

    /** The progress of a consumer that is no sink. */
    public static ConsumerProgress of(
            ConsumerId id, Map<Integer, Long> offsets, boolean active, long committedAtMillis, long completed) {
        return new ConsumerProgress(
                id, id.name(), offsets, active, committedAtMillis, completed, Waiting.NONE, "", false, Set.of());
    }

    public ConsumerProgress withReused(boolean isReused) {
        return new ConsumerProgress(
                id, group, offsets, active, committedAtMillis, completed, waiting, deadLetterTopic, isReused, mirrored);
    }

    public ConsumerProgress withMirrored(Set<Integer> partitions) {
        return new ConsumerProgress(
                id,
                group,
                offsets,
                active,
                committedAtMillis,
                completed,
                waiting,
                deadLetterTopic,
                reused,
                Set.copyOf(partitions));
    }

    public boolean isTemporary() {
        return !id.kind().isSink() && TemporaryGroups.isTemporary(group, reused);
    }

    /** @param name one of the names or prefixes in {@code retention.consumers} */
    public boolean isNamed(String name) {
        return RetentionConsumers.matches(name, id.name()) || RetentionConsumers.matches(name, group);
    }

    public boolean isIn(RetentionConsumers consumers) {
        return consumers.names().stream().anyMatch(this::isNamed);
    }

    /** Whether it is a group whose clients fetch for themselves, and that outlives them. */
    public boolean isPermanentGroup() {
        return (id.kind() == ConsumerKind.GROUP || id.kind() == ConsumerKind.POSITION) && !isTemporary();
    }

    /** Whether {@code retention.ms} waits for it. */
    public boolean delaysRecords(RetentionConsumers consumers) {
        return isIn(consumers) || (consumers.allDelayRecords() && !isTemporary());
    }

    /** Whether {@code delete.retention.ms} waits for it. */
    public boolean delaysTombstones(RetentionConsumers consumers) {
        return isIn(consumers) || (consumers.allDelayTombstones() && !isTemporary());
    }
}
