package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.LaunchMode;
import io.rowlock.bench.measure.CpuUsage;
import io.rowlock.bench.measure.ProcessMemory;
import java.util.List;

/** Measures a broker that receives no requests. */
public record IdleWorkload(LaunchMode launch) implements BenchWorkload {
    public static final String CPU = "broker CPU, %";
    public static final String MEMORY = "resident memory, MB";

    private static final double SECONDS = 30;

    @Override
    public String title() {
        return "idle, "
                + (launch == LaunchMode.GROWING_HEAP
                        ? "Rowlock's heap as large as it needs"
                        : "both with the whole heap");
    }

    @Override
    public List<String> measures() {
        return List.of(CPU, MEMORY, "PostgreSQL CPU, %");
    }

    @Override
    public boolean needsFreshBrokers() {
        return true;
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        CpuUsage cpu = CpuUsage.whileIdle(target, SECONDS * scale);
        double resident = ProcessMemory.resident(target.server().pid()) / 1e6;
        return new double[] {cpu.broker() * 100, resident, cpu.postgres() * 100};
    }
}
