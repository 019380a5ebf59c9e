package io.rowlock.log;

import io.rowlock.log.damage.DamagedRange;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.log.damage.VerifiedBatches;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.producer.ProducerStateStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What the scrub and the repair need from a log. Thread-safe. Its methods block on the disk.
 *
 * <p>Without a producer snapshot, a repair verifies the earlier segments that it replays. A changed producer id would
 * otherwise enter the new transaction index.
 */
public record LogRepair(LogEnvironment environment, Path directory, LogDamage damage, ProducerStateStore snapshots) {
    /** A replay needs only the producers with an open transaction, which are never evicted. */
    private static final ProducerStateConfig FEW_PRODUCERS = new ProducerStateConfig(Long.MAX_VALUE, 1_000);

    /** An empty state for rebuilding a transaction index. */
    public ProducerState newProducerState() {
        return new ProducerState(FEW_PRODUCERS);
    }

    /** The producer state at the start of a segment. Fails if it depends on damaged batches, and reports them. */
    public ProducerState producersBefore(LogView view, int segment) throws IOException {
        for (int i = segment; i > 0 && !snapshots.hasValidSnapshot(view.segmentBaseOffset(i)); i--) {
            requireIntact(view, i - 1);
        }
        ProducerState state = newProducerState();
        snapshots.advanceTo(view, view.segmentBaseOffset(segment), state, view.segmentBaseOffset(0));
        return state;
    }

    private void requireIntact(LogView view, int segment) throws IOException {
        try (Closeable retained = view.retainSegment(segment)) {
            VerifiedBatches batches = new VerifiedBatches(view, segment);
            if (batches.reaches(view.segmentSizeInBytes(segment), Long.MAX_VALUE)) {
                // This step checks that the file has not lost its last batches.
                batches.next();
            }
            DamagedRange range = batches.skipDamage();
            if (range != null) {
                damage.report(view, segment, new LogDamage.Finding(range.toString(), true));
                throw new IOException("it waits for the repair of segment " + view.segmentBaseOffset(segment));
            }
        }
    }
}
