package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.testkit.docker.DockerEngine;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code docker/Dockerfile} as it stands, on a base image made of this machine's own Java, used as an operator uses it. */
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

    /** A node alone in a network that leads nowhere. */
    private static void run(String name, String javaOptions) {
        containers()
                .run(
                        name,
                        List.of(
                                "--network=none",
                                "--hostname=" + name,
                                "--add-host=" + name + ":127.0.0.1",
                                "--env=JDK_JAVA_OPTIONS=" + javaOptions));
    }

    /** This machine's kcat in the network of a container, where the node has the addresses that the image gives it. */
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
    void aNodeServesKcatFromAReadOnlyContainerAndKeepsWhatItHas() {
        run("served", ONLY_WITH_THE_CACHE);
        containers().awaitHealthy("served");
        assertThat(docker("exec", "served", "id", "-u")).isEqualTo("10001");
        assertThat(timeOf("/opt"))
                .as("of a layer that is the same in each build")
                .isEqualTo(timeOf("/opt/rowlock/lib"));
        kcat("served", "one\ntwo\n", "-P", "-z", "zstd");
        assertThat(kcat("served", "", "-C", "-e", "-q")).isEqualTo("one\ntwo\n");

        // SIGTERM reaches the node itself, which hands over and says so by its exit code.
        docker("stop", "--time=300", "served");
        assertThat(docker("inspect", "--format={{.State.ExitCode}}", "served")).isEqualTo("143");
        docker("start", "served");
        containers().awaitHealthy("served");
        assertThat(kcat("served", "", "-C", "-e", "-q")).isEqualTo("one\ntwo\n");
        // The engine gives it only seconds when it ends, and leaves behind what takes longer.
        docker("stop", "--time=300", "served");
    }

    private static String timeOf(String path) {
        return docker("exec", "served", "stat", "--format=%Y", path);
    }

    @Test
    void aCacheThatIsRefusedWouldEndTheNode() {
        run("refused", ONLY_WITH_THE_CACHE + " -XX:-UseCompressedOops");
        assertThat(docker("wait", "refused")).isEqualTo("1");
    }

    /** What a new version or a new setting does to a cluster. How long each node was not ready is printed. */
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
                System.out.printf("%d records, none lost or doubled, and no operation failed%n", load.finish());
            }
        } finally {
            for (int node = 0; node < NODES; node++) {
                docker("rm", "--force", "replaced-" + node);
            }
        }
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

    /** A node of several, in this machine's own network, and there on loopback alone. */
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
                Map.entry("ROWLOCK_DATABASE_START_TIMEOUT", "2m"),
                Map.entry("ROWLOCK_BROKER_DEFAULT_REPLICATION_FACTOR", "3"),
                Map.entry("ROWLOCK_BROKER_MIN_INSYNC_REPLICAS", "2"));
        return Stream.concat(
                        Stream.of("--network=host"),
                        environment.entrySet().stream()
                                .map(variable -> "--env=" + variable.getKey() + "=" + variable.getValue()))
                .toList();
    }
}
