package io.rowlock.bench.bucket;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import java.util.Arrays;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;

/** The CPU time and the latency of one node's writes. Each is the median of three runs after a warm-up. */
record WriteCost(double cpuSecondsPerGb, double p99Ms) {

    private static final int RUNS = 3;
    private static final int PARTITIONS = 12;
    private static final int RATE = 10_000;
    private static final int TIMED_RECORDS_MAX = 6 * RATE;
    private static final String TOPIC = "writes";

    /** @param awaitUpload returns once the bucket, if there is one, has all records */
    static WriteCost measure(BenchTarget target, int records, Runnable awaitUpload) {
        target.createTopic(TOPIC, PARTITIONS);
        DoubleSupplier cpu = () -> target.brokerCpuSeconds() - target.jitCpuSeconds() + target.postgresCpuSeconds();
        double perGb;
        try (StockProducer producer = new StockProducer(target.bootstrap(), TOPIC)) {
            perGb = median(() -> {
                target.syncFileSystem();
                double before = cpu.getAsDouble();
                producer.send(records, OpenLoop.RECORD_BYTES);
                awaitUpload.run();
                return (cpu.getAsDouble() - before) / (records * (OpenLoop.RECORD_BYTES / 1e9));
            });
        }
        target.syncFileSystem();
        int timed = Math.min(records, TIMED_RECORDS_MAX);
        return new WriteCost(
                perGb,
                median(() -> OpenLoop.latencies(target.bootstrap(), TOPIC, RATE, timed / 6, timed, 1)
                                .getValueAtPercentile(99)
                        / 1e6));
    }

    private static double median(DoubleSupplier run) {
        double[] results = DoubleStream.generate(run).limit(1 + RUNS).toArray();
        Arrays.sort(results, 1, results.length);
        return results[1 + RUNS / 2];
    }
}
