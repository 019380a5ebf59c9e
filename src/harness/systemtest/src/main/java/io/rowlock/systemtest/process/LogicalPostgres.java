package io.rowlock.systemtest.process;

import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A running PostgreSQL with default settings, except for {@code wal_level=logical}. */
public final class LogicalPostgres implements AutoCloseable {
    private final InstalledPostgres programs;
    private final Path home;
    private final Path data;
    private final int port = FreePorts.take();
    private final ProcessHandle postmaster;

    public LogicalPostgres(Path home) throws IOException {
        this.programs = new InstalledPostgres(home);
        this.home = home;
        this.data = home.resolve("data");
        programs.initialize(data);
        programs.start(data, port, "wal_level=logical");
        String pid = Files.readAllLines(data.resolve("postmaster.pid")).get(0);
        this.postmaster = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    public int port() {
        return port;
    }

    public ProcessHandle postmaster() {
        return postmaster;
    }

    /** Creates a database, and returns the superuser's access to it. */
    public PostgresAccess createDatabase(String name) {
        programs.run("createdb", "-h", "127.0.0.1", "-p", Integer.toString(port), "-U", InstalledPostgres.USER, name);
        return new PostgresAccess("jdbc:postgresql://127.0.0.1:" + port + "/" + name, InstalledPostgres.USER, "unused");
    }

    @Override
    public void close() {
        programs.abort(data);
        ServerProcess.deleteTree(home);
    }
}
