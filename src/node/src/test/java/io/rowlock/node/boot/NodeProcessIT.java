package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.node.command.Version;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The node as its operator meets it: how it starts, refuses to start, ends, and comes back. */
@Timeout(1_800)
@SafetyTier
class NodeProcessIT {

    private static final String REGISTRATION_OF_ANOTHER_DIRECTORY = """
            UPDATE rowlock.entry SET value[1] = (value[1]::bigint + 1)::text WHERE kind = 'node-features' AND key = '{1}';
            WITH other AS (
                UPDATE rowlock.node
                SET broker_epoch = broker_epoch + 1, directory_id = gen_random_uuid()
                WHERE node_id = 1
                RETURNING broker_epoch
            )
            UPDATE rowlock.node_lease
            SET broker_epoch = other.broker_epoch, lease_until = clock_timestamp() + interval '1 minute'
            FROM other
            WHERE node_id = 1
            """;

    /** By default, a slow machine may not even get its first connection before the node gives up. */
    private static final String START_TIMEOUT = "ROWLOCK_DATABASE_START_TIMEOUT";

    @TempDir
    Path directory;

    @AfterEach
    void stopWhatAKilledNodeLeft() throws IOException {
        Path pidFile = directory.resolve("data/postgresql/data/postmaster.pid");
        if (Files.exists(pidFile)) {
            ProcessHandle.of(postmasterPid()).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    private NodeProcess start(String... settings) throws IOException {
        return NodeProcess.start(directory, Map.of(), settings);
    }

    private long postmasterPid() throws IOException {
        return Long.parseLong(Files.readAllLines(directory.resolve("data/postgresql/data/postmaster.pid"))
                .get(0)
                .strip());
    }

    private void assertRefused(ExitCode code, String sentence, String... settings) throws Exception {
        assertRefused(code, sentence, Map.of(), settings);
    }

    private void assertRefused(ExitCode code, String sentence, Map<String, String> environment, String... settings)
            throws Exception {
        try (NodeProcess node = NodeProcess.start(directory, environment, settings)) {
            int exit = node.awaitExit();
            assertThat(node.output()).last().asString().contains(sentence);
            assertThat(node.output()).noneMatch(line -> line.startsWith("\tat ") || line.contains("Exception"));
            assertThat(exit).isEqualTo(code.code());
        }
    }

    @Test
    void readsSettingsFromAFileInConfigLocations() throws Exception {
        Path file = Files.writeString(directory.resolve("extra.properties"), "rowlock.node-idd=7\n");
        assertRefused(ExitCode.CONFIGURATION, "Unknown setting rowlock.node-idd", "quarkus.config.locations=" + file);
    }

    @Test
    void aNodeLivesIsKilledAndComesBack() throws Exception {
        String cluster;
        try (NodeProcess first = start()) {
            cluster = clusterOf(first.awaitReady());
            awaitHealth(first, "started");
            awaitHealth(first, "live");
            awaitHealth(first, "ready");
            first.kill();
        }
        long orphan = postmasterPid();
        try (NodeProcess second = start()) {
            assertThat(clusterOf(second.awaitReady())).isEqualTo(cluster);
            assertThat(postmasterPid()).isEqualTo(orphan);
            assertThat(second.terminate()).isEqualTo(143);
            assertThat(second.output()).noneMatch(line -> line.contains("ERROR"));
        }
        assertThat(ProcessHandle.of(orphan).filter(ProcessHandle::isAlive)).isEmpty();
        try (NodeProcess third = start()) {
            assertThat(clusterOf(third.awaitReady())).isEqualTo(cluster);
            long killed = postmasterPid();
            ProcessHandle.of(killed).orElseThrow().destroyForcibly();
            deposeOnceBack();
            // The renewal that says so went to the new server: the node outlived the death of the old one.
            assertThat(third.awaitExit()).isEqualTo(ExitCode.NODE_ID.code());
            assertThat(third.output()).anyMatch(line -> line.contains("Another process took over node id 1"));
            assertThat(third.output()).anyMatch(line -> line.contains("The embedded PostgreSQL has died"));
        }
    }

    /** Does to the lease what the registration of another directory does, as soon as PostgreSQL takes connections. */
    private void deposeOnceBack() throws Exception {
        Path home = directory.resolve("data/postgresql");
        String url = "jdbc:postgresql://127.0.0.1:" + Files.readString(home.resolve("port")) + "/postgres";
        String password = Files.readString(home.resolve("password"));
        Wait.await("PostgreSQL accepts connections again")
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> {
                    try (Connection connection = DriverManager.getConnection(url, "rowlock", password);
                            Statement statement = connection.createStatement()) {
                        assertThat(statement.executeUpdate(REGISTRATION_OF_ANOTHER_DIRECTORY))
                                .isEqualTo(1);
                        return true;
                    } catch (SQLException e) {
                        assertThat(e.getSQLState()).matches("08...|57P0.");
                        return false;
                    }
                });
    }

    private static String clusterOf(String readyLine) {
        return readyLine.replaceAll(".*cluster ([^,]+),.*", "$1");
    }

    /** A node that stood still is not ready for a moment. */
    private static void awaitHealth(NodeProcess node, String kind) {
        HttpClient client = HttpClient.newHttpClient();
        URI check = URI.create("http://127.0.0.1:" + node.httpPort() + "/q/health/" + kind);
        HttpRequest request = HttpRequest.newBuilder(check).build();
        Wait.await(check + " responds with 200")
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> client.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode(),
                        status -> status == 200);
    }

