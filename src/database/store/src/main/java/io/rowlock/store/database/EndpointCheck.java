package io.rowlock.store.database;

import io.agroal.api.AgroalDataSource;
import io.rowlock.sql.JdbcHosts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/**
 * Checks that a URL leads to a supported, writable server, and that each connection has its own session. The check runs without
 * the node's session settings, because a transaction pooler would pass them on to other clients.
 */
final class EndpointCheck {

    private static final int OLDEST_VERSION = 14;
    private static final int SESSION_READS = 4;
    private static final String MARK_SESSION = "SELECT set_config('rowlock.session_check', random()::text, false)";
    private static final String READ_MARK = "SELECT current_setting('rowlock.session_check', true)";

    private EndpointCheck() {}

    static void run(AgroalDataSource pool) throws SQLException, DatabaseProblem {
        String url = DirectConnections.factoryOf(pool).jdbcUrl();
        if (Driver.parseURL(url, null) == null) {
            throw DatabaseProblem.permanent(
                    "The driver cannot parse the URL.",
                    "Write quarkus.datasource.jdbc.url as jdbc:postgresql://host:5432/database, and percent-encode"
                            + " special characters in parameters such as password.");
        }
        Map<String, String> hosts = JdbcHosts.split(url);
        if (hosts.size() == 1) {
            check(pool, url);
        } else {
            checkAny(pool, hosts);
        }
    }

    /** Checks the first host that is not down or read-only, and does not reject the login. The driver chooses in the same way. */
    private static void checkAny(AgroalDataSource pool, Map<String, String> hosts) throws DatabaseProblem {
        Map<String, DatabaseProblem> problems = new LinkedHashMap<>();
        for (Map.Entry<String, String> host : hosts.entrySet()) {
            try {
                check(pool, host.getValue());
                return;
            } catch (SQLException e) {
                problems.put(host.getKey(), DatabaseProblem.of(e));
            } catch (DatabaseProblem e) {
                if (!e.isTemporary()) {
                    throw e;
                }
                problems.put(host.getKey(), e);
            }
        }
        throw DatabaseProblem.ofHosts(problems);
    }

    private static void check(AgroalDataSource pool, String url) throws SQLException, DatabaseProblem {
        try (AgroalDataSource source = DirectConnections.derive(pool, url, Map.of("prepareThreshold", "0"), "");
                Connection connection = source.getConnection()) {
            requireVersion(connection.getMetaData().getDatabaseMajorVersion());
            requireWritable(connection);
            if (hasProxy(connection)) {
                try (Connection second = source.getConnection()) {
                    requireOwnSessions(connection, second);
                }
            }
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).contains("targetServerType")) {
                explainRejectedServer(pool, url, e);
            }
            throw e;
        }
    }

    static void requireVersion(int major) throws DatabaseProblem {
        if (major < OLDEST_VERSION) {
            throw DatabaseProblem.permanent(
                    "The server runs PostgreSQL " + major + ".", "Upgrade it to " + OLDEST_VERSION + " or newer.");
        }
    }

    /** Rowlock never overrides {@code default_transaction_read_only}: operators use it to fence a former primary. */
    static void requireWritable(Connection connection) throws SQLException, DatabaseProblem {
        if (CatalogQueries.setting(connection, "transaction_read_only").equals("off")) {
            return;
        }
        if (CatalogQueries.text(connection, "SELECT pg_is_in_recovery()::text").equals("true")) {
            throw DatabaseProblem.temporary(
                    "The server is a read-only standby.",
                    "Name the primary in quarkus.datasource.jdbc.url, or list all servers there and leave"
                            + " targetServerType unset.");
        }
        String source = CatalogQueries.text(
                connection, "SELECT source FROM pg_settings WHERE name = 'default_transaction_read_only'");
        throw DatabaseProblem.temporary(
                "The server is read-only, because default_transaction_read_only is on (source: " + source + ").",
                "Turn it off, or name the primary in quarkus.datasource.jdbc.url.");
    }

    /** The driver does not say why it rejected a server. */
    private static void explainRejectedServer(AgroalDataSource pool, String url, SQLException rejection)
            throws SQLException, DatabaseProblem {
        try (AgroalDataSource source = DirectConnections.derive(pool, url, Map.of("targetServerType", "any"), "");
                Connection connection = source.getConnection()) {
            requireWritable(connection);
        }
        throw DatabaseProblem.temporary(
                DatabaseProblem.firstLine(rejection) + ". The server accepts writes.",
                "Remove targetServerType from the configuration. If PgBouncer first reached this server as a standby,"
                        + " restart PgBouncer.");
    }

    /** A pooler reports a made-up process id when the client connects. */
    private static boolean hasProxy(Connection connection) throws SQLException {
        int reported = connection.unwrap(PGConnection.class).getBackendPID();
        return !CatalogQueries.text(connection, "SELECT pg_backend_pid()").equals(Integer.toString(reported));
    }

    /**
     * Marks both sessions and reads the marks back. A transaction pooler reuses its latest server connection, and then the second
     * mark overwrites the first. Or it rotates them, and then consecutive reads differ.
     */
    private static void requireOwnSessions(Connection first, Connection second) throws SQLException, DatabaseProblem {
        String firstMark = CatalogQueries.text(first, MARK_SESSION);
        String secondMark = CatalogQueries.text(second, MARK_SESSION);
        if (!keeps(first, firstMark) || !keeps(second, secondMark)) {
            throw DatabaseProblem.permanent(
                    "A pooler at this address shares server sessions between clients, as PgBouncer does with"
                            + " pool_mode=transaction or statement. Rowlock needs one session for each connection: its"
                            + " timeouts, isolation level, synchronous_commit, prepared statements and LISTEN are session state.",
                    "Use pool_mode=session for this database, or connect to PostgreSQL directly.");
        }
    }

    private static boolean keeps(Connection connection, String mark) throws SQLException {
        for (int read = 0; read < SESSION_READS; read++) {
            if (!CatalogQueries.text(connection, READ_MARK).equals(mark)) {
                return false;
            }
        }
        return true;
    }
}
