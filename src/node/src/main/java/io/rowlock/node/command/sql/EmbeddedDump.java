package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.RealDisk;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.postgres.KillGuard;
import io.rowlock.postgres.MoveMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Dumps the embedded PostgreSQL of a stopped node. */
final class EmbeddedDump {

    private EmbeddedDump() {}

    static void write(NodeConfigReader.Result config, Path file) {
        if (config.settings().databaseUrl() != null) {
            throw CommandException.usage("--dump is for the embedded PostgreSQL, but the settings name a server."
                    + " To dump that, run: eval \"$(rowlock sql --env)\" && pg_dump");
        }
        StoppedNode.run(config, "dump", (directory, postgres) -> {
            MoveMark mark = MoveMark.read(directory);
            if (mark != null) {
                throw CommandException.failed(mark.explain(directory));
            }
            // The dump has the users' credentials. The name is fixed, so that the next dump replaces what a power loss
            // has left.
            Path partial = Path.of(file + ".rowlock.partial");
            try (KillGuard guard = KillGuard.deleting(partial)) {
                try {
                    Files.deleteIfExists(partial);
                    Files.createFile(
                            partial,
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                    runPgDump(postgres, partial);
                    try (DiskFile written = new RealDisk().openOrCreate(partial)) {
                        written.sync();
                    }
                    Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
                } finally {
                    Files.deleteIfExists(partial);
                }
            }
        });
    }

    /** With {@code --file}, a pg_dump that outlives this process could create the file again. */
    private static void runPgDump(EmbeddedPostgres postgres, Path file) throws InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        "pg_dump",
                        "--format=custom",
                        "--username=" + postgres.username(),
                        "--dbname=" + postgres.jdbcUrl().substring("jdbc:".length()))
                .inheritIO()
                .redirectOutput(file.toFile());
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