    @Test
    @LongTier
    void aRunningNodeKeepsItsDirectoryIdAndPorts() throws Exception {
        // The id is taken only while the lease holds, so the lease must outlast a stall.
        try (NodeProcess node = start("rowlock.lease.ttl=1m")) {
            node.awaitReady();
            assertOthersAreRefused(node);
        }
    }

    /** While one node runs: another in its directory, under its id, and on its ports. */
    private void assertOthersAreRefused(NodeProcess running) throws Exception {
        assertRefused(ExitCode.DATA_DIRECTORY, "is in use by another process");

        Path home = directory.resolve("data/postgresql");
        String url = "quarkus.datasource.jdbc.url=jdbc:postgresql://127.0.0.1:" + Files.readString(home.resolve("port"))
                + "/postgres";
        Map<String, String> login = Map.of(
                "QUARKUS_DATASOURCE_USERNAME",
                "rowlock",
                "QUARKUS_DATASOURCE_PASSWORD",
                Files.readString(home.resolve("password")),
                START_TIMEOUT,
                "5m");
        assertRefused(
                ExitCode.NODE_ID, "Node id 1 belongs to another data directory", login, url, "rowlock.data-dir=other");
        assertRefused(
                ExitCode.DATABASE,
                "password authentication failed",
                Map.of(
                        "QUARKUS_DATASOURCE_USERNAME",
                        "rowlock",
                        "QUARKUS_DATASOURCE_PASSWORD",
                        "guess",
                        START_TIMEOUT,
                        "5m"),
                url,
                "rowlock.data-dir=other");
        assertRefused(
                ExitCode.ADDRESS,
                "cannot serve HTTP on",
                login,
                url,
                "rowlock.node-id=2",
                "rowlock.data-dir=other",
                "quarkus.http.port=" + running.httpPort());
        assertRefused(
                ExitCode.ADDRESS,
                "Rowlock cannot listen on 127.0.0.1:" + running.kafkaPort(),
                login,
                url,
                "rowlock.node-id=2",
                "rowlock.data-dir=other",
                "rowlock.listeners.client.port=" + running.kafkaPort());
    }

    @Test
    void anUnknownKeyIsRejectedOnTheCommandLineAndInAFile() throws Exception {
        assertRefused(ExitCode.CONFIGURATION, "did you mean rowlock.node-id?", "rowlock.nodeid=2");
        Files.writeString(
                Files.createDirectories(directory.resolve("config")).resolve("application.properties"),
                "rowlock.log.durabilty=async\n");
        assertRefused(ExitCode.CONFIGURATION, "did you mean rowlock.log.durability?");
    }

    @Test
    void aSettingWithoutAnEffectStopsTheStart() throws Exception {
        try (NodeProcess node = start("num.partitions=3", "colour=blue")) {
            assertThat(node.awaitExit()).isEqualTo(ExitCode.CONFIGURATION.code());
            assertThat(String.join("\n", node.output()))
                    .contains("write rowlock.broker.num.partitions", "colour on the command line would be ignored")
                    .doesNotContain("\tat ");
        }
    }

