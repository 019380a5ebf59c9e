package io.rowlock.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyOut;

/**
 * Copies the embedded database into an empty one on another server, in one transaction that the caller commits. It needs neither
 * {@code pg_dump} nor a superuser, and the server may be older than the embedded one.
 *
 * <p>The embedded server's catalog provides the definitions, so Rowlock's tables and the user's take the same path.
 */
public final class DatabaseCopy {

    /** Why the database cannot be copied. The message says what to do. */
    public static final class RejectedException extends Exception {
        private static final long serialVersionUID = 1;

        RejectedException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    private static final int VERSION_MIN = 140_000;

    /** The step of {@code move-objects.sql} that names the tables and sequences. */
    private static final int CONTENTS = 99;

    /** An arbitrary key. With it, a repeated copy waits for the commit that an interrupted one has sent. */
    private static final long ADVISORY_LOCK = 0x726f776c6f636b27L;

    private static final String SETTINGS = """
            SELECT pg_catalog.set_config(name, value, true) FROM pg_catalog.pg_settings JOIN (VALUES
                ('search_path', ''), ('statement_timeout', '0'), ('lock_timeout', '0'), ('transaction_timeout', '0'),
                ('idle_in_transaction_session_timeout', '0'), ('check_function_bodies', 'off'), ('standard_conforming_strings', 'on'),
                ('IntervalStyle', 'postgres'), ('extra_float_digits', '3'), ('lc_monetary', 'C'), ('xmloption', 'content'),
                ('synchronous_commit', 'on'), ('client_min_messages', 'error'), ('jit', 'off')) AS wanted (name, value) USING (name)""";

    /** A managed service may have installed extensions. */
    private static final String EXISTING = """
            SELECT pg_describe_object(tableoid, oid, 0) FROM (
                SELECT tableoid, oid FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'S', 'f') AND relpersistence <> 't'
                UNION ALL SELECT tableoid, oid FROM pg_proc WHERE pronamespace = to_regnamespace('rowlock')) AS found
            WHERE oid >= 16384 AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e') ORDER BY 1 LIMIT 3""";

    private static final int SHOWN_CHARACTERS_MAX = 300;

    private final Connection source;
    private final Connection target;

    /** Begins a transaction on each connection, and waits for another copy into the target. */
    public DatabaseCopy(Connection source, Connection target) throws SQLException {
        this.source = source;
        this.target = target;
        target.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        for (Connection connection : List.of(source, target)) {
            connection.setNetworkTimeout(Runnable::run, 0);
            connection.setAutoCommit(false);
            execute(connection, SETTINGS);
        }
        execute(target, "SELECT pg_advisory_xact_lock(" + ADVISORY_LOCK + ")");
    }

    /** Makes the copy. After a failure, the caller rolls the target back. */
    public void run() throws SQLException, RejectedException {
        checkTarget();
        List<String> obstacles = column(source, InstallScript.part("move-obstacles"));
        if (!obstacles.isEmpty()) {
            throw new RejectedException(
                    "The embedded PostgreSQL has objects that this command cannot move: " + String.join(", ", obstacles)
                            + ". Drop them, or use --dump and pg_restore.",
                    null);
        }
        copyRoles();
        List<String> before = new ArrayList<>();
        List<String> contents = new ArrayList<>();
        List<String> after = new ArrayList<>();
        for (List<String> row : rows(source, InstallScript.part("move-objects"))) {
            int step = Integer.parseInt(row.get(0));
            (step < CONTENTS ? before : step == CONTENTS ? contents : after).add(row.get(1));
        }
        define(before);
        for (String object : contents) {
            String name = object.substring(object.indexOf(' ') + 1);
            if (object.startsWith("TABLE")) {
                copyRows(name);
            } else {
                copySequence(name);
            }
        }
        define(after);
    }

    private void checkTarget() throws SQLException, RejectedException {
        List<String> facts = rows(
                        target,
                        "SELECT current_setting('server_version_num'), current_setting('server_encoding'), quote_literal(current_database())")
                .get(0);
        if (Integer.parseInt(facts.get(0)) < VERSION_MIN) {
            throw new RejectedException("The server is older than PostgreSQL 14. Use a newer one.", null);
        }
        if (!List.of("UTF8", "SQL_ASCII").contains(facts.get(1))) {
            throw new RejectedException(
                    "The database has the encoding " + facts.get(1)
                            + ". Create it with ENCODING 'UTF8' TEMPLATE template0.",
                    null);
        }
        List<String> existing = column(target, EXISTING);
        if (!existing.isEmpty()) {
            throw new RejectedException(
                    "The database is not empty: it has " + String.join(", ", existing) + ". Name an empty one.", null);
        }
        execute(source, "SET LOCAL rowlock.target_version = " + Integer.parseInt(facts.get(0)));
        execute(source, "SET LOCAL rowlock.target_database = " + facts.get(2));
    }

