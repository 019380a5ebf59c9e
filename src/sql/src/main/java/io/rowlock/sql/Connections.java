package io.rowlock.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Provides the connection for each call of a source. One thread uses it, and any thread may close it. */
final class Connections {
    private static final System.Logger LOG = System.getLogger(Connections.class.getName());

    /** Overrides defaults of the application's database. The statement timeout is below the socket timeout. */
    private static final String SESSION =
            "SET default_transaction_isolation = 'read committed'; SET statement_timeout = '25s'";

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

    <T> T use(SqlFunction<Connection, T> work) throws SQLException {
        Connection connection = current;
        boolean isNew = connection == null;
        if (connection == null) {
            requireOpen();
            connection = opener.open();
            current = connection;
        }
        boolean reusable = false;
        try {
            requireOpen();
            if (isNew && retain) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(SESSION);
                }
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
                LOG.log(System.Logger.Level.WARNING, "Cannot close the connection of an outbox: {0}", e.getMessage());
            }
        }
    }
}
