package io.rowlock.sql;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.outbox.attach.AttachedDatabase;
import io.rowlock.broker.outbox.attach.DatabaseException;
import io.rowlock.broker.outbox.attach.DatabaseLogin;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.ports.async.Stages;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * An application's database in PostgreSQL. Each check is one transaction, without the schema {@code public} in its search path, and
 * leaves nothing in the session, which a pooler may share.
 *
 * @param threads run the checks, which block
 */
public record JdbcAttachedDatabase(SourceSettings settings, Executor threads) implements AttachedDatabase {

    private static final int SERVER_VERSION_MIN = 14;
    private static final int COUNT_MAX = 100_000;

    /** An update of the functions may read all waiting rows. */
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(10);

    private static final String BEGIN = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;"
            + " SET LOCAL search_path = pg_catalog, pg_temp; SET LOCAL statement_timeout = '25s'";

    /** Servers from one image or snapshot share their system identifier and their databases' ids, but not their start. */
    private static final String IDENTITY = "SELECT extract(epoch FROM pg_postmaster_start_time()) || '/' || oid"
            + " FROM pg_database WHERE datname = current_database()";

    /** Reads only the catalog, because the role may lack all rights on the schema. */
    private static final String CATALOG = """
            SELECT pg_is_in_recovery(), pg_get_userbyid(n.nspowner),
                coalesce(pg_has_role(n.nspowner, 'USAGE'), has_database_privilege(current_database(), 'CREATE')),
                EXISTS (SELECT FROM pg_class WHERE relnamespace = n.oid AND relname = 'cluster'),
                EXISTS (SELECT FROM pg_class WHERE relnamespace = n.oid AND relname = 'outbox_relay'),
                EXISTS (SELECT FROM pg_proc WHERE pronamespace = n.oid AND proname = 'sql_revision')
            FROM (SELECT) AS one LEFT JOIN pg_namespace AS n ON n.nspname = 'rowlock'""";

    /**
     * What the catalog says about the schema {@code rowlock}.
     *
     * @param owner null if the schema does not exist
     * @param isUsable whether the login has its owner's rights, or may create it
     */
    private record Catalog(
            boolean isReplica,
            @Nullable String owner,
            boolean isUsable,
            boolean belongsToCluster,
            boolean hasTables,
            boolean hasRevision) {

        static Catalog read(Connection connection) throws SQLException {
            return query(
                            connection,
                            CATALOG,
                            row -> new Catalog(
                                    row.getBoolean(1),
                                    row.getString(2),
                                    row.getBoolean(3),
                                    row.getBoolean(4),
                                    row.getBoolean(5),
                                    row.getBoolean(6)))
                    .get(0);
        }

        /** The functions of a later release also serve this one. */
        boolean needsFunctions(Connection connection) throws SQLException {
            return !hasRevision
                    || query(connection, "SELECT rowlock.sql_revision()", row -> row.getInt(1))
                                    .get(0)
                            < InstallScript.REVISION;
        }
    }

    @Override
    public DatabaseLogin shown() {
        Principal principal = settings.principal();
        SourceSettings tableOwner = settings.tableOwner();
        return new DatabaseLogin(
                settings.name(),
                settings.url().split("\\?", 2)[0],
                Objects.requireNonNullElse(settings.username(), ""),
                "",
                principal == null ? "" : principal.type() + ":" + principal.name(),
                tableOwner == null ? "" : Objects.requireNonNullElse(tableOwner.username(), ""),
                "");
    }

    @Override
    public OutboxSource openSource() {
        return JdbcOutboxSource.of(settings);
    }

    @Override
    public CompletionStage<String> identify() {
        return inTransaction(connection ->
                query(connection, IDENTITY, row -> row.getString(1)).get(0));
    }

    @Override
    public CompletionStage<State> inspect(List<String> roles) {
        return inTransaction(connection -> {
            int version = connection.getMetaData().getDatabaseMajorVersion();
            if (version < SERVER_VERSION_MIN) {
                throw DatabaseException.invalid(
                        "the server is PostgreSQL " + version + ". Upgrade it to " + SERVER_VERSION_MIN + " or later");
            }
            Catalog catalog = Catalog.read(connection);
            requireUsable(catalog, connection.getCatalog());
            List<String> unknown = query(
                    connection,
                    "SELECT unnest(?::text[]) EXCEPT SELECT rolname::text FROM pg_roles ORDER BY 1",
                    row -> row.getString(1),
                    (Object) roles.toArray(String[]::new));
            if (!unknown.isEmpty()) {
                throw DatabaseException.invalid(
                        "the role " + unknown.get(0) + " does not exist, so it cannot be granted access");
            }
            boolean needsFunctions = catalog.needsFunctions(connection);
            List<State> served = catalog.hasTables()
                    ? query(
                            connection,
                            "SELECT cluster_id, lease_until > clock_timestamp() FROM rowlock.outbox_relay",
                            row -> new State(catalog.isReplica(), needsFunctions, row.getString(1), row.getBoolean(2)))
                    : List.of();
            return served.isEmpty() ? new State(catalog.isReplica(), needsFunctions, "", false) : served.get(0);
        });
    }

