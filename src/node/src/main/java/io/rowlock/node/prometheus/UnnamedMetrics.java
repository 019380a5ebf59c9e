package io.rowlock.node.prometheus;

import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import io.rowlock.node.boot.PublicMetrics;
import io.rowlock.store.metrics.NodeMetrics;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;

/**
 * Serves the metrics to a client that may see no names. Series that differ only in a name are merged and not dropped, so that the alerts
 * on them still fire. Thread-safe.
 */
@Singleton
public class UnnamedMetrics implements PublicMetrics {

    private static final String HIDDEN = "(hidden)";

    /** The labels of the node and of the JVM whose values no user chooses. Every other label is hidden. */
    static final Set<String> LABELS = Set.of(
            "action",
            "api",
            "area",
            "cause",
            "change",
            "cluster",
            "error",
            "gc",
            "id",
            "kind",
            "le",
            "listener",
            "listener_name",
            "mechanism",
            "node",
            "operation",
            "outcome",
            "phase",
            "pool",
            "quota",
            "reason",
            "result",
            "role",
            "runtime",
            "severity",
            "state",
            "threads",
            "type",
            "vendor",
            "version");

    private final CollectorRegistry registry;

    @SuppressWarnings("deprecation") // as in NodeCollector
    UnnamedMetrics(PrometheusMeterRegistry meters) {
        this.registry = meters.getPrometheusRegistry();
    }

    @Override
    public void handle(RoutingContext context) {
        context.vertx()
                .executeBlocking(this::scrape, false)
                .onFailure(context::fail)
                .onSuccess(text -> context.response()
                        .putHeader(HttpHeaders.CONTENT_TYPE, TextFormat.CONTENT_TYPE_004)
                        .end(text));
    }

    private String scrape() throws IOException {
        StringWriter text = new StringWriter();
        TextFormat.write004(text, Collections.enumeration(of(Collections.list(registry.metricFamilySamples()))));
        return text.toString();
    }

    /** Leaves out the families without a type. Clients have pushed those, and choose even their names. */
    static List<MetricFamilySamples> of(List<MetricFamilySamples> families) {
        return families.stream()
                .filter(family -> family.type != Collector.Type.UNKNOWN)
                .map(family ->
                        new MetricFamilySamples(family.name, family.unit, family.type, family.help, samples(family)))
                .toList();
    }

    private static List<Sample> samples(MetricFamilySamples family) {
        if (family.name.equals(NodeMetrics.NAMES_HIDDEN.name())) {
            return List.of(new Sample(family.name, List.of(), List.of(), 1));
        }
        DoubleBinaryOperator merge = merge(family);
        Map<List<?>, Sample> merged = new LinkedHashMap<>();
        for (Sample sample : family.samples) {
            List<String> values = new ArrayList<>();
            for (int i = 0; i < sample.labelNames.size(); i++) {
                values.add(LABELS.contains(sample.labelNames.get(i)) ? sample.labelValues.get(i) : HIDDEN);
            }
            merged.compute(
                    List.of(sample.name, sample.labelNames, values),
                    (series, earlier) -> new Sample(
                            sample.name,
                            sample.labelNames,
                            values,
                            earlier == null ? sample.value : merge.applyAsDouble(earlier.value, sample.value)));
        }
        return List.copyOf(merged.values());
    }

    /** Counts and sizes add up. Of other gauges the worst value remains: the earliest deadline, or the largest lag. */
    private static DoubleBinaryOperator merge(MetricFamilySamples family) {
        if (family.type != Collector.Type.GAUGE || family.name.endsWith("_bytes")) {
            return Double::sum;
        }
        return family.name.endsWith("_timestamp_seconds") ? Math::min : Math::max;
    }
}
