package io.rowlock.broker.telemetry;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** The latest push of each client of this node. It has no timer: each read removes the stale clients. Thread-safe. */
public final class PushingClients {

    static final int MAX_CLIENTS = 5_000;
    static final Duration MIN_LIFETIME = Duration.ofMinutes(1);
    private static final int LIFETIME_INTERVALS = 3;

    /** Pushes remove stale clients only this often, because that visits every client. */
    private static final Duration REMOVAL_INTERVAL = Duration.ofSeconds(1);

    /** @param terminated whether the client has closed */
    public record Push(
            ClientIdentity client,
            int subscriptionId,
            int intervalMs,
            Map<Series, Double> values,
            boolean terminated,
            long atMillis,
            long atNanos) {

        /** A closed client stays long enough for one more scrape. */
        boolean isStale(long nowNanos) {
            long intervals = terminated ? 0 : LIFETIME_INTERVALS * MILLISECONDS.toNanos(intervalMs);
            return nowNanos - atNanos >= Math.max(MIN_LIFETIME.toNanos(), intervals);
        }
    }

    private final Clock clock;
    private final int maxSeries;
    private final Map<UUID, Push> latest = new HashMap<>();
    private final Map<DropReason, Long> dropped = new EnumMap<>(DropReason.class);
    private int series;
    private long removedAtNanos;

    public PushingClients(Clock clock, int maxSeries) {
        this.clock = clock;
        this.maxSeries = maxSeries;
        this.removedAtNanos = clock.monotonicNanos();
    }

    /** Returns why the client may not push now, or {@code NONE}. */
    public synchronized ErrorCode admit(ClientIdentity client, RequestedMetrics requested, boolean terminating) {
        long now = clock.monotonicNanos();
        Push previous = latest.get(client.key());
        if (previous == null || previous.isStale(now)) {
            return ErrorCode.NONE;
        } else if (previous.terminated()) {
            return ErrorCode.INVALID_REQUEST;
        }
        // After it has fetched its subscription again, a client waits for only half an interval.
        boolean early = now - previous.atNanos() < MILLISECONDS.toNanos(requested.intervalMs()) / 2;
        return early && !terminating && previous.subscriptionId() == requested.subscriptionId()
                ? ErrorCode.THROTTLING_QUOTA_EXCEEDED
                : ErrorCode.NONE;
    }

    /** Replaces the client's series with as many of the pushed ones as fit. */
    public synchronized void store(
            ClientIdentity client, RequestedMetrics requested, PushedMetrics pushed, boolean terminating) {
        long now = clock.monotonicNanos();
        if (now - removedAtNanos >= REMOVAL_INTERVAL.toNanos()) {
            removeStale();
        }
        Push previous = latest.remove(client.key());
        series -= previous == null ? 0 : previous.values().size();
        boolean hasRoom = latest.size() < MAX_CLIENTS && !requested.prefixes().isEmpty();
        Map<Series, Double> kept = new LinkedHashMap<>();
        pushed.values.entrySet().stream()
                .limit(hasRoom ? maxSeries - series : 0)
                .forEach(each -> kept.put(each.getKey(), each.getValue()));
        pushed.dropped.forEach((reason, count) -> dropped.merge(reason, count, Long::sum));
        dropped.merge(DropReason.NODE_LIMIT, (long) pushed.values.size() - kept.size(), Long::sum);
        if (hasRoom) {
            series += kept.size();
            latest.put(
                    client.key(),
                    new Push(
                            client,
                            requested.subscriptionId(),
                            requested.intervalMs(),
                            Collections.unmodifiableMap(kept),
                            terminating,
                            clock.wallMillis(),
                            now));
        }
    }

    public synchronized List<Push> all() {
        removeStale();
        return List.copyOf(latest.values());
    }

    private void removeStale() {
        removedAtNanos = clock.monotonicNanos();
        latest.values().removeIf(push -> push.isStale(removedAtNanos));
        series = latest.values().stream().mapToInt(push -> push.values().size()).sum();
    }

    public synchronized void read(MetricSink sink) {
        removeStale();
        sink.value(BrokerMetrics.PUSHING_CLIENTS, latest.size());
        sink.value(BrokerMetrics.PUSHED_SERIES, series);
        for (DropReason reason : DropReason.values()) {
            long count = dropped.getOrDefault(reason, 0L);
            sink.value(BrokerMetrics.DROPPED_SERIES, count, reason.name().toLowerCase(Locale.ROOT));
        }
    }
}
