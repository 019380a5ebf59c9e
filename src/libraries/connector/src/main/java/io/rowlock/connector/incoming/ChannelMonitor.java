package io.rowlock.connector.incoming;

import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.commit.DeliveredRecord;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.observability.ChannelHealth;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ClientMeters;
import io.rowlock.connector.sql.DatabaseWatch;
import io.rowlock.connector.support.KeyedStreams;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports what holds an incoming channel back, in its log, health data and metrics, and to the cluster. Confined to the client's event loop. */
final class ChannelMonitor {

    private static final System.Logger LOG = System.getLogger(ChannelMonitor.class.getName());

    private final String name;
    private final Duration warningAge;
    private final ChannelHealth health;
    private final ChannelMetrics metrics;
    private final ClientMeters meters;
    private final @Nullable StreamResults results;
    private final KeyedStreams keyed;
    private final @Nullable DatabaseWatch watch;
    private @Nullable String lastWarning;
    private boolean lacksStreams;

    ChannelMonitor(
            ConnectorAttributesIncomingConfiguration config,
            ChannelHealth health,
            ChannelMetrics metrics,
            ClientMeters meters,
            @Nullable StreamResults results,
            KeyedStreams keyed,
            @Nullable DatabaseWatch watch) {
        this.name = config.getChannel();
        this.warningAge = Duration.ofMillis(config.getThrottledUnprocessedRecordMaxAgeMs());
        this.health = health;
        this.metrics = metrics;
        this.meters = meters;
        this.results = results;
        this.keyed = keyed;
        this.watch = watch;
    }

    void check(List<ChannelSource> sources) {
        health.stall(sources.stream()
                .flatMap(source -> source.stall().stream())
                .findAny()
                .orElse(checkKeyedStreams()));
        metrics.oldest(
                oldest(sources, Duration.ZERO).map(DeliveredRecord::startNanos).orElse(null));
        List<Blockage> blockages = sources.stream()
                .flatMap(source -> source.blockages().stream())
                .filter(Blockage::isLasting)
                .sorted(Comparator.comparing(Blockage::since))
                .toList();
        metrics.blocked(blockages);
        meters.blocked(blockages);
        sources.forEach(ChannelMonitor::reportToCluster);
        String overdue = overdue(sources);
        if (overdue != null && !overdue.equals(lastWarning)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Channel {0}: {1}; other records are still being delivered",
                    name,
                    overdue);
        }
        lastWarning = overdue;
        health.warning(Stream.of(
                        blockages.isEmpty() ? null : Blockage.describe(blockages),
                        overdue,
                        awaitedTransaction(sources),
                        watch == null ? null : watch.problem())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null));
    }

    /** Returns why a record cannot enter its stream, or null. */
    private @Nullable String checkKeyedStreams() {
        boolean wasLogged = lacksStreams;
        lacksStreams = !warningAge.isZero() && keyed.hasWaited(name, warningAge);
        if (!lacksStreams) {
            return null;
        }
        String reason = "a record has waited " + warningAge.toMillis()
                + " ms for the KeyedMulti of its key, and holds back all commits."
                + " At most " + Infrastructure.getBufferSizeS() + " streams can be open."
                + " End idle streams, or raise the system property mutiny.buffer-size.s";
        if (!wasLogged) {
            LOG.log(System.Logger.Level.ERROR, "Channel {0}: {1}", name, reason);
        }
        return reason;
    }

    private static void reportToCluster(ChannelSource source) {
        source.blockages().stream()
                .filter(Blockage::isLasting)
                .forEach(each ->
                        source.consumer().reportFailure(each.partition(), each.offset(), each.since(), each.cause()));
    }

    /** Describes a record or a result that has been unacknowledged for too long, or returns null. */
    private @Nullable String overdue(List<ChannelSource> sources) {
        if (warningAge.isZero()) {
            return null;
        }
        return oldest(sources, warningAge)
                .map(DeliveredRecord::toString)
                .or(() -> Optional.ofNullable(results)
                        .filter(stream -> stream.hasResultOlderThan(warningAge))
                        .map(stream -> "a result of its stream, which holds back all commits,"))
                .map(what -> what + " is not acknowledged after " + warningAge.toMillis() + " ms")
                .orElse(null);
    }

    private static Optional<DeliveredRecord> oldest(List<ChannelSource> sources, Duration ageMin) {
        return sources.stream()
                .flatMap(source -> Stream.ofNullable(source.commits().oldestInProcess(ageMin)))
                .reduce((oldest, next) -> next.startNanos() - oldest.startNanos() < 0 ? next : oldest);
    }

    private static @Nullable String awaitedTransaction(List<ChannelSource> sources) {
        return sources.stream()
                .flatMap(source -> source.consumer().awaitedTransactions().stream())
                .findFirst()
                .orElse(null);
    }
}
