package io.rowlock.broker.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.protocol.message.NodeStatsResponse;
import io.rowlock.protocol.message.NodeStatsResponse.StatsAlert;
import io.rowlock.protocol.message.NodeStatsResponse.StatsDetail;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterAlertsTest {

    @Test
    void thePrometheusRulesHaveTheSameThresholds() throws IOException {
        String rules = Files.readString(ProjectLayout.root().resolve("docker/prometheus/alerts.yaml"));

        assertThat(thresholds(rules, BrokerMetrics.TRANSACTION_AGE))
                .containsExactly(ClusterAlerts.LONG_TRANSACTION_SECONDS);
        assertThat(thresholds(rules, BrokerMetrics.OUTBOX_AGE)).containsExactly(ClusterAlerts.OUTBOX_DELAY_SECONDS);
        assertThat(thresholds(rules, BrokerMetrics.LINK_LAG_SECONDS)).containsExactly(ClusterAlerts.LINK_LAG_SECONDS);
    }

    @ParameterizedTest
    @CsvSource({"true, Held. First records: secret", "false, Held."})
    void onlyAReaderSeesTheRecordsThatAnAlertQuotes(boolean mayRead, String shown) {
        ClusterAlerts alerts =
                new ClusterAlerts(MetadataImage.EMPTY, topic -> true, topic -> mayRead, (type, name) -> true);
        StatsAlert held = new StatsAlert()
                .setKind(AlertKind.INBOX_KEYS_HELD.label())
                .setTopic("t")
                .setMessage("Held.")
                .setDetails(List.of(new StatsDetail()
                        .setRight(AlertSink.Right.READ_TOPIC.name())
                        .setResource("t")
                        .setText("First records: secret")));

        alerts.addNode(1, new NodeStats.Reading(0, List.of(), List.of(), List.of(), List.of(), List.of(held), ""));

        assertThat(alerts.list(false))
                .filteredOn(each -> each.kind().equals(held.kind()))
                .map(each -> each.message())
                .containsExactly(shown);
    }

    @ParameterizedTest
    @CsvSource({
        "readable, READ_TOPIC, Wrong. Detail.",
        "described, READ_TOPIC, Wrong.",
        "described, DESCRIBE_TOPIC, Wrong. Detail.",
        "secret, DESCRIBE_TOPIC, Wrong.",
        "'', DESCRIBE_ALL_TOPICS, Wrong.",
        "own, DESCRIBE_TRANSACTION, Wrong. Detail.",
        "readable, DESCRIBE_TRANSACTION, Wrong.",
        "readable, OF_A_LATER_RELEASE, Wrong."
    })
    void aDetailNeedsItsOwnRight(String resource, String right, String shown) {
        TopicInfo secret = new TopicInfo(new UUID(1, 1), "secret", false, List.of(), Map.of());
        ClusterAlerts alerts = new ClusterAlerts(
                MetadataImage.EMPTY.apply(new MetadataDelta(1, true, "cluster", List.of(), List.of(secret), Set.of())),
                name -> !name.equals("secret"),
                "readable"::equals,
                (type, name) -> name.equals("own"));
        StatsAlert full = new StatsAlert()
                .setKind(AlertKind.DISK_FULL.label())
                .setMessage("Wrong.")
                .setDetails(List.of(new NodeStatsResponse.StatsDetail()
                        .setRight(right)
                        .setResource(resource)
                        .setText("Detail.")));
        alerts.addNode(1, new NodeStats.Reading(0, List.of(), List.of(), List.of(), List.of(), List.of(full), ""));

        assertThat(alerts.list(false)).map(each -> each.message()).containsExactly(shown);
    }

    @Test
    void nodesMustHaveTheirOwnAddressesAndTheSameRetention() {
        List<NodeInfo> nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new NodeInfo(
                        id,
                        1,
                        new UUID(1, id),
                        null,
                        Map.of("client", new Endpoint("host", Math.max(id, 2), "PLAINTEXT")),
                        NodeState.ACTIVE))
                .toList();
        ClusterAlerts alerts = new ClusterAlerts(
                MetadataImage.EMPTY.apply(new MetadataDelta(1, true, "cluster", nodes, List.of(), Set.of())),
                topic -> true,
                topic -> true,
                (type, name) -> true);
        List<String> retentions = List.of("", "long", "long", "", "short");
        for (int id = 0; id < retentions.size(); id++) {
            alerts.addNode(
                    id,
                    new NodeStats.Reading(
                            0, List.of(), List.of(), List.of(), List.of(), List.of(), retentions.get(id)));
        }

        assertThat(alerts.list(false))
                .map(each -> each.message())
                .satisfiesExactly(
                        address -> assertThat(address).contains("[1, 2]", "host:2"),
                        retention -> assertThat(retention).contains("node 1 is long", "node 4 is short"));
    }

    private static List<Long> thresholds(String rules, Metric metric) {
        return Pattern.compile("expr: .*" + metric.name() + "\\)? > (\\d+)")
                .matcher(rules)
                .results()
                .map(match -> Long.valueOf(match.group(1)))
                .toList();
    }
}
