package io.rowlock.systemtest.process;

import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** An embedded PostgreSQL that is unpacked and initialized once, and then copied. Its database is empty. */
final class PostgresTemplate {
    private static final String HOME = "postgresql";

    private PostgresTemplate() {}

    /** Gives a data directory a copy, unless it has a PostgreSQL already. */
    static void copyInto(Path dataDirectory) {
        Path copy = dataDirectory.resolve(HOME);
        if (Files.exists(copy)) {
            return;
        }
        String version = BuildCache.versionOf(ProjectLayout.nodeJar());
        Path template = BuildCache.get(
                        "postgres",
                        version,
                        home -> PostgresServer.running(home).close())
                .resolve(HOME);
        try (DirectoryStream<Path> binaries = Files.newDirectoryStream(template, "bin-*")) {
            ServerProcess.copyTree(template.resolve("data"), copy.resolve("data"));
            ServerProcess.copyTree(template.resolve("password"), copy.resolve("password"));
            for (Path each : binaries) {
                Files.createSymbolicLink(copy.resolve(each.getFileName()), each);
            }
            // PostgreSQL would otherwise get an ephemeral port, which a client's connection can take during a restart.
            Files.writeString(copy.resolve("port"), Integer.toString(FreePorts.take()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot copy " + template + " to " + copy, e);
        }
    }
}
