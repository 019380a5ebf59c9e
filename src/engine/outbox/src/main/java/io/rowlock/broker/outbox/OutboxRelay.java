package io.rowlock.broker.outbox;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.sink.SinkRunner;
import io.rowlock.broker.outbox.source.DatabaseConsumers;
import io.rowlock.broker.outbox.source.LogStart;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.TopicConsumers;
import io.rowlock.ports.async.ConfinedExecutor;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves one source on one node. It waits for the source's lease, then runs a {@link RelaySession}, and pauses between its rounds
 * as the {@link PollTimer} decides. Thread-safe.
 *
 * <p>The relay opens a new connection to an attached database every 10 s, because a smart shutdown of PostgreSQL waits
 * for open sessions, and rejects new ones. It keeps the old connection if the server has no free one. With several hosts in the URL, it can
 * tell that only for the last one.
 */
public final class OutboxRelay implements DatabaseConsumers {
    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    private static final Duration CLAIM_INTERVAL = Duration.ofSeconds(1);

    /** Longer than the claim interval, so that another node gets its turn after a failure. */
    private static final Duration FAILURE_PAUSE = Duration.ofMillis(1_500);

    private static final Duration BACKLOG_INTERVAL = Duration.ofSeconds(10);

    /** A smart shutdown of PostgreSQL waits for every session, and a session cannot notice that. */
    private static final Duration CONNECTION_LIFETIME = Duration.ofSeconds(10);

    private final String name;
    private final OutboxSource source;
    private final RelayEnvironment environment;
    private final ConfinedExecutor thread;
    private final SinkRunner sinks;
    private final RelayPace pace;
    private final PollTimer timer;
    private final OutageLogger outage;
    /** Takes the failures while this node has had no work in the cluster's database, whose operator may not use this feature. */
    private final OutageLogger idleOutage;

    private final LongAdder relayedRows = new LongAdder();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    private volatile boolean stopping;
    private volatile boolean failing;
    private volatile OutboxSource.Backlog backlog = OutboxSource.Backlog.NONE;
    private volatile @Nullable RelaySession session;

    // Confined to the thread.
    private long backlogDueNanos;
    private long reconnectedNanos;

    /**
     * @param thread runs one task at a time, and serves only this relay, because the source may block it
     * @param sinkThread the same for the source's sinks, so that a locked table does not delay the outbox
     */
    public OutboxRelay(
            String name, OutboxSource source, RelayEnvironment environment, Executor thread, Executor sinkThread) {
        this.name = name;
        this.source = source;
        this.environment = environment;
        this.thread = new ConfinedExecutor(thread);
        this.pace = new RelayPace(environment.clock());
        this.sinks = new SinkRunner(name, source.sinks(), environment, sinkThread);
        this.outage = new OutageLogger(environment.clock(), LOG, "Relaying outbox " + name);
        this.idleOutage = name.equals(OutboxSource.CLUSTER)
                ? new OutageLogger(environment.clock(), LOG, "Polling the cluster's database")
                : outage;
        this.reconnectedNanos = environment.clock().monotonicNanos();
        this.timer = new PollTimer(environment.clock(), environment.scheduler(), this.thread, source, this::step);
    }

    public void start() {
        if (name.equals(OutboxSource.CLUSTER)) {
            environment.hints().setOutboxListener(() -> {
                if (session != null) {
                    timer.wakeUp();
                }
            });
        }
        thread.execute(this::step);
    }

    /** Reports that a topic has further committed records. */
    public void wakeSinks(UUID topicId) {
        sinks.wakeUp(topicId);
    }

    /** Releases the lease after the current round. Never fails, but takes as long as the source does. */
    public CompletionStage<Void> stop() {
        stopping = true;
        thread.execute(timer::endPause);
        return stopped;
    }

    private void step() {
        thread.assertOwned();
        boolean last = stopping;
        Stages.call(() -> act(last))
                .exceptionallyComposeAsync(this::recover, thread)
                .thenAcceptAsync(
                        pause -> {
                            if (last) {
                                stopped.complete(null);
                            } else if (stopping || pause.isZero()) {
                                step();
                            } else {
                                timer.pause(pause, session != null);
                            }
                        },
                        thread);
    }

    /** Takes the next step, and returns the pause after it. */
    private CompletionStage<Duration> act(boolean last) {
        long now = environment.clock().monotonicNanos();
        if (now - reconnectedNanos >= CONNECTION_LIFETIME.toNanos()) {
            reconnectedNanos = now;
            source.reconnect();
        }
        RelaySession current = session;
        boolean mayRelay = !last && !environment.isolated().getAsBoolean();
        if (mayRelay) {
            return current == null ? claim() : round(current);
        }
        endSession();
        return current == null
                ? CompletableFuture.completedFuture(CLAIM_INTERVAL)
                : current.finish().thenApply(released -> CLAIM_INTERVAL);
    }

    /** Whether the latest lease renewal showed that another active node serves this source. */
    private boolean isServedElsewhere() {
        NodeInfo relay = environment.image().get().node(environment.hints().relayNode());
        return name.equals(OutboxSource.CLUSTER)
                && relay != null
                && relay.id() != environment.nodeId()
                && relay.isActive();
    }

    /** A restored or a standby cluster takes over the databases of another one. */
    public static boolean mayHavePredecessor(MetadataImage image) {
        return image.entries().get(RestoreOrigin.STORED).isPresent()
                || image.topics().stream().anyMatch(topic -> LinkedTopic.wasLinked(topic.configs()));
    }

