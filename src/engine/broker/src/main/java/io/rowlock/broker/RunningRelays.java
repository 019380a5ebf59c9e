package io.rowlock.broker;

import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.ports.StopGate;
import io.rowlock.ports.WorkerPool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The outbox relays of a running broker. Each has its own threads, so that a stuck source affects nothing else. Thread-safe. */
final class RunningRelays {
    private static final System.Logger LOG = System.getLogger(RunningRelays.class.getName());

    /** How long a stop waits for the relays to release their leases. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private record Running(
            OutboxRelay relay, OutboxSource source, StopGate gate, WorkerPool thread, WorkerPool sinkThread) {}

    private final Broker broker;
    private final Consumer<Throwable> uncaught;
    private final Map<String, Running> byName = new TreeMap<>();
    private volatile boolean started;
    private boolean stopped;

    RunningRelays(Broker broker, Consumer<Throwable> uncaught) {
        this.broker = broker;
        this.uncaught = uncaught;
    }

    synchronized void attach(String name, OutboxSource source) {
        if (stopped) {
            throw new IllegalStateException("Cannot attach outbox " + name + ": the broker has stopped");
        }
        if (byName.containsKey(name)) {
            throw new IllegalArgumentException("Outbox " + name + " is already attached: choose another name");
        }
        WorkerPool thread = new WorkerPool("rowlock-outbox-" + name, 1, uncaught);
        WorkerPool sinkThread = new WorkerPool("rowlock-sinks-" + name, 1, uncaught);
        StopGate gate = new StopGate();
        OutboxRelay relay = broker.outboxRelay(
                name,
                source,
                task -> gate.run(() -> thread.execute(task)),
                task -> gate.run(() -> sinkThread.execute(task)));
        byName.put(name, new Running(relay, source, gate, thread, sinkThread));
        if (started) {
            relay.start();
        }
    }

    /** Starts the relays that are attached, and later ones at once. */
    synchronized void start() {
        started = true;
        byName.values().forEach(running -> running.relay().start());
    }

    void read(MetricSink sink) {
        all().forEach(running -> running.relay().read(sink));
    }

    private synchronized List<Running> all() {
        return List.copyOf(byName.values());
    }

    /** Stops the relays and closes their sources. Blocks. */
    void stop() throws InterruptedException, ExecutionException {
        synchronized (this) {
            stopped = true;
        }
        List<Running> relays = all();
        try {
            CompletableFuture.allOf(relays.stream()
                            .filter(running -> started)
                            .map(running -> running.relay().stop().toCompletableFuture())
                            .toArray(CompletableFuture<?>[]::new))
                    .get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "An outbox relay did not stop in time; another node takes over when its lease expires");
        }
        for (Running running : relays) {
            running.gate().close();
            running.source().close();
        }
        for (Running running : relays) {
            running.thread().close();
            running.sinkThread().close();
        }
    }
}
