package io.rowlock.broker;

import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.broker.outbox.attach.RelayHost;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.ports.StopGate;
import io.rowlock.ports.WorkerPool;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The outbox relays of a running broker. Each has its own threads, so that a stuck source affects nothing else. Thread-safe. */
final class RunningRelays implements RelayHost {

    private static final System.Logger LOG = System.getLogger(RunningRelays.class.getName());

    /** How long a stop waits for a relay to release its lease. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private record Running(
            OutboxRelay relay, OutboxSource source, StopGate gate, WorkerPool thread, WorkerPool sinkThread) {}

    private final Broker broker;
    private final Consumer<Throwable> uncaught;

    /** Waits for each relay that stops. */
    private final WorkerPool closers;

    // Guarded by this object's lock.
    private final Map<String, Running> byName = new TreeMap<>();
    private final Set<Running> started = new HashSet<>();
    private CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);
    private boolean isServing;
    private boolean stopped;

    RunningRelays(Broker broker, Consumer<Throwable> uncaught) {
        this.broker = broker;
        this.uncaught = uncaught;
        this.closers = WorkerPool.unbounded("rowlock-relay-stop", uncaught);
    }

    /** Like {@link #serve}, for a name that must be new. */
    synchronized void attach(String name, OutboxSource source) {
        if (stopped) {
            throw new IllegalStateException("Cannot attach outbox " + name + ": the broker has stopped");
        }
        if (byName.containsKey(name)) {
            throw new IllegalArgumentException("Outbox " + name + " is already attached: choose another name");
        }
        serve(name, source);
    }

    @Override
    public synchronized void serve(String name, OutboxSource source) {
        if (stopped) {
            source.close();
            return;
        }
        WorkerPool thread = new WorkerPool("rowlock-outbox-" + name, 1, uncaught);
        WorkerPool sinkThread = new WorkerPool("rowlock-sinks-" + name, 1, uncaught);
        StopGate gate = new StopGate();
        OutboxRelay relay = broker.outboxRelay(
                name,
                source,
                task -> gate.run(() -> thread.execute(task)),
                task -> gate.run(() -> sinkThread.execute(task)));
        end(name);
        byName.put(name, new Running(relay, source, gate, thread, sinkThread));
        startWhenSettled();
    }

    @Override
    public synchronized void suspend(String name, String reason) {
        broker.features().suspend(name, reason);
        end(name);
    }

    @Override
    public synchronized void remove(String name) {
        broker.features().detach(name);
        end(name);
    }

    @Override
    public synchronized @Nullable OutboxRelay relay(String name) {
        Running running = byName.get(name);
        return running == null ? null : running.relay();
    }

    @Override
    public synchronized CompletionStage<Void> settled() {
        return settled;
    }

    /** Starts the relays that are attached, and later ones at once. */
    synchronized void start() {
        isServing = true;
        startWhenSettled();
    }

    /** A relay would take the lease from its predecessor on this node, which may still be confirming a batch. */
    private void startWhenSettled() {
        List<Running> known = List.copyOf(byName.values());
        settled().thenRun(() -> known.forEach(this::startIfDue));
    }

    private synchronized void startIfDue(Running running) {
        if (isServing && byName.containsValue(running) && started.add(running)) {
            running.relay().start();
        }
    }

    private void end(String name) {
        Running running = byName.remove(name);
        if (running == null) {
            return;
        }
        CompletionStage<Void> released =
                started.remove(running) ? running.relay().stop() : CompletableFuture.completedFuture(null);
        CompletableFuture<Void> closed = new CompletableFuture<>();
        settled = CompletableFuture.allOf(settled, closed);
        Stages.supply(closers, () -> {
                    close(running, released, closed);
                    return running;
                })
                .exceptionally(failure -> {
                    uncaught.accept(failure);
                    return running;
                });
    }

    private static void close(Running running, CompletionStage<Void> released, CompletableFuture<Void> closed)
            throws InterruptedException, ExecutionException {
        try {
            released.toCompletableFuture().get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "An outbox relay did not stop in time; another node takes over when its lease expires");
        } finally {
            running.gate().close();
            running.source().close();
            closed.complete(null);
        }
        running.thread().close();
        running.sinkThread().close();
    }

    void read(MetricSink sink) {
        all().forEach(running -> running.relay().read(sink));
    }

    private synchronized List<Running> all() {
        return List.copyOf(byName.values());
    }

    /** Stops the relays and closes their sources. Blocks. */
    void stop() throws InterruptedException {
        synchronized (this) {
            stopped = true;
            List.copyOf(byName.keySet()).forEach(this::end);
        }
        closers.close();
    }
}
