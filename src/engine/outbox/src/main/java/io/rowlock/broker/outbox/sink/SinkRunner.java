package io.rowlock.broker.outbox.sink;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.RelayEnvironment;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.ConfinedExecutor;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves the sinks of one source, while this node relays its outbox. That only saves work: a sink's token lets any number of nodes try.
 * Thread-safe.
 */
public final class SinkRunner {
    private static final System.Logger LOG = System.getLogger(SinkRunner.class.getName());

    private static final Duration LOAD_INTERVAL = Duration.ofSeconds(1);

    /** While workers empty a full inbox between two loads, the interval shrinks to this. */
    private static final Duration LOAD_INTERVAL_MIN = Duration.ofMillis(125);

    private static final Duration POLL_INTERVAL_MIN = Duration.ofMillis(20);
    private static final Duration POLL_INTERVAL_MAX = Duration.ofMillis(250);

    /** The poll interval is the idle time divided by this. */
    private static final int IDLE_DIVISOR = 100;

    /** A smart shutdown of PostgreSQL waits for every session. */
    private static final Duration CONNECTION_LIFETIME = Duration.ofSeconds(10);

    private final String name;
    private final SinkStore store;
    private final RelayEnvironment environment;
    private final ConfinedExecutor thread;
    private final OutageLogger outage;
    /** Takes the failures while this node has had no work in the cluster's database, whose operator may not use this feature. */
    private final OutageLogger idleOutage;

    private final LongAdder parkedRecords = new LongAdder();
    private final AtomicBoolean active = new AtomicBoolean();

    /** Whether a wake-up has arrived since the last round began. */
    private final AtomicBoolean woken = new AtomicBoolean();

    private volatile long problems;

    /** Only the thread changes it. */
    private final Map<Long, SinkSession> sessions = new ConcurrentSkipListMap<>();

    // Confined to the thread.
    private boolean running;
    private long loadIntervalNanos = LOAD_INTERVAL.toNanos();
    private long loadDueNanos;
    private long reconnectedNanos;
    private long busyNanos;

    /** The current pause, if a wake-up may end it. */
    private Scheduler.@Nullable Timer idlePause;

    /** @param thread runs one task at a time, and serves only this runner, because the store may block it */
    public SinkRunner(String name, SinkStore store, RelayEnvironment environment, Executor thread) {
        this.name = name;
        this.store = store;
        this.environment = environment;
        this.thread = new ConfinedExecutor(thread);
        this.outage = new OutageLogger(environment.clock(), LOG, "Serving the sinks of outbox " + name);
        this.idleOutage = name.equals(OutboxSource.CLUSTER)
                ? new OutageLogger(environment.clock(), LOG, "Polling the cluster's database")
                : outage;
    }

    /** Starts the rounds, or ends them after the current one. An inactive runner needs no timer and no connection. */
    public void setActive(boolean wanted) {
        if (!active.getAndSet(wanted) && wanted) {
            thread.execute(this::start);
        }
    }

    private void start() {
        if (!running) {
            running = true;
            loadDueNanos = now();
            reconnectedNanos = now();
            busyNanos = now();
            step();
        }
    }

    private long now() {
        return environment.clock().monotonicNanos();
    }

    private void step() {
        thread.assertOwned();
        idlePause = null;
        woken.set(false);
        if (!active.get()) {
            running = false;
            sessions.clear();
            problems = 0;
            store.disconnect();
            return;
        }
        Stages.call(this::round)
                .whenCompleteAsync(
                        (pause, failure) -> {
                            if (failure == null) {
                                outage.succeeded();
                                idleOutage.succeeded();
                                problems = sessions.values().stream()
                                        .filter(SinkSession::hasProblem)
                                        .count();
                            } else {
                                boolean idle = sessions.isEmpty();
                                (idle ? idleOutage : outage).failed(failure);
                                problems = Math.max(1, sessions.size());
                            }
                            pause(failure == null ? pause : LOAD_INTERVAL, failure == null);
                        },
                        thread);
    }

