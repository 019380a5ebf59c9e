package io.rowlock.bench.broker;

import java.util.List;

/** How the brokers of a case are started. Apache Kafka always has the heap that its start script gives it; the collector is the JVM's default. */
public enum LaunchMode {
    /** Rowlock's jar with the same heap. */
    SAME_HEAP,

    /** Rowlock's jar with a heap that may grow as large: neither its image nor its README gives it a least size. */
    GROWING_HEAP,

    /** Rowlock with the same heap, its image's class path and cache, and a PostgreSQL that runs already; both on the image's Java. */
    IMAGE;

    static final List<String> KAFKA_HEAP = List.of("-Xms1g", "-Xmx1g");

    /** Options of Rowlock's JVM, and of the bare loop's. */
    List<String> heap() {
        return this == GROWING_HEAP ? List.of("-Xmx1g") : KAFKA_HEAP;
    }
}
