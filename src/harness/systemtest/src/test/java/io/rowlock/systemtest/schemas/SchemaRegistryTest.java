package io.rowlock.systemtest.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.NpmClient;
import io.rowlock.systemtest.Proves;
import io.rowlock.systemtest.RegistryHttp;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs real registry clients, which write through one node and read through another, and the import. */
@Proves(
        client = "confluent-kafka's schema registry client",
        version = "2.14.0",
        what = "Avro, Protobuf and JSON Schema serializers; administration")
@Proves(client = "@kafkajs/confluent-schema-registry", version = "4.1.0", what = "Avro, Protobuf and JSON Schema")
@LongTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchemaRegistryTest {

    private static final Path PYTHON_HOME = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
            "rowlock/registry-python");
    private static final String PYTHON_PACKAGES = "python=3.12 python-confluent-kafka=2.14.0 fastavro avro protobuf"
            + " googleapis-common-protos jsonschema orjson httpx authlib cachetools attrs certifi requests pyrsistent";

    private final RowlockCluster cluster = RowlockCluster.direct(
            TestServers.freshHome("schema-registry"), 2, TestServers.nodeOptions(), id -> Map.of());
    private final RegistryHttp first = new RegistryHttp(cluster.node(1), null);
    private final RegistryHttp second = new RegistryHttp(cluster.node(2), null);

    @BeforeAll
    void start() {
        cluster.start();
        first.awaitServing();
        second.awaitServing();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"avro", "protobuf", "json", "administration"})
    void confluentKafkaForPython(String scenario) {
        Path python = PYTHON_HOME.resolve("bin/python");
        RequiredTool.isThere(
                Files.isExecutable(python),
                "confluent-kafka with its serializers",
                "micromamba create -y -p " + PYTHON_HOME + " -c conda-forge " + PYTHON_PACKAGES);
        Path script = ProjectLayout.root().resolve("src/harness/systemtest/src/test/python/registry.py");
        String topic = Clients.topic(cluster, "registry-" + scenario, 1, Map.of());
        passes(
                scenario,
                python.toString(),
                script.toString(),
                cluster.bootstrap(),
                first.url(),
                second.url(),
                scenario,
                topic);
        if (!scenario.equals("administration")) {
            assertThat(second.records(topic))
                    .as("the record as the HTTP API decodes it")
                    .contains("'schema'", "cents", "250");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"AVRO", "PROTOBUF", "JSON"})
    void kafkaJs(String type) {
        NpmClient client =
                NpmClient.install("confluent-schema-registry", "@kafkajs/confluent-schema-registry", "4.1.0");
        passes(type, "node", client.installed().resolve("registry.js").toString(), first.url(), second.url(), type);
    }

    private static void passes(String scenario, String... command) {
        assertThat(CommandResult.of(List.of(command), "").expectSuccess().out()).endsWith("passed " + scenario + "\n");
    }

    @Test
    void theMetadataNamesTheCluster() {
        assertThat(first.get("/v1/metadata/id"))
                .containsPattern("'kafka-cluster':'[\\w-]{22}'")
                .isEqualTo(second.get("/v1/metadata/id"));
    }

    @Test
    void concurrentRegistrationsOnTwoNodesReceiveDistinctIds() {
        List<String> responses = IntStream.range(0, 20)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> (i % 2 == 0 ? first : second)
                                .send(
                                        "POST",
                                        "/subjects/race" + i + "/versions",
                                        "{'schemaType':'JSON','schema':'{\\'maximum\\':" + i + "}'}"),
                        task -> new Thread(task).start()))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
        assertThat(responses).allMatch(response -> response.startsWith("200")).doesNotHaveDuplicates();
    }

    @Test
    void theImportRetainsEverything() {
        assertThat(List.of(
                        first.register("a%2Fb%20c", "int"),
                        first.register("a%2Fb%20c", "long"),
                        first.register("gone", "bytes"),
                        first.send("DELETE", "/subjects/a%2Fb%20c/versions/1", ""),
                        first.send("DELETE", "/subjects/gone", ""),
                        first.send("PUT", "/config/a%2Fb%20c", "{'compatibility':'FULL'}")))
                .allMatch(response -> response.startsWith("200"));
        try (RowlockProcess node = TestServers.node("schema-import", Map.of())) {
            node.start();
            RegistryHttp target = new RegistryHttp(node, null);
            target.awaitServing();

            node.run("schema", "import", first.url(), "--registry-url", target.url(), "-b", node.bootstrap(), "--yes")
                    .expectSuccess();

            assertThat(target.get("/schemas?deleted=true")).isEqualTo(first.get("/schemas?deleted=true"));
            assertThat(target.get("/subjects")).isEqualTo(first.get("/subjects"));
            assertThat(target.get("/config/a%2Fb%20c")).contains("FULL");
            assertThat(target.get("/mode")).contains("READWRITE");
        }
    }
}
