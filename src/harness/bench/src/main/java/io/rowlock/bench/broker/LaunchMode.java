package io.rowlock.bench.broker;

import java.util.List;

/**
 * Selects the JVM setup of a case's brokers. Apache Kafka always has its start script's heap. Both use the default
 * collector.
 */
public enum LaunchMode {
    /** Rowlock's jar with the same heap. */
    SAME_HEAP,

    /** Rowlock's jar with the same maximum heap but no minimum, as in its image and README. */
    GROWING_HEAP,

    /** Rowlock with the same heap, its image's class path and cache, and a PostgreSQL that runs already; both on the image's Java. */
    IMAGE;

    public static final List<String> KAFKA_HEAP = List.of("-Xms1g", "-Xmx1g");

    /** Options of Rowlock's JVM, and of the bare loop's. */
    public List<String> heap() {
        return this == GROWING_HEAP ? List.of("-Xmx1g") : KAFKA_HEAP;
    }
}
