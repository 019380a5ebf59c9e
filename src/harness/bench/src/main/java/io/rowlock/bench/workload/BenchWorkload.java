package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.LaunchMode;
import java.util.List;

/** What one run does with a contender, and what is measured of it. */
public interface BenchWorkload {
    String CPU_PER_GB = "broker CPU, s per GB";
    String MB_PER_SECOND = "throughput, MB/s";
    String POSTGRES_CPU_PER_GB = "PostgreSQL CPU, s per GB";

    /** What is measured of most work that moves records. */
    List<String> THROUGHPUT = List.of(CPU_PER_GB, MB_PER_SECOND, POSTGRES_CPU_PER_GB);

    /** For the reader. */
    String title();

    /** Partitions of the topic that each run gets. */
    default int partitions() {
        return 1;
    }

    /** The names of what a run measures, in its order. */
    List<String> measures();

    /** What a run needs in its topic beforehand; not measured. */
    default void prepare(BenchTarget contender, String topic, double scale) {}

    /**
     * One run.
     *
     * @param topic a new one
     * @param scale of the amount of work
     */
    double[] run(BenchTarget contender, String topic, double scale);

    /** How the brokers are started. */
    default LaunchMode launch() {
        return LaunchMode.SAME_HEAP;
    }

    /** What the brokers' JVMs get beside the usual. */
    default List<String> jvmOptions() {
        return List.of();
    }

    /** Whether it measures what other work would have left behind in a broker. */
    default boolean needsFreshBrokers() {
        return false;
    }

    /** As much of it as asked for, but enough to measure anything. */
    static int scaled(int records, double scale) {
        return (int) Math.max(Math.min(records, 1_000), records * scale);
    }

    static double gigabytes(double records, int recordBytes) {
        return records * recordBytes / 1e9;
    }

    static String count(int number, String what) {
        return "%,d %s%s".formatted(number, what, number == 1 ? "" : "s");
    }

    static String size(int bytes) {
        return bytes % 1_024 == 0 ? bytes / 1_024 + " KiB" : bytes + " B";
    }
}