    /** After a round with records, the next one keeps its distance, so that a steady flow is stored in few writes. */
    private void pause(Duration pause, boolean hasSucceeded) {
        thread.assertOwned();
        boolean isIdle = hasSucceeded && now() + pause.toNanos() - busyNanos > POLL_INTERVAL_MIN.toNanos() * 3 / 2;
        if (pause.isZero() || (isIdle && woken.get())) {
            step();
            return;
        }
        Scheduler.Timer timer = environment.scheduler().schedule(pause, () -> thread.execute(this::step));
        idlePause = isIdle ? timer : null;
    }

    /** Ends an idle pause if a sink reads this topic. */
    public void wakeUp(UUID topicId) {
        if (active.get()
                && sessions.values().stream().anyMatch(session -> session.reads(topicId))
                && !woken.getAndSet(true)) {
            thread.execute(() -> {
                if (idlePause != null && idlePause.cancel()) {
                    step();
                }
            });
        }
    }

    /** Gives each sink one turn, and returns the pause after that. */
    private CompletionStage<Duration> round() {
        thread.assertOwned();
        long began = now();
        if (began - reconnectedNanos >= CONNECTION_LIFETIME.toNanos()) {
            reconnectedNanos = began;
            store.reconnect();
        }
        if (began - loadDueNanos >= 0) {
            return store.load().thenAcceptAsync(this::update, thread).thenCompose(loaded -> round());
        }
        CompletionStage<Boolean> more = CompletableFuture.completedFuture(false);
        for (SinkSession session : sessions.values()) {
            more = more.thenComposeAsync(
                    earlier -> session.turn().thenApply(result -> {
                        busyNanos = result == SinkSession.Turn.IDLE ? busyNanos : began;
                        return earlier || result == SinkSession.Turn.BEHIND;
                    }),
                    thread);
        }
        return more.thenApplyAsync(
                behind -> {
                    long interval = Math.max(
                            POLL_INTERVAL_MIN.toNanos(),
                            Math.min(POLL_INTERVAL_MAX.toNanos(), (began - busyNanos) / IDLE_DIVISOR));
                    return Duration.ofNanos(behind ? 0 : Math.max(0, began + interval - now()));
                },
                thread);
    }

    private void update(List<Sink> sinks) {
        thread.assertOwned();
        sessions.keySet().retainAll(sinks.stream().map(Sink::id).collect(Collectors.toSet()));
        boolean hasRunLow = false;
        for (Sink sink : sinks) {
            SinkSession session = sessions.computeIfAbsent(
                    sink.id(), id -> new SinkSession(name, sink, store, environment, thread, parkedRecords));
            hasRunLow |= session.hasRunLow(sink);
            session.reload(sink);
        }
        loadIntervalNanos = hasRunLow
                ? Math.max(LOAD_INTERVAL_MIN.toNanos(), loadIntervalNanos / 2)
                : Math.min(LOAD_INTERVAL.toNanos(), loadIntervalNanos + loadIntervalNanos / 4);
        loadDueNanos = now() + loadIntervalNanos;
    }

    /** See {@link OutboxSource#poll(int, int, Map)}. */
    public Map<Long, Duration> intakeLags() {
        Map<Long, Duration> lags = new TreeMap<>();
        sessions.forEach((id, session) ->
                session.intakeReadNanos().ifPresent(nanos -> lags.put(id, Duration.ofNanos(now() - nanos))));
        return lags;
    }

    /** Writes the runner's metrics to {@code metrics}. */
    public void read(MetricSink metrics) {
        metrics.value(BrokerMetrics.OUTBOX_SINK_PROBLEMS, problems, name);
        metrics.value(BrokerMetrics.OUTBOX_SINK_PARKED, parkedRecords.sum(), name);
    }

    public void report(AlertSink alerts) {
        if (active.get()) {
            alerts.report(AlertKind.SINK_PROBLEM, outage);
            sessions.values().forEach(session -> session.report(alerts));
        }
    }
}
