package io.rowlock.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.api.ClientText;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PushingClientsTest {
    private static final RequestedMetrics EVERY_MINUTE = new RequestedMetrics(List.of("*"), 60_000);

    private final ManualTime time = new ManualTime();
    private final PushingClients clients = new PushingClients(time, 10);

    private static ClientIdentity client(String principal, int instance) {
        return new ClientIdentity(new UUID(1, instance), principal, "id", "java", "1", "127.0.0.1", 1);
    }

    private void push(ClientIdentity client, int series, boolean terminating) throws IOException {
        PushedMetrics pushed = PushedMetrics.decode(Otlp.push(Otlp.gauges(series)), EVERY_MINUTE);
        clients.store(client, EVERY_MINUTE, pushed, terminating);
    }

    private List<Integer> sizes() {
        return clients.all().stream().map(push -> push.values().size()).sorted().toList();
    }

    private Map<String, Double> metrics() {
        Map<String, Double> values = new HashMap<>();
        clients.read(new MetricSink() {
            @Override
            public void value(Metric metric, double value, String... labels) {
                values.put(labels.length == 0 ? metric.name() : labels[0], value);
            }

            @Override
            public void histogram(Metric metric, LatencyHistogram durations, String... labels) {
                throw new AssertionError(metric);
            }
        });
        return values;
    }

    @Test
    void aPrincipalCannotReplaceOrEndTheSeriesOfAnother() throws IOException {
        push(client("User:alice", 1), 3, false);
        push(client("User:bob", 1), 1, true);

        assertThat(sizes()).containsExactly(1, 3);
        time.advance(Duration.ofSeconds(30));
        assertThat(clients.admit(client("User:alice", 1), EVERY_MINUTE, false)).isEqualTo(ErrorCode.NONE);
        assertThat(clients.admit(client("User:bob", 1), EVERY_MINUTE, false)).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void principalsStayDistinctWhenTheyAreShortenedOrCleaned() {
        String start = "x".repeat(ClientText.MAX_TEXT_LENGTH);
        assertThat(Stream.of(start, start + "a", start + "b", "a\n", "a\r", "a ")
                        .map(name -> client(name, 1).principal()))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("[ -~]{1,255}"));
    }

    @Test
    void aClientWaitsHalfAnIntervalUnlessItClosesOrItsSubscriptionChanged() throws IOException {
        ClientIdentity client = client("User:alice", 1);
        push(client, 1, false);
        time.advance(Duration.ofMillis(29_999));

        assertThat(clients.admit(client, EVERY_MINUTE, false)).isEqualTo(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
        assertThat(clients.admit(client, EVERY_MINUTE, true)).isEqualTo(ErrorCode.NONE);
        assertThat(clients.admit(client, new RequestedMetrics(List.of("m"), 60_000), false))
                .isEqualTo(ErrorCode.NONE);
    }

    @Test
    void earlierClientsKeepTheirRoomUntilTheyAreStale() throws IOException {
        push(client("a", 1), 7, true);
        push(client("a", 2), 5, false);
        push(client("a", 2), 4, false);
        assertThat(sizes()).containsExactly(3, 7);
        assertThat(metrics()).containsEntry("node_limit", 3.0).containsEntry("rowlock_client_metrics_series", 10.0);

        time.advance(PushingClients.MIN_LIFETIME);
        push(client("a", 2), 5, false);
        time.advance(Duration.ofMillis(179_999));
        assertThat(sizes()).containsExactly(5);
        time.advance(Duration.ofMillis(1));
        assertThat(sizes()).isEmpty();
    }

    @Test
    void theNumberOfClientsIsLimited() throws IOException {
        for (int i = 0; i < PushingClients.MAX_CLIENTS; i++) {
            push(client("a", i), 0, false);
        }
        push(client("b", 0), 2, false);
        push(client("a", 0), 1, false);

        assertThat(metrics())
                .containsEntry("rowlock_client_metrics_clients", (double) PushingClients.MAX_CLIENTS)
                .containsEntry("rowlock_client_metrics_series", 1.0)
                .containsEntry("node_limit", 2.0);
    }
}
