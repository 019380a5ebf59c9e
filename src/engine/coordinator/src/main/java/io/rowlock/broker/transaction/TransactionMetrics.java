package io.rowlock.broker.transaction;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.transaction.state.TransactionCommand;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.ToLongFunction;

/** The transaction metrics of one shard. Its owner writes them, and any thread reads them. */
final class TransactionMetrics {

    private enum AbortReason {
        PRODUCER,
        FENCED,
        TIMEOUT,
        OPERATOR
    }

    private record Gauges(int open, String oldestId, long oldestAgeNanos, long pendingMarkers) {}

    private final AtomicLong commits = new AtomicLong();
    private final AtomicLongArray aborts = new AtomicLongArray(AbortReason.values().length);
    private volatile Gauges gauges = new Gauges(0, "", 0, 0);

    /** Counts the decision that {@code command} has just made. */
    @SuppressWarnings("EnumOrdinal")
    void onDecision(TransactionEntry entry, TransactionCommand command) {
        if (entry.current.state().isCommit()) {
            commits.incrementAndGet();
        } else {
            aborts.incrementAndGet(reason(entry, command).ordinal());
        }
    }

    private static AbortReason reason(TransactionEntry entry, TransactionCommand command) {
        if (command instanceof TransactionCommand.Abort) {
            return entry.abortRequested ? AbortReason.OPERATOR : AbortReason.TIMEOUT;
        }
        return command instanceof TransactionCommand.End ? AbortReason.PRODUCER : AbortReason.FENCED;
    }

    /** Computes the gauges from all entries that are not idle. */
    void update(Collection<TransactionEntry> active, long nowNanos) {
        int open = 0;
        String oldestId = "";
        long oldestAgeNanos = 0;
        long pendingMarkers = 0;
        for (TransactionEntry entry : active) {
            if (entry.current.state().isUnfinished()) {
                open++;
                if (nowNanos - entry.beganNanos > oldestAgeNanos) {
                    oldestAgeNanos = nowNanos - entry.beganNanos;
                    oldestId = entry.id;
                }
                pendingMarkers += entry.markers == null ? 0 : entry.markers.missing();
            }
        }
        gauges = new Gauges(open, oldestId, oldestAgeNanos, pendingMarkers);
    }

    /** Reports the oldest transaction, if it is long. */
    void report(AlertSink alerts) {
        Gauges now = gauges;
        Duration age = Duration.ofNanos(now.oldestAgeNanos());
        if (age.compareTo(TransactionCoordinator.LONG_TRANSACTION) >= 0) {
            alerts.report(
                    AlertKind.LONG_TRANSACTION,
                    "",
                    "A transaction has blocked read_committed consumers for " + age.toSeconds() + " s.",
                    List.of(new AlertSink.Detail(
                            AlertSink.Right.DESCRIBE_TRANSACTION,
                            now.oldestId(),
                            "Its transactional id is '" + now.oldestId().replaceAll("\\p{Cc}", " ") + "'.")));
        }
    }

    /** Reports the metrics of all shards together. */
    @SuppressWarnings("EnumOrdinal")
    static void read(MetricSink sink, List<TransactionMetrics> shards) {
        sink.value(BrokerMetrics.TRANSACTIONS_OPEN, sum(shards, shard -> shard.gauges.open()));
        sink.value(
                BrokerMetrics.TRANSACTION_AGE,
                shards.stream()
                        .mapToDouble(shard -> shard.gauges.oldestAgeNanos() / 1e9)
                        .max()
                        .orElse(0));
        sink.value(BrokerMetrics.MARKERS_PENDING, sum(shards, shard -> shard.gauges.pendingMarkers()));
        sink.value(BrokerMetrics.TRANSACTION_COMMITS, sum(shards, shard -> shard.commits.get()));
        for (AbortReason reason : AbortReason.values()) {
            sink.value(
                    BrokerMetrics.TRANSACTION_ABORTS,
                    sum(shards, shard -> shard.aborts.get(reason.ordinal())),
                    reason.name().toLowerCase(Locale.ROOT));
        }
    }

    private static long sum(List<TransactionMetrics> shards, ToLongFunction<TransactionMetrics> value) {
        return shards.stream().mapToLong(value).sum();
    }
}
