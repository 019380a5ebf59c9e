package io.rowlock.bench;

import java.util.List;

/** A stock producer that writes as fast as it can: Kafka's own tool, with acks=all. */
record Produce(int recordBytes, int partitions, int records, String compression) implements Work {

    @Override
    public String title() {
        return "produce " + Work.size(recordBytes) + (compression.equals("none") ? "" : ", " + compression) + ", "
                + Work.count(partitions, "partition");
    }

    @Override
    public List<String> measures() {
        return List.of(CPU_PER_GB, MB_PER_SECOND, "p99 to acknowledgement, ms", POSTGRES_CPU_PER_GB);
    }

    @Override
    public double[] run(Contender contender, String topic, double scale) {
        int count = Work.scaled(records, scale);
        Cpu before = Cpu.soFar(contender);
        Client.Measured client = Client.produce(contender, topic, recordBytes, count, compression);
        Cpu cpu = Cpu.spent(contender, before, Work.gigabytes(count, recordBytes));
        return new double[] {cpu.broker(), client.megabytesPerSecond(), client.p99Ms(), cpu.postgres()};
    }
}
