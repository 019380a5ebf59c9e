package io.rowlock.positions;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Notices that no node serves an application's database, so that nobody relays its outbox or fills its inboxes. For an inbox, it
 * also reads the problem that the database reports, such as a held key. Thread-safe.
 *
 * <p>The node that serves a database renews its lease every 2 s. An application's role may not read the lease, so this watches
 * PostgreSQL's count of the writes to its table. Every role can read that count, with the SQL of every release.
 *
 * <p>The count needs the setting {@code track_counts}, which is on by default.
 */
public final class RelayWatch {

    public static final Duration INTERVAL = Duration.ofSeconds(3);
    public static final String METRIC = "rowlock.database.unserved";
    public static final String METRIC_HELP =
            "Time for which no node has relayed the outbox or filled the inboxes of the application's database";

    private static final System.Logger LOG = System.getLogger(RelayWatch.class.getName());

    /** Twice the time for which the lease of a crashed node blocks the other nodes. */
    private static final int CHECKS_UNTIL_PROBLEM = 4;

    private static final long WARNING_INTERVAL_NANOS = Duration.ofMinutes(10).toNanos();

    private static final String WRITES = """
            SELECT pg_catalog.pg_stat_get_tuples_inserted(c.oid) + pg_catalog.pg_stat_get_tuples_updated(c.oid),
                pg_catalog.current_setting('track_counts')::boolean
            FROM pg_catalog.pg_class AS c JOIN pg_catalog.pg_namespace AS n ON n.oid = c.relnamespace
            WHERE n.nspname = 'rowlock' AND c.relname = 'outbox_relay'""";

    /** The database gets this function when it is attached again after an upgrade from release 1.2.0. */
    private static final String HAS_INBOX_PROBLEM = """
            SELECT EXISTS (SELECT FROM pg_catalog.pg_proc AS p JOIN pg_catalog.pg_namespace AS n ON n.oid = p.pronamespace
                WHERE n.nspname = 'rowlock' AND p.proname = 'inbox_problem')""";

    private static final long NOT_INSTALLED = -1;

    private final String effect;
    private final @Nullable Inbox inbox;
    private final LongSupplier nanos;

    private volatile @Nullable String inboxProblem;

    // Guarded by this.
    private @Nullable Long writes;
    private int checksWithoutWrite;
    private long changedNanos;
    private long warnedNanos;

    private RelayWatch(String effect, @Nullable Inbox inbox, LongSupplier nanos) {
        this.effect = effect;
        this.inbox = inbox;
        this.nanos = nanos;
    }

    /**
     * @param user names the channel or the bean in messages
     * @param nanos a monotonic clock
     */
    public static RelayWatch ofOutbox(String user, LongSupplier nanos) {
        return new RelayWatch(
                "No node relays the outbox of " + user + ", so its records wait in the database", null, nanos);
    }

    /** @param nanos a monotonic clock */
    public static RelayWatch ofInbox(Inbox inbox, LongSupplier nanos) {
        return new RelayWatch(
                "No node fills inbox " + inbox.name() + ", so its records wait in the topic", inbox, nanos);
    }

    /**
     * Logs a warning, and returns false, if no node serves the database. Run it every {@link #INTERVAL}, in a transaction of its own.
     * A failed query changes nothing.
     */
    public CompletionStage<Boolean> check(SqlSession session) {
        CompletionStage<Boolean> served = session.query(WRITES).thenApply(this::update);
        return inbox == null
                ? served
                : served.thenCompose(isServed -> readProblem(session, inbox).thenApply(none -> isServed));
    }

    private CompletionStage<Void> readProblem(SqlSession session, Inbox watched) {
        return session.test(HAS_INBOX_PROBLEM)
                .thenCompose(isInstalled -> isInstalled
                        ? session.query("SELECT rowlock.inbox_problem(?)", watched.name())
                                .thenAccept(rows -> inboxProblem = (String) rows.get(0)[0])
                        : CompletableFuture.completedFuture(null));
    }

    private synchronized boolean update(List<Object[]> rows) {
        long now = nanos.getAsLong();
        Long count = rows.isEmpty() ? NOT_INSTALLED : ((Number) rows.get(0)[0]).longValue();
        boolean isCounted = rows.isEmpty() || (Boolean) rows.get(0)[1];
        if (!isCounted || !count.equals(writes)) {
            if (isUnserved()) {
                LOG.log(Level.INFO, "This problem has ended: {0}", effect);
            }
            writes = count;
            checksWithoutWrite = 0;
            changedNanos = now;
        } else if (++checksWithoutWrite == CHECKS_UNTIL_PROBLEM
                || (isUnserved() && now - warnedNanos >= WARNING_INTERVAL_NANOS)) {
            warnedNanos = now;
            LOG.log(Level.WARNING, problem());
        }
        return !isUnserved();
    }

    private boolean isUnserved() {
        return checksWithoutWrite >= CHECKS_UNTIL_PROBLEM;
    }

    /** Returns the text for health data, or null. A restart would not help, so it must fail no health check. */
    public synchronized @Nullable String problem() {
        if (!isUnserved()) {
            return inboxProblem;
        }
        return effect
                + (Long.valueOf(NOT_INSTALLED).equals(writes)
                        ? ". Run the node's command install-sql for the database, and attach it to the cluster"
                        : ". Attach the database to the cluster, or find the cause with rowlock doctor");
    }

    /** Returns the value of {@link #METRIC}, which is 0 without a problem. */
    public synchronized double seconds() {
        return isUnserved() ? (nanos.getAsLong() - changedNanos) / 1e9 : 0;
    }
}
