package io.rowlock.broker.share.records;

import io.rowlock.broker.coordinator.store.share.ShareState.RecordState;
import java.util.ArrayList;
import java.util.List;

/** The ranges that cover every offset from the start offset up to the end offset. Later offsets were never delivered. */
final class OffsetRanges {
    /** So many failed records may wait, for a retry or for their dead letters, before they take the room of new ones. */
    static final int WAITING_MAX = 10_000;

    /** Limits the size of the stored state, which each acknowledgement writes again. */
    static final int RANGES_MAX = 10_000;

    private final List<OffsetRange> list = new ArrayList<>();
    private long start;
    private long end;

    OffsetRanges(long startOffset) {
        start = startOffset;
        end = startOffset;
    }

    long start() {
        return start;
    }

    /** The offset after the last range. */
    long end() {
        return end;
    }

    /** In offset order. The caller may change states, but not offsets. */
    List<OffsetRange> all() {
        return list;
    }

    /**
     * How many offsets after the end may be acquired. Complete records take no room, so a record that fails for an hour does not hold up
     * the later ones.
     */
    long room(DeliveryRules rules) {
        long open = 0;
        long waiting = 0;
        for (OffsetRange range : list) {
            if (range.backsOff || range.state == RecordState.ARCHIVING) {
                waiting += range.size();
            } else if (!range.state.isComplete()) {
                open += range.size();
            }
        }
        return list.size() >= RANGES_MAX ? 0 : rules.maxInFlight() - open - Math.max(0, waiting - WAITING_MAX);
    }

    /** How many more records may be acquired at all. More than the limit can be due for a retry at once. */
    long freeLocks(DeliveryRules rules) {
        long free = rules.maxInFlight();
        for (OffsetRange range : list) {
            free -= range.state == RecordState.ACQUIRED ? range.size() : 0;
        }
        return free;
    }

    /** Adds a range at or after the end offset. */
    void append(OffsetRange range) {
        extendTo(range.first - 1);
        list.add(range);
        end = range.last + 1;
    }

    /** Covers the offsets up to {@code last} as never delivered, unless they are covered. */
    void extendTo(long last) {
        if (last >= end) {
            list.add(new OffsetRange(end, last, RecordState.AVAILABLE, 0));
            end = last + 1;
        }
    }

    /** Splits ranges at both offsets, and returns those in between. The list is valid until the next split. */
    List<OffsetRange> isolate(long first, long last) {
        if (first > last) {
            return List.of();
        }
        int from = splitAt(first);
        int to = last >= end ? list.size() : splitAt(last + 1);
        return list.subList(from, to);
    }

    /** Returns the index of the first range at or after {@code offset}. */
    private int splitAt(long offset) {
        int low = 0;
        int high = list.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (list.get(middle).last < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == list.size() || list.get(low).first >= offset) {
            return low;
        }
        list.add(low + 1, list.get(low).splitAt(offset));
        return low + 1;
    }

    /** Archives the available offsets of a range that has nothing to deliver. Returns whether there were any. */
    boolean skip(long first, long last) {
        extendTo(last);
        boolean changed = false;
        for (OffsetRange range : isolate(first, last)) {
            if (range.state == RecordState.AVAILABLE) {
                range.unlock(RecordState.ARCHIVED, 0);
                changed = true;
            }
        }
        advanceStart();
        return changed;
    }

    private void advanceStart() {
        int complete = 0;
        while (complete < list.size() && list.get(complete).state.isComplete()) {
            start = list.get(complete++).last + 1;
        }
        list.subList(0, complete).clear();
    }

    /** Advances the start offset, merges equal neighbours, and drops a last range that was never delivered. */
    void normalize(long written) {
        advanceStart();
        int size = 0;
        for (int i = 0; i < list.size(); i++) {
            OffsetRange range = list.get(i);
            if (size > 0 && list.get(size - 1).canMerge(range, written)) {
                list.get(size - 1).last = range.last;
            } else {
                list.set(size++, range);
            }
        }
        if (size > 0 && list.get(size - 1).state == RecordState.AVAILABLE && list.get(size - 1).deliveryCount == 0) {
            end = list.get(--size).first;
        }
        list.subList(size, list.size()).clear();
    }
}
