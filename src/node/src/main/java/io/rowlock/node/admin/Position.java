package io.rowlock.node.admin;

import io.rowlock.client.TopicPartition;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.LinkedHashMap;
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

    /** The years 2001 to 2099, in milliseconds since 1970. */
    private static final long FIRST_TIMESTAMP = 1_000_000_000_000L;

    private static final long LAST_TIMESTAMP = 4_102_444_799_999L;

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
        return within(session, partitions, Offsets.allRanges(session, partitions));
    }

    /** Like {@link #resolve}, but omits the partitions that have no range or no leader. */
    public Map<TopicPartition, Long> within(
            Session session, List<Topics.Partition> partitions, Map<TopicPartition, Offsets.Range> ranges) {
        if (isTimestamp(ranges.values())) {
            return new Position(Kind.TIME_MILLIS, value).within(session, partitions, ranges);
        }
        Map<TopicPartition, Long> times = kind == Kind.TIME_MILLIS
                ? Offsets.since(
                        session,
                        partitions.stream()
                                .filter(each -> ranges.containsKey(each.id()))
                                .toList(),
                        value)
                : Map.of();
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        ranges.forEach((id, range) -> {
            Long found = times.get(id);
            if (kind != Kind.TIME_MILLIS) {
                offsets.put(id, range.limit(kind == Kind.OFFSET ? value : range.end() - value));
            } else if (found != null) {
                offsets.put(id, found < 0 ? range.end() : range.limit(found));
            }
        });
        return offsets;
    }

    /** Records show their timestamp as a number, which is recognized unless the offsets are as large. */
    private boolean isTimestamp(Collection<Offsets.Range> ranges) {
        return kind == Kind.OFFSET
                && value >= FIRST_TIMESTAMP
                && value <= LAST_TIMESTAMP
                && ranges.stream().allMatch(range -> range.end() < FIRST_TIMESTAMP);
    }

    /** Whether this is an offset that no partition has reached. */
    public boolean isBeyond(Collection<Offsets.Range> ranges) {
        return kind == Kind.OFFSET && !isTimestamp(ranges) && ranges.stream().allMatch(range -> range.end() < value);
    }
}
