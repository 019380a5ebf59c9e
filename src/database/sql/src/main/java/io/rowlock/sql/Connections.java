package io.rowlock.sql;

import io.rowlock.ports.Clock;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.SystemClock;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Provides the connection for each call of a source. One thread uses it, and any thread may close it. */
final class Connections {
    private static final System.Logger LOG = System.getLogger(Connections.class.getName());

    /**
     * Overrides defaults of the application's database for one transaction. A pooler passes the session on to the application, so
     * nothing may outlast the transaction.
     */
    private static final List<String> BEGIN = List.of(
            "BEGIN ISOLATION LEVEL READ COMMITTED",
            "SET LOCAL statement_timeout = '%ss'",
            "SET LOCAL search_path = pg_catalog, pg_temp",
            "SET LOCAL bytea_output = hex",
            // A higher level hides the warning of a cancelled wait for the standby.
            "SET LOCAL client_min_messages = warning",
            // The functions override only "off".
            "SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'local'");

    /** It is below the default socket timeout by {@link #RESPONSE_TIME}. Both grow for a statement that needs longer. */
    private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(25);

    private static final Duration RESPONSE_TIME = Duration.ofSeconds(5);
    private static final String QUERY_CANCELED = "57014";
    private static final String TOO_MANY_CONNECTIONS = "53300";

    private static final Set<String> NOT_INSTALLED = Set.of("3F000", "42883", "42P01");

    private interface Opener {
        Connection open() throws SQLException;
    }

    private final Opener opener;
    private final boolean retain;
    private final Clock clock = new SystemClock();
    private final GrowingTimeout timeout = new GrowingTimeout(clock);

    private volatile @Nullable Connection current;
    private volatile boolean closed;

    /** What is known about the current dedicated connection, or null before its first use. */
    private @Nullable DirectSession direct;

    private Connections(Opener opener, boolean retain) {
        this.opener = opener;
        this.retain = retain;
    }

    static Connections borrowed(DataSource pool) {
        return new Connections(pool::getConnection, false);
    }

    static Connections dedicated(SourceSettings settings) {
        return new Connections(settings::connect, true);
    }

    /** Runs {@code work} on the calling thread. */
    <T> CompletionStage<T> call(SqlFunction<Connection, T> work) {
        try {
            return CompletableFuture.completedFuture(use(work));
        } catch (SQLException e) {
            String advice = retain
                            && isNotInstalled(e)
                            && String.valueOf(e.getMessage())
                                    .lines()
                                    .limit(1)
                                    .anyMatch(line -> line.contains("rowlock"))
                    ? ". Install Rowlock's functions in this database with the command install-sql"
                    : "";
            if (String.valueOf(e.getMessage()).contains("outbox_parked_pkey")) {
                advice = ". The sequence of row ids is behind, as in a copied database: run the command install-sql";
            }
            // The details of a server error can quote records.
            String firstLine =
                    String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            return CompletableFuture.failedFuture(new SQLException(firstLine + advice, e.getSQLState()));
        }
    }

    private <T> T use(SqlFunction<Connection, T> work) throws SQLException {
        Connection connection = current;
        if (connection == null) {
            requireOpen();
            connection = opener.open();
            current = connection;
            direct = null;
        }
        boolean reusable = false;
        try {
            requireOpen();
            if (retain && direct == null) {
                direct = DirectSession.of(connection);
            }
            T result = work.apply(connection);
            reusable = retain;
            return result;
        } finally {
            if (!reusable) {
                current = null;
                connection.close();
            }
        }
    }

    /** Runs a query as one transaction and in one round trip, so that a paused node holds no lock. */
    <T> List<T> query(Connection connection, String sql, SqlFunction<ResultSet, T> mapper, Object... parameters)
            throws SQLException {
        if (!retain) {
            return execute(connection, sql, 0, mapper, parameters);
        }
        long start = clock.monotonicNanos();
        Duration limit = timeout.limit(STATEMENT_TIMEOUT);
        if (!limit.equals(STATEMENT_TIMEOUT)) {
            connection.setNetworkTimeout(
                    Runnable::run, (int) limit.plus(RESPONSE_TIME).toMillis());
        }
        String text = String.join("; ", BEGIN).formatted(limit.toSeconds()) + "; " + sql + "; COMMIT";
        try {
            List<T> results = execute(connection, text, BEGIN.size(), mapper, parameters);
            timeout.onEnd(start, limit);
            return results;
        } catch (SQLException e) {
            // A server that does not respond must not delay the change to its successor.
            if (QUERY_CANCELED.equals(e.getSQLState())) {
                timeout.onEnd(start, limit);
            }
            throw e;
        }
    }

