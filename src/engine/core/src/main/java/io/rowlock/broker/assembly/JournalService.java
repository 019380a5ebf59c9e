package io.rowlock.broker.assembly;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.metrics.ReplicaMetrics;
import io.rowlock.broker.partition.storage.JournalCommitter;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.FileHandleCache;
import io.rowlock.log.file.JournalBypass;
import io.rowlock.log.file.WriteBackPacer;
import io.rowlock.log.journal.Journal;
import io.rowlock.log.journal.JournalStats;

/** Connects the data directory's journal to the broker's threads and its metrics. */
final class JournalService {

    private final Journal journal;
    private final JournalCommitter committer;

    JournalService(
            CoreConfig config,
            BrokerPorts ports,
            BrokerThreads threads,
            LogDirectory directory,
            ReplicaMetrics metrics) {
        this.journal = directory.configureJournal(config.journal(), config.diskReserveBytes(), threads.journalUpkeep());
        FileHandleCache files = directory.environment().fileHandles();
        JournalBypass bypass = new JournalBypass(files, journal::bypass, ports.clock(), ports.scheduler());
        WriteBackPacer writeBack = new WriteBackPacer(
                files,
                config.journal().writeBackBytes(),
                threads.journalUpkeep(),
                bypass::onOverload,
                bypass::isDiskTheLimit,
                ports.clock(),
                ports.scheduler());
        this.committer =
                new JournalCommitter(journal, threads.journal(), ports.clock(), threads.shortTimers(), nanos -> {
                    metrics.recordSync(nanos);
                    writeBack.onCommit(nanos);
                });
    }

    JournalCommitter committer() {
        return committer;
    }

    void read(MetricSink sink) {
        JournalStats stats = journal.stats();
        sink.value(BrokerMetrics.JOURNAL_SIZE, stats.allocatedBytes(), "allocated");
        sink.value(BrokerMetrics.JOURNAL_SIZE, stats.usedBytes(), "used");
        sink.value(BrokerMetrics.JOURNAL_APPENDS, stats.appendedBytes(), "journaled");
        sink.value(BrokerMetrics.JOURNAL_APPENDS, stats.overflowBytes(), "overflow");
        sink.value(BrokerMetrics.JOURNAL_CHECKPOINTS, stats.checkpoints());
    }
}
