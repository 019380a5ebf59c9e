package io.rowlock.node.command.sql;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.broker.outbox.attach.DatabaseException;
import io.rowlock.broker.outbox.attach.DatabaseLogin;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.node.command.ApplicationDatabase;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.protocol.message.DescribeDatabasesResponse.DescribedDatabase;
import io.rowlock.sql.JdbcDatabaseDriver;
import io.rowlock.sql.SourceSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select an attached database or the cluster's own by its name. This is where a name becomes a connection. */
@RegisterForReflection
final class NamedDatabase {

    /** One way to log in to the database. */
    interface Login {
        Connection connect() throws SQLException;
    }

    @Option(
            names = "--database",
            paramLabel = "NAME",
            description = "An attached database, as rowlock database list names it. Default: the cluster's own.")
    String name = OutboxSource.CLUSTER;

    @Option(
            names = "--username",
            paramLabel = "ROLE",
            description =
                    "Log in to PostgreSQL as this role, with the password in PGPASSWORD. Default: the nodes' role, which also needs PGPASSWORD unless the settings have it.")
    @Nullable
    String username;

    /**
     * Returns the login of {@code --username}, or else the nodes' logins.
     *
     * @param attached queries the cluster, for a database that the settings lack
     */
    List<Login> logins(Supplier<List<DescribedDatabase>> attached) {
        NodeConfigReader.Result config = NodeConfigReader.read();
        if (name.equals(OutboxSource.CLUSTER)) {
            ClusterDatabase database = ClusterDatabase.of(config);
            return List.of((username == null ? database : database.as(username, password()))::connect);
        }
        SourceSettings source = config.settings().outboxSources().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
        if (source == null) {
            return List.of(attached(attached.get(), config.settings().encryptsClients())::connect);
        }
        if (username != null) {
            String url = ClusterDatabase.withoutLogin(source.url());
            return List.of(new SourceSettings(name, url, username, password(), null)::connect);
        }
        SourceSettings tableOwner = source.tableOwner();
        return tableOwner == null ? List.of(source::connect) : List.of(tableOwner::connect, source::connect);
    }

    /** The cluster never returns a password, so it always comes from {@code PGPASSWORD}. */
    private SourceSettings attached(List<DescribedDatabase> all, boolean clientsUseTls) {
        DescribedDatabase found = all.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> CommandException.usage("The cluster has no database " + name + ", only "
                        + Stream.concat(
                                        Stream.of(OutboxSource.CLUSTER),
                                        all.stream().map(DescribedDatabase::name))
                                .collect(Collectors.joining(", "))
                        + ". Attach it with rowlock database attach."));
        String role = Objects.requireNonNullElse(username, found.username());
        String password = Objects.requireNonNullElse(password(), "");
        try {
            return JdbcDatabaseDriver.settingsOf(
                    new DatabaseLogin(name, found.url(), role, password, "", "", ""), clientsUseTls);
        } catch (DatabaseException e) {
            throw new CommandException(
                    CommandException.Reason.FAILED, "Cannot use the database " + name + ": " + e.getMessage() + ".", e);
        }
    }

    private static @Nullable String password() {
        try {
            return ApplicationDatabase.password();
        } catch (IllegalArgumentException e) {
            throw new CommandException(CommandException.Reason.USAGE, e.getMessage() + ".", e);
        }
    }
}
