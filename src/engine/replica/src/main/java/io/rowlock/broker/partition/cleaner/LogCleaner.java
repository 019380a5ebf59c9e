package io.rowlock.broker.partition.cleaner;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLogManager;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.broker.partition.storage.SegmentFileDeleter;
import io.rowlock.log.CompactionAbortedException;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogView;
import io.rowlock.log.compaction.CleanableLog;
import io.rowlock.log.compaction.CleanableRange;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.CompactionStats;
import io.rowlock.log.compaction.KeyHash;
import io.rowlock.log.compaction.LogCompaction;
import io.rowlock.log.compaction.OffsetMap;
import io.rowlock.log.damage.DamagedRecordsException;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.segment.SegmentDeletion;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compacts this node's logs. Picks the log with the highest dirty ratio among those that are due and not backing off.
 * Thread-safe.
 */
public final class LogCleaner implements CompactionJob.Cleaner {

    private static final System.Logger LOG = System.getLogger(LogCleaner.class.getName());

    private final ReplicaManager partitions;
    private final PartitionLogManager logs;
    private final SegmentFileDeleter files;
    private final Supplier<CleanerSettings> settings;
    private final Clock clock;
    private final Scheduler scheduler;
    private final RandomSource random;
    private final Executor threads;
    private final CleanerThrottle throttle;

    /** The partitions that are being compacted. */
    private final Set<PartitionKey> busy = ConcurrentHashMap.newKeySet();

    /** The busy partitions whose compaction has advanced the cleaner checkpoint. */
    private final Set<PartitionKey> advanced = ConcurrentHashMap.newKeySet();

    /** The offsets up to which logs are compacted whatever their dirty ratio. */
    private final Map<PartitionKey, Long> required = new ConcurrentHashMap<>();

    private final CleanerBackoff failureBackoff;
    /** The number of workers. Each runs one compaction at a time, and sleeps when no log is due. */
    private final AtomicInteger workers = new AtomicInteger();

    /** One token per sleeping worker. */
    private final Set<Object> pauses = ConcurrentHashMap.newKeySet();

    private final LongAdder done = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAdder bytesRead = new LongAdder();

    private volatile boolean started;
    private volatile boolean stopped;

    private record Candidate(Partition partition, CleanableRange range) {}

    /**
     * @param files deletes the replaced segments after a delay
     * @param settings supplies the current settings
     * @param appendedBytes supplies the bytes that the node has appended so far
     * @param threads provides as many threads as the settings require
     */
    public LogCleaner(
            ReplicaManager partitions,
            PartitionLogManager logs,
            SegmentFileDeleter files,
            Supplier<CleanerSettings> settings,
            LongSupplier appendedBytes,
            Clock clock,
            Scheduler scheduler,
            RandomSource random,
            Executor threads) {
        this.partitions = partitions;
        this.logs = logs;
        this.files = files;
        this.settings = settings;
        this.clock = clock;
        this.scheduler = scheduler;
        this.random = random;
        this.threads = threads;
        this.failureBackoff = new CleanerBackoff(clock, () -> settings.get().backoff());
        this.throttle = new CleanerThrottle(clock, () -> settings.get().bytesPerSecondMax(), appendedBytes);
    }

    public void start() {
        started = true;
        addWorkers();
    }

    /** Applies changed settings, if the cleaner was started. Running compactions keep their old settings. */
    public void settingsChanged() {
        if (!started) {
            return;
        }
        failureBackoff.settingsChanged();
        // Sleeping workers restart their sleep with the new backoff.
        for (Object pause : List.copyOf(pauses)) {
            if (pauses.remove(pause)) {
                scheduleCheck();
            }
        }
        addWorkers();
    }

    private void addWorkers() {
        int now = workers.get();
        while (now < settings.get().threads()) {
            if (workers.compareAndSet(now, now + 1)) {
                scheduleCheck();
            }
            now = workers.get();
        }
    }

