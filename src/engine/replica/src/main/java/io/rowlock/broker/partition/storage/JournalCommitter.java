package io.rowlock.broker.partition.storage;

import io.rowlock.log.journal.Journal;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * Decides when the journal commits. A commit covers all appends made since the last one began, and
 * {@link GroupCommitDelay} may hold it back for more. Commits overlap only while they are slow. Thread-safe, never blocks.
 */
public final class JournalCommitter {

    private static final System.Logger LOG = System.getLogger(JournalCommitter.class.getName());

    static final Duration START_RETRY_DELAY = Duration.ofSeconds(1);

    /**
     * The delay treats a faster commit as if it took this long. A commit costs CPU time however fast the disk is, and
     * producers need some time for their next requests.
     */
    private static final long COMMIT_NANOS_MIN = 500_000;

    /** A group of this size is never delayed. Its bytes cost about as much as its sync, and the disk would be idle. */
    static final int LARGE_GROUP_BYTES = 64 << 10;

    /** Commits overlap if even the fastest take this long. A faster disk is limited by its throughput, not by its syncs. */
    static final long SLOW_COMMIT_NANOS = 1_500_000;

    /** A fast commit is forgotten over about this many slower ones. */
    private static final int FASTEST_MEMORY = 32;

    /** After a burst, a checkpoint starts when nothing was committed for this long. */
    static final Duration IDLE_TIME = Duration.ofMillis(500);

    private final Journal journal;
    private final Executor threads;
    private final Clock clock;
    private final Scheduler shortTimers;
    private final LongConsumer commitNanos;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Runnable commitTask = this::commitWhileDue;

    // Guarded by this.
    private final GroupCommitDelay delay = new GroupCommitDelay();
    private boolean requested;
    private int running;
    private long fastestNanos;
    private boolean timerSet;
    private boolean idleTimerSet;
    private long lastCommitNanos;

    /**
     * @param threads runs up to {@link Journal#IN_FLIGHT_MAX} blocking commits, and nothing else
     * @param commitNanos receives the duration of each commit
     */
    public JournalCommitter(
            Journal journal, Executor threads, Clock clock, Scheduler shortTimers, LongConsumer commitNanos) {
        this.journal = journal;
        this.threads = threads;
        this.clock = clock;
        this.shortTimers = shortTimers;
        this.commitNanos = commitNanos;
    }

    /** Runs {@code listener} after each commit, on a thread of the journal. It must not block. */
    public void subscribe(Runnable listener) {
        listeners.add(listener);
    }

    /** Commits the appends so far soon, and then runs the listeners. */
    public void request() {
        boolean start;
        synchronized (this) {
            requested = true;
            start = beginIfDue();
        }
        if (start) {
            startCommit();
        }
    }

    /** Returns whether the caller must commit now. Otherwise a later request or the timer does. */
    private synchronized boolean beginIfDue() {
        if (!requested || (running == 0 ? shouldDelay() : !shouldOverlap())) {
            return false;
        }
        requested = false;
        running++;
        return true;
    }

    private synchronized boolean endAndBeginIfDue() {
        running--;
        return beginIfDue();
    }

    private boolean shouldOverlap() {
        return running < Journal.IN_FLIGHT_MAX
                && fastestNanos >= SLOW_COMMIT_NANOS
                && journal.openBytes() >= LARGE_GROUP_BYTES;
    }

    private boolean shouldDelay() {
        int waiting = journal.openBatches();
        long now = clock.monotonicNanos();
        if (waiting == 0 || !delay.shouldDelay(waiting, now) || journal.openBytes() >= LARGE_GROUP_BYTES) {
            return false;
        }
        if (!timerSet) {
            timerSet = true;
            shortTimers.schedule(Duration.ofNanos(delay.deadlineNanos() - now), this::onTimer);
        }
        return true;
    }

    private void onTimer() {
        boolean start;
        synchronized (this) {
            timerSet = false;
            start = beginIfDue();
        }
        if (start) {
            startCommit();
        }
    }

    /** The pool starts its thread on demand, and throws an OutOfMemoryError if the operating system has none left. */
    private void startCommit() {
        try {
            threads.execute(commitTask);
        } catch (OutOfMemoryError e) {
            shortTimers.schedule(START_RETRY_DELAY, this::startCommit);
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Cannot start a thread of the journal, retrying. Check the limits on processes and memory.",
                    e);
        }
    }

    private synchronized void watchForIdleness() {
        if (!idleTimerSet && journal.isWorthAnIdleCheckpoint()) {
            idleTimerSet = true;
            shortTimers.schedule(IDLE_TIME, this::checkpointIfIdle);
        }
    }

    /** The next burst then finds free files, and need not compete with a checkpoint or with the creation of files. */
    private void checkpointIfIdle() {
        synchronized (this) {
            idleTimerSet = false;
            if (clock.monotonicNanos() - lastCommitNanos < IDLE_TIME.toNanos()) {
                watchForIdleness();
                return;
            }
        }
        journal.checkpointFullFiles();
    }

    private void commitWhileDue() {
        do {
            long begin = clock.monotonicNanos();
            int batches = journal.commit();
            if (batches > 0) {
                long end = clock.monotonicNanos();
                commitNanos.accept(end - begin);
                synchronized (this) {
                    fastestNanos = Math.min(end - begin, fastestNanos + (end - begin) / FASTEST_MEMORY);
                    lastCommitNanos = end;
                    watchForIdleness();
                    delay.onSynced(batches, journal.openBatches(), Math.max(COMMIT_NANOS_MIN, end - begin), end);
                }
            }
            listeners.forEach(Runnable::run);
        } while (endAndBeginIfDue());
    }
}
