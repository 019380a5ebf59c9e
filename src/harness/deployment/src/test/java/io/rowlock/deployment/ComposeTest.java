package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.JSON;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Checks the parts of {@code docker/compose.yaml} that need no images. */
class ComposeTest {
    private static final Path DOCKER = ProjectLayout.root().resolve("docker");

    private static JsonObject service(String name) throws IOException {
        Object compose = new Yaml().load(Files.readString(DOCKER.resolve("compose.yaml")));
        return JSON.getGson()
                .toJsonTree(compose)
                .getAsJsonObject()
                .getAsJsonObject("services")
                .getAsJsonObject(name);
    }

    @Test
    void aNodeAcceptsItsEnvironment() throws IOException {
        Machine.needs("kcat", "kcat");
        Path home = Machine.freshDirectory("compose");
        try (PostgresServer postgres = PostgresServer.start(home.resolve("postgres"))) {
            Map<String, String> environment = new HashMap<>();
            service("rowlock-2").getAsJsonObject("environment").entrySet().stream()
                    // A variable without a value comes from the shell.
                    .filter(each -> !each.getValue().isJsonNull())
                    .forEach(each ->
                            environment.put(each.getKey(), each.getValue().getAsString()));
            environment.put("QUARKUS_DATASOURCE_JDBC_URL", postgres.access().url());
            environment.put("QUARKUS_DATASOURCE_USERNAME", postgres.access().user());
            environment.put("QUARKUS_DATASOURCE_PASSWORD", postgres.access().password());
            try (ContainerNode node = new ContainerNode(home.resolve("node"), environment)) {
                node.start();
                String nodes = CommandResult.of(List.of("kcat", "-m", "60", "-b", node.bootstrap(), "-L"), "")
                        .expectSuccess()
                        .out();
                assertThat(nodes).contains("broker 2 at 127.0.0.1:29092");
                node.assertKnowsItsSettings();
            }
        }
    }

    @Test
    void theTrialIsOpenAndPublishedOnlyOnLoopback() throws IOException {
        for (String node : List.of("rowlock-1", "rowlock-2", "rowlock-3")) {
            JsonElement open = service(node).getAsJsonObject("environment").get("ROWLOCK_SECURITY_OPEN");
            assertThat(open.getAsString()).isEqualTo("true");
        }
        for (String name : List.of("rowlock-1", "rowlock-2", "rowlock-3", "prometheus", "grafana")) {
            for (JsonElement port : service(name).getAsJsonArray("ports")) {
                assertThat(port.getAsString()).startsWith("127.0.0.1:");
            }
        }
        assertThat(service("postgresql").has("ports")).isFalse();
    }

    @Test
    void mountedDirectoriesExist() throws IOException {
        for (String service : List.of("prometheus", "grafana")) {
            for (JsonElement each : service(service).getAsJsonArray("volumes")) {
                String volume = each.getAsString();
                if (volume.startsWith("./")) {
                    assertThat(DOCKER.resolve(volume.substring(0, volume.indexOf(':'))))
                            .isNotEmptyDirectory();
                }
            }
        }
    }
}
