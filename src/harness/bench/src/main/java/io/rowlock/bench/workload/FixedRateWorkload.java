package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.measure.CpuUsage;
import java.util.List;

/**
 * Produces records of 1 KiB at a fixed rate with {@link OpenLoop}, while all consumers read the tail of the log.
 *
 * @param rate records per second
 */
public record FixedRateWorkload(int rate, int consumers) implements BenchWorkload {
    /** The clients' warm-up, which is not counted. */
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
    public double[] run(BenchTarget target, String topic, double scale) {
        int first = rate * FIRST_SECONDS;
        int count = first + BenchWorkload.scaled(rate * SECONDS, scale);
        CpuUsage before = CpuUsage.current(target);
        double[] ms = LoadGenerator.openLoop(target, topic, rate, first, count, consumers);
        CpuUsage cpu = CpuUsage.spent(
                target, before, BenchWorkload.gigabytes((double) count * consumers, OpenLoop.RECORD_BYTES));
        return new double[] {cpu.broker(), ms[0], ms[1], ms[2], ms[3], ms[4], ms[5], cpu.postgres()};
    }
}
