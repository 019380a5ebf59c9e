package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.measure.CpuUsage;
import java.util.List;

/**
 * Records of 1 KiB at a fixed rate, as {@link OpenLoop} sends them, read by all consumers as they come.
 *
 * @param rate records per second
 */
public record FixedRateWorkload(int rate, int consumers) implements BenchWorkload {
    /** By which the clients warm up, and which are not counted. */
    private static final int FIRST_SECONDS = 5;

    private static final int SECONDS = 30;

    @Override
    public String title() {
        return "%,d records/s of 1 KiB, read by %s as they come"
                .formatted(rate, BenchWorkload.count(consumers, "consumer"));
    }

    @Override
    public List<String> measures() {
        return List.of(
                "broker CPU, s per GB read",
                "end to end p50, ms",
                "p90, ms",
                "p99, ms",
                "p99.9, ms",
                "p99.99, ms",
                "max, ms",
                "PostgreSQL CPU, s per GB read");
    }

    @Override
    public double[] run(BenchTarget contender, String topic, double scale) {
        int first = rate * FIRST_SECONDS;
        int count = first + BenchWorkload.scaled(rate * SECONDS, scale);
        CpuUsage before = CpuUsage.current(contender);
        double[] ms = LoadGenerator.openLoop(contender, topic, rate, first, count, consumers);
        CpuUsage cpu = CpuUsage.spent(
                contender, before, BenchWorkload.gigabytes((double) count * consumers, OpenLoop.RECORD_BYTES));
        return new double[] {cpu.broker(), ms[0], ms[1], ms[2], ms[3], ms[4], ms[5], cpu.postgres()};
    }
}
