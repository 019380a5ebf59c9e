package io.rowlock.broker.outbox.sink;

import io.rowlock.broker.outbox.source.Sink;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The time up to which a sink has stored all records of its topic. It also advances if the sink never reaches the end, because it notes
 * each partition's end at one moment, and waits until the sink has passed that offset. Not thread-safe.
 */
final class ReadProgress {
    private record End(long offset, long nanos) {}

    private final Map<Integer, End> awaited = new HashMap<>();
    private final Map<Integer, Long> passedNanos = new HashMap<>();

    /** @param nanos a time before the read. A truncation can lower the end */
    void onRead(int partition, long endOffset, long nanos) {
        awaited.merge(partition, new End(endOffset, nanos), (old, read) -> read.offset() <= old.offset() ? read : old);
    }

    /** Returns the time, unless the sink has not yet passed an end in each of the partitions. */
    OptionalLong onStored(Map<Integer, Sink.Position> positions, int partitions) {
        positions.forEach((partition, position) -> {
            End end = awaited.get(partition);
            if (end != null && position.nextOffset() >= end.offset()) {
                passedNanos.put(partition, end.nanos());
                awaited.remove(partition);
            }
        });
        passedNanos.keySet().removeIf(partition -> partition >= partitions);
        return passedNanos.size() < partitions
                ? OptionalLong.empty()
                : passedNanos.values().stream().mapToLong(Long::longValue).reduce((a, b) -> a - b < 0 ? a : b);
    }
}
