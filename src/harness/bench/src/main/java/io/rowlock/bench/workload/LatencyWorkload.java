package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.Latencies;
import io.rowlock.bench.client.OpenLoop;
import java.util.List;

/**
 * Measures the end-to-end latency from one producer to one consumer with {@link OpenLoop}.
 *
 * @param rate records per second
 */
record LatencyWorkload(int rate, int partitions) implements WarmClientWorkload {
    /** The measured time. One more second comes first, in which the clients connect. */
    private static final int SECONDS = 5;

    @Override
    public String title() {
        return "%,d records/s of 1 KiB through %s".formatted(rate, BenchWorkload.count(partitions, "partition"));
    }

    @Override
    public List<String> measures() {
        return List.of(P99, "end-to-end p50, ms");
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        Latencies latencies = OpenLoop.latencies(
                target.bootstrap(), topic, rate, rate, rate + BenchWorkload.scaled(rate * SECONDS, scale), 1);
        return new double[] {latencies.millisAt(99), latencies.millisAt(50)};
    }
}
