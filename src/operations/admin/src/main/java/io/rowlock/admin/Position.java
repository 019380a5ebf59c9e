package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** A place in every partition: an offset, a distance from the end, or a time. */
public record Position(Kind kind, long value) {

    public static final String SYNTAX =
            "earliest, latest, an offset, -N for N before the end, an age such as 15m, or a time such as 2026-01-31T08:00:00Z";

    /** What {@link #parseLocal} accepts. */
    public static final String LOCAL_SYNTAX = SYNTAX + ", or in local time 2026-01-31 or '2026-01-31 08:00'";

    /** The meaning of the value. */
    public enum Kind {
        OFFSET,
        BEFORE_END,
        TIME_MILLIS
    }

    public static final Position EARLIEST = new Position(Kind.OFFSET, 0);
    public static final Position LATEST = new Position(Kind.BEFORE_END, 0);

    /** The start of 2010. Round numbers that stand for "far beyond the end" are below it, or above the current time. */
    private static final long FIRST_TIMESTAMP_MILLIS = 1_262_304_000_000L;

    private static final Duration FUTURE_MAX = Duration.ofDays(366);

    private static final Pattern DATE_AND_TIME =
            Pattern.compile("(?i)(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:[\\d:.]+) ?(Z|UTC|[+-][\\d:]+)?)?");

    /**
     * Parses a position whose time, if any, has an offset from UTC.
     *
     * @param option for the error message
     */
    public static Position parse(String option, String text) {
        return parse(option, text, SYNTAX, time -> OffsetDateTime.parse(time).toInstant());
    }

    /** Like {@link #parse}, for a user whose time zone is known. Also accepts rpk's {@code start} and {@code end}. */
    public static Position parseLocal(String option, String text, ZoneId zone) {
        return switch (text) {
            case "start" -> EARLIEST;
            case "end" -> LATEST;
            default -> parse(option, text, LOCAL_SYNTAX, time -> instant(time, zone));
        };
    }

    private static Instant instant(String text, ZoneId zone) {
        Matcher parts = DATE_AND_TIME.matcher(text.strip());
        if (!parts.matches()) {
            return OffsetDateTime.parse(text).toInstant();
        }
        return LocalDate.parse(parts.group(1))
                .atTime(parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2)))
                .atZone(parts.group(3) == null ? zone : ZoneId.of(parts.group(3).toUpperCase(Locale.ROOT)))
                .toInstant();
    }

    private static Position parse(String option, String text, String syntax, Function<String, Instant> times) {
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
                    : times.apply(text).toEpochMilli();
            return new Position(Kind.TIME_MILLIS, Math.max(0, millis));
        } catch (DateTimeException | ArithmeticException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE, option + " is '" + text + "': write " + syntax + ".", e);
        }
    }

    /** Returns the offset in each partition, limited to the partition's range. Fails if a partition has no leader. */
    public Map<TopicPartition, Long> resolve(AdminSession session, List<Topics.Partition> partitions) {
        return within(session, partitions, Offsets.allRanges(session, partitions));
    }

    /** Like {@link #resolve}, but omits the partitions that have no range or no leader. */
    public Map<TopicPartition, Long> within(
            AdminSession session, List<Topics.Partition> partitions, Map<TopicPartition, Offsets.Range> ranges) {
        OptionalLong time = asTime(ranges.values());
        if (time.isPresent()) {
            return new Position(Kind.TIME_MILLIS, time.getAsLong()).within(session, partitions, ranges);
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

    /** Returns the time that an offset stands for, in milliseconds or seconds, if no partition comes near such an offset. */
    private OptionalLong asTime(Collection<Offsets.Range> ranges) {
        if (kind != Kind.OFFSET || ranges.stream().anyMatch(range -> range.end() > value / 2)) {
            return OptionalLong.empty();
        }
        long last = System.currentTimeMillis() + FUTURE_MAX.toMillis();
        return LongStream.of(value, TimeUnit.SECONDS.toMillis(value))
                .filter(millis -> millis >= FIRST_TIMESTAMP_MILLIS && millis <= last)
                .findFirst();
    }

    /** Whether this is an offset that no partition has reached. */
    public boolean isBeyond(Collection<Offsets.Range> ranges) {
        return kind == Kind.OFFSET
                && asTime(ranges).isEmpty()
                && ranges.stream().allMatch(range -> range.end() < value);
    }

    /** Whether this is an offset other than {@link #EARLIEST} that one of the partitions has deleted. */
    public boolean isDeleted(Collection<Offsets.Range> ranges) {
        return kind == Kind.OFFSET && value > 0 && ranges.stream().anyMatch(range -> range.start() > value);
    }
}
