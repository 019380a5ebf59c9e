package io.rowlock.sql;

import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The progress of the search for rows behind a backlog, so that it passes each row of the backlog about once. Not thread-safe.
 *
 * <p>A transaction can commit rows below the place that the search has reached, and later rows of their topic must not overtake them. The
 * cursor has a snapshot from before the last step, by which the next step finds such rows.
 */
final class OtherTopicsSearch {
    /** A step passes this many ids for each row that it may return, so that it is short and shrinks with the reads. */
    private static final long IDS_PER_ROW = 200;

    /** The text of a {@code rowlock.outbox_cursor}. */
    String cursor = "";

    /** The cursor's snapshot has no wanted row below this id. */
    long firstId = Long.MIN_VALUE;

    private Set<String> leftOut = Set.of();
    private long endId;

    /**
     * Returns the id at which the next step ends.
     *
     * @param headId an id at the head of the main queue
     */
    long beginStep(Set<String> topics, String latestCursor, long headId, int rowsMax) {
        if (!topics.containsAll(leftOut) || headId > firstId || latestCursor.isEmpty()) {
            cursor = latestCursor;
            firstId = Long.MIN_VALUE;
        }
        leftOut = topics;
        long ids = IDS_PER_ROW * rowsMax;
        endId = Math.min(Math.max(firstId, headId), Long.MAX_VALUE - ids) + ids;
        return endId;
    }

    /** @param cursorBefore one from before the step */
    void endStep(List<OutboxRow> rows, String cursorBefore) {
        Optional<OutboxRow> first =
                rows.stream().filter(row -> row.lane() == null).findFirst();
        // The lanes may have used up the result's memory.
        if (first.isPresent() || OutboxRow.memoryBytes(rows) < OutboxSource.READ_MEMORY_MAX) {
            cursor = cursorBefore;
            firstId = first.map(OutboxRow::id).orElse(endId);
        }
    }
}
