package io.rowlock.node.prometheus;

import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.store.metrics.NodeMetrics;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the samples of one Prometheus scrape. It includes every metric, even one without samples. */
final class Scrape implements MetricSink {

    private final Map<Metric, List<Sample>> samples = new LinkedHashMap<>();

    Scrape() {
        NodeMetrics.all().forEach(metric -> samples.put(metric, new ArrayList<>()));
    }

    private List<Sample> of(Metric metric) {
        List<Sample> series = samples.get(metric);
        if (series == null) {
            throw new IllegalArgumentException(metric.name() + " is missing from NodeMetrics.all()");
        }
        return series;
    }

    @Override
    public void value(Metric metric, double value, String... labels) {
        of(metric).add(new Sample(metric.name(), metric.labels(), List.of(labels), value));
    }

    @Override
    public void histogram(Metric metric, LatencyHistogram durations, String... labels) {
        List<Sample> series = of(metric);
        List<String> bucketLabels = new ArrayList<>(metric.labels());
        bucketLabels.add("le");
        long count = 0;
        for (int bucket = 0; bucket <= LatencyHistogram.buckets(); bucket++) {
            count += durations.count(bucket);
            List<String> values = new ArrayList<>(List.of(labels));
            values.add(
                    bucket == LatencyHistogram.buckets()
                            ? "+Inf"
                            : BigDecimal.valueOf(LatencyHistogram.upperBoundSeconds(bucket))
                                    .stripTrailingZeros()
                                    .toPlainString());
            series.add(new Sample(metric.name() + "_bucket", bucketLabels, values, count));
        }
        series.add(new Sample(metric.name() + "_count", metric.labels(), List.of(labels), count));
        series.add(new Sample(metric.name() + "_sum", metric.labels(), List.of(labels), durations.totalSeconds()));
    }

    List<MetricFamilySamples> families() {
        List<MetricFamilySamples> families = new ArrayList<>();
        samples.forEach((metric, values) ->
                families.add(new MetricFamilySamples(metric.name(), type(metric.kind()), metric.help(), values)));
        return families;
    }

    private static Collector.Type type(Metric.Kind kind) {
        return switch (kind) {
            case COUNTER -> Collector.Type.COUNTER;
            case GAUGE -> Collector.Type.GAUGE;
            case HISTOGRAM -> Collector.Type.HISTOGRAM;
        };
    }
}
