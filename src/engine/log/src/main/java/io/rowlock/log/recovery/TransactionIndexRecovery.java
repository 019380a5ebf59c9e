package io.rowlock.log.recovery;

import io.rowlock.log.LogOpenContext;
import io.rowlock.log.LogView;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.producer.ProducerStateStore;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Rebuilds the transaction indexes that {@link LogRecovery} does not trust. An entry depends on the producer state, so
 * each such segment is replayed from the producer snapshot before it.
 */
public final class TransactionIndexRecovery {

    private static final System.Logger LOG = System.getLogger(TransactionIndexRecovery.class.getName());

    private final Disk disk;
    private final Path directory;
    private final LogOpenContext context;
    private final ProducerStateStore store;
    private final ProducerStateConfig config;

    public TransactionIndexRecovery(
            Disk disk, Path directory, LogOpenContext context, ProducerStateStore store, ProducerStateConfig config) {
        this.disk = disk;
        this.directory = directory;
        this.context = context;
        this.store = store;
        this.config = config;
    }

    /** Rebuilds and syncs the indexes. Does nothing for a log without transactions. */
    public void run(LogView view, LogRecovery.Recovered recovered) throws IOException {
        ProducerState state = new ProducerState(config);
        long stateOffset = view.segmentBaseOffset(0);
        for (long base : recovered.staleTransactionIndexes()) {
            int i = view.segmentIndexOf(base);
            TransactionIndexEntries entries = store.replayAborted(view, i, state, stateOffset);
            stateOffset = view.segmentEndOffset(i);
            if (changesTrustedEntries(base, entries)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} is missing or wrong. Rebuilding it from the batches.",
                        LogFiles.transactionIndex(directory, base));
                // After a crash during the rewrite, the next start must scan this segment again.
                context.recoveryPoints().lowerTo(base, Long.MAX_VALUE);
            }
            if (i < view.closedSegments().length) {
                view.closedSegments()[i].restoreTransactionIndex(entries);
                view.closedSegments()[i].syncIndexes();
            } else {
                recovered.active().restoreTransactionIndex(entries);
                recovered.active().syncIndexes();
            }
        }
    }

    private boolean changesTrustedEntries(long base, TransactionIndexEntries entries) throws IOException {
        Path path = LogFiles.transactionIndex(directory, base);
        int matching = disk.exists(path) ? entries.commonPrefix(TransactionIndexEntries.decode(disk.readAll(path))) : 0;
        return matching < entries.count() && entries.get(matching).lastOffset() < context.recoveryPoint();
    }
}
