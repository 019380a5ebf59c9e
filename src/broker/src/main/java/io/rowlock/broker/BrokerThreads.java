package io.rowlock.broker;

import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Where the broker's work runs, beside the event loops.
 *
 * @param owners of partitions, at least one
 * @param shortTimers counts waits of a few milliseconds, best on the thread that asks
 * @param syncs runs syncs of files, which block
 * @param disk opens, closes, recovers and removes logs
 * @param readers reads what is no longer in memory
 * @param validators looks into produced batches, and compresses them anew: CPU work, in as many threads as may be spent on that
 * @param diskMonitor looks at how much of the disk is free: nothing else holds it up
 * @param cleaners compacts logs: as many threads as {@code log.cleaner.threads} says, which may change
 */
public record BrokerThreads(
        List<OwnerExecutor> owners,
        Scheduler shortTimers,
        Executor syncs,
        Executor disk,
        Executor readers,
        Executor validators,
        Executor diskMonitor,
        Executor cleaners) {

    public BrokerThreads {
        owners = List.copyOf(owners);
    }

    BrokerThreads withReaders(Executor others) {
        return new BrokerThreads(owners, shortTimers, syncs, disk, others, validators, diskMonitor, cleaners);
    }
}
