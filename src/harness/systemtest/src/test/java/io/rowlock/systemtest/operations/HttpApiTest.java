package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uses the HTTP API of three nodes, and kills one of them. */
@LongTier
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HttpApiTest {

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("http-api");

    private final HttpClient client = HttpClient.newHttpClient();

    private static HttpRequest.Builder request(int node, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + cluster.node(node).httpPort() + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return Wait.result(client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
    }

    private JsonObject ok(HttpRequest.Builder request) {
        HttpResponse<String> response = send(request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }

    private JsonObject get(int node, String path) {
        return ok(request(node, "/api/v1" + path));
    }

    private static HttpRequest.Builder post(int node, String path, JsonObject body) {
        return request(node, "/api/v1" + path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.encode()));
    }

    private void produce(int node, String topic, String value) {
        HttpRequest.Builder request =
                post(node, topic + "/records", JsonObject.of("records", JsonArray.of(JsonObject.of("value", value))));
        Wait.until("the record is written", () -> send(request).statusCode() == 200);
    }

    private static List<Object> each(JsonArray items, String field) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> items.getJsonObject(i).getValue(field))
                .toList();
    }

    private Stream<String> lines(HttpRequest.Builder request) {
        return Wait.result(client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofLines()))
                .body();
    }

    /** Reads up to the record with this value, adds all values, and returns the last event's id. */
    private static String readUntil(Iterator<String> events, String value, List<String> values) {
        String id = "";
        while (!values.contains(value)) {
            String line = events.next();
            if (line.startsWith("id: ")) {
                id = line.substring("id: ".length());
            } else if (line.startsWith("data: {\"items\"")) {
                each(new JsonObject(line.substring("data: ".length())).getJsonArray("items"), "value")
                        .forEach(bytes -> values.add(((JsonObject) bytes).getString("text")));
            }
        }
        return id;
    }

    @Test
    @Order(1)
    void theCommandsOfTheGuideWork() throws IOException {
        String page = Files.readString(ProjectLayout.root().resolve("docs/reference/http-api.md"));
        String script = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace("localhost:8080", "127.0.0.1:" + cluster.node(1).httpPort());
        assertThat(script).doesNotContain("localhost");
        String curl = "curl() { command curl -s --noproxy '*' -w '\\nstatus %{http_code}\\n' \"$@\"; }\n";

        String output = CommandResult.of(List.of("bash", "-c", curl + script), "")
                .expectSuccess()
                .out();

        assertThat(output).contains("{\\\"total\\\":12.50}", "\"reason\":\"complete\"", "\"redriven\":1");
        // The tail ends by curl's timeout, perhaps before its response starts.
        assertThat(output.lines().filter(line -> line.matches("status [3-5].*")))
                .as(output)
                .containsExactly("status 404");
    }

    @Test
    @Order(2)
    void theOtherNodesRespondAfterTheLeaderIsKilled() {
        String name = Clients.topic(cluster, "http", List.of(List.of(3, 1, 2)), Map.of());
        String topic = "/topics/" + name;
        String group = cluster.groupOf(3);
        ok(post(1, "/groups/" + group + "/reset-offsets", JsonObject.of("topic", name, "to", "earliest")));
        Wait.until(
                "all nodes report their lease",
                () -> each(get(1, "/cluster").getJsonArray("nodes"), "leaseHeld")
                        .equals(List.of(true, true, true)));

        List<String> values = new ArrayList<>();
        String id;
        try (Stream<String> tail = lines(request(1, "/api/v1" + topic + "/tail"))) {
            Iterator<String> events = tail.iterator();
            produce(2, topic, "before");
            readUntil(events, "before", values);
            cluster.node(3).kill();
            assertThat(each(get(2, "/cluster").getJsonArray("nodes"), "state").get(2))
                    .isIn("unreachable", "down");
            produce(2, topic, "after");
            id = readUntil(events, "after", values);
        }
        produce(1, topic, "missed");
        try (Stream<String> tail = lines(request(2, "/api/v1" + topic + "/tail").header("Last-Event-ID", id))) {
            readUntil(tail.iterator(), "missed", values);
        }

        assertThat(values).containsExactly("before", "after", "missed");
        assertThat(each(get(1, "/cluster").getJsonArray("attention"), "kind"))
                .contains("node-down", "under-replicated-partitions");
        assertThat(each(get(1, "/cluster/throughput").getJsonArray("nodes"), "id"))
                .containsExactly(1, 2);
        Wait.until(
                "another node coordinates the group",
                () -> each(get(2, "/groups?filter=" + group).getJsonArray("items"), "lag")
                        .equals(List.of(3)));
        assertOutboxAndDocument(name);
    }

    private void assertOutboxAndDocument(String topic) {
        cluster.queryText("SELECT rowlock.produce('" + topic + "', 'k', 'v', NULL, 7)::text");
        Wait.until(
                "the relay reports a parked row",
                () -> each(get(1, "/outboxes").getJsonArray("items"), "parkedRecords")
                        .equals(List.of(1)));

        assertThat(each(get(2, "/outboxes/cluster/parked").getJsonArray("items"), "reason"))
                .containsExactly("UNKNOWN_PARTITION");
        assertThat(get(2, "/outboxes/cluster/backlog").getInteger("total")).isZero();
        assertThat(ok(request(1, "/q/openapi?format=json")).getString("openapi"))
                .isEqualTo("3.1.0");
    }
}
