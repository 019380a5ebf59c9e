package io.rowlock.broker.outbox.source;

import io.rowlock.broker.cluster.image.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The queries about an outbox's parked rows, and about the rows that wait for them. They follow the rules of {@link OutboxSource}. */
public interface ParkedStore {
    /** The parked rows that the relay tells apart. */
    int LISTED_MAX = 10_000;

    /** A parked row with its content. */
    record Loaded(ParkedRow parked, OutboxRow row) {}

    /** A row in a lane. */
    record Waiting(long id, int size) {}

    /** From this call until the next claim, the rows that the relay parks count as ordered. It does not block. */
    void keepOrder();

    /**
     * Lists up to {@link #LISTED_MAX} rows, first those that may hold others back. If more of those exist, each of their topics has one
     * entry with the reason {@link ParkedRow#UNLISTED}.
     */
    CompletionStage<List<ParkedRow>> list();

    /** The next rows in id order that the relay retries or has not checked yet. The result ends with the row that reaches a limit. */
    CompletionStage<List<Loaded>> loadAfter(long id, int rowsMax, int bytesMax);

    /** The moves that give ordered rows their place back, after an older {@code retry_parked} has put them at the end of the outbox. */
    CompletionStage<List<OutboxChanges.Moved>> misplaced();

    /** Up to {@code rowsMax} rows of each lane in id order, from the lane's given id on. An empty lane is absent. */
    CompletionStage<Map<PartitionId, List<Waiting>>> firstRows(Map<PartitionId, Long> lanes, int rowsMax);
}
