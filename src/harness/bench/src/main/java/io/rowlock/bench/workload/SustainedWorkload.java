package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.measure.CpuTime;

/**
 * Produces for a long time, and ends when the records are on the disk. The kernel's own threads write Kafka's pages
 * back, so the CPU time is that of the whole machine without the producer's process.
 */
record SustainedWorkload(int recordBytes, int partitions, int records) implements WarmClientWorkload {
    @Override
    public String title() {
        return "produce %s to %s, %.0f GB with write-back"
                .formatted(
                        BenchWorkload.size(recordBytes),
                        BenchWorkload.count(partitions, "partition"),
                        BenchWorkload.gigabytes(records, recordBytes));
    }

    @Override
    public double warmUpShare() {
        return 0.08;
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        int count = BenchWorkload.scaled(records, scale);
        double gigabytes = BenchWorkload.gigabytes(count, recordBytes);
        try (StockProducer producer = new StockProducer(target.bootstrap(), topic)) {
            double cpuBefore = cpuOfOtherProcesses();
            long begin = System.nanoTime();
            producer.send(count, recordBytes);
            target.syncFileSystem();
            double seconds = (System.nanoTime() - begin) / 1e9;
            return new double[] {(cpuOfOtherProcesses() - cpuBefore) / gigabytes, gigabytes * 1_000 / seconds};
        }
    }

    private static double cpuOfOtherProcesses() {
        return CpuTime.ofMachine() - CpuTime.ofProcess(ProcessHandle.current().pid());
    }
}