    /** Returns true if there are too many workers, in which case the calling worker ends. */
    private boolean retireSurplusWorker() {
        int now = workers.get();
        while (now > settings.get().threads()) {
            if (workers.compareAndSet(now, now - 1)) {
                return true;
            }
            now = workers.get();
        }
        return false;
    }

    /** Starts no further compaction. Running ones end when their partitions close. */
    public void stop() {
        stopped = true;
    }

    private void scheduleCheck() {
        // With a backoff of 0, an idle node would spin.
        Duration backoff = settings.get().backoff();
        Object pause = new Object();
        pauses.add(pause);
        scheduler.schedule(backoff.isZero() ? Duration.ofMillis(1) : backoff, () -> {
            if (pauses.remove(pause) && !stopped) {
                threads.execute(this::next);
            }
        });
    }

    /** Starts the next compaction if a log is due. */
    private void next() {
        if (stopped || retireSurplusWorker()) {
            return;
        }
        Candidate candidate = null;
        try {
            candidate = claimDirtiest();
        } finally {
            // The worker continues after any exception.
            if (candidate == null) {
                scheduleCheck();
            }
        }
        if (candidate != null) {
            new CompactionJob(candidate.partition(), this, threads, scheduler, throttle).start();
        }
    }

    private synchronized @Nullable Candidate claimDirtiest() {
        if (!failureBackoff.isEmpty()) {
            failureBackoff.retain(partitions
                    .all()
                    .filter(each -> each.settings().compaction() != null)
                    .map(Partition::key)
                    .collect(Collectors.toSet()));
        }
        Candidate dirtiest = partitions
                .all()
                .filter(partition -> !busy.contains(partition.key()) && !failureBackoff.isBackingOff(partition.key()))
                .map(this::candidateFor)
                .filter(candidate -> candidate != null)
                .max(Comparator.comparingDouble(candidate -> candidate.range().dirtyRatio()))
                .orElse(null);
        if (dirtiest != null) {
            busy.add(dirtiest.partition().key());
        }
        return dirtiest;
    }

    /** Null if the partition's log is not due for compaction. */
    private @Nullable Candidate candidateFor(Partition partition) {
        CompactionConfig config = partition.settings().compaction();
        PartitionView view = partition.view();
        LogSnapshot log = view.snapshot();
        if (config == null || log == null) {
            return null;
        }
        try {
            CleanableRange range =
                    log.cleanable(logs.cleanedUntil(partition.key()), stableEnd(partition), clock.wallMillis(), config);
            boolean isRequired = range.dirtyBytes() > 0 && range.from() < required.getOrDefault(partition.key(), 0L);
            return isRequired || range.isDue(config) ? new Candidate(partition, range) : null;
        } catch (CompactionAbortedException e) {
            return null;
        } catch (IOException | RuntimeException | Error e) {
            failed(partition, e);
            return null;
        }
    }

    @Override
    public @Nullable LogCompaction prepare(Partition partition, CompactionInput input) throws IOException {
        CompactionConfig config = partition.settings().compaction();
        LogSnapshot log = partition.view().snapshot();
        if (config == null || log == null) {
            return null;
        }
        CleanableRange range = CleanableLog.range(
                input.view(),
                logs.cleanedUntil(partition.key()),
                log.compactableUntil(stableEnd(partition)),
                clock.wallMillis(),
                config);
        CleanerSettings now = settings.get();
        OffsetMap offsets = new OffsetMap(
                now.keyBytesPerThread(), now.keyLoadFactor(), new KeyHash(random.nextLong(), random.nextLong()));
        return logs.compaction(input, range, config.with(partition.hold()), offsets, now.bytesPerBuffer());
    }