    @Test
    void readsAFileFromAWindowsEditor() throws Exception {
        Files.writeString(
                Files.createDirectories(directory.resolve("config")).resolve("application.properties"),
                "\ufeffquarkus.http.host=\"127.0.0.1\"\r\nrowlock.data-dir=data # default\r\n");
        try (NodeProcess node = start()) {
            assertThat(node.awaitReady())
                    .contains(
                            "version " + Version.number(),
                            "data directory " + directory.toRealPath().resolve("data") + ",")
                    .contains("http://127.0.0.1:" + node.httpPort());
            awaitHealth(node, "live");
            CompletableFuture<Void> probes = CompletableFuture.runAsync(() -> connectUntilRefused(node.httpPort()));
            assertThat(node.terminate()).isEqualTo(143);
            probes.get();
            assertThat(String.join("\n", node.output())).doesNotContain("\tat ");
        }
    }

    private static void connectUntilRefused(int port) {
        try {
            while (true) {
                try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    socket.getOutputStream()
                            .write("GET /q/metrics HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    socket.getInputStream().readAllBytes();
                }
            }
        } catch (IOException refused) {
            // The node has closed its port.
        }
    }

    @Test
    void aWrongValueForQuarkusEndsWithOneSentence() throws Exception {
        String url = "jdbc:postgresql://127.0.0.1:" + FreePorts.take() + "/unused";
        try (NodeProcess node = start("quarkus.http.idle-timeout=soon", "quarkus.datasource.jdbc.url=" + url)) {
            assertThat(node.awaitExit()).isEqualTo(ExitCode.CONFIGURATION.code());
            assertThat(node.output()).singleElement().asString().startsWith("quarkus.http.idle-timeout is 'soon'");
        }
    }

    @Test
    void aDataDirectoryThatIsAFileIsRejected() throws Exception {
        Files.writeString(directory.resolve("taken"), "");
        assertRefused(ExitCode.DATA_DIRECTORY, "taken is a file", "rowlock.data-dir=taken");
    }

    @Test
    @LongTier
    void anUnresponsivePostgresIsReported() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            assertRefused(
                    ExitCode.DATABASE,
                    "PostgreSQL at",
                    "quarkus.datasource.jdbc.url=jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/rowlock");
        }
    }

    @Test
    @LongTier
    void theEmbeddedPostgresGetsALongerStartTimeout() throws Exception {
        try (EmbeddedPostgres left = EmbeddedPostgres.launch(directory.resolve("data"))) {
            left.awaitReady(Duration.ofMinutes(1));
            signal("STOP", left.pid());
            // The first try alone takes longer than that.
            try (NodeProcess node = start("rowlock.database.start-timeout=1s")) {
                node.awaitLine("Waiting for PostgreSQL");
                signal("CONT", left.pid());
                node.awaitReady();
            } finally {
                signal("CONT", left.pid());
            }
        }
    }

    private static void signal(String name, long pid) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -s " + name + " " + pid)
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void aVariableThatKubernetesInjectsIsNoSetting() throws Exception {
        try (NodeProcess node = NodeProcess.start(directory, Map.of("ROWLOCK_PORT", "tcp://10.0.0.1:9092"))) {
            node.awaitReady();
            assertThat(node.output()).noneMatch(line -> line.contains("ROWLOCK_PORT"));
            node.terminate();
        }
    }

    @Test
    void aDirectoryOfAnotherUserIsRejectedToAnOrdinaryOne() throws Exception {
        Path closed = Files.createDirectories(directory.resolve("closed"));
        assertThat(closed.toFile().setWritable(false)).isTrue();
        if (Files.isWritable(closed)) {
            // Root writes everywhere: only an ordinary user can see this refusal.
            return;
        }
        assertRefused(ExitCode.DATA_DIRECTORY, "cannot be written to", "rowlock.data-dir=closed/data");
    }

    @Test
    void anArgumentThatIsNoSettingIsRejected() throws Exception {
        try (NodeProcess node = NodeProcess.start(directory, Map.of(), "x")) {
            assertThat(node.awaitExit()).isEqualTo(ExitCode.CONFIGURATION.code());
            assertThat(node.output())
                    .isEqualTo(List.of("The argument '--x' is not understood: write settings as --rowlock.node-id=2."));
        }
    }
}
