package io.rowlock.broker.assembly;

import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The broker's executors, other than the event loops.
 *
 * @param owners the owner threads of partitions, at least 1
 * @param shortTimers schedules delays of a few milliseconds, preferably on the calling thread
 * @param syncs runs blocking file syncs
 * @param journal commits the journal; dedicated, so that no file sync delays a commit
 * @param journalUpkeep creates the journal's files, runs its checkpoints and writes segments back
 * @param disk opens, closes, recovers and removes logs
 * @param readers reads data that is no longer in the page cache
 * @param validators decompresses, validates and recompresses produced batches; sized for CPU-bound work
 * @param diskMonitor checks the free disk space; dedicated, so that no other task delays the check
 * @param cleaners compacts logs; its size follows the dynamic setting {@code log.cleaner.threads}
 * @param logins derives keys and verifies tokens; small, so that a flood of logins leaves CPU time for authenticated clients
 * @param jwksFetches waits for the identity provider
 */
public record BrokerThreads(
        List<OwnerExecutor> owners,
        Scheduler shortTimers,
        Executor syncs,
        Executor journal,
        Executor journalUpkeep,
        Executor disk,
        Executor readers,
        Executor validators,
        Executor diskMonitor,
        Executor cleaners,
        Executor logins,
        Executor jwksFetches) {

    public BrokerThreads {
        owners = List.copyOf(owners);
    }
}