    @Override
    public void cleaned(Partition partition, LogCompaction compaction) throws IOException {
        if (compaction.cleanedUntil() > logs.cleanedUntil(partition.key())) {
            advanced.add(partition.key());
        }
        logs.writeCleanerCheckpoint(partition.key(), compaction.cleanedUntil());
        failureBackoff.succeeded(partition.key());
        CompactionStats stats = compaction.stats();
        done.increment();
        bytesRead.add(stats.bytesRead());

        LOG.log(
                System.Logger.Level.DEBUG,
                "Compacted {0} up to offset {1}: {2} bytes read, {3} bytes written, {4} records removed, "
                        + "{5} retained",
                partition,
                Long.toString(compaction.cleanedUntil()),
                stats.bytesRead(),
                stats.bytesWritten(),
                stats.recordsRemoved(),
                stats.recordsRetained());
    }

    @Override
    public void delete(Partition partition, SegmentDeletion deletion) {
        files.schedule(
                partition.key(),
                deletion,
                Duration.ofMillis(partition.settings().log().retention().fileDeleteDelayMillis()));
    }

    @Override
    public void failed(Partition partition, Throwable cause) {
        failures.increment();
        failureBackoff.failed(partition.key(), cause);
        reportDamage(partition, cause);
    }

    /** Starts a repair if the failure of a scan shows damage. */
    public static void reportDamage(Partition partition, Throwable cause) {
        if (cause instanceof CorruptLogException corrupt) {
            reportDamage(partition, corrupt.file(), cause);
        } else if (cause instanceof DamagedRecordsException unreadable) {
            reportDamage(partition, unreadable.file(), cause);
        }
    }

    private static void reportDamage(Partition partition, Path file, Throwable cause) {
        LogSnapshot log = partition.view().snapshot();
        if (log != null) {
            LogView view = log.latestView();
            long base = LogFiles.offsetOf(String.valueOf(file.getFileName()), LogFiles.LOG);
            log.repair()
                    .damage()
                    .report(view, view.segmentIndexOf(base), new LogDamage.Finding(OutageLogger.reason(cause), false));
        }
    }

    /** The offset up to which the partition's log is compacted. Blocks. */
    public long cleanedUntil(Partition partition) {
        return logs.cleanedUntil(partition.key());
    }

    /** Makes the closed segments below these offsets due, in place of those of the last call. */
    public void require(Map<PartitionKey, Long> offsets) {
        required.putAll(offsets);
        required.keySet().retainAll(offsets.keySet());
    }

    /** Whether compaction may have removed records from the partition's log. Blocks. */
    public boolean mayHaveCompacted(Partition partition) {
        return partition.settings().compaction() != null || logs.cleanedUntil(partition.key()) > 0;
    }

    /** Makes the whole log dirty, because the copied records may be less compacted. Also ends a backoff. Blocks on the disk. */
    public void beforeRepair(Partition partition) throws IOException {
        if (mayHaveCompacted(partition)) {
            logs.writeCleanerCheckpoint(partition.key(), 0);
        }
        failureBackoff.succeeded(partition.key());
    }

    /** Reports the compaction metrics. Any thread. */
    public void read(MetricSink sink) {
        sink.value(BrokerMetrics.COMPACTIONS, done.sum(), "done");
        sink.value(BrokerMetrics.COMPACTIONS, failures.sum(), "failed");
        sink.value(BrokerMetrics.COMPACTED_BYTES, bytesRead.sum());
    }

    @Override
    public void finished(Partition partition) {
        busy.remove(partition.key());
        if (stopped) {
            return;
        }
        if (advanced.remove(partition.key()) || failureBackoff.isBackingOff(partition.key())) {
            threads.execute(this::next);
        } else {
            // The job made no progress, so the same log would be picked again.
            scheduleCheck();
        }
    }

    private static long stableEnd(Partition partition) {
        return Math.min(partition.view().lastStableOffset(), partition.remote().compactableEnd(partition));
    }

    /** Passes each partition whose last compaction failed, with the reason. */
    public void forEachFailure(BiConsumer<PartitionKey, String> action) {
        failureBackoff.forEachReason(action);
    }
}
