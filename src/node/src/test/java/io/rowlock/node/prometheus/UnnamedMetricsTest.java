package io.rowlock.node.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import io.rowlock.store.metrics.NodeMetrics;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnnamedMetricsTest {

    private static final List<String> LABELS = List.of("kind", "unforeseen");

    /** A new label that holds no name belongs in {@link UnnamedMetrics#LABELS}. */
    @Test
    void onlyLabelsWithNamesAreHidden() {
        assertThat(NodeMetrics.all().stream()
                        .flatMap(metric -> metric.labels().stream())
                        .filter(label -> !UnnamedMetrics.LABELS.contains(label)))
                .containsOnly("topic", "group", "consumer", "source", "link", "subject");
    }

    @ParameterizedTest
    @CsvSource({"COUNTER, a_total, 7", "GAUGE, a_bytes, 7", "GAUGE, a_lag_records, 5", "GAUGE, a_timestamp_seconds, 2"})
    void seriesThatDifferInANameAreMerged(Collector.Type type, String name, double merged) {
        MetricFamilySamples family = new MetricFamilySamples(
                name,
                type,
                "help",
                List.of(
                        new Sample(name, LABELS, List.of("sink", "orders"), 2),
                        new Sample(name, LABELS, List.of("group", "orders"), 1),
                        new Sample(name, LABELS, List.of("sink", "payments"), 5)));

        assertThat(UnnamedMetrics.of(List.of(family)).get(0).samples)
                .containsExactly(
                        new Sample(name, LABELS, List.of("sink", "(hidden)"), merged),
                        new Sample(name, LABELS, List.of("group", "(hidden)"), 1));
    }

    @Test
    void metricsOfClientsAreLeftOut() {
        Sample pushed = new Sample("client_billing", List.of("type"), List.of("orders"), 1);

        assertThat(UnnamedMetrics.of(
                        List.of(new MetricFamilySamples(pushed.name, Collector.Type.UNKNOWN, "help", List.of(pushed)))))
                .isEmpty();
    }
}
