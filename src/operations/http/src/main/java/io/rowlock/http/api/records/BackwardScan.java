package io.rowlock.http.api.records;

import io.rowlock.admin.Deadline;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.client.IncomingRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the records before each partition's start, newest first across all partitions. It holds one page at a time. */
final class BackwardScan implements SearchScan {

    private static final int PAGE_RECORDS = 5000;
    private static final Duration PAGE_TIME_MAX = Duration.ofSeconds(5);

    private final RecordScanner scan;

    /** The start of the next page in each partition. */
    private final Map<Integer, Selection.Start> next;

    private final Deque<IncomingRecord> unvisited = new ArrayDeque<>();
    private final Set<Integer> unavailable = new TreeSet<>();

    BackwardScan(RecordScanner scan, Map<Integer, Selection.Start> starts) {
        this.scan = scan;
        this.next = new TreeMap<>(starts);
    }

    @Override
    public boolean poll(RecordScanner.Visitor visitor) {
        if (unvisited.isEmpty()) {
            readPage();
        }
        while (!unvisited.isEmpty() && visitor.accept(unvisited.getFirst())) {
            unvisited.removeFirst();
        }
        return true;
    }

    private void readPage() {
        MergedPage page = new MergedPage(PAGE_RECORDS, true);
        BackwardReader reader = new BackwardReader(scan, page, PAGE_RECORDS);
        reader.read(unfinished(), PAGE_RECORDS, Deadline.after(PAGE_TIME_MAX));
        Map<Integer, Long> positions = new HashMap<>(reader.positions());
        positions.putAll(page.resumeAt());
        next.replaceAll((partition, start) ->
                new Selection.Start(start.range(), positions.getOrDefault(partition, start.offset())));
        unavailable.addAll(reader.unavailable());
        unvisited.addAll(page.records());
    }

    private Map<Integer, Selection.Start> unfinished() {
        Map<Integer, Selection.Start> unfinished = new TreeMap<>(next);
        unfinished.keySet().removeAll(unavailable);
        unfinished.values().removeIf(start -> start.offset() <= start.range().start());
        return unfinished;
    }

    @Override
    public boolean isActive() {
        return !unvisited.isEmpty() || !unfinished().isEmpty();
    }

    @Override
    public Map<Integer, Long> positions() {
        Map<Integer, Long> positions = new TreeMap<>();
        next.forEach((partition, start) -> positions.put(partition, start.offset()));
        unvisited.forEach(record -> positions.merge(record.partition(), record.offset() + 1, Math::max));
        return positions;
    }

    @Override
    public Set<Integer> unavailable() {
        return unavailable;
    }
}
