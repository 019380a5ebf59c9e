package io.rowlock.broker.metrics;

import java.util.List;

/**
 * What a figure is: the one place that says so to those who export it.
 *
 * @param name as Prometheus has it, with its unit; a counter's ends in {@code _total}
 * @param help one sentence, or less
 * @param labels the names of what tells its series apart
 */
public record Metric(Kind kind, String name, String help, List<String> labels) {

    /** How its value is to be read. */
    public enum Kind {
        /** Only grows, until the process ends. */
        COUNTER,
        GAUGE,
        /** How often something took how long. */
        HISTOGRAM
    }

    public Metric {
        labels = List.copyOf(labels);
        if (kind == Kind.COUNTER != name.endsWith("_total")) {
            throw new IllegalArgumentException(name + " does not say what it is");
        }
    }

    public static Metric counter(String name, String meaning, String... labels) {
        return new Metric(Kind.COUNTER, name, meaning, List.of(labels));
    }

    public static Metric gauge(String name, String meaning, String... labels) {
        return new Metric(Kind.GAUGE, name, meaning, List.of(labels));
    }

    public static Metric histogram(String name, String meaning, String... labels) {
        return new Metric(Kind.HISTOGRAM, name, meaning, List.of(labels));
    }
}
