package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.StockProducer;

/** Produces as fast as possible with a {@link StockProducer}. */
record StockProduceWorkload(int recordBytes, int partitions, int records) implements WarmClientWorkload {
    @Override
    public String title() {
        return "produce %s to %s"
                .formatted(BenchWorkload.size(recordBytes), BenchWorkload.count(partitions, "partition"));
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        int count = BenchWorkload.scaled(records, scale);
        try (StockProducer producer = new StockProducer(target.bootstrap(), topic)) {
            return WarmClientWorkload.measure(
                    target, BenchWorkload.gigabytes(count, recordBytes), () -> producer.send(count, recordBytes));
        }
    }
}
