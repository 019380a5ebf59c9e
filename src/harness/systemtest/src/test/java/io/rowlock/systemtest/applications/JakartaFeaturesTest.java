package io.rowlock.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * What a Jakarta EE application expects of its server: its own JSON, telemetry, and clean redeployments.
 *
 * <p>{@code -Drowlock.redeployments=100} sets the number of redeployments, which is 20 by default.
 */
@LongTier
@Timeout(1500)
class JakartaFeaturesTest {

    private static final String ITEM = "{\"time\":\"2026-01-31T10:00:00Z[UTC]\",\"unit_count\":7}";
    private static final String FEATURES = "featureswar";
    private static final int REDEPLOYMENTS = Integer.getInteger("rowlock.redeployments", 20);

    private final Path home = TestServers.freshHome("jakarta");
    private final int healthPort = FreePorts.take();
    private final RowlockProcess node = TestServers.node("jakarta-node", Map.of());
    private final TelemetryCollector collector = new TelemetryCollector();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private @Nullable RunningCommand server;

    JakartaFeaturesTest() throws IOException {}

    @BeforeEach
    void startNode() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        node.start();
        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.createTopics(Stream.of(
                                    "items",
                                    "item-copies",
                                    "jsonb-items",
                                    "jsonb-copies",
                                    "stocks",
                                    "stock-copies",
                                    "events",
                                    "shipments",
                                    "news")
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all());
        }
    }

    @AfterEach
    void stop() {
        try (node;
                collector) {
            if (server != null) {
                MicroProfileServers.kill(server);
            }
        }
    }

    @Test
    void wildFly() throws Exception {
        int webPort = FreePorts.take();
        War stocks = new War("mapperwar", common() + incoming("stocks") + outgoing("stock-copies"));
        server = RunningCommand.start(
                servers(webPort, features("jackson"), stocks).wildFly());

        assertThat(copy("stocks", "{\"unit_count\":7}", "stock-copies")).isEqualTo("{\"unit_count\":7}");
        assertThat(copy("items", ITEM, "item-copies"))
                .contains("\"units\":0", "2026-01-31T10:00:00", "\"note\":\"fragile\"");
        assertThat(server.toString()).contains("Channel items uses Jackson, which ignores @JsonbProperty");
        assertIsJsonb(copy("jsonb-items", ITEM, "jsonb-copies"));
        anEventHasSeveralResults();
        subscribersComeAndGo(webPort);
        exportsTelemetry();
        stopsWithoutAWarning();
    }

    /** Runs without telemetry, because WildFly 39 leaves the threads of its own exporters behind. */
    @Test
    void wildFlyRedeploys() throws Exception {
        int webPort = FreePorts.take();
        server = RunningCommand.start(
                new MicroProfileServers(home, healthPort, webPort, node.postgres(), null, List.of(features("jackson")))
                        .wildFly());

        copy("items", ITEM, "item-copies");
        anEventHasSeveralResults();
        redeploymentsLeaveNothingBehind();
        // An idle request thread of WildFly keeps the deployment that it has served last.
        subscribersComeAndGo(webPort);
        stopsWithoutAWarning();
    }

    /** The application has no Jackson. */
    @Test
    void openLiberty() throws Exception {
        server = RunningCommand.start(servers(0, features("")).liberty());

        assertIsJsonb(copy("items", ITEM, "item-copies"));
        anEventHasSeveralResults();
        subscribersComeAndGo(healthPort);
        exportsTelemetry();
        stopsWithoutAWarning();
    }

    private MicroProfileServers servers(int webPort, War... wars) {
        return new MicroProfileServers(home, healthPort, webPort, node.postgres(), collector.url(), List.of(wars));
    }

    /** @param library for the channels that do not choose JSON-B, or empty for the default */
    private War features(String library) {
        return new War(
                FEATURES,
                (library.isEmpty() ? "" : "mp.messaging.connector.rowlock.json-library=" + library + "\n") + common()
                        + incoming("items", "jsonb-items", "events", "news")
                        + outgoing("item-copies", "jsonb-copies", "shipments") + """
            mp.messaging.incoming.jsonb-items.json-library=jsonb
            mp.messaging.outgoing.jsonb-copies.json-library=jsonb
            mp.messaging.incoming.events.unknown-types=skip
            mp.messaging.incoming.news.broadcast=true
            """);
    }

    private String common() {
        return """
            mp.messaging.connector.rowlock.bootstrap.servers=%s
            mp.messaging.connector.rowlock.auto.offset.reset=earliest
            otel.sdk.disabled=false
            otel.exporter.otlp.endpoint=%s
            otel.exporter.otlp.protocol=http/protobuf
            otel.logs.exporter=none
            otel.metric.export.interval=1000
            """.formatted(node.bootstrap(), collector.url());
    }

    private static String incoming(String... channels) {
        return Stream.of(channels)
                .map(
                        "mp.messaging.incoming.%1$s.connector=rowlock\nmp.messaging.incoming.%1$s.group.id=%1$s\n"
                                ::formatted)
                .collect(Collectors.joining());
    }

    private static String outgoing(String... channels) {
        return Stream.of(channels)
                .map("mp.messaging.outgoing.%s.connector=rowlock\n"::formatted)
                .collect(Collectors.joining());
    }

    private static void assertIsJsonb(String item) {
        assertThat(item)
                .contains("\"unit_count\":7", "2026-01-31T10:00:00", "\"note\":\"fragile\"")
                .doesNotContain("secret");
    }

    private void anEventHasSeveralResults() {
        send("events", "{\"type\":\"Lost\"}");
        send("events", "{\"type\":\"Packed\",\"boxes\":0}");
        send("events", "{\"type\":\"Packed\",\"boxes\":2}");

        await("both shipments", () -> records("shipments").size() >= 2);
        assertThat(records("shipments"))
                .extracting(record -> new String(record.value(), UTF_8))
                .containsExactly("{\"type\":\"Shipped\",\"box\":0}", "{\"type\":\"Shipped\",\"box\":1}");
    }

    private void subscribersComeAndGo(int port) throws Exception {
        await("the application is ready", () -> get(healthPort, "/health/ready").statusCode() == 200);
        List<String> news = List.of("first", "second", "third");
        news.forEach(each -> send("news", each));
        for (String expected : news) {
            assertThat(get(port, "/" + FEATURES + "/news").body()).isEqualTo(expected);
        }
        HttpResponse<String> liveness = get(healthPort, "/health/live");
        assertThat(liveness.statusCode()).as(liveness.body()).isEqualTo(200);
        try (Admin admin = Clients.admin(node)) {
            await(
                    "the news are committed",
                    () -> Clients.committed(admin, "news").containsValue(3L));
        }
    }

    private void exportsTelemetry() {
        for (String span : List.of("items receive", "item-copies publish")) {
            await("the span " + span, () -> collector.hasReceived("traces", span));
        }
        for (String metric : List.of("messaging.process.duration", "rowlock.channel.oldest")) {
            await("the metric " + metric, () -> collector.hasReceived("metrics", metric));
        }
    }

    private void redeploymentsLeaveNothingBehind() throws Exception {
        long pid = ProcessHandle.of(running().pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .filter(each -> each.info().command().orElse("").endsWith("/java"))
                .findAny()
                .orElseThrow()
                .pid();
        Usage before = Usage.of(pid, node);
        for (int i = 1; i <= REDEPLOYMENTS; i++) {
            int count = i;
            Files.createFile(home.resolve("deployments/" + FEATURES + ".war.dodeploy"));
            await(
                    "redeployment " + count,
                    () -> running().outLines().stream()
                                    .filter(line -> line.contains("WFLYSRV0016"))
                                    .count()
                            == count);
            assertIsJsonb(copy("jsonb-items", ITEM, "jsonb-copies"));
            copy("items", ITEM, "item-copies");
        }
        Wait.await("the old deployments are gone")
                .pollInterval(Duration.ofSeconds(10))
                .untilAsserted(() -> {
                    Usage after = Usage.of(pid, node);
                    System.out.println(before + " became " + after);
                    // A static exception of the server's Mutiny keeps the first deployment, in its stack trace.
                    assertThat(after.copies()).isBetween(1L, 2L);
                    assertThat(after.threads()).isLessThan(before.threads() + REDEPLOYMENTS);
                    assertThat(after.connections()).isLessThan(before.connections() + REDEPLOYMENTS);
                });
    }

    /** @param copies the number of class loaders that have the connector, after a full collection */
    private record Usage(long copies, long threads, long connections) {

        static Usage of(long pid, RowlockProcess node) throws IOException {
            jcmd(pid, "GC.run");
            String port = ":%04X".formatted(Integer.parseInt(node.bootstrap().replaceAll(".*:", "")));
            return new Usage(
                    jcmd(pid, "VM.class_hierarchy", "io.rowlock.microprofile.core.Server")
                            .filter(line -> line.contains("core.Server/"))
                            .count(),
                    jcmd(pid, "Thread.print")
                            .filter(line -> line.matches("\"(vert|rowlock|executor|EE-Managed|pool).*"))
                            .count(),
                    Stream.concat(
                                    Files.readAllLines(Path.of("/proc/net/tcp")).stream(),
                                    Files.readAllLines(Path.of("/proc/net/tcp6")).stream())
                            .filter(line -> line.contains(port + " 01 "))
                            .count());
        }

        private static Stream<String> jcmd(long pid, String... words) {
            List<String> command = new ArrayList<>(
                    List.of(Path.of(System.getProperty("java.home"), "bin/jcmd").toString(), Long.toString(pid)));
            command.addAll(List.of(words));
            return CommandResult.of(command, "").expectSuccess().out().lines();
        }
    }

    private void stopsWithoutAWarning() {
        int before = running().outLines().size();
        assertThat(running().stop().out().lines().skip(before))
                .noneMatch(line -> line.matches(".*\\b(WARN|WARNING|ERROR)\\b.*"));
        assertThat(running().toString()).doesNotContain("delivers no more messages");
    }

    private RunningCommand running() {
        return Objects.requireNonNull(server);
    }

    private String copy(String topic, String json, String output) {
        int before = records(output).size();
        send(topic, json);
        await("a copy in " + output, () -> records(output).size() > before);
        return new String(records(output).get(before).value(), UTF_8);
    }

    private List<ConsumerRecord<byte[], byte[]>> records(String topic) {
        return Clients.readAll(node, Clients.partitions(topic, 1), Map.of("fetch.max.wait.ms", 10));
    }

    private void send(String topic, String value) {
        try (Producer<byte[], byte[]> producer = Clients.producer(node, Map.of())) {
            Clients.done(producer.send(new ProducerRecord<>(topic, value.getBytes(UTF_8))));
        }
    }

    private HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .timeout(Wait.TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private void await(String description, Callable<Boolean> condition) {
        Wait.await(description)
                .pollInterval(Duration.ofMillis(500))
                .failFast("the application has failed to start", () -> MicroProfileServers.hasFailed(running()))
                .until(condition);
    }
}
