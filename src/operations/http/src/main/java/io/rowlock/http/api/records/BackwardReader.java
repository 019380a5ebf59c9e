package io.rowlock.http.api.records;

import io.rowlock.admin.Deadline;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.client.IncomingRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Fills one page, newest record first. Kafka reads only forward, so it reads windows that grow towards each partition's start. */
final class BackwardReader {

    /** These many partitions are read at a time, and each may buffer {@link #WINDOW_BYTES_MAX}. */
    private static final int WINDOWS_MAX = 8;

    private static final long WINDOW_BYTES_MAX = 1 << 20;
    private static final int WINDOW_GROWTH = 4;

    private final RecordScanner scan;
    private final MergedPage page;
    private final int limit;
    private final Map<Integer, Long> positions = new TreeMap<>();
    private final Set<Integer> unavailable = new TreeSet<>();

    /** @param limit the page's limit */
    BackwardReader(RecordScanner scan, MergedPage page, int limit) {
        this.scan = scan;
        this.page = page;
        this.limit = limit;
    }

    /** Returns the lowest offset of each partition that was offered to the page. */
    Map<Integer, Long> positions() {
        return positions;
    }

    /** Returns the partitions whose leader did not respond. */
    Set<Integer> unavailable() {
        return unavailable;
    }

    /** @param firstWindowMax the most offsets to read of each partition at first */
    void read(Map<Integer, Selection.Start> starts, int firstWindowMax, Deadline deadline) {
        long size = Math.min(firstWindowMax, limit / Math.max(1, starts.size()) + 2);
        Deque<Window> waiting = new ArrayDeque<>();
        starts.forEach((partition, start) -> {
            long end = Math.min(start.offset(), start.range().end());
            positions.put(partition, end);
            waiting.add(new Window(partition, start.range().start(), end, size));
        });
        while (true) {
            waiting.removeIf(window -> window.end <= window.logStart || page.isFull(window.partition));
            if (waiting.isEmpty() || deadline.hasPassed()) {
                return;
            }
            Map<Integer, Window> windows = new TreeMap<>();
            while (windows.size() < WINDOWS_MAX && !waiting.isEmpty()) {
                Window window = waiting.remove();
                windows.put(window.partition, window);
                scan.read(window.partition, window.from, window.end);
            }
            while (scan.isActive() && !deadline.hasPassed()) {
                scan.pollOrPause(record ->
                        Objects.requireNonNull(windows.get(record.partition())).add(record));
            }
            boolean stalled = !scan.isActive();
            Set<Integer> unfinished = scan.unfinished();
            unfinished.forEach(scan::stop);
            for (Window window : windows.values()) {
                if (!unfinished.contains(window.partition)) {
                    waiting.add(window.offerAndMoveBack());
                } else if (stalled) {
                    unavailable.add(window.partition);
                } else {
                    waiting.add(window);
                }
            }
        }
    }

    /** The newest records in a range of offsets. */
    private final class Window {

        private final int partition;
        private final long logStart;
        private final long from;
        private final long end;
        private final Deque<IncomingRecord> records = new ArrayDeque<>();
        private long bytes;
        private boolean overflowed;

        Window(int partition, long logStart, long end, long size) {
            this.partition = partition;
            this.logStart = logStart;
            this.from = Math.max(logStart, end - size);
            this.end = end;
        }

        boolean add(IncomingRecord record) {
            records.add(record);
            bytes += RecordJson.size(record);
            while (records.size() > limit + 1 || (bytes > WINDOW_BYTES_MAX && records.size() > 1)) {
                bytes -= RecordJson.size(records.remove());
                overflowed = true;
            }
            return true;
        }

        /** Returns the window before this one. */
        Window offerAndMoveBack() {
            records.descendingIterator().forEachRemaining(page::offer);
            long nextEnd = overflowed ? records.getFirst().offset() : from;
            positions.put(partition, nextEnd);
            return new Window(partition, logStart, nextEnd, overflowed ? end - nextEnd : (end - from) * WINDOW_GROWTH);
        }
    }
}