    private CompletionStage<Duration> claim() {
        if (isServedElsewhere()) {
            succeeded();
            return CompletableFuture.completedFuture(CLAIM_INTERVAL);
        }
        // The token must not overflow when writes increment it.
        long token = environment.random().nextLong() >>> 2;
        return source.claim(
                        environment.image().get().clusterId(),
                        environment.nodeId(),
                        token,
                        pace.lease.limit(SourceLease.DURATION),
                        mayHavePredecessor(environment.image().get()))
                .thenComposeAsync(
                        claimed -> {
                            if (!claimed) {
                                succeeded();
                                return CompletableFuture.completedFuture(CLAIM_INTERVAL);
                            }
                            if (!failing) {
                                LOG.log(System.Logger.Level.INFO, "This node relays outbox {0}", name);
                            }
                            RelaySession started = new RelaySession(
                                    name, source, token, pace, environment, thread, relayedRows, sinks::intakeLags);
                            session = started;
                            backlogDueNanos = environment.clock().monotonicNanos();
                            return started.start().thenApply(loaded -> Duration.ZERO);
                        },
                        thread);
    }

    private CompletionStage<Duration> round(RelaySession current) {
        long began = environment.clock().monotonicNanos();
        if (began - backlogDueNanos >= 0) {

            return source.backlog()
                    .thenComposeAsync(
                            read -> {
                                backlog = read;
                                backlogDueNanos = environment.clock().monotonicNanos() + BACKLOG_INTERVAL.toNanos();
                                return round(current);
                            },
                            thread);
        }
        timer.onRoundBegan();
        return current.round()
                .thenApplyAsync(
                        activity -> {
                            succeeded();
                            sinks.setActive(current.polled().hasSinks());
                            return timer.pauseAfter(activity, current.polled().untilDue());
                        },
                        thread);
    }

    private void succeeded() {
        thread.assertOwned();
        failing = false;
        outage.succeeded();
        idleOutage.succeeded();
    }

    private CompletionStage<Duration> recover(Throwable failure) {
        thread.assertOwned();
        failing = true;
        boolean idle = relayedRows.sum() == 0 && backlog.rows() == 0;
        (idle ? idleOutage : outage).failed(failure);
        RelaySession failed = session;
        if (failed != null) {
            pace.onFailure();
        }
        endSession();
        // If the release fails too, the lease expires.
        return failed == null
                ? CompletableFuture.completedFuture(FAILURE_PAUSE)
                : Stages.call(failed::abandon).handle((released, second) -> FAILURE_PAUSE);
    }

    private void endSession() {
        session = null;
        sinks.setActive(false);
        backlog = OutboxSource.Backlog.NONE;
    }

    /** See {@link OutboxSource#consumersOf}. Takes as long as the source does, and may never complete after a stop. */
    @Override
    public CompletionStage<TopicConsumers> consumersOf(Set<String> topics) {
        return query(() -> source.consumersOf(topics));
    }

    /** See {@link OutboxSource#progress}. It completes as {@link #consumersOf} does. */
    @Override
    public CompletionStage<List<ConsumerProgress>> progress(List<TopicInfo> topics) {
        return query(() -> source.progress(name, topics));
    }

    @Override
    public CompletionStage<Void> storeLogStarts(List<LogStart> starts) {
        return query(() -> source.storeLogStarts(environment.image().get().clusterId(), starts));
    }

    /** The first attempt fails if the database has restarted since the connection's last use. */
    private <T> CompletionStage<T> query(Supplier<CompletionStage<T>> query) {
        return CompletableFuture.completedFuture(query)
                .thenComposeAsync(Supplier::get, thread)
                .exceptionallyComposeAsync(stale -> query.get(), thread);
    }

    /** Whether its last attempt to use the source has failed, which it reports itself. */
    @Override
    public boolean isFailing() {
        return failing;
    }

    /** Why the last attempt to use the source has failed, or null. */
    public @Nullable String problem() {
        return outage.currentReason();
    }

    /** Whether this node has the source's lease. */
    public boolean isRelaying() {
        return session != null;
    }

    /** Writes the relay's metrics to {@code sink}. */
    public void read(MetricSink sink) {
        OutboxSource.Backlog known = backlog;
        sink.value(BrokerMetrics.OUTBOX_ACTIVE, session == null ? 0 : 1, name);
        sink.value(BrokerMetrics.OUTBOX_FAILING, failing ? 1 : 0, name);
        sink.value(BrokerMetrics.OUTBOX_RECORDS, relayedRows.sum(), name);
        sink.value(BrokerMetrics.OUTBOX_BACKLOG, known.rows(), name);
        sink.value(BrokerMetrics.OUTBOX_AGE, known.age().toMillis() / 1000.0, name);
        sink.value(BrokerMetrics.OUTBOX_PARKED, known.parkedRows(), name);
        sinks.read(sink);
    }

    /** Reports the problems of the relay and its sinks. */
    public void report(AlertSink alerts) {
        if (!stopping) {
            // A standby cluster's databases are read-only replicas until its promotion.
            boolean onStandby = String.valueOf(outage.current()).contains("targetServerType")
                    && environment.image().get().topics().stream()
                            .anyMatch(topic -> LinkedTopic.isLinked(topic.configs()));
            alerts.report(onStandby ? AlertKind.RISKY_SETTING : AlertKind.OUTBOX_FAILING, outage);
            sinks.report(alerts);
            RelaySession current = session;
            if (current != null) {
                ParkedAlerts.report(name, current.parkedRows(), alerts);
            }
            String exposed = backlog.exposedFunctions();
            if (!exposed.isEmpty()) {
                alerts.report(
                        AlertKind.SQL_RIGHTS,
                        "",
                        "In database " + name + ", PUBLIC may execute functions that need rowlock.grant_access: "
                                + exposed + ".");
            }
        }
    }
}
