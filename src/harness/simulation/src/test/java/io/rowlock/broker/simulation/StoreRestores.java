package io.rowlock.broker.simulation;

import io.rowlock.broker.coordinator.store.transaction.RestoredTransaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Records the restores of the store in one simulation, so that checks accept only the documented losses. */
public final class StoreRestores {

    private record Restore(long backupMillis, long restoreMillis) {}

    private final List<Restore> restores = new ArrayList<>();
    /** The rows with the time of their first listing. */
    private final Map<RestoredTransaction, Long> listed = new HashMap<>();

    private final LongSupplier nowMillis;
    private long highestFloor;

    StoreRestores(LongSupplier nowMillis) {
        this.nowMillis = nowMillis;
    }

    /** A restore lowers the store's floor until a node starts the next timeline. The producers below it stay retired. */
    long retiredBelow(long currentFloor) {
        highestFloor = Math.max(highestFloor, currentFloor);
        return highestFloor;
    }

    public void add(long backupMillis, long restoreMillis) {
        restores.add(new Restore(backupMillis, restoreMillis));
    }

    /** Whether a restore may have lost a write that the store committed between these times. */
    public boolean mayHaveLost(long fromMillis, long untilMillis) {
        return restores.stream()
                .anyMatch(each -> untilMillis >= each.backupMillis() && fromMillis <= each.restoreMillis());
    }

    /** Records rows of {@code v_restored_transactions}. */
    public void list(List<RestoredTransaction> rows) {
        rows.forEach(row -> listed.putIfAbsent(row, nowMillis.getAsLong()));
    }

    /** Whether a leader has listed the transaction that begins at this offset as waiting for other partitions. */
    boolean isListedAsWaiting(int partition, long firstOffset) {
        return listed.keySet().stream()
                .anyMatch(row -> row.outcome() == RestoredTransaction.Outcome.WAITING
                        && row.partition().index() == partition
                        && row.firstOffset() == firstOffset);
    }

    /** Whether a leader has listed the producer's transaction that holds the offset as aborted. */
    boolean isListedAsAborted(long producerId, int partition, long offset, long beganMillis) {
        return listed.keySet().stream()
                .anyMatch(row -> row.outcome() == RestoredTransaction.Outcome.ABORTED
                        && row.producerId() == producerId
                        && row.partition().index() == partition
                        && row.firstOffset() <= offset
                        && beganMillis <= listed.getOrDefault(row, -1L));
    }
}