    /** Tries all statements, so that one message lists all that need an administrator. */
    private void copyRoles() throws SQLException, RejectedException {
        String user = column(target, "SELECT quote_ident(current_user)").get(0);
        List<String> denied = new ArrayList<>();
        SQLException first = null;
        for (List<String> row : rows(source, InstallScript.part("move-roles"))) {
            Savepoint savepoint = target.setSavepoint();
            try {
                if (!column(target, "SELECT 1 WHERE " + row.get(0)).isEmpty()) {
                    execute(target, row.get(1));
                }
            } catch (SQLException e) {
                rollBack(savepoint, e);
                first = first == null ? e : first;
                denied.add(row.get(2).replace("CURRENT_USER", user));
            }
            target.releaseSavepoint(savepoint);
        }
        if (first != null) {
            throw new RejectedException(
                    "Role " + user + " cannot create the roles and settings of the embedded PostgreSQL. "
                            + first.getMessage()
                            + "\nLet an administrator run these statements, and repeat the command:"
                            + denied.stream().map(each -> "\n  " + each + ";").collect(Collectors.joining()),
                    first);
        }
    }

    /** A statement can fail because it needs the object of a later one. It is repeated for as long as others succeed. */
    private void define(List<String> statements) throws SQLException, RejectedException {
        List<String> failed = new ArrayList<>();
        SQLException first = null;
        for (String statement : statements) {
            Savepoint savepoint = target.setSavepoint();
            try {
                if (!isCreatedSchema(statement)) {
                    execute(target, statement);
                }
            } catch (SQLException e) {
                rollBack(savepoint, e);
                first = first == null ? e : first;
                failed.add(statement);
            }
            target.releaseSavepoint(savepoint);
        }
        if (first != null && failed.size() == statements.size()) {
            String statement = failed.get(0).replaceAll("\\s+", " ");
            throw new RejectedException(
                    "The server rejects " + statement.substring(0, Math.min(statement.length(), SHOWN_CHARACTERS_MAX))
                            + "\n" + first.getMessage()
                            + "\nGrant the missing right, use a newer server, or drop that object from the embedded PostgreSQL.",
                    first);
        }
        if (first != null) {
            define(failed);
        }
    }

    /** {@code IF NOT EXISTS} would need the right to create schemas even for one that exists. */
    private boolean isCreatedSchema(String statement) throws SQLException {
        return statement.startsWith("CREATE SCHEMA ")
                && column(target, "SELECT format('CREATE SCHEMA %I', nspname) FROM pg_namespace")
                        .contains(statement);
    }

    /** If the connection is lost, the statement's failure is the one that says why. */
    private void rollBack(Savepoint savepoint, SQLException failure) throws SQLException {
        if (target.isClosed()) {
            throw failure;
        }
        target.rollback(savepoint);
    }

    private void copyRows(String table) throws SQLException {
        CopyOut from = source.unwrap(PGConnection.class).getCopyAPI().copyOut("COPY " + table + " TO STDOUT");
        CopyIn to = target.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY " + table + " FROM STDIN");
        for (byte[] row = from.readFromCopy(); row != null; row = from.readFromCopy()) {
            to.writeToCopy(row, 0, row.length);
        }
        to.endCopy();
    }

    private void copySequence(String name) throws SQLException {
        String query = "SELECT format('SELECT setval(%L, %L, %L)', tableoid::regclass, last_value, is_called) FROM ";
        execute(target, column(source, query + name).get(0));
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    private static List<String> column(Connection connection, String sql) throws SQLException {
        return rows(connection, sql).stream().map(row -> row.get(0)).toList();
    }

    private static List<List<String>> rows(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            List<List<String>> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery(sql)) {
                while (result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(result.getString(i));
                    }
                    rows.add(row);
                }
            }
            return rows;
        }
    }
}
