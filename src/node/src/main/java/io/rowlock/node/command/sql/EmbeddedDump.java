package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.InterruptOnShutdown;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.ports.Disk;
import io.rowlock.ports.RealDisk;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.postgres.EmbeddedPostgresException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * Dumps the embedded PostgreSQL of a stopped node. A dump of a running node would lack at least the node's own shutdown. Started on such
 * a dump, the node rightly reports that PostgreSQL has lost commits.
 */
final class EmbeddedDump {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private EmbeddedDump() {}

    static void write(NodeConfigReader.Result config, Path file) {
        Path directory = config.settings().dataDir().toAbsolutePath().normalize();
        if (config.settings().databaseUrl() != null) {
            throw CommandException.usage("--dump is for the embedded PostgreSQL, but the settings name a server."
                    + " To dump that, run: eval \"$(rowlock sql --env)\" && pg_dump");
        }
        if (!EmbeddedPostgres.existsIn(directory)) {
            throw CommandException.usage(
                    directory + " has no embedded PostgreSQL. Give the node's --rowlock.data-dir=DIRECTORY.");
        }
        try (InterruptOnShutdown signals = new InterruptOnShutdown();
                Disk.DiskLock lock = new RealDisk().tryLock(directory.resolve(".lock"))) {
            if (lock == null) {
                throw CommandException.failed(
                        "A node or another command is using " + directory + ". Stop it, so that the dump is complete.");
            }
            // Only its owner can read a temporary file, which matters because the dump has the users' credentials.
            Path partial = Files.createTempFile(file.toAbsolutePath().resolveSibling("."), "rowlock", ".partial");
            try (EmbeddedPostgres postgres = EmbeddedPostgres.launch(directory)) {
                postgres.awaitReady(START_TIMEOUT);
                runPgDump(postgres, partial);
                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (EmbeddedPostgresException e) {
            throw new CommandException(CommandException.Reason.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandException(
                    CommandException.Reason.FAILED, "Cannot dump " + directory + " to " + file + ": " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(CommandException.Reason.FAILED, "The dump was interrupted.", e);
        }
    }

    private static void runPgDump(EmbeddedPostgres postgres, Path file) throws InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        "pg_dump",
                        "--format=custom",
                        "--file=" + file,
                        "--username=" + postgres.username(),
                        "--dbname=" + postgres.jdbcUrl().substring("jdbc:".length()))
                .inheritIO();
        // The user's variables describe the server that will receive the dump.
        command.environment().keySet().removeIf(name -> name.startsWith("PG"));
        command.environment().put("PGPASSWORD", postgres.password());
        Process process = start(command);
        try {
            int status = process.waitFor();
            if (status != 0) {
                throw CommandException.failed("pg_dump failed with exit code " + status + ", so no dump was written."
                        + " It must not be older than the embedded PostgreSQL.");
            }
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private static Process start(ProcessBuilder command) {
        try {
            return command.start();
        } catch (IOException e) {
            throw new CommandException(
                    CommandException.Reason.FAILED,
                    "Cannot run pg_dump. Put PostgreSQL's client programs on the PATH. " + e.getMessage(),
                    e);
        }
    }
}
