package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import io.rowlock.node.command.ApplicationDatabase;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.postgres.MoveMark;
import io.rowlock.sql.DatabaseCopy;
import io.rowlock.sql.SourceSettings;
import io.rowlock.store.database.DatabaseUrl;
import io.rowlock.store.jdbc.DatabaseContents;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Moves the embedded PostgreSQL of a stopped node to a server. The {@link MoveMark} makes it safe to interrupt and to repeat. */
final class EmbeddedMove {

    private EmbeddedMove() {}

    /** @param username null for the login of the settings, if they name this server already */
    static void run(NodeConfigReader.Result config, String url, @Nullable String username) {
        SourceSettings server;
        try {
            server = ApplicationDatabase.settings(url, username);
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE, "Cannot move the database: " + e.getMessage() + ".", e);
        }
        String shown = DatabaseUrl.withoutSecrets(url);
        String configured = config.settings().databaseUrl();
        if (configured != null && !DatabaseUrl.withoutSecrets(configured).equals(shown)) {
            throw CommandException.usage("--move-to is for the embedded PostgreSQL, but the settings name the server "
                    + DatabaseUrl.withoutSecrets(configured) + ". To move that, use pg_dump.");
        }
        StoppedNode.run(config, "move", (directory, postgres) -> {
            try (Connection target = configured != null && username == null
                            ? ClusterDatabase.of(config).connect()
                            : server.connect();
                    Connection source = connect(postgres)) {
                move(directory, source, target, shown);
            } catch (DatabaseCopy.RejectedException e) {
                throw new CommandException(
                        CommandException.Reason.FAILED, "Nothing was moved to " + shown + ". " + e.getMessage(), e);
            }
        });
    }

    private static Connection connect(EmbeddedPostgres postgres) throws SQLException {
        return new SourceSettings("embedded", postgres.jdbcUrl(), postgres.username(), postgres.password(), null)
                .connect();
    }

    private static void move(Path directory, Connection source, Connection target, String shown)
            throws IOException, SQLException, InterruptedException, DatabaseCopy.RejectedException {
        DatabaseCopy copy = new DatabaseCopy(source, target);
        MoveMark mark = MoveMark.read(directory);
        String clusterId = DatabaseContents.read(source).clusterId();
        boolean hasArrived = mark != null
                && clusterId != null
                && clusterId.equals(DatabaseContents.read(target).clusterId());
        if (mark != null && (!mark.target().equals(shown) || (mark.isFinished() && !hasArrived))) {
            throw CommandException.failed(mark.explain(directory));
        }
        if (!hasArrived) {
            copy.run();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            new MoveMark(shown, false).write(directory);
            target.commit();
        }
        new MoveMark(shown, true).write(directory);
    }
}
