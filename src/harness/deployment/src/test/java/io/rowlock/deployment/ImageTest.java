package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.testkit.docker.DockerEngine;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the image of {@code docker/Dockerfile} as an operator would. */
@Timeout(3_600)
@LongTier
class ImageTest {
    private static final int NODES = 3;
    private static final String ONLY_WITH_THE_CACHE = "-XX:AOTMode=on";

    private static @Nullable DockerEngine engine;

    @BeforeAll
    static void buildTheImage() {
        Machine.needs("kcat", "kcat");
        engine = NodeImage.build();
    }

    @AfterAll
    static void endTheEngine() {
        if (engine != null) {
            engine.close();
        }
    }

    private static String docker(String... arguments) {
        if (engine == null) {
            throw new IllegalStateException("there is no engine");
        }
        return engine.docker(arguments);
    }

    private static NodeContainers containers() {
        if (engine == null) {
            throw new IllegalStateException("there is no engine");
        }
        return new NodeContainers(engine, NodeImage.NAME);
    }

    /** Starts a node without a network. */
    private static void run(String name, String javaOptions) {
        containers()
                .run(
                        name,
                        List.of(
                                "--network=none",
                                "--hostname=" + name,
                                "--add-host=" + name + ":127.0.0.1",
                                "--env=ROWLOCK_SECURITY_OPEN=true",
                                "--env=JDK_JAVA_OPTIONS=" + javaOptions));
    }

    /** Runs this machine's kcat in the container's network namespace. */
    private static String kcat(String name, String input, String... arguments) {
        List<String> line = new ArrayList<>(List.of(
                "nsenter",
                "--net",
                "--target=" + docker("inspect", "--format={{.State.Pid}}", name),
                "kcat",
                "-m",
                "60",
                "-b",
                "127.0.0.1:9092",
                "-t",
                "greetings"));
        line.addAll(List.of(arguments));
        return CommandResult.of(line, input).expectSuccess().out();
    }

    @Test
    void aNodeServesKcatFromAReadOnlyContainerAndRetainsItsRecords() {
        run("served", ONLY_WITH_THE_CACHE);
        containers().awaitHealthy("served");
        assertThat(docker("exec", "served", "id", "-u")).isEqualTo("10001");
        assertThat(timeOf("/opt"))
                .as("of a layer that is the same in each build")
                .isEqualTo(timeOf("/opt/rowlock/lib"));
        kcat("served", "one\ntwo\n", "-P", "-z", "zstd");
        assertThat(kcat("served", "", "-C", "-e", "-q")).isEqualTo("one\ntwo\n");

        String modes = docker("exec", "served", "find", "/var/lib/rowlock", "-path", "*greetings*", "-printf", "%m ");
        assertThat(modes.split(" ")).as("no rights for other users").allMatch(mode -> mode.endsWith("0"));

        docker("kill", "--signal=QUIT", "served");
        Wait.await("the JVM prints a thread dump")
                .pollInterval(Machine.PAUSE)
                .until(() -> docker("logs", "served").contains("Full thread dump"));

        // The container exits with 0 after a controlled shutdown.
        docker("stop", "--time=300", "served");
        assertThat(docker("inspect", "--format={{.State.ExitCode}}", "served")).isEqualTo("0");
        docker("start", "served");
        containers().awaitHealthy("served");
        assertThat(kcat("served", "", "-C", "-e", "-q")).isEqualTo("one\ntwo\n");
        // A stopping engine waits only seconds for its containers, and leaves slower ones running.
        docker("stop", "--time=300", "served");
    }

    private static String timeOf(String path) {
        return docker("exec", "served", "stat", "--format=%Y", path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"256m", "512m", "3g"})
    void aCommandStartsWithTheCacheInASmallContainer(String memory) {
        String output = docker(
                "run",
                "--rm",
                "--network=none",
                "--memory=" + memory,
                "--env=JDK_JAVA_OPTIONS=" + ONLY_WITH_THE_CACHE,
                NodeImage.NAME,
                "topic",
                "--help");

        assertThat(output).contains("create");
    }

    @Test
    void aNodeWithoutALoginStartsOnlyByChoice() {
        containers().run("undecided", List.of("--network=none", "--hostname=localhost"));
        assertThat(docker("wait", "undecided")).isEqualTo("2");
    }

    @Test
    void theHealthCheckFollowsTheAddressOfTheClientsListener() {
        String host = "--env=ROWLOCK_LISTENERS_CLIENT_HOST=127.0.0.2";
        containers().run("bound", List.of("--network=none", "--hostname=localhost", host));
        containers().awaitHealthy("bound");
        docker("stop", "--time=300", "bound");
    }

    @Test
    void aRejectedCacheStopsTheNodeWithJavasExitCode() {
        run("refused", ONLY_WITH_THE_CACHE + " -XX:-UseCompressedOops");
        assertThat(docker("wait", "refused")).isEqualTo("1");
    }

