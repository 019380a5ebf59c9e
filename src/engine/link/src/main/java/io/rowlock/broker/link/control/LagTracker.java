package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.link.spi.LinkReportStore.SourceEnd;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Remembers the source's ends for one link, and when each copy last reached them. Times are by the wall clock. Thread-safe. */
final class LagTracker {

    /** A copy that has reached an end of this age counts as caught up now. */
    private static final long FRESH_MILLIS = 15_000;

    private static final class Lag {
        long end;
        long readAt;
        long unchangedSince;
        long caughtUpAt;

        /** The oldest end that the copy has not reached, or -1. A busy copy never has the newest one. */
        long pendingEnd = -1;

        long pendingAt;
    }

    private final Map<PartitionId, Lag> lags = new HashMap<>();

    /** Adds what an earlier coordinator knew. */
    synchronized void restore(Map<PartitionId, SourceEnd> stored) {
        stored.forEach((id, end) -> {
            if (end.offset() >= 0 && !lags.containsKey(id)) {
                Lag lag = new Lag();
                lag.end = -1;
                lag.caughtUpAt = end.caughtUpAtMillis();
                lags.put(id, lag);
                add(id, end.offset(), end.readAtMillis());
                lag.unchangedSince = Long.MAX_VALUE;
            }
        });
    }

    synchronized void add(SourceEnds reading) {
        reading.ends().forEach((id, end) -> add(id, end.offset(), reading.readAtMillis()));
    }

    private void add(PartitionId id, long end, long readAt) {
        Lag lag = lags.computeIfAbsent(id, any -> {
            Lag first = new Lag();
            first.end = -1;
            first.caughtUpAt = readAt;
            return first;
        });
        if (readAt < lag.readAt) {
            return;
        }
        lag.unchangedSince = end == lag.end ? Math.min(lag.unchangedSince, readAt) : readAt;
        lag.end = end;
        lag.readAt = readAt;
        if (lag.pendingEnd < 0) {
            lag.pendingEnd = end;
            lag.pendingAt = readAt;
        }
    }

    /** The source's last known end, or 0. */
    synchronized long sourceEnd(PartitionId id) {
        Lag lag = lags.get(id);
        return lag == null ? 0 : lag.end;
    }

    /** How long the source's end was seen to stay the same. */
    synchronized long quietMillis(PartitionId id) {
        Lag lag = lags.get(id);
        return lag == null ? 0 : Math.max(0, lag.readAt - lag.unchangedSince);
    }

    /**
     * Notes how far the copy is, and returns what is known about the source. Null if its end was never read.
     *
     * @param copiedEnd -1 if unknown
     */
    synchronized @Nullable SourceEnd onCopied(PartitionId id, long copiedEnd, long nowMillis) {
        Lag lag = lags.get(id);
        if (lag == null) {
            return null;
        }
        if (copiedEnd >= lag.end) {
            lag.caughtUpAt = lag.readAt;
            lag.pendingEnd = -1;
        } else if (lag.pendingEnd >= 0 && copiedEnd >= lag.pendingEnd) {
            lag.caughtUpAt = lag.pendingAt;
            lag.pendingEnd = lag.end;
            lag.pendingAt = lag.readAt;
        }
        boolean current = copiedEnd >= lag.end && nowMillis - lag.readAt < FRESH_MILLIS;
        return new SourceEnd(lag.end, lag.readAt, current ? nowMillis : lag.caughtUpAt);
    }

    synchronized void retain(Set<UUID> topicIds) {
        lags.keySet().removeIf(id -> !topicIds.contains(id.topicId()));
    }
}
