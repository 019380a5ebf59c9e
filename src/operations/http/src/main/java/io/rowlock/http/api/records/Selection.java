package io.rowlock.http.api.records;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Position;
import io.rowlock.admin.Topics;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Parameters;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The partitions and start offsets that a request's parameters select. */
final class Selection {

    /** A cursor for more partitions may not fit into a request. */
    private static final int PARTITIONS_MAX = 2000;

    private static final int CURSOR_LENGTH_MAX = 32 << 10;

    private static final Parameter<String> PARTITIONS = Parameter.text(
            "partitions",
            CURSOR_LENGTH_MAX,
            "Numbers and ranges, such as `0,4-7`. Default is all. A request can read 2,000 partitions.");
    static final Parameter<Position> FROM = Parameter.of("from", Position.class, "The start in each partition.");
    private static final Parameter<String> CURSOR = Parameter.text(
            "cursor",
            CURSOR_LENGTH_MAX,
            "The cursor of an earlier response. It overrides `from` for the partitions that it covers.");
    static final Parameter<Position> UNTIL = Parameter.of(
            "until", Position.class, "The end in each partition, which is not included. Default is `latest`.");
    static final Parameter<String> ISOLATION = Parameter.choice(
                    "isolation",
                    "`read_committed` hides open and aborted transactions.",
                    "read_committed",
                    "read_uncommitted")
            .withDefault("read_committed");

    /** The query parameters that this class reads. */
    static final List<Parameter<?>> PARAMETERS = List.of(PARTITIONS, FROM, CURSOR, ISOLATION);

    /** A partition's readable offsets, and the request's start in it. */
    record Start(Offsets.Range range, long offset) {}

    private final AdminSession session;
    private final RecordScanner scan;
    private final @Nullable List<Integer> indexes;
    private final Position from;
    private final @Nullable Position until;
    private final Cursor cursor;
    private final Set<Integer> located = new HashSet<>();

    /** @param defaultStart applies without the parameter {@code from} */
    Selection(Call call, Position defaultStart) {
        Parameters parameters = call.parameters();
        String text = call.lastEventId() != null ? call.lastEventId() : parameters.find(CURSOR);
        Cursor given = text == null ? null : Cursor.parse(text);
        session = call.bestEffort();
        indexes = indexes(parameters);
        from = Objects.requireNonNullElse(parameters.find(FROM), defaultStart);
        until = parameters.find(UNTIL);
        scan = call.scanner(call.name("topic"), isCommitted(parameters));
        List<Topics.Partition> all = scan.partitions();
        if (Topics.select(call.name("topic"), all, indexes).size() > PARTITIONS_MAX) {
            throw parameters.invalid("partitions", "must select at most " + PARTITIONS_MAX + " of " + all.size());
        }
        cursor = given == null ? new Cursor(Cursor.hash(all), all.size(), new TreeMap<>()) : given.check(all);
    }

    static boolean isCommitted(Parameters parameters) {
        return parameters.get(ISOLATION).equals("read_committed");
    }

    private static @Nullable List<Integer> indexes(Parameters parameters) {
        String text = parameters.find(PARTITIONS);
        if (text == null) {
            return null;
        }
        Set<Integer> indexes = new TreeSet<>();
        for (String part : text.split(",", -1)) {
            String[] bounds = part.split("-", -1);
            if (!part.matches("[0-9]{1,9}(-[0-9]{1,9})?")
                    || Integer.parseInt(bounds[0]) > Integer.parseInt(bounds[bounds.length - 1])) {
                throw parameters.unexpected("partitions", text, "numbers and ranges such as 0,4-7");
            }
            IntStream.rangeClosed(Integer.parseInt(bounds[0]), Integer.parseInt(bounds[bounds.length - 1]))
                    .limit(PARTITIONS_MAX + 1)
                    .forEach(indexes::add);
            if (indexes.size() > PARTITIONS_MAX) {
                throw parameters.invalid("partitions", "must select at most " + PARTITIONS_MAX);
            }
        }
        return List.copyOf(indexes);
    }

    RecordScanner scan() {
        return scan;
    }

    /** Returns the selected partitions whose start is not known yet. */
    Set<Integer> unlocated() {
        Stream<Integer> selected = indexes != null
                ? indexes.stream()
                : IntStream.range(0, Math.min(PARTITIONS_MAX, scan.partitions().size()))
                        .boxed();
        return selected.filter(index -> !located.contains(index)).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Finds the starts, and waits briefly for a leader change. */
    Map<Integer, Start> locate() {
        Map<Integer, Offsets.Range> ranges = scan.awaitRanges(unlocated());
        return locate(until == null ? ranges : endAt(until, ranges));
    }

    /** Omits the partitions in which the end cannot be found. */
    private Map<Integer, Offsets.Range> endAt(Position end, Map<Integer, Offsets.Range> ranges) {
        Map<TopicPartition, Offsets.Range> whole = new LinkedHashMap<>();
        ranges.forEach((index, range) -> whole.put(scan.partitions().get(index).id(), range));
        Map<Integer, Offsets.Range> limited = new TreeMap<>();
        end.within(session, scan.partitions(), whole)
                .forEach((id, offset) -> limited.put(
                        id.partition(),
                        new Offsets.Range(Objects.requireNonNull(whole.get(id)).start(), offset)));
        return limited;
    }

    /** Finds the starts in those partitions that have a range. A cursor's offset may be outside of the range. */
    Map<Integer, Start> locate(Map<Integer, Offsets.Range> ranges) {
        Map<Integer, Start> starts = new TreeMap<>();
        Map<TopicPartition, Offsets.Range> open = new LinkedHashMap<>();
        ranges.forEach((index, range) -> {
            Long offset = cursor.offsets().get(index);
            if (offset != null || index >= cursor.partitionCount()) {
                starts.put(index, new Start(range, Objects.requireNonNullElse(offset, range.start())));
            } else {
                open.put(scan.partitions().get(index).id(), range);
            }
        });
        from.within(session, scan.partitions(), open)
                .forEach((id, offset) ->
                        starts.put(id.partition(), new Start(Objects.requireNonNull(open.get(id)), offset)));
        located.addAll(starts.keySet());
        return starts;
    }

    /** Returns a cursor at these offsets. Other partitions keep their offset from the request's cursor. */
    String cursorAt(Map<Integer, Long> offsets) {
        SortedMap<Integer, Long> all = new TreeMap<>(cursor.offsets());
        all.putAll(offsets);
        return new Cursor(cursor.topicHash(), cursor.partitionCount(), all).text();
    }
}
