package io.rowlock.connector.sql;

import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ClientMeters;
import io.rowlock.connector.support.Timers;
import io.rowlock.positions.RelayWatch;
import io.smallrye.mutiny.Uni;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Checks periodically that a node serves the database of a channel, and reports the result in its metrics. Thread-safe. */
public final class DatabaseWatch {

    private static final System.Logger LOG = System.getLogger(DatabaseWatch.class.getName());

    private final RelayWatch watch;
    private final Database database;
    private final ClientMeters meters;
    private final AtomicBoolean isChecking = new AtomicBoolean();
    private final ScheduledFuture<?> checks;

    public DatabaseWatch(RelayWatch watch, Database database, ChannelMetrics metrics, ClientMeters meters) {
        this.watch = watch;
        this.database = database;
        this.meters = meters;
        metrics.unserved(watch::seconds);
        meters.unserved(watch::seconds);
        long interval = RelayWatch.INTERVAL.toMillis();
        checks = Timers.SCHEDULER.scheduleWithFixedDelay(this::check, interval, interval, TimeUnit.MILLISECONDS);
    }

    private void check() {
        if (isChecking.compareAndSet(false, true)) {
            Uni.createFrom()
                    .deferred(() -> database.inOwnTransaction(watch::check))
                    .eventually(() -> isChecking.set(false))
                    .subscribe()
                    .with(
                            isServed -> {},
                            failure -> LOG.log(
                                    System.Logger.Level.DEBUG,
                                    "Cannot check whether a node serves the database",
                                    failure));
        }
    }

    /** Returns the text for health data, or null. */
    public @Nullable String problem() {
        return watch.problem();
    }

    public void close() {
        checks.cancel(false);
        meters.close();
    }
}
