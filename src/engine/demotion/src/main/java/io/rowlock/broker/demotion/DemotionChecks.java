package io.rowlock.broker.demotion;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.ReportSlowDiskRequest;
import io.rowlock.protocol.message.ReportSlowDiskResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Runs this node's checks for sick nodes from one timer. A check that waits for the store delays no other. Thread-safe. */
public final class DemotionChecks {
    private static final System.Logger LOG = System.getLogger(DemotionChecks.class.getName());
    /** A single node cannot be demoted, so it probes a fast disk only at every so many ticks. */
    private static final int TICKS_WHEN_ALONE = 30;

    private final DemotionContext node;
    private final SlowDiskReporter reporter;
    private final RestartCounter restarts;
    private final List<Runnable> checks;
    private long ticks;
    private volatile boolean stopped;

    public DemotionChecks(DemotionContext node) {
        this.node = node;
        this.reporter = new SlowDiskReporter(node);
        this.restarts = new RestartCounter(node);
        Probation probation = new Probation(node);
        FullDiskCheck full = new FullDiskCheck(node);
        this.checks = List.of(
                full::relieve,
                oneAtATime("The demotion for a full disk", full::check),
                oneAtATime("The report of the slow disk", reporter::check),
                oneAtATime("The demotion of a restarting node", restarts::check),
                oneAtATime("Checking the probation", () -> probation.check(reporter.isAsSlowAsPeers())),
                oneAtATime("Moving partitions off a demoted node", new DemotionSweep(node)::check));
    }

    private Runnable oneAtATime(String subject, Supplier<CompletionStage<?>> check) {
        OutageLogger outage = new OutageLogger(node.clock(), LOG, subject);
        AtomicBoolean running = new AtomicBoolean();
        return () -> {
            if (running.compareAndSet(false, true)) {
                Stages.call(check::get).whenComplete((done, failure) -> {
                    if (failure == null) {
                        outage.succeeded();
                    } else {
                        outage.failed(failure);
                    }
                    running.set(false);
                });
            }
        };
    }

    /** Call once. */
    public void start() {
        node.metadata().addListener(restarts);
        scheduleTick();
    }

    public void stop() {
        stopped = true;
    }

    private void scheduleTick() {
        node.scheduler().scheduleAligned(DiskProbe.INTERVAL, this::tick);
    }

    private void tick() {
        if (stopped) {
            return;
        }
        scheduleTick();
        Duration floor = node.settings().diskLatency();
        if (floor.isZero()) {
            node.probe().reset();
        } else if (node.image().nodes().size() > 1
                || ++ticks % TICKS_WHEN_ALONE == 0
                || node.isDiskSlow()
                || !node.probe().isIdleAndFast(floor)) {
            node.probe().tick();
        }
        // If only the journal's volume hangs, the node could register, and would be fenced again each time.
        node.membership().delayRejoin(node.probe().isHung());
        checks.forEach(Runnable::run);
    }

    public CompletionStage<ReportSlowDiskResponse> handle(ReportSlowDiskRequest request) {
        return reporter.handle(request);
    }

    /** Whether this node is demoted, and its disk keeps it from applying metadata that its peers have. */
    public boolean isMetadataStale() {
        return reporter.isMetadataStale();
    }

    public void report(AlertSink alerts) {
        reporter.report(alerts);
        restarts.report(alerts);
    }

    public Duration probeTime() {
        return Duration.ofMillis(node.probe().latestMillis());
    }
}
