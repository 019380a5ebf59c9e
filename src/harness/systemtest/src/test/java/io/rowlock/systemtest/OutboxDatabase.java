package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ShortLivedJvm;
import io.rowlock.systemtest.release.ReleasedNode;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A database with Rowlock's functions.
 *
 * @param owner the role that owns the functions
 * @param application a role with only the documented grant
 */
public record OutboxDatabase(PostgresAccess owner, PostgresAccess application) {
    private static final Pattern DUMP_ENTRY = Pattern.compile("(?m)^(?=-- (Data for )?Name: )");
    private static final Pattern SAMPLE_ENTRY =
            Pattern.compile("-- .*; (Type: TABLE DATA|Type: SEQUENCE SET|Schema: public);");

    /** Creates an empty database, and returns its owner, a role without special rights. */
    public static PostgresAccess createEmpty(PostgresAccess admin, String name) {
        run(
                admin,
                "CREATE ROLE " + name + " LOGIN PASSWORD '" + name + "-secret'",
                "CREATE DATABASE " + name + " OWNER " + name);
        return new PostgresAccess(admin.url().replaceFirst("[^/]*$", name), name, name + "-secret");
    }

    /** Creates an application's database, and installs the functions as its owner. */
    public static OutboxDatabase create(PostgresAccess admin, String name) {
        PostgresAccess owner = createEmpty(admin, name);
        try (Connection connection = owner.connect()) {
            InstallScript.install(connection);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
        return withApplication(admin, owner, name + "_app");
    }

    /** Like {@link #create}, with the schema {@code rowlock} of a release's recorded dump. It omits the sample's rows and grants. */
    public static OutboxDatabase createReleased(Release release, PostgresAccess admin, String name) {
        PostgresAccess owner = createEmpty(admin, name);
        String dump = String.join("\n", release.lines("application-database.sql"));
        run(
                owner,
                DUMP_ENTRY
                        .splitAsStream(dump)
                        .filter(entry -> !SAMPLE_ENTRY.matcher(entry).lookingAt())
                        .collect(Collectors.joining())
                        .replaceAll("(?m)^GRANT .* TO shop_app;$", ""));
        return withApplication(admin, owner, name + "_app");
    }

    /** Like {@link #create}, with a release's {@code install-sql}. */
    public static OutboxDatabase createWithNodeOf(Release release, PostgresAccess admin, String name) {
        PostgresAccess owner = createEmpty(admin, name);
        List<String> command = new ArrayList<>(List.of("env", "PGPASSWORD=" + owner.password()));
        command.addAll(ShortLivedJvm.command(
                "-jar", ReleasedNode.jar(release).toString(), "install-sql", owner.url(), "--username", owner.user()));
        CommandResult.of(command, "").expectSuccess();
        return withApplication(admin, owner, name + "_app");
    }

    /** Runs statements as the owner. */
    public void own(String... statements) {
        run(owner, statements);
    }

    public void attachTo(EmbeddedBroker broker, String name) {
        broker.attachOutbox(name, owner.url(), owner.user(), owner.password());
    }

    /** Waits until the query's first column has these values. */
    public void await(String sql, String... expected) {
        Wait.await(sql)
                .pollInterval(Cluster.QUERY_INTERVAL)
                .untilAsserted(() -> assertThat(query(sql)).containsExactly(expected));
    }

    public static OutboxDatabase withApplication(PostgresAccess admin, PostgresAccess owner, String role) {
        run(admin, "CREATE ROLE " + role + " LOGIN PASSWORD 'app'");
        run(owner, "SELECT rowlock.grant_access('" + role + "')");
        return new OutboxDatabase(owner, new PostgresAccess(owner.url(), role, "app"));
    }

    /** Runs each statement in its own transaction. A failure has the {@link SQLException} as its cause. */
    public static void run(PostgresAccess role, String... statements) {
        try (Connection connection = role.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e.getSQLState() + " " + e.getMessage(), e);
        }
    }

    /** Runs statements as the application. */
    public void run(String... statements) {
        run(application, statements);
    }

    /** Returns the first column, as the owner. */
    public List<String> query(String sql) throws SQLException {
        try (Connection connection = owner.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    /** Runs {@code send}, and kills the application's program while its transaction waits inside {@code rowlock.produce}. */
    public void killInsideProduce(RunningCommand program, Runnable send) throws SQLException {
        try (Connection blocker = owner.connect();
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("LOCK rowlock.outbox IN SHARE MODE");
            send.run();
            String waiting =
                    "SELECT pid FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE NOT granted AND usename = '"
                            + application.user() + "'";
            Wait.until("the program waits for the outbox", () -> {
                assertThat(program.isAlive()).as(program::toString).isTrue();
                return !query(waiting).isEmpty();
            });
            program.kill();
            blocker.rollback();
        }
    }

    public void awaitEmpty() {
        Wait.until(
                "the outbox is empty",
                () -> query("SELECT topic FROM rowlock.v_outbox_backlog").isEmpty());
    }

    /** Runs {@code rowlock group move-positions} with a node's settings. It must succeed. */
    public CommandResult movePositions(RowlockProcess node, String... options) {
        List<String> command = new ArrayList<>(List.of("env", "PGPASSWORD=" + owner.password()));
        command.addAll(node.commandLine("group", "move-positions", owner.url(), "--username", owner.user()));
        command.addAll(List.of(options));
        return CommandResult.of(command, "").expectSuccess();
    }
}
