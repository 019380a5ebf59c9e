package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.ReadyBatches;
import java.util.List;

/** Measures the peak rate of one broker with {@link ReadyBatches}. */
record PeakWorkload(int records) implements WarmClientWorkload {
    @Override
    public String title() {
        return "produce ready-made batches of 100 B records to " + BenchWorkload.count(partitions(), "partition");
    }

    @Override
    public int partitions() {
        return ReadyBatches.PARTITIONS;
    }

    @Override
    public List<String> measures() {
        return List.of(MILLION_RECORDS, TOTAL_CPU);
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        int perRound = ReadyBatches.CONNECTIONS * ReadyBatches.BATCH_RECORDS;
        int rounds = Math.max(1, BenchWorkload.scaled(records, scale) / perRound);
        ReadyBatches client = new ReadyBatches(topic);
        double[] measured = WarmClientWorkload.measure(
                target,
                BenchWorkload.gigabytes((double) rounds * perRound, ReadyBatches.RECORD_BYTES),
                () -> client.send(target.server().clientPort(), rounds));
        return new double[] {measured[1] / ReadyBatches.RECORD_BYTES, measured[0]};
    }
}
