package io.rowlock.node.command.sql;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.node.command.ApplicationDatabase;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.sql.SourceSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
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
            description = "An attached database, as in rowlock.outbox.sources.NAME. Default: the cluster's own.")
    String name = OutboxSource.CLUSTER;

    @Option(
            names = "--username",
            paramLabel = "ROLE",
            description =
                    "Log in to PostgreSQL as this role, with the password in PGPASSWORD. Default: the nodes' login.")
    @Nullable
    String username;

    /** Returns the login of {@code --username}, or else the nodes' logins. */
    List<Login> logins() {
        NodeConfigReader.Result config = NodeConfigReader.read();
        if (name.equals(OutboxSource.CLUSTER)) {
            ClusterDatabase database = ClusterDatabase.of(config);
            return List.of((username == null ? database : database.as(username, password()))::connect);
        }
        List<SourceSettings> sources = config.settings().outboxSources();
        SourceSettings source = sources.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> CommandException.usage("The settings attach no database " + name + ", only "
                        + Stream.concat(
                                        Stream.of(OutboxSource.CLUSTER),
                                        sources.stream().map(SourceSettings::name))
                                .collect(Collectors.joining(", "))
                        + ". Run the command with a node's settings, which have rowlock.outbox.sources." + name
                        + ".url."));
        if (username != null) {
            String url = ClusterDatabase.withoutLogin(source.url());
            return List.of(new SourceSettings(name, url, username, password(), null)::connect);
        }
        SourceSettings tableOwner = source.tableOwner();
        return tableOwner == null ? List.of(source::connect) : List.of(tableOwner::connect, source::connect);
    }

    private static @Nullable String password() {
        try {
            return ApplicationDatabase.password();
        } catch (IllegalArgumentException e) {
            throw new CommandException(CommandException.Reason.USAGE, e.getMessage() + ".", e);
        }
    }
}
