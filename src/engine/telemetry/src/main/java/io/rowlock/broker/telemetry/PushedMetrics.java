package io.rowlock.broker.telemetry;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The series of one push, decoded from OpenTelemetry's message {@code MetricsData}. Kafka's clients push only gauges and sums. The
 * constants are the field numbers in OpenTelemetry's {@code metrics.proto} and {@code common.proto}.
 */
public final class PushedMetrics {

    static final int MAX_SERIES = 1_000;

    /** Invalid points count too, because 1 MiB holds 500,000 of them, and each takes time. */
    static final int MAX_POINTS = 5 * MAX_SERIES;

    private static final int RESOURCE_METRICS = 1;
    private static final int RESOURCE = 1;
    private static final int RESOURCE_ATTRIBUTES = 1;
    private static final int SCOPE_METRICS = 2;
    private static final int METRICS = 2;
    private static final int NAME = 1;
    private static final int GAUGE = 5;
    private static final int SUM = 7;
    private static final int DATA_POINTS = 1;
    private static final int TEMPORALITY = 2;
    private static final int AS_DOUBLE = 4;
    private static final int AS_INT = 6;
    private static final int POINT_ATTRIBUTES = 7;
    private static final int KEY = 1;
    private static final int VALUE = 2;
    private static final int STRING_VALUE = 1;
    private static final int BOOL_VALUE = 2;
    private static final int INT_VALUE = 3;
    private static final int DOUBLE_VALUE = 4;

    /** A value of {@link #TEMPORALITY}. */
    private static final int DELTA = 1;

    /** In the order of the push. */
    final Map<Series, Double> values = new LinkedHashMap<>();

    final Map<DropReason, Long> dropped = new EnumMap<>(DropReason.class);
    private final RequestedMetrics requested;
    private int pointsRead;

    private PushedMetrics(RequestedMetrics requested) {
        this.requested = requested;
    }

    /** @throws IOException if the bytes are not a valid message */
    public static PushedMetrics decode(byte[] metricsData, RequestedMetrics requested) throws IOException {
        PushedMetrics pushed = new PushedMetrics(requested);
        for (ProtobufReader data = new ProtobufReader(metricsData); data.next(RESOURCE_METRICS); ) {
            List<Map.Entry<String, String>> attributes = new ArrayList<>();
            for (ProtobufReader resource = data.message(); resource.next(RESOURCE); ) {
                readAttributes(resource.message(), RESOURCE_ATTRIBUTES, attributes);
            }
            for (ProtobufReader scopes = data.message(); scopes.next(SCOPE_METRICS); ) {
                for (ProtobufReader metrics = scopes.message(); metrics.next(METRICS); ) {
                    pushed.readMetric(metrics.message(), attributes);
                }
            }
        }
        return pushed;
    }

    private void readMetric(ProtobufReader metric, List<Map.Entry<String, String>> ofResource) throws IOException {
        String name = "";
        ProtobufReader points = null;
        while (metric.next()) {
            if (metric.is(NAME)) {
                name = metric.string();
            } else if (metric.is(GAUGE) || (metric.is(SUM) && !isDelta(metric.message()))) {
                points = metric.message();
            }
        }
        if (points == null) {
            drop(DropReason.UNSUPPORTED);
            return;
        }
        boolean subscribed = requested.includes(name);
        while (points.next(DATA_POINTS)) {
            if (!subscribed) {
                drop(DropReason.NOT_SUBSCRIBED);
            } else if (values.size() == MAX_SERIES || pointsRead == MAX_POINTS) {
                drop(DropReason.CLIENT_LIMIT);
            } else {
                pointsRead++;
                List<Map.Entry<String, String>> attributes = new ArrayList<>(ofResource);
                readAttributes(points.message(), POINT_ATTRIBUTES, attributes);
                Series series = Series.of(name, attributes);
                Double value = readValue(points.message());
                if (series == null || value == null || values.putIfAbsent(series, value) != null) {
                    drop(DropReason.INVALID);
                }
            }
        }
    }

    private static boolean isDelta(ProtobufReader sum) throws IOException {
        return sum.next(TEMPORALITY) && sum.varint() == DELTA;
    }

    private static @Nullable Double readValue(ProtobufReader point) throws IOException {
        Double value = null;
        while (point.next()) {
            if (point.is(AS_DOUBLE)) {
                value = Double.longBitsToDouble(point.fixed64());
            } else if (point.is(AS_INT)) {
                value = (double) point.fixed64();
            }
        }
        return value;
    }

    /** Stops at one attribute more than a series may have. */
    private static void readAttributes(ProtobufReader owner, int field, List<Map.Entry<String, String>> attributes)
            throws IOException {
        while (attributes.size() <= Series.MAX_LABELS && owner.next(field)) {
            String key = "";
            String value = "";
            for (ProtobufReader pair = owner.message(); pair.next(); ) {
                if (pair.is(KEY)) {
                    key = pair.string();
                } else if (pair.is(VALUE)) {
                    value = readText(pair.message());
                }
            }
            attributes.add(Map.entry(key, value));
        }
    }

    /** Returns an empty text for a list, a map or bytes. */
    private static String readText(ProtobufReader any) throws IOException {
        if (!any.next()) {
            return "";
        } else if (any.is(STRING_VALUE)) {
            return any.string();
        } else if (any.is(BOOL_VALUE)) {
            return Boolean.toString(any.varint() != 0);
        } else if (any.is(INT_VALUE)) {
            return Long.toString(any.varint());
        }
        return any.is(DOUBLE_VALUE) ? Double.toString(Double.longBitsToDouble(any.fixed64())) : "";
    }

    private void drop(DropReason reason) {
        dropped.merge(reason, 1L, Long::sum);
    }
}
