package io.rowlock.broker.repair;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.LogView;
import io.rowlock.log.check.SegmentScrub;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.ports.Disk;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Verifies all segments of this node once per interval, at a limited rate, and reports damage to their logs. Thread-safe. */
public final class Scrubber {
    private static final System.Logger LOG = System.getLogger(Scrubber.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** A node that has just started has other work for its disk. */
    private static final Duration INITIAL_DELAY = Duration.ofMinutes(10);

    private static final int STEP_BYTES = 256 << 10;

    /** What opening the files of a segment counts against the rate. */
    private static final int SEGMENT_COST_BYTES = 16 << 10;

    private record Current(LogView view, int segment, SegmentScrub scrub) {}

    private final RepairContext node;
    private final ReplicaManager partitions;
    private final Supplier<BrokerSettings> settings;
    private final Disk disk;
    private final Path file;
    private final long createdNanos;
    private final LongAdder bytes = new LongAdder();
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile boolean requested;
    private volatile boolean stopped;
    private volatile ScrubPosition position;

    // Confined to the steps, of which one runs at a time.
    private final Deque<Partition> queue = new ArrayDeque<>();
    private @Nullable Current current;
    private long savedNanos;
    private long endOffset = Long.MAX_VALUE;

    public Scrubber(
            RepairContext node,
            ReplicaManager partitions,
            Supplier<BrokerSettings> settings,
            Disk disk,
            Path dataDirectory) {
        this.node = node;
        this.partitions = partitions;
        this.settings = settings;
        this.disk = disk;
        this.file = dataDirectory.resolve("scrub-position");
        this.createdNanos = node.clock().monotonicNanos();
        this.savedNanos = createdNanos;
        this.position = ScrubPosition.read(disk, file);
    }

    public void start() {
        node.scheduler().schedule(CHECK_INTERVAL, () -> {
            if (!stopped) {
                if (position.isDone() && isIntervalOver() && isInitialDelayOver()) {
                    requested = true;
                }
                wake();
                start();
            }
        });
    }

    /** Starts a scrub from the first replica, also if one is running. */
    public void request() {
        requested = true;
        wake();
    }

    public void stop() {
        stopped = true;
    }

    private boolean isInitialDelayOver() {
        long upMillis =
                Duration.ofNanos(node.clock().monotonicNanos() - createdNanos).toMillis();
        return upMillis >= Math.min(INITIAL_DELAY.toMillis(), settings.get().scrubIntervalMillis());
    }

    private boolean isIntervalOver() {
        long interval = settings.get().scrubIntervalMillis();
        long started = position.startedAtMillis();
        return interval > 0 && (started < 0 || Math.abs(node.clock().wallMillis() - started) >= interval);
    }

    private boolean hasWork() {
        return !stopped && (requested || !position.isDone());
    }

    private void wake() {
        if (hasWork() && running.compareAndSet(false, true)) {
            Stages.repeat(
                            node.thread(),
                            () -> hasWork()
                                    ? Stages.limit(new CompletableFuture<>(), node.scheduler(), step(), this::hasWork)
                                    : CompletableFuture.completedFuture(false))
                    .whenComplete((done, failure) -> {
                        if (failure != null && !stopped) {
                            LOG.log(System.Logger.Level.ERROR, "The scrub has failed, and continues later", failure);
                        }
                        running.set(false);
                    });
        }
    }

    /** Returns the pause before the next step. */
    private Duration step() {
        if (requested) {
            position = new ScrubPosition(node.clock().wallMillis(), ScrubPosition.FIRST, 0);
            requested = false;
            queue.clear();
            endOffset = Long.MAX_VALUE;
            current = null;
            save();
        }
        if (queue.isEmpty()) {
            remaining(position.directory())
                    .sorted(Comparator.comparing(Scrubber::name))
                    .forEach(queue::add);
        }
        Partition partition = queue.peek();
        PartitionView state = partition == null ? null : partition.view();
        if (state != null && state.status() == PartitionView.Status.OPENING) {
            return CHECK_INTERVAL;
        }
        LogSnapshot log = state == null ? null : state.snapshot();
        long cost = current == null ? SEGMENT_COST_BYTES : 0;
        if (partition == null || log == null) {
            nextReplica();
        } else {
            cost += verify(partition, log);
        }
        if (position.isDone() || node.clock().monotonicNanos() - savedNanos >= CHECK_INTERVAL.toNanos()) {
            save();
        }
        return Duration.ofSeconds(cost).dividedBy(settings.get().scrubBytesPerSecond());
    }

    private int verify(Partition partition, LogSnapshot log) {
        Current begun = current;
        LogView view = begun == null ? log.latestView() : begun.view();
        int segment = begun != null
                ? begun.segment()
                : view.segmentIndexOf(name(partition).equals(position.directory()) ? position.offset() : 0);
        int read = 0;
        LogDamage.Finding finding;
        try {
            SegmentScrub scrub = begun == null ? new SegmentScrub(log.repair(), view, segment) : begun.scrub();
            read = scrub.step(STEP_BYTES);
            bytes.add(read);
            if (!scrub.isDone() && scrub.ranges().isEmpty()) {
                current = new Current(view, segment, scrub);
                return read;
            }
            finding = scrub.finding();
        } catch (IOException | RuntimeException e) {
            finding = new LogDamage.Finding("the scrub has failed (" + OutageLogger.reason(e) + ")", false);
        }
        current = null;
        if (finding != null
                && partition.view().status().isOpen()
                && log.latestView().hasSegmentOf(view, segment)) {
            log.repair().damage().report(view, segment, finding);
        }
        // A log may grow faster than the scrub reads, so it ends where the log ended when its turn came.
        endOffset = Math.min(endOffset, view.logEndOffset());
        if (view.segmentEndOffset(segment) < endOffset) {
            position = position.at(name(partition), view.segmentEndOffset(segment));
        } else {
            nextReplica();
        }
        return read;
    }

    private void nextReplica() {
        current = null;
        endOffset = Long.MAX_VALUE;
        queue.poll();
        position = position.at(queue.isEmpty() ? ScrubPosition.DONE : name(queue.element()), 0);
        if (position.isDone()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "The scrub that began at {0} is complete",
                    Instant.ofEpochMilli(position.startedAtMillis()));
        }
    }

    private void save() {
        savedNanos = node.clock().monotonicNanos();
        if (!stopped) {
            position.write(disk, file);
        }
    }

    private Stream<Partition> remaining(String from) {
        return partitions.all().filter(partition -> name(partition).compareTo(from) >= 0);
    }

    private static String name(Partition partition) {
        return partition.key().directoryName();
    }

    /** When the last scrub began, or -1. */
    public long startedAtMillis() {
        return requested ? node.clock().wallMillis() : position.startedAtMillis();
    }

    public int replicasLeft() {
        return (int) remaining(requested ? ScrubPosition.FIRST : position.directory())
                .count();
    }

    public void report(AlertSink alerts) {
        if (!position.isDone() && isIntervalOver()) {
            alerts.report(
                    AlertKind.SCRUB_OVERDUE,
                    "",
                    "The scrub that began at " + Instant.ofEpochMilli(position.startedAtMillis())
                            + " takes longer than log.scrub.interval.ms.");
        }
    }

    public void read(MetricSink sink) {
        sink.value(BrokerMetrics.SCRUBBED_BYTES, bytes.sum());
    }
}
