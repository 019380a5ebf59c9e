package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import java.util.List;

/** The load that one run puts on a broker, and the measures that it takes. */
public interface BenchWorkload {
    String MB_PER_SECOND = "throughput, MB/s";

    /** Returns the title for tables. */
    String title();

    /** Partitions of the topic that each run gets. */
    default int partitions() {
        return 1;
    }

    /** Returns the names of the measures, in the order of {@link #run}'s result. */
    List<String> measures();

    /** Prepares the topic before a run. Not measured. */
    default void prepare(BenchTarget target, String topic, double scale) {}

    /**
     * Does one run, and returns its measures.
     *
     * @param topic a prepared topic
     * @param scale the factor for the amount of work
     */
    double[] run(BenchTarget target, String topic, double scale);

    /** The share of the work that a warm-up run does. */
    default double warmUpShare() {
        return 1;
    }

    /** Whether all runs of a case share one topic, which is then prepared once. */
    default boolean reusesTopic() {
        return false;
    }

    /** Returns additional options for the brokers' JVMs. */
    default List<String> jvmOptions() {
        return List.of();
    }

    /** Whether earlier workloads on the same brokers would distort the result. */
    default boolean needsFreshBrokers() {
        return false;
    }

    /** Scales a record count, but not below 1,000 or the unscaled count. */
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
