package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A PostgreSQL primary and a synchronous standby, as an operator runs them to avoid data loss. Uses Debian's binaries,
 * because those that nodes bundle cannot copy a server.
 */
final class PostgresPair implements AutoCloseable {
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    static final String USER = "rowlock";

    private final Path programs;
    private final Path home;
    private final Path primary;
    private final Path standby;
    private final List<Integer> ports = FreePorts.take(2);

    /** Starts a pair, or skips the test where PostgreSQL is not installed. */
    static PostgresPair start(String name) throws IOException {
        Optional<Path> programs = programs();
        RequiredTool.isThere(programs.isPresent(), "a whole PostgreSQL", "apt-get install postgresql");
        return new PostgresPair(programs.orElseThrow(), TestServers.freshHome(name));
    }

    /** Where the programs of a whole PostgreSQL are, the newest if there are several. */
    private static Optional<Path> programs() {
        if (!Files.isDirectory(DEBIAN)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(DEBIAN)) {
            return versions.sorted(Comparator.comparingInt((Path version) ->
                                    Integer.parseInt(version.toFile().getName()))
                            .reversed())
                    .map(version -> version.resolve("bin"))
                    .filter(bin -> Files.isExecutable(bin.resolve("pg_basebackup"))
                            && Files.isExecutable(bin.resolve("initdb")))
                    .findFirst();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Both servers run when this returns. They trust all local connections. */
    private PostgresPair(Path programs, Path home) throws IOException {
        this.programs = programs;
        this.home = home;
        this.primary = home.resolve("primary");
        this.standby = home.resolve("standby");
        Files.createDirectories(home);
        if (isRoot()) {
            execute(List.of("chown", "postgres", home.toString()));
        }
        run("initdb", "-D", primary.toString(), "-U", USER, "--auth=trust", "--locale=C", "--encoding=UTF8");
        start(primary, ports.get(0));
        run(
                "pg_basebackup",
                "-h",
                "127.0.0.1",
                "-p",
                ports.get(0).toString(),
                "-U",
                USER,
                "-D",
                standby.toString(),
                "-R");
        start(standby, ports.get(1));
        // From now on every commit is on both servers.
        sql("ALTER SYSTEM SET synchronous_standby_names = '*'");
        sql("SELECT pg_reload_conf()");
    }

    private void sql(String statement) {
        run("psql", "-h", "127.0.0.1", "-p", ports.get(0).toString(), "-U", USER, "-c", statement, "postgres");
    }

    private void start(Path data, int port) {
        String options = "-p " + port + " -c listen_addresses=127.0.0.1 -c unix_socket_directories=";
        run("pg_ctl", "-D", data.toString(), "-l", data + ".log", "-o", options, "-w", "start");
    }

    /** Names both, so that clients find the one that writes. */
    String url() {
        return "jdbc:postgresql://127.0.0.1:" + ports.get(0) + ",127.0.0.1:" + ports.get(1) + "/postgres";
    }

    int primaryPort() {
        return ports.get(0);
    }

    int standbyPort() {
        return ports.get(1);
    }

    /** The primary becomes read-only but leaves its connections open, and the standby takes its place. */
    void switchOver() {
        sql("ALTER SYSTEM SET default_transaction_read_only = on");
        sql("SELECT pg_reload_conf()");
        run("pg_ctl", "-D", standby.toString(), "-w", "promote");
    }

    /**
     * From now on the primary accepts only TLS connections with a client certificate. Needs {@code openssl}.
     *
     * @return the driver properties for such a connection
     */
    Map<String, String> requireClientCertificates() throws IOException {
        // One self-signed certificate is the authority, the server's and the client's.
        Path certificate = primary.resolve("server.crt");
        Path key = primary.resolve("server.key");
        Path clientKey = primary.resolve("client.pk8");
        asPostgres(List.of(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=" + USER,
                "-keyout",
                key.toString(),
                "-out",
                certificate.toString()));
        asPostgres(List.of(
                "openssl",
                "pkcs8",
                "-topk8",
                "-nocrypt",
                "-outform",
                "DER",
                "-in",
                key.toString(),
                "-out",
                clientKey.toString()));
        sql("ALTER SYSTEM SET ssl = on");
        sql("ALTER SYSTEM SET ssl_ca_file = 'server.crt'");
        sql("ALTER SYSTEM RESET synchronous_standby_names");
        Files.writeString(primary.resolve("pg_hba.conf"), "hostssl all all 127.0.0.1/32 cert\n");
        run("pg_ctl", "-D", primary.toString(), "-w", "stop");
        start(primary, ports.get(0));
        return Map.of(
                "sslmode", "verify-ca",
                "sslrootcert", certificate.toString(),
                "sslcert", certificate.toString(),
                "sslkey", clientKey.toString());
    }

    /** The primary dies, and the standby takes its place. */
    void failOver() {
        run("pg_ctl", "-D", primary.toString(), "-m", "immediate", "stop");
        run("pg_ctl", "-D", standby.toString(), "-w", "promote");
    }

    private void run(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(programs.resolve(program).toString()));
        command.addAll(List.of(arguments));
        asPostgres(command);
    }

    private void asPostgres(List<String> command) {
        List<String> whole = new ArrayList<>();
        if (isRoot()) {
            // PostgreSQL refuses to run as root.
            whole.addAll(List.of("runuser", "-u", "postgres", "--"));
        }
        whole.addAll(command);
        execute(whole);
    }

    private void execute(List<String> command) {
        try {
            Path output = home.resolve("commands.log");
            int code = new ProcessBuilder(command)
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                    .start()
                    .waitFor();
            assertThat(code).as("%s: %s", command, Files.readString(output)).isZero();
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    @Override
    public void close() {
        for (Path data : List.of(primary, standby)) {
            if (Files.exists(data.resolve("postmaster.pid"))) {
                run("pg_ctl", "-D", data.toString(), "-m", "immediate", "stop");
            }
        }
        ServerProcess.deleteTree(home);
    }
}