    /** Runs statements on any connection, and maps the rows of the result after the skipped ones. */
    static <T> List<T> execute(
            Connection connection,
            String text,
            int skippedResults,
            SqlFunction<ResultSet, T> mapper,
            Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
            // The relay would send a batch that the standby lacks, and send its rows again after a promotion.
            // After this failure it claims the source again, and that commit confirms all earlier ones.
            CommitWarnings.requireConfirmed(statement.getWarnings());
            for (int i = 0; i < skippedResults; i++) {
                statement.getMoreResults();
            }
            List<T> results = new ArrayList<>();
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    results.add(mapper.apply(rows));
                }
            }
            return results;
        }
    }

    /** Whether a statement has named a schema, a function or a table that does not exist. */
    static boolean isNotInstalled(SQLException failure) {
        return NOT_INSTALLED.contains(String.valueOf(failure.getSQLState()));
    }

    /** False for the cluster's database. */
    boolean isDedicated() {
        return retain;
    }

    /** Subscribes a dedicated connection to the applications' wake-ups, or ends that. It has no effect behind a pooler. */
    void setListening(Connection connection, boolean wanted) throws SQLException {
        if (direct != null) {
            direct.setListening(connection, wanted);
        }
    }

    boolean isListening() {
        return current != null && direct != null && direct.isListening();
    }

    /** Returns whether a notification has arrived in that time. Also true if the connection has failed, so that the next call opens a new one. */
    boolean awaitNotification(Duration limit) {
        Connection connection = current;
        try {
            return connection != null && DirectSession.awaitNotification(connection, limit);
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "Closing the connection of an outbox: {0}", e.getMessage());
            disconnect();
            return true;
        }
    }

    /**
     * Opens a new dedicated connection between two calls. It closes the old one if the server grants none, as during a shutdown, and
     * keeps it if the server has no free one. It also keeps a session of the same server for some time, because that has compiled the
     * functions.
     */
    void reconnect() {
        Connection old = current;
        if (old == null) {
            return;
        }
        try {
            Connection fresh = opener.open();
            current = fresh;
            DirectSession before = direct;
            direct = DirectSession.of(fresh);
            if (before != null && before.passCheck(direct)) {
                direct = before;
                current = old;
                old = fresh;
            }
        } catch (SQLException e) {
            if (TOO_MANY_CONNECTIONS.equals(e.getSQLState())) {
                LOG.log(System.Logger.Level.DEBUG, "Keeping the connection of an outbox: {0}", e.getMessage());
                return;
            }
            LOG.log(System.Logger.Level.DEBUG, "Closing the connection of an outbox: {0}", e.getMessage());
            disconnect();
        }
        try {
            old.close();
        } catch (SQLException e) {
            logCloseFailure(e);
        }
        if (closed) {
            close();
        }
    }

    /** Closes a dedicated connection between two calls. */
    void disconnect() {
        Connection old = current;
        current = null;
        if (old != null) {
            try {
                old.close();
            } catch (SQLException e) {
                logCloseFailure(e);
            }
        }
    }

    private static void logCloseFailure(SQLException failure) {
        LOG.log(System.Logger.Level.WARNING, "Cannot close the connection of an outbox: {0}", failure.getMessage());
    }

    private void requireOpen() throws SQLException {
        if (closed) {
            throw new SQLException("The source is closed");
        }
    }

    /** Breaks a dedicated connection, even during a call. The pool's own timeouts end a call on a borrowed one. */
    void close() {
        closed = true;
        Connection connection = current;
        if (connection != null && retain) {
            try {
                connection.abort(Runnable::run);
            } catch (SQLException e) {
                logCloseFailure(e);
            }
        }
    }
}
