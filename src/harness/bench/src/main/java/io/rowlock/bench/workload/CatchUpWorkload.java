package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.measure.CpuUsage;
import io.rowlock.bench.measure.PageCache;
import java.util.List;

/**
 * Reads a topic with one partition from the beginning, with Kafka's consumer.
 *
 * @param cold whether the records are dropped from the page cache first
 */
record CatchUpWorkload(int recordBytes, int records, boolean cold) implements BenchWorkload {

    @Override
    public String title() {
        return "consume " + BenchWorkload.size(recordBytes) + " from the beginning, " + (cold ? "cold" : "hot");
    }

    @Override
    public List<String> measures() {
        return THROUGHPUT;
    }

    @Override
    public void prepare(BenchTarget target, String topic, double scale) {
        LoadGenerator.produce(target, topic, recordBytes, BenchWorkload.scaled(records, scale), "none");
        if (cold) {
            target.servers().forEach(server -> PageCache.drop(server.partitionDirectory(topic, 0)));
        }
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        int count = BenchWorkload.scaled(records, scale);
        CpuUsage before = CpuUsage.current(target);
        double seconds = LoadGenerator.consume(target, topic, count);
        double gigabytes = BenchWorkload.gigabytes(count, recordBytes);
        CpuUsage cpu = CpuUsage.spent(target, before, gigabytes);
        return new double[] {cpu.broker(), gigabytes * 1_000 / seconds, cpu.postgres()};
    }
}
