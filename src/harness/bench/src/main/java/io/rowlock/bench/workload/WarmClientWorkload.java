package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.measure.CpuUsage;
import java.util.List;
import java.util.function.DoubleSupplier;

/** A workload whose clients run in the benchmark's JVM, and whose CPU time includes PostgreSQL's. */
public interface WarmClientWorkload extends BenchWorkload {
    String TOTAL_CPU = "CPU, s per GB";

    @Override
    default List<String> measures() {
        return List.of(TOTAL_CPU, MB_PER_SECOND);
    }

    /** Makes the brokers create and open all logs before the run. */
    @Override
    default void prepare(BenchTarget target, String topic, double scale) {
        target.writeToEach(topic, partitions());
    }

    /** Runs a transfer that returns its seconds. Returns the CPU seconds per GB, and the MB per second. */
    static double[] measure(BenchTarget target, double gigabytes, DoubleSupplier transfer) {
        CpuUsage before = CpuUsage.current(target);
        double seconds = transfer.getAsDouble();
        CpuUsage cpu = CpuUsage.spent(target, before, gigabytes);
        return new double[] {cpu.broker() + cpu.postgres(), gigabytes * 1_000 / seconds};
    }
}
