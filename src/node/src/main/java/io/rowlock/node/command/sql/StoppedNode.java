package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.InterruptOnShutdown;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.ports.Disk;
import io.rowlock.ports.RealDisk;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.postgres.EmbeddedPostgresException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Runs a command on the embedded PostgreSQL of a stopped node. A copy from a running node would lack at least the node's own shutdown.
 * Started on such a copy, the node rightly reports that PostgreSQL has lost commits.
 */
final class StoppedNode {

    /** What the command does while the server runs. */
    interface Work {
        void run(Path directory, EmbeddedPostgres postgres) throws IOException, SQLException, InterruptedException;
    }

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private StoppedNode() {}

    /** @param action such as "dump", for messages */
    static void run(NodeConfigReader.Result config, String action, Work work) {
        Path directory = config.settings().dataDir().toAbsolutePath().normalize();
        if (!EmbeddedPostgres.existsIn(directory)) {
            throw CommandException.usage(
                    directory + " has no embedded PostgreSQL. Give the node's --rowlock.data-dir=DIRECTORY.");
        }
        try (InterruptOnShutdown signals = new InterruptOnShutdown();
                Disk.DiskLock lock = new RealDisk().tryLock(directory.resolve(".lock"))) {
            if (lock == null) {
                throw CommandException.failed("A node or another command is using " + directory
                        + ". Stop it, so that the " + action + " is complete.");
            }
            try (EmbeddedPostgres postgres = EmbeddedPostgres.launchForCommand(directory)) {
                postgres.awaitReady(START_TIMEOUT);
                work.run(directory, postgres);
            }
        } catch (EmbeddedPostgresException e) {
            throw new CommandException(CommandException.Reason.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        } catch (SQLException e) {
            throw new CommandException(
                    CommandException.Reason.UNAVAILABLE,
                    "The " + action + " has failed, and can be repeated: " + e.getMessage(),
                    e);
        } catch (IOException e) {
            throw new CommandException(
                    CommandException.Reason.FAILED, "The " + action + " of " + directory + " has failed: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(CommandException.Reason.FAILED, "The " + action + " was interrupted.", e);
        }
    }
}
