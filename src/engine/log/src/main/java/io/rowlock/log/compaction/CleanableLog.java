package io.rowlock.log.compaction;

import io.rowlock.log.LogView;
import io.rowlock.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Computes the {@link CleanableRange} of a log. Stateless. May block on the disk if a compaction lag is configured. */
public final class CleanableLog {

    private CleanableLog() {}

    /**
     * Returns the part of the log that can be compacted.
     *
     * @param cleanedUntil where the last compaction ended; 0 if there was none
     * @param stableUntil the last stable offset
     * @param nowMillis by the wall clock
     */
    public static CleanableRange range(
            LogView view, long cleanedUntil, long stableUntil, long nowMillis, CompactionConfig config)
            throws IOException {
        List<SegmentSummary> segments = new ArrayList<>();
        for (int i = 0; i < view.closedSegments().length; i++) {
            Segment segment = view.closedSegments()[i];
            boolean dirty = view.segmentEndOffset(i) > cleanedUntil;
            segments.add(new SegmentSummary(
                    segment.baseOffset(),
                    view.segmentEndOffset(i),
                    segment.size(),
                    dirty && config.maxLagMillis() != Long.MAX_VALUE ? view.firstAgeStartMillis(i) : -1,
                    dirty && config.minLagMillis() > 0 ? view.ageStartMillis(i) : -1));
        }
        return CleanableRange.of(segments, view.logStartOffset(), cleanedUntil, stableUntil, nowMillis, config);
    }
}
