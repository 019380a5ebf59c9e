package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.measure.CpuUsage;
import io.rowlock.bench.measure.PageCache;
import java.util.List;

/**
 * A stock consumer that reads a topic of one partition from its beginning.
 *
 * @param cold whether the records are on the disk alone, and no longer in the page cache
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
    public void prepare(BenchTarget contender, String topic, double scale) {
        LoadGenerator.produce(contender, topic, recordBytes, BenchWorkload.scaled(records, scale), "none");
        if (cold) {
            contender.servers().forEach(server -> PageCache.drop(server.partitionDirectory(topic, 0)));
        }
    }

    @Override
    public double[] run(BenchTarget contender, String topic, double scale) {
        int count = BenchWorkload.scaled(records, scale);
        CpuUsage before = CpuUsage.current(contender);
        double seconds = LoadGenerator.consume(contender, topic, count);
        double gigabytes = BenchWorkload.gigabytes(count, recordBytes);
        CpuUsage cpu = CpuUsage.spent(contender, before, gigabytes);
        return new double[] {cpu.broker(), gigabytes * 1_000 / seconds, cpu.postgres()};
    }
}