    private void requireUsable(Catalog catalog, String database) {
        String role = settings.username();
        if (catalog.belongsToCluster()) {
            throw DatabaseException.invalid(
                    "the database " + database + " holds the metadata of a Rowlock cluster, whose"
                            + " nodes already relay its outbox under the name cluster. Attach only an application's own database");
        }
        if (!catalog.isUsable() && catalog.owner() == null) {
            throw DatabaseException.invalid(
                    "the role " + role + " may not create the schema rowlock. As the owner of the" + " database "
                            + database + ", run: CREATE SCHEMA rowlock AUTHORIZATION " + role);
        }
        if (!catalog.isUsable()) {
            throw DatabaseException.invalid("the schema rowlock belongs to the role " + catalog.owner()
                    + ", whose rights " + role + " lacks. Log in as that role, or as a member of it");
        }
    }

    @Override
    public CompletionStage<Void> prepare(List<String> roles, String clusterId, boolean mayHavePredecessor) {
        return inTransaction(connection -> {
                    connection.setNetworkTimeout(Runnable::run, (int) INSTALL_TIMEOUT.toMillis());
                    set(connection, "statement_timeout", Long.toString(INSTALL_TIMEOUT.toMillis()));
                    Catalog catalog = Catalog.read(connection);
                    if (catalog.owner() != null) {
                        // New objects must belong to the schema's owner, and not to a login that is a member of it.
                        set(connection, "role", catalog.owner());
                    }
                    if (catalog.needsFunctions(connection)) {
                        InstallScript.install(connection);
                    }
                    for (String role : roles) {
                        query(connection, "SELECT rowlock.grant_access(?::name)", row -> true, role);
                    }
                    // Only a claim may record that this cluster serves the database.
                    Savepoint checked = connection.setSavepoint();
                    set(connection, "rowlock.has_no_predecessor", Boolean.toString(!mayHavePredecessor));
                    query(connection, "SELECT rowlock.outbox_check_copy(?::text)", row -> true, clusterId);
                    connection.rollback(checked);
                    return true;
                })
                .thenAccept(done -> {});
    }

    @Override
    public CompletionStage<String> waitingRecords() {
        return inTransaction(connection -> {
            Catalog catalog = Catalog.read(connection);
            StringJoiner found = new StringJoiner(" and ");
            if (catalog.hasTables() && !catalog.isReplica()) {
                // In the order in which a record moves, so that one count sees it.
                count(connection, "scheduled", "scheduled record", found);
                count(connection, "outbox", "outbox row", found);
                count(connection, "outbox_parked", "parked row", found);
            }
            return found.toString();
        });
    }

    private static void count(Connection connection, String table, String noun, StringJoiner found)
            throws SQLException {
        String sql = "SELECT count(*) FROM (SELECT FROM rowlock." + table + " LIMIT " + COUNT_MAX + ") AS first";
        int count = query(connection, sql, row -> row.getInt(1)).get(0);
        if (count > 0) {
            found.add((count == COUNT_MAX ? "at least " : "") + count + " " + noun + (count == 1 ? "" : "s"));
        }
    }

    @Override
    public CompletionStage<Void> release(String clusterId) {
        return inTransaction(connection -> {
                    Catalog catalog = Catalog.read(connection);
                    return catalog.hasTables() && !catalog.isReplica()
                            ? query(
                                    connection,
                                    "DELETE FROM rowlock.outbox_relay WHERE cluster_id = ? RETURNING true",
                                    row -> true,
                                    clusterId)
                            : List.of();
                })
                .thenAccept(deleted -> {});
    }

    private <T> CompletionStage<T> inTransaction(SqlFunction<Connection, T> work) {
        return Stages.supply(threads, () -> {
            try (Connection connection = settings.connectToAnyServer();
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute(BEGIN);
                T result = work.apply(connection);
                connection.commit();
                return result;
            } catch (SQLException e) {
                throw DatabaseException.invalid(JdbcHosts.describe(e));
            }
        });
    }

    private static void set(Connection connection, String setting, String value) throws SQLException {
        query(connection, "SELECT set_config(?, ?, true)", row -> true, setting, value);
    }

    private static <T> List<T> query(
            Connection connection, String sql, SqlFunction<ResultSet, T> mapper, Object... parameters)
            throws SQLException {
        return Connections.execute(connection, sql, 0, mapper, parameters);
    }
}
