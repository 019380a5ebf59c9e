package io.rowlock.broker;

import io.netty.util.internal.PlatformDependent;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.wire.KafkaListener;
import io.rowlock.broker.wire.RequestMetrics;
import io.rowlock.net.MemoryBudget;
import io.rowlock.ports.Clock;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** What a broker counts of its connections and requests. Thread-safe. */
final class ConnectionMetrics {

    private final Clock clock;
    private final RequestMetrics requests;
    private final LatencyHistogram coldReads = new LatencyHistogram();
    private final Map<ListenerKind, List<KafkaListener>> listeners = new ConcurrentHashMap<>();

    ConnectionMetrics(Clock clock) {
        this.clock = clock;
        this.requests = new RequestMetrics(clock);
    }

    RequestMetrics requests() {
        return requests;
    }

    /** Has the connections of {@code listener} counted from now on. */
    KafkaListener register(ListenerKind kind, KafkaListener listener) {
        listeners.computeIfAbsent(kind, any -> new CopyOnWriteArrayList<>()).add(listener);
        return listener;
    }

    /** As {@code readers}, which read from the disk, with the time measured that whoever hands over a task waits for its end. */
    Executor timed(Executor readers) {
        return task -> {
            long askedAt = clock.monotonicNanos();
            readers.execute(() -> {
                try {
                    task.run();
                } finally {
                    coldReads.add(clock.monotonicNanos() - askedAt);
                }
            });
        };
    }

    /** Netty takes it either from Java, which counts it, or past Java, and counts it itself. */
    private static long usedDirectMemory() {
        long past = Math.max(0, PlatformDependent.usedDirectMemory());
        return past
                + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .filter(pool -> pool.getName().equals("direct"))
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum();
    }

    /** @param memory for the requests of clients */
    void read(MetricSink sink, MemoryBudget memory) {
        requests.read(sink);
        sink.histogram(BrokerMetrics.COLD_READS, coldReads);
        listeners.forEach((kind, all) -> sink.value(
                BrokerMetrics.CONNECTIONS,
                all.stream().mapToInt(KafkaListener::connections).sum(),
                kind.name().toLowerCase(Locale.ROOT)));
        sink.value(BrokerMetrics.REQUEST_MEMORY, memory.used());
        sink.value(BrokerMetrics.REQUEST_MEMORY_MAX, memory.limit());
        sink.value(BrokerMetrics.DIRECT_MEMORY, usedDirectMemory());
        sink.value(BrokerMetrics.DIRECT_MEMORY_MAX, PlatformDependent.maxDirectMemory());
    }
}
