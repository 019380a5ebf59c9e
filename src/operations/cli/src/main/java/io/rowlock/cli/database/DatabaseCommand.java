package io.rowlock.cli.database;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.Databases;
import io.rowlock.admin.result.DatabaseChange;
import io.rowlock.admin.result.DatabaseStatus;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.database.DatabaseOperation;
import io.rowlock.protocol.message.AlterDatabaseResponse;
import io.rowlock.protocol.message.DescribeDatabasesResponse;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock database}. */
@RegisterForReflection
@Command(name = "database", description = "Attach and detach applications' databases, without a restart.")
public final class DatabaseCommand extends ClientCommand {

    private static final String NAME = "The database's name in the cluster.";
    private static final String PASSWORD = "PGPASSWORD";
    private static final String TABLE_OWNER_PASSWORD = "TABLE_OWNER_PGPASSWORD";
    private static final String TAKE_OVER =
            "Confirm that the cluster which relayed the outbox last will not use the database again.";

    /** The options of {@code attach}. */
    @RegisterForReflection
    static final class Login {

        @Option(
                names = "--username",
                paramLabel = "ROLE",
                required = true,
                description = "The nodes' role. It owns the schema rowlock, or may create it.")
        String username = "";

        @Option(
                names = "--grant",
                paramLabel = "ROLE",
                description = "Let another role call the functions, as rowlock.grant_access does; repeatable.")
        @Nullable
        List<String> grantedRoles;

        @Option(
                names = "--principal",
                paramLabel = "PRINCIPAL",
                description =
                        "Write all rows as this principal, such as User:shop. Empty for the role that wrote each row.")
        @Nullable
        String principal;

        @Option(
                names = "--table-owner",
                paramLabel = "ROLE",
                description = "The login for the tables of rowlock.materialize_as_owner, with the password in "
                        + TABLE_OWNER_PASSWORD + ". Empty for none.")
        @Nullable
        String tableOwner;

        @Option(names = "--take-over", description = TAKE_OVER)
        boolean takesOver;
    }

    public DatabaseCommand(Terminal terminal) {
        super(terminal);
    }

    /** The node's messages about databases already say what to do. */
    @Override
    protected String advice(ErrorCode error) {
        return "";
    }

    @Command(
            description = {
                "Attach a database, and install or update Rowlock's functions in it.",
                "Every running node logs in first, with the password in " + PASSWORD + ". Run it again to change the"
                        + " password or the URL. An option that you then omit keeps its value."
            })
    int attach(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Parameters(
                            paramLabel = "JDBC_URL",
                            description = "Such as jdbc:postgresql://db:5432/shop, as the nodes reach it.")
                    String url,
            @Mixin Login login) {
        return run(session -> {
            boolean hasTableOwner = login.tableOwner != null && !login.tableOwner.isEmpty();
            AlterDatabaseResponse response = Databases.alter(
                    session,
                    Databases.request(DatabaseOperation.ATTACH, name)
                            .setUrl(url)
                            .setUsername(login.username)
                            .setPassword(password(PASSWORD, login.username))
                            .setPrincipal(login.principal)
                            .setTableOwner(login.tableOwner)
                            .setTableOwnerPassword(
                                    hasTableOwner ? password(TABLE_OWNER_PASSWORD, login.tableOwner) : "")
                            .setGrantedRoles(login.grantedRoles)
                            .setForce(login.takesOver));
            done(name, response, attached(name, response));
        });
    }

    private static String attached(String name, AlterDatabaseResponse response) {
        if (response.created()) {
            return "Attached the database " + name
                    + (response.changes().isEmpty() ? "." : ", and installed Rowlock's functions in it.");
        }
        return response.changes().isEmpty()
                ? "The database " + name + " is already attached with this login."
                : "Changed the database " + name + ": " + String.join(", ", response.changes()) + ".";
    }

    /** A server may accept the nodes without a password. */
    private String password(String variable, @Nullable String role) {
        String password = terminal.variable(variable);
        if (password == null) {
            password = terminal.askPassword("Password of the role " + role + ": ");
        }
        if (password == null) {
            terminal.note(variable + " is not set, so the nodes log in as " + role + " without a password.");
        }
        return Objects.requireNonNullElse(password, "");
    }

    @Command(description = "List the attached databases, with their relays and problems.")
    int list() {
        return run(session -> {
            DescribeDatabasesResponse found = Databases.list(session);
            output().table(
                            found.databases().stream().map(DatabaseStatus::of).toList(),
                            DatabaseCommand::row,
                            "No database is attached.");
            found.unreachableNodes()
                    .forEach(node -> terminal.note(
                            "Node " + node + " has not responded, so its settings and problems are missing."));
        });
    }

    private static Row row(DatabaseStatus database) {
        return new Row()
                .with("name", database.name())
                .with("state", database.state())
                .with("relayNode", database.relayNode())
                .with("attachedBy", database.inSettings() ? "settings" : database.owner() == null ? "command" : "apply")
                .with("username", database.username())
                .with("url", database.url())
                .with("problem", database.problem());
    }

    @Command(description = "Stop using a database until it is resumed. Its rows wait meanwhile.")
    int pause(@Parameters(paramLabel = "NAME", description = NAME) String name) {
        return run(session -> {
            AlterDatabaseResponse response = Databases.alter(session, Databases.request(DatabaseOperation.PAUSE, name));
            done(
                    name,
                    response,
                    response.changes().isEmpty()
                            ? "The database " + name + " is already paused."
                            : "Paused the database " + name + ".");
        });
    }

    @Command(description = "Use a paused database again, after the same checks as attach.")
    int resume(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(names = "--take-over", description = TAKE_OVER) boolean takesOver) {
        return run(session -> {
            AlterDatabaseResponse response = Databases.alter(
                    session, Databases.request(DatabaseOperation.RESUME, name).setForce(takesOver));
            done(
                    name,
                    response,
                    response.changes().contains("state")
                            ? "Resumed the database " + name + "."
                            : "The database " + name + " is not paused.");
        });
    }

    @Command(
            description = {
                "Detach a database, and forget its password. It deletes no row or function.",
                "Fails while outbox rows or scheduled records wait."
            })
    int detach(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(
                            names = "--force",
                            description = "Detach it although records wait, or although the nodes cannot check that.")
                    boolean forces,
            @Mixin Confirmation confirmation) {
        return run(session -> {
            if (forces) {
                confirmation.require(
                        terminal, "Detach the database " + name + ", even if its waiting records then never arrive?");
            }
            AlterDatabaseResponse response = Databases.alter(
                    session, Databases.request(DatabaseOperation.DETACH, name).setForce(forces));
            done(name, response, "Detached the database " + name + ".");
        });
    }

    private void done(String name, AlterDatabaseResponse response, String sentence) {
        if (output().isJson()) {
            output().details(DatabaseChange.of(name, response), new Row());
        } else {
            output().done(new Row(), sentence);
            response.notes().forEach(terminal::note);
        }
    }
}
