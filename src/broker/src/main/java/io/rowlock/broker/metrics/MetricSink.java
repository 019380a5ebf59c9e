package io.rowlock.broker.metrics;

/** Takes figures as they are at this moment. Used by one thread at a time. */
public interface MetricSink {

    /** Of a counter or a gauge; {@code labels} are the values of {@link Metric#labels()}, in their order. */
    void value(Metric metric, double value, String... labels);

    /** Of a counter or a gauge that is a whole number. */
    default void value(Metric metric, long value, String... labels) {
        value(metric, (double) value, labels);
    }

    /** Of a histogram; {@code labels} as in {@link #value}. */
    void histogram(Metric metric, LatencyHistogram durations, String... labels);
}
