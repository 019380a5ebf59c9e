package io.rowlock.node.cli.session;

import io.rowlock.client.TopicPartition;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.node.cli.terminal.Units;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;

/** A place in every partition: an offset, a distance from the end, or a time. */
public record Position(Kind kind, long value) {

    public static final String SYNTAX =
            "earliest, latest, an offset, -N for N before the end, an age such as 15m, or a time such as 2026-01-31T08:00:00Z";

    /** The meaning of the value. */
    public enum Kind {
        OFFSET,
        BEFORE_END,
        TIME_MILLIS
    }

    public static final Position EARLIEST = new Position(Kind.OFFSET, 0);
    public static final Position LATEST = new Position(Kind.BEFORE_END, 0);

    /** @param option for the error message */
    public static Position parse(String option, String text) {
        if (text.equals("earliest") || text.equals("latest")) {
            return text.equals("earliest") ? EARLIEST : LATEST;
        }
        if (text.matches("-?\\d{1,18}")) {
            return new Position(text.startsWith("-") ? Kind.BEFORE_END : Kind.OFFSET, Math.abs(Long.parseLong(text)));
        }
        Duration age = Units.duration(text);
        try {
            long millis = age != null
                    ? System.currentTimeMillis() - age.toMillis()
                    : OffsetDateTime.parse(text).toInstant().toEpochMilli();
            return new Position(Kind.TIME_MILLIS, Math.max(0, millis));
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE, option + " is '" + text + "': write " + SYNTAX + ".", e);
        }
    }

    /** Returns the offset in each partition, limited to the partition's range. Fails if a partition has no leader. */
    public Map<TopicPartition, Long> resolve(Session session, List<Topics.Partition> partitions) {
        Map<TopicPartition, Long> times =
                kind == Kind.TIME_MILLIS ? Offsets.since(session, partitions, value) : Map.of();
        return Offsets.withinRange(session, partitions, (id, end) -> switch (kind) {
            case OFFSET -> value;
            case BEFORE_END -> end - value;
            case TIME_MILLIS -> times.getOrDefault(id, end);
        });
    }
}
