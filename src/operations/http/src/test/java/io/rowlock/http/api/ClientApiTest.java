package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.broker.telemetry.ClientIdentity;
import io.rowlock.broker.telemetry.Otlp;
import io.rowlock.broker.telemetry.PushedMetrics;
import io.rowlock.broker.telemetry.RequestedMetrics;
import io.rowlock.http.HttpFixture;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reads the metrics that clients have pushed to other nodes. */
@Timeout(120)
@SafetyTier
class ClientApiTest {
    private static final RequestedMetrics ALL = new RequestedMetrics(List.of("*"), 300_000);

    private static void push(HttpFixture fixture, int node, String principal, double value) throws IOException {
        ClientIdentity client = new ClientIdentity(new UUID(1, 2), principal, "billing", "java", "4", "127.0.0.1", 1);
        byte[] metrics = Otlp.push(List.of(Otlp.gauge("sent", value, "topic", "t"), Otlp.gauge("avg", Double.NaN)));
        fixture.cluster().node(node).stats().clients().store(client, ALL, PushedMetrics.decode(metrics, ALL), false);
    }

    @Test
    void eachClientIsListedOnceWithItsOwnMetrics(@TempDir Path data) throws Exception {
        try (HttpFixture fixture = new HttpFixture(data, 2)) {
            ApiClient api = ApiClient.serve(fixture, 1, Map.of());
            push(fixture, 1, "User:bob", 1);
            push(fixture, 2, "User:bob", 1);
            push(fixture, 2, "User:alice", 2.5);

            // A node that stalls for a second is left out.
            Wait.await("both nodes respond in time").untilAsserted(() -> {
                assertThat(api.get("/clients").get("total").asInt()).isEqualTo(2);
                JsonNode alice = api.get("/clients?filter=alice").at("/items/0");
                String route = "/clients/" + alice.path("id").asText();
                assertThat(alice.path("node").asInt()).isEqualTo(2);
                assertThat(api.get(route)).isEqualTo(alice);
                assertThat(api.get(route + "/metrics").get("items"))
                        .isEqualTo(json("[{'name':'client_avg','labels':[],'value':null},"
                                + "{'name':'client_sent','labels':[{'name':'topic','value':'t'}],'value':2.5}]"));
                api.expect(404, "GET", "/clients/unknown", "");
            });
        }
    }
}
