package io.rowlock.bench;

import java.util.List;

/**
 * A stock consumer that reads a topic of one partition from its beginning.
 *
 * @param cold whether the records are on the disk alone, and no longer in the page cache
 */
record CatchUp(int recordBytes, int records, boolean cold) implements Work {

    @Override
    public String title() {
        return "consume " + Work.size(recordBytes) + " from the beginning, " + (cold ? "cold" : "hot");
    }

    @Override
    public List<String> measures() {
        return THROUGHPUT;
    }

    @Override
    public void prepare(Contender contender, String topic, double scale) {
        Client.produce(contender, topic, recordBytes, Work.scaled(records, scale), "none");
        if (cold) {
            contender.servers().forEach(server -> PageCache.drop(server.partitionDirectory(topic, 0)));
        }
    }

    @Override
    public double[] run(Contender contender, String topic, double scale) {
        int count = Work.scaled(records, scale);
        Cpu before = Cpu.soFar(contender);
        double seconds = Client.consume(contender, topic, count);
        double gigabytes = Work.gigabytes(count, recordBytes);
        Cpu cpu = Cpu.spent(contender, before, gigabytes);
        return new double[] {cpu.broker(), gigabytes * 1_000 / seconds, cpu.postgres()};
    }
}
