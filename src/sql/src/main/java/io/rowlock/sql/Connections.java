package io.rowlock.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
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
     * nothing may outlast the transaction. The statement timeout is below the socket timeout.
     */
    private static final List<String> BEGIN = List.of(
            "BEGIN ISOLATION LEVEL READ COMMITTED",
            "SET LOCAL statement_timeout = '25s'",
            "SET LOCAL search_path = pg_catalog, pg_temp",
            "SET LOCAL bytea_output = hex");

    private static final String TOO_MANY_CONNECTIONS = "53300";

    private static final Set<String> NOT_INSTALLED = Set.of("3F000", "42883", "42P01");

    private interface Opener {
        Connection open() throws SQLException;
    }

    private final Opener opener;
    private final boolean retain;

    private volatile @Nullable Connection current;
    private volatile boolean closed;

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
            String advice = NOT_INSTALLED.contains(String.valueOf(e.getSQLState()))
                    ? ". Install Rowlock's functions in this database with the command install-sql"
                    : "";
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
        }
        boolean reusable = false;
        try {
            requireOpen();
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
        List<String> before = retain ? BEGIN : List.of();
        String text = before.isEmpty() ? sql : String.join("; ", before) + "; " + sql + "; COMMIT";
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
            for (int i = 0; i < before.size(); i++) {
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

    /**
     * Replaces a dedicated connection between two calls, or closes it if the server grants no new one, as during a shutdown. It keeps the
     * connection if the server has no free one.
     */
    void reconnect() {
        Connection old = current;
        if (old == null) {
            return;
        }
        try {
            current = opener.open();
        } catch (SQLException e) {
            if (TOO_MANY_CONNECTIONS.equals(e.getSQLState())) {
                LOG.log(System.Logger.Level.DEBUG, "Keeping the connection of an outbox: {0}", e.getMessage());
                return;
            }
            LOG.log(System.Logger.Level.DEBUG, "Closing the connection of an outbox: {0}", e.getMessage());
            current = null;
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