    /** A rolling restart. Prints how long each node was not ready. */
    @Test
    void nodesAreReplacedInTurnAndNoClientNotices() throws Exception {
        List<Integer> ports = FreePorts.take(3 * NODES);
        String bootstrap = IntStream.range(0, NODES)
                .mapToObj(node -> "127.0.0.1:" + ports.get(3 * node))
                .collect(Collectors.joining(","));
        try (PostgresServer postgres = PostgresServer.start(Machine.freshDirectory("replaced"))) {
            for (int node = 0; node < NODES; node++) {
                containers().run("replaced-" + node, member(node, ports, postgres.access()));
            }
            for (int node = 0; node < NODES; node++) {
                awaitReady(node, ports);
            }
            try (ClientLoad load = new ClientLoad(bootstrap, "replaced")) {
                for (int node = 0; node < NODES; node++) {
                    long begin = System.nanoTime();
                    containers().replace("replaced-" + node, member(node, ports, postgres.access()));
                    awaitReady(node, ports);
                    System.out.printf(
                            "node %d was not ready for %d ms%n", node, (System.nanoTime() - begin) / 1_000_000);
                    load.awaitProgress();
                }
                System.out.println(load.finish());
            }
        } finally {
            for (int node = 0; node < NODES; node++) {
                docker("rm", "--force", "replaced-" + node);
            }
        }
    }

    /** The whole heap is resident from the start, and large requests fill the direct buffers. Prints the peak memory. */
    @ParameterizedTest
    @CsvSource({"1, 2", "64, 4"})
    void aNodeUnderLoadStaysWithinOneGibibyte(int cpuRequest, int processors) throws Exception {
        List<Integer> ports = FreePorts.take(3);
        try (PostgresServer postgres = PostgresServer.start(Machine.freshDirectory("memory"))) {
            List<String> options = new ArrayList<>(member(0, ports, postgres.access()));
            options.addAll(List.of(
                    "--memory-swap=1g",
                    "--env=ROWLOCK_BROKER_MIN_INSYNC_REPLICAS=1",
                    "--env=CPU_REQUEST=" + cpuRequest,
                    "--env=JDK_JAVA_OPTIONS=-XX:InitialRAMPercentage=40 -XX:+AlwaysPreTouch"));
            containers().run("memory", options);
            containers().awaitHealthy("memory");
            String java = docker("top", "memory", "-o", "pid,comm").replaceAll("(?s).*\\n(\\d+) +java.*", "$1");
            FutureTask<Boolean> load = new FutureTask<>(() -> {
                LargeRequests.send(ports.get(0), 500, 1);
                LargeRequests.send(ports.get(0), 100, 8);
                LargeRequests.send(ports.get(0), 8, 99);
                return true;
            });
            new Thread(load, "large-requests").start();
            AtomicLong peakKibibytes = new AtomicLong();
            Wait.await("the requests complete").atMost(Machine.PATIENCE).until(() -> {
                peakKibibytes.accumulateAndGet(status(java, "RssAnon"), Math::max);
                return load.isDone() && load.get();
            });
            containers().assertRuns("memory");

            assertThat(Files.readString(Path.of("/proc", java, "cmdline")))
                    .contains("-XX:MaxDirectMemorySize=" + (1L << 30) * 30 / 100);
            assertThat(Machine.get(ports.get(2), "/q/metrics").body())
                    .contains("system_cpu_count " + processors + ".0");
            System.out.printf(
                    "%d CPUs: %d threads, at most %d MiB of anonymous memory%n",
                    processors, status(java, "Threads"), peakKibibytes.get() >> 10);
        } finally {
            docker("rm", "--force", "memory");
            docker("volume", "rm", "memory");
        }
    }

    private static long status(String pid, String field) throws IOException {
        return Files.readAllLines(Path.of("/proc", pid, "status")).stream()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static void awaitReady(int node, List<Integer> ports) {
        Wait.await("node " + node + " is ready")
                .atMost(Machine.PATIENCE)
                .pollInterval(Machine.PAUSE)
                .until(() -> {
                    containers().assertRuns("replaced-" + node);
                    return Machine.isUp(ports.get(3 * node + 2), "/q/health/ready");
                });
    }

    /** The options for a node of a cluster on this machine's loopback interface. */
    private static List<String> member(int node, List<Integer> ports, PostgresAccess postgres) {
        Map<String, String> environment = Map.ofEntries(
                Map.entry("ROWLOCK_NODE_ID", Integer.toString(node)),
                Map.entry("ROWLOCK_LISTENERS_CLIENT_HOST", "127.0.0.1"),
                Map.entry("ROWLOCK_LISTENERS_CLIENT_PORT", ports.get(3 * node).toString()),
                Map.entry("ROWLOCK_LISTENERS_PEER_HOST", "127.0.0.1"),
                Map.entry("ROWLOCK_LISTENERS_PEER_PORT", ports.get(3 * node + 1).toString()),
                Map.entry("QUARKUS_HTTP_HOST", "127.0.0.1"),
                Map.entry("QUARKUS_HTTP_PORT", ports.get(3 * node + 2).toString()),
                Map.entry("QUARKUS_DATASOURCE_JDBC_URL", postgres.url()),
                Map.entry("QUARKUS_DATASOURCE_USERNAME", postgres.user()),
                Map.entry("QUARKUS_DATASOURCE_PASSWORD", postgres.password()),
                Map.entry("ROWLOCK_DATABASE_START_TIMEOUT", "2m"));
        return Stream.concat(
                        Stream.of("--network=host"),
                        environment.entrySet().stream()
                                .map(variable -> "--env=" + variable.getKey() + "=" + variable.getValue()))
                .toList();
    }
}
