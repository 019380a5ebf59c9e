package io.rowlock.postgres;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prepares PostgreSQL's files and starts a server on them. */
final class ServerLauncher {

    private static final System.Logger LOG = System.getLogger(ServerLauncher.class.getName());

    /** Includes crash recovery. */
    private static final Duration SINGLE_USER_LIMIT = Duration.ofMinutes(5);

    /** Overrides of PostgreSQL's defaults: a small, fully durable server for one node. */
    private static final Map<String, String> SETTINGS = Map.ofEntries(
            Map.entry("listen_addresses", "127.0.0.1"),
            Map.entry("unix_socket_directories", ""),
            Map.entry("max_connections", "40"),
            Map.entry("shared_buffers", "32MB"),
            Map.entry("max_wal_size", "256MB"),
            Map.entry("wal_level", "minimal"),
            Map.entry("max_wal_senders", "0"),
            // With slots, a damaged replorigin_checkpoint file would stop the start.
            Map.entry("max_replication_slots", "0"),
            Map.entry("max_worker_processes", "1"),
            Map.entry("max_logical_replication_workers", "0"),
            Map.entry("max_parallel_workers", "0"),
            Map.entry("autovacuum_max_workers", "1"),
            Map.entry("jit", "off"),
            Map.entry("lc_messages", "C"),
            Map.entry("log_checkpoints", "off"),
            // Retains one week of logs: each weekday's file is overwritten.
            Map.entry("logging_collector", "on"),
            Map.entry("log_filename", "postgresql-%a.log"),
            Map.entry("log_rotation_age", "1d"),
            Map.entry("log_rotation_size", "0"),
            Map.entry("log_truncate_on_rotation", "on"));

    private final PostgresHome home;
    private final PostgresUser user;
    private final Path binaries;

    private ServerLauncher(PostgresHome home, PostgresUser user, Path binaries) {
        this.home = home;
        this.user = user;
        this.binaries = binaries;
    }

    /**
     * Starts a server, and returns before it accepts connections. No other server may run on the data.
     *
     * @throws DataInUseException if processes of an earlier server still use the data
     */
    static Postmaster start(PostgresHome home, int port, Password password) throws IOException, InterruptedException {
        return prepare(home, port, password).launch(port);
    }

    /** The first part of {@link #start}, after which the data has no {@code postmaster.pid}. */
    static ServerLauncher prepare(PostgresHome home, int port, Password password)
            throws IOException, InterruptedException {
        ServerLauncher launcher;
        try (Socket reservation = new Socket()) {
            reserve(reservation, port);
            HomeRepair.repairPermissions(home);
            launcher = new ServerLauncher(home, PostgresUser.choose(home.root()), PostgresBinaries.unpack(home.root()));
            launcher.prepareData(password);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return launcher;
    }

    /** The first start prepares files for seconds, and any new connection on the machine could take the port meanwhile. */
    private static void reserve(Socket reservation, int port) throws IOException {
        try {
            reservation.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (BindException e) {
            // An earlier server's connections may linger. PostgreSQL reports a port that it cannot use.
            LOG.log(System.Logger.Level.DEBUG, "Cannot reserve port " + port, e);
        }
    }

    private void prepareData(Password password) throws IOException {
        user.own(home.log());
        Initdb.deleteLeftovers(home);
        if (!Initdb.hasDatabase(home.data())) {
            Initdb.run(home, user, binaries, password);
        }
        HomeRepair.repairFiles(home.data());
        // A file left by a crash or a copy names a process that is gone, or one that does not use this data.
        FileTree.delete(PostmasterFile.in(home.data()));
        FileTree.delete(home.data().resolve("postmaster.opts"));
        user.own(home.data());
        if (!password.isSetIn(home.data())) {
            setPassword(password);
        }
    }

    /** Single-user mode needs no password. */
    private void setPassword(Password password) throws IOException {
        LOG.log(
                System.Logger.Level.INFO,
                "Setting the password of the embedded PostgreSQL from {0}",
                home.passwordFile());
        List<String> line = postgres("--single");
        line.addAll(List.of("-c", "exit_on_error=on", "-c", "log_min_error_statement=panic", "postgres"));
        String statement = "ALTER ROLE " + Postmaster.ROLE + " PASSWORD '" + password.text() + "'\n";
        PostgresCommand.Result result = PostgresCommand.run(user.command(line), statement, SINGLE_USER_LIMIT);
        if (result.exitCode() != 0) {
            throw StartFailure.of(home, result.output());
        }
        password.markSetIn(home.data());
    }

    /**
     * {@code pg_ctl} starts a program in a new session on every Unix, so Ctrl-C in the node's terminal does not reach the server.
     * That program is a shell, which stays as the server's parent and collects its exit status. Otherwise a server that has exited
     * would remain as a zombie, which counts as alive, where process 1 collects none, as in a container.
     */
    Postmaster launch(int port) throws IOException {
        List<String> shell = new ArrayList<>(List.of("-c", "\"$@\"; exit", "sh"));
        shell.addAll(postgres());
        // The configuration file has one iteration, which suits only the node's random password.
        shell.addAll(List.of("-c", "scram_iterations=4096"));
        shell.addAll(List.of("-p", Integer.toString(port), "-c", "log_directory=" + home.log()));
        String options = shell.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        if (!Files.isRegularFile(home.startLog())) {
            FileTree.delete(home.startLog());
        }
        ProcessBuilder builder = PostgresCommand.builder(user.command(List.of(
                        binaries.resolve("bin/pg_ctl").toString(),
                        "start",
                        "--silent",
                        "--wait",
                        "-p",
                        PostgresCommand.SHELL,
                        "-o",
                        options)))
                .redirectOutput(home.startLog().toFile());
        // With -D, pg_ctl would pass that option to the shell.
        builder.environment().put("PGDATA", home.data().toString());
        Process control = builder.start();
        try {
            control.getOutputStream().close();
            return Postmaster.startedBy(control, home);
        } finally {
            // While it waits, pg_ctl would forward Ctrl-C to the server.
            control.destroy();
        }
    }

    private List<String> postgres(String... mode) {
        List<String> line = new ArrayList<>();
        line.add(binaries.resolve("bin/postgres").toString());
        line.addAll(List.of(mode));
        line.addAll(List.of("-D", home.data().toString()));
        SETTINGS.forEach((name, value) -> line.addAll(List.of("-c", name + "=" + value)));
        return line;
    }
}
