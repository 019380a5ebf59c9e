package io.rowlock.broker.wire;

import io.netty.util.internal.PlatformDependent;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.net.Buffers;
import io.rowlock.net.MemoryBudget;
import io.rowlock.ports.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** Metrics of a broker's connections, requests, request memory and disk reads. Thread-safe. */
public final class ConnectionMetrics {

    private final Clock clock;
    private final RequestMetrics requests;
    private final LatencyHistogram coldReads = new LatencyHistogram();
    private final Map<ListenerKind, List<KafkaListener>> listeners = new ConcurrentHashMap<>();

    public ConnectionMetrics(Clock clock) {
        this.clock = clock;
        this.requests = new RequestMetrics(clock);
    }

    public RequestMetrics requests() {
        return requests;
    }

    /** Includes the listener's connections in the metrics. */
    public KafkaListener register(ListenerKind kind, KafkaListener listener) {
        listeners.computeIfAbsent(kind, any -> new CopyOnWriteArrayList<>()).add(listener);
        return listener;
    }

    /** Reports a node that closes each new connection of a client. */
    public void report(AlertSink alerts, int connectionsMax) {
        int open = listeners.getOrDefault(ListenerKind.CLIENT, List.of()).stream()
                .mapToInt(KafkaListener::connections)
                .sum();
        if (open >= connectionsMax) {
            alerts.report(
                    AlertKind.CONNECTION_LIMIT,
                    "",
                    "The node rejects new clients, because it has " + open + " connections, and max.connections is "
                            + connectionsMax + ".");
        }
    }

    /** Wraps the reader pool, to measure each task's time from submission to completion. */
    public Executor timed(Executor readers) {
        return task -> {
            long submittedAt = clock.monotonicNanos();
            readers.execute(() -> {
                try {
                    task.run();
                } finally {
                    coldReads.add(clock.monotonicNanos() - submittedAt);
                }
            });
        };
    }

    /** @param memory the budget of client requests */
    public void read(MetricSink sink, MemoryBudget memory) {
        requests.read(sink);
        sink.histogram(BrokerMetrics.COLD_READS, coldReads);
        listeners.forEach((kind, all) -> sink.value(
                BrokerMetrics.CONNECTIONS,
                all.stream().mapToInt(KafkaListener::connections).sum(),
                kind.name().toLowerCase(Locale.ROOT)));
        sink.value(BrokerMetrics.REQUEST_MEMORY, memory.used());
        sink.value(BrokerMetrics.REQUEST_MEMORY_MAX, memory.limit());
        sink.value(BrokerMetrics.DIRECT_MEMORY, Buffers.usedDirectMemory());
        sink.value(BrokerMetrics.DIRECT_MEMORY_MAX, PlatformDependent.maxDirectMemory());
    }
}
