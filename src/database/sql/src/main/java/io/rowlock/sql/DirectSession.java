package io.rowlock.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * What a dedicated connection may do if it has a session of its own: prepare statements, listen, and last longer. A pooler would pass
 * that state on to the application. Not thread-safe.
 */
final class DirectSession {

    /** A session is replaced after this many checks, so that changed settings of its role take effect. */
    private static final int CHECKS_MAX = 30;

    private static final String IDENTITY = "SELECT pg_catalog.pg_backend_pid(),"
            + " pg_catalog.concat_ws(' ', pg_catalog.pg_postmaster_start_time(), pg_catalog.inet_server_addr(), pg_catalog.inet_server_port())";

    /** Identifies one run of the server. Null behind a pooler. */
    private final @Nullable String server;

    private boolean listening;
    private int checks;

    private DirectSession(@Nullable String server) {
        this.server = server;
    }

    /** A pooler that shares sessions cannot know at the login which one will serve, so it reports another process id. */
    static DirectSession of(Connection connection) throws SQLException {
        PGConnection driver = connection.unwrap(PGConnection.class);
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(IDENTITY)) {
            if (!row.next() || row.getInt(1) != driver.getBackendPID()) {
                return new DirectSession(null);
            }
            if (!connection.getMetaData().getURL().contains("prepareThreshold=")) {
                driver.setPrepareThreshold(1);
            }
            return new DirectSession(row.getString(2));
        }
    }

    /** Counts a check, and returns whether to keep this session instead of the new one. */
    boolean passCheck(DirectSession fresh) {
        return server != null && server.equals(fresh.server) && ++checks < CHECKS_MAX;
    }

    boolean isListening() {
        return listening;
    }

    /** Starts or ends the subscription, and drops the notifications that the driver has collected. */
    void setListening(Connection connection, boolean wanted) throws SQLException {
        if (server == null) {
            return;
        }
        if (wanted != listening) {
            try (Statement statement = connection.createStatement()) {
                statement.execute((wanted ? "LISTEN" : "UNLISTEN") + " rowlock_outbox");
            }
            listening = wanted;
        }
        connection.unwrap(PGConnection.class).getNotifications();
    }

    static boolean awaitNotification(Connection connection, Duration limit) throws SQLException {
        // The driver takes 0 for no limit.
        return connection.unwrap(PGConnection.class).getNotifications((int) Math.max(1, limit.toMillis())).length > 0;
    }
}
