package io.rowlock.http.api.records;

import io.rowlock.admin.Deadline;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.client.IncomingRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the records from each partition's start in one direction, merged by timestamp. It holds one page at a time. */
final class MergedScan {
    private static final int PAGE_RECORDS = 5000;
    private static final Duration PAGE_TIME_MAX = Duration.ofSeconds(5);

    private final RecordScanner scan;
    private final boolean backward;

    /** The start of the next page in each partition. */
    private final Map<Integer, Selection.Start> next;

    private final Deque<IncomingRecord> unvisited = new ArrayDeque<>();
    private final Set<Integer> unavailable = new TreeSet<>();

    MergedScan(RecordScanner scan, Map<Integer, Selection.Start> starts, boolean backward) {
        this.scan = scan;
        this.next = new TreeMap<>(starts);
        this.backward = backward;
    }

    /** Passes the next records to the visitor, until it rejects one. */
    void poll(RecordScanner.Visitor visitor) {
        if (unvisited.isEmpty()) {
            unvisited.addAll(readPage(PAGE_RECORDS, PAGE_RECORDS));
        }
        while (!unvisited.isEmpty() && visitor.accept(unvisited.getFirst())) {
            unvisited.removeFirst();
        }
    }

    /** @param firstWindowMax see {@link BackwardReader#read} */
    List<IncomingRecord> readPage(int limit, int firstWindowMax) {
        MergedPage page = new MergedPage(limit, backward);
        Deadline deadline = Deadline.after(PAGE_TIME_MAX);
        Map<Integer, Long> positions = new HashMap<>();
        if (backward) {
            BackwardReader reader = new BackwardReader(scan, page, limit);
            reader.read(unfinished(), firstWindowMax, deadline);
            positions.putAll(reader.positions());
            unavailable.addAll(reader.unavailable());
        } else {
            positions.putAll(readForward(page, deadline));
        }
        positions.putAll(page.resumeAt());
        next.replaceAll((partition, start) ->
                new Selection.Start(start.range(), positions.getOrDefault(partition, start.offset())));
        return page.records();
    }

    private Map<Integer, Long> readForward(MergedPage page, Deadline deadline) {
        Map<Integer, Selection.Start> starts = unfinished();
        starts.forEach((partition, start) ->
                scan.read(partition, start.offset(), start.range().end()));
        while (scan.isActive() && !deadline.hasPassed()) {
            scan.pollOrPause(page::offer);
            page.resumeAt().keySet().forEach(scan::stop);
        }
        unavailable.addAll(scan.isActive() ? scan.failing() : scan.unfinished());
        scan.unfinished().forEach(scan::stop);
        return starts.keySet().stream().collect(Collectors.toMap(partition -> partition, scan::position));
    }

    private Map<Integer, Selection.Start> unfinished() {
        Map<Integer, Selection.Start> unfinished = new TreeMap<>(next);
        unfinished.keySet().removeAll(unavailable);
        unfinished
                .values()
                .removeIf(start -> backward
                        ? start.offset() <= start.range().start()
                        : start.offset() >= start.range().end());
        return unfinished;
    }

    /** Whether records are left, and can be read. */
    boolean isActive() {
        return !unvisited.isEmpty() || !unfinished().isEmpty();
    }

    /** Returns the offset at which each partition continues. */
    Map<Integer, Long> positions() {
        Map<Integer, Long> positions = new TreeMap<>();
        next.forEach((partition, start) -> positions.put(partition, start.offset()));
        unvisited.forEach(record -> positions.merge(
                record.partition(), record.offset() + (backward ? 1 : 0), backward ? Math::max : Math::min));
        return positions;
    }

    /** Returns the partitions that were not read to their end, because no leader responded. */
    Set<Integer> unavailable() {
        return unavailable;
    }
}
