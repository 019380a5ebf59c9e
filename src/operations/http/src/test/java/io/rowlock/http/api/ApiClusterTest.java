package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static io.rowlock.http.api.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.http.HttpFixture;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@SafetyTier
class ApiClusterTest {

    @Test
    void repeatedRequestsFollowAChangeOfTheReplicationFactor(@TempDir Path data) throws IOException {
        try (HttpFixture fixture = new HttpFixture(data, 3)) {
            ApiClient api = ApiClient.serve(fixture, 1, Map.of());
            String topic = "/topics/"
                    + fixture.cluster().create(2, List.of(3), Map.of()).name();
            String route = topic + "/replication-factor";
            api.produce(topic, "{'value':'kept'}");
            assertThat(api.problem(400, "PUT", route, "{'count':4}")).endsWith("INVALID_REPLICATION_FACTOR");

            Wait.until(
                    "no partition is left",
                    () -> api.expect(200, "PUT", route, "{'count':3}")
                                    .get("partitionsLeft")
                                    .asInt()
                            == 0);

            assertThat(api.get(topic).get("replicationFactor").asInt()).isEqualTo(3);
            assertThat(api.get(topic).get("underReplicatedPartitions").asInt()).isZero();
        }
    }

    @Test
    void anyNodeRespondsForTheClusterWhileAnotherStops(@TempDir Path data) throws IOException {
        try (HttpFixture fixture = new HttpFixture(data, 3)) {
            ApiClient first = ApiClient.serve(fixture, 1, Map.of());
            ApiClient second = ApiClient.serve(fixture, 2, Map.of());
            String topic = "/topics/"
                    + fixture.cluster().create(1, List.of(3, 2, 1), Map.of()).name();
            String lonely = "/topics/"
                    + fixture.cluster().create(1, List.of(3), Map.of()).name();
            assertThat(each(first.get("/nodes/3/configs?filter=node.id"), "/value"))
                    .containsExactly("3");
            Wait.until(
                    "all nodes report",
                    () -> first.get("/cluster/throughput").get("nodes").size() == 3);

            String id;
            try (ApiClient.Events tail = first.events(topic + "/tail")) {
                second.produce(topic, "{'value':'before'}");
                assertThat(tail.values(1)).containsExactly("before");
                fixture.cluster().handOver(3);
                fixture.cluster().stop(3);
                second.produce(topic, "{'value':'after'}");
                ApiClient.Event event = tail.next("records");
                assertThat(each(event.data(), "/value/text")).containsExactly("after");
                id = event.id();
            }
            first.produce(topic, "{'value':'missed'}");
            try (ApiClient.Events tail = second.events(topic + "/tail", "Last-Event-ID", id)) {
                assertThat(tail.values(1)).containsExactly("missed");
            }

            fixture.cluster().awaitServed();
            JsonNode cluster = first.get("/cluster");
            assertThat(cluster.at("/nodes/2/state").asText()).isIn("down", "unreachable");
            assertThat(cluster.get("attention").findValuesAsText("kind")).contains("under-replicated-partitions");
            assertThat(each(first.get("/cluster/partitions?state=under-replicated"), "/topic"))
                    .contains("topic-0");
            assertThat(each(first.get("/topics"), "/records")).containsExactly("3", "null");
            assertThat(first.get(lonely + "/records").get("unavailablePartitions"))
                    .isEqualTo(json("[0]"));
        }
    }

    @Test
    void anyNodeReportsTheTrafficOfAnother(@TempDir Path data) throws IOException {
        try (HttpFixture fixture = new HttpFixture(data, 3)) {
            ApiClient first = ApiClient.serve(fixture, 1, Map.of());
            String idle = "/topics/"
                    + fixture.cluster().create(1, List.of(3), Map.of()).name();
            Wait.until(
                    "all nodes report",
                    () -> first.get("/cluster/throughput").get("nodes").size() == 3);
            String busy = "/topics/"
                    + fixture.cluster().create(1, List.of(2), Map.of()).name();
            first.produce(busy, "{'value':'counted'}");
            fixture.cluster().node(2).stats().traffic().sample();
            for (String route : List.of("/cluster", busy)) {
                assertThat(first.get(route + "/traffic").findValues("receivedRecords"))
                        .anyMatch(rate -> rate.asDouble() > 0);
            }
            assertThat(first.get(idle + "/traffic").findValues("receivedRecords"))
                    .isNotEmpty()
                    .allMatch(rate -> rate.asDouble() == 0);
            first.problem(404, "GET", "/topics/missing/traffic", "");
        }
    }
}
