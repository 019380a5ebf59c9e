package io.rowlock.store.database;

import io.agroal.api.AgroalDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks at startup that every datasource connects, and that the server, database and role suit Rowlock. Writes nothing. */
public final class DatabaseCheck {

    private static final int CONNECTIONS_PER_NODE = Pool.values().length * Pool.SIZE;

    /** Reads the catalog, which needs no privilege on the schema. */
    private static final String TABLES =
            " FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace WHERE n.nspname = 'rowlock' AND c.relkind = 'r'";

    /** The statement that grants the first missing privilege. */
    private static final String MISSING_GRANT = """
            SELECT CASE
                WHEN s.oid IS NULL THEN CASE WHEN NOT has_database_privilege(current_database(), 'CREATE')
                    THEN format('GRANT CREATE ON DATABASE %I', current_database()) END
                WHEN NOT has_schema_privilege(s.oid, 'USAGE')
                    OR (NOT has_schema_privilege(s.oid, 'CREATE') AND NOT EXISTS (SELECT 1 $TABLES))
                    THEN 'GRANT USAGE, CREATE ON SCHEMA rowlock'
                WHEN EXISTS (
                    SELECT 1 FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS privilege
                    WHERE EXISTS (SELECT 1 $TABLES AND c.relname NOT LIKE 'flyway%' AND NOT has_table_privilege(c.oid, privilege)))
                    THEN 'GRANT ALL ON ALL TABLES IN SCHEMA rowlock'
            END || format(' TO %I', current_user)
            FROM (SELECT (SELECT oid FROM pg_namespace WHERE nspname = 'rowlock') AS oid) AS s
            """.replace("$TABLES", TABLES);

    private static final String CONNECTION_LIMIT = """
            SELECT least(current_setting('max_connections')::int, nullif(r.rolconnlimit, -1), nullif(d.datconnlimit, -1))
            FROM pg_roles AS r, pg_database AS d
            WHERE r.rolname = session_user AND d.datname = current_database()
            """;

    /** Server settings that no session can change, and the consequence if one is off. */
    private static final List<Map.Entry<String, String>> SHOULD_BE_ON = List.of(
            Map.entry("fsync", "a power loss can corrupt Rowlock's metadata"),
            Map.entry("autovacuum", "the tables of leases and offsets can grow without bound"));

    private DatabaseCheck() {}

    /**
     * Makes one attempt. Blocks.
     *
     * @return warnings about settings that do not stop the start
     */
    public static List<String> run(Pools pools) throws DatabaseProblem {
        List<String> warnings = new ArrayList<>();
        Set<String> urls = new HashSet<>();
        for (Map.Entry<Pool, AgroalDataSource> entry : pools.all().entrySet()) {
            Pool pool = entry.getKey();
            AgroalDataSource source = entry.getValue();
            try {
                if (urls.add(DirectConnections.factoryOf(source).jdbcUrl())) {
                    EndpointCheck.run(source);
                }
                try (Connection connection = source.getConnection()) {
                    EndpointCheck.requireWritable(connection);
                    checkTimeouts(pool, connection, warnings);
                    if (pool == Pool.METADATA) {
                        checkPrivileges(connection);
                        checkEncoding(connection, warnings);
                        checkServer(connection, warnings);
                    }
                }
                if (pool != Pool.METADATA) {
                    // The migration follows, and needs 3 connections of its own.
                    source.flush(AgroalDataSource.FlushMode.IDLE);
                }
            } catch (SQLException e) {
                throw DatabaseProblem.of(e).on(pool);
            } catch (DatabaseProblem e) {
                throw e.on(pool);
            }
        }
        return warnings;
    }

    private static void checkTimeouts(Pool pool, Connection connection, List<String> warnings) throws SQLException {
        for (Map.Entry<String, String> setting : pool.sessionDefaults().entrySet()) {
            String name = setting.getKey();
            if (name.endsWith("_timeout")
                    && !setting.getValue().equals("0")
                    && CatalogQueries.setting(connection, name).equals("0")) {
                warnings.add("The " + pool.label() + " datasource runs with " + name + "=0 instead of "
                        + setting.getValue() + ", so one stalled node can block the others. Remove that setting from"
                        + " its options or new-connection-sql.");
            }
        }
    }

    private static void checkPrivileges(Connection connection) throws SQLException, DatabaseProblem {
        String grant = CatalogQueries.text(connection, MISSING_GRANT);
        if (!grant.isEmpty()) {
            throw DatabaseProblem.permanent(
                    "The role lacks a privilege that it needs for the schema 'rowlock'.",
                    "Connect as the database's owner, or run: " + grant + ".");
        }
    }

    /** SQL_ASCII stores the driver's UTF-8 unchanged. An existing cluster must keep starting, whatever its encoding. */
    private static void checkEncoding(Connection connection, List<String> warnings)
            throws SQLException, DatabaseProblem {
        String encoding = CatalogQueries.setting(connection, "server_encoding");
        if (encoding.equals("UTF8") || encoding.equals("SQL_ASCII")) {
            return;
        }
        String reason = "The database has the encoding " + encoding
                + ", which cannot store every group id, client id and commit metadata.";
        if (CatalogQueries.text(connection, "SELECT 1" + TABLES + " LIMIT 1").isEmpty()) {
            throw DatabaseProblem.permanent(reason, "Create the database with ENCODING 'UTF8' TEMPLATE template0.");
        }
        warnings.add(reason + " Dump it, and restore it into a UTF8 database.");
    }

    private static void checkServer(Connection connection, List<String> warnings) throws SQLException {
        for (Map.Entry<String, String> setting : SHOULD_BE_ON) {
            if (CatalogQueries.setting(connection, setting.getKey()).equals("off")) {
                warnings.add("PostgreSQL runs with " + setting.getKey() + "=off, so " + setting.getValue()
                        + ". Turn it on.");
            }
        }
        for (String name : List.of("synchronous_commit", "default_transaction_isolation")) {
            String configured =
                    CatalogQueries.text(connection, "SELECT reset_val FROM pg_settings WHERE name = '" + name + "'");
            if (SessionSql.overrides(name, configured)) {
                warnings.add("PostgreSQL's default for this role is " + name + "=" + configured + ". Rowlock uses "
                        + name + "=" + CatalogQueries.setting(connection, name) + " in its own sessions.");
            }
        }
        if (CatalogQueries.setting(connection, "session_replication_role").equals("replica")) {
            warnings.add("PostgreSQL runs Rowlock's sessions with session_replication_role=replica, which disables its"
                    + " triggers and foreign keys. Reset that setting.");
        }
        int limit = Integer.parseInt(CatalogQueries.text(connection, CONNECTION_LIMIT));
        if (limit < CONNECTIONS_PER_NODE) {
            warnings.add("PostgreSQL allows this role " + limit + " connections, and each node needs up to "
                    + CONNECTIONS_PER_NODE
                    + ". Raise max_connections, or the CONNECTION LIMIT of the role or database.");
        }
    }
}
