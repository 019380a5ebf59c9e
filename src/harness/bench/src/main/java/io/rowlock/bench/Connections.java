package io.rowlock.bench;

import java.util.List;

/** Records of 1 KiB written over many connections at once, by {@link ManyConnections}. */
record Connections(int connections) implements Work {
    private static final int RECORDS = 1_000_000;

    @Override
    public String title() {
        return "produce 1 KiB, " + Work.count(connections, "connection") + ", each with one batch under way";
    }

    @Override
    public List<String> measures() {
        return THROUGHPUT;
    }

    @Override
    public double[] run(Contender contender, String topic, double scale) {
        int batches = Math.max(connections, Work.scaled(RECORDS, scale) / ManyConnections.BATCH_RECORDS);
        double gigabytes =
                Work.gigabytes((double) batches * ManyConnections.BATCH_RECORDS, ManyConnections.RECORD_BYTES);
        Cpu before = Cpu.soFar(contender);
        double seconds = Client.produceOver(contender, topic, connections, batches);
        Cpu cpu = Cpu.spent(contender, before, gigabytes);
        return new double[] {cpu.broker(), gigabytes * 1_000 / seconds, cpu.postgres()};
    }
}
