package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.ConsumeAll;
import io.rowlock.bench.client.StockProducer;
import java.util.stream.IntStream;

/** Reads one partition from the page cache with Kafka's consumer, several times from its beginning. */
record StockConsumeWorkload(int recordBytes, int records, int passes) implements WarmClientWorkload {
    @Override
    public String title() {
        return "consume %s from the page cache".formatted(BenchWorkload.size(recordBytes));
    }

    @Override
    public void prepare(BenchTarget target, String topic, double scale) {
        try (StockProducer producer = new StockProducer(target.bootstrap(), topic)) {
            producer.send(BenchWorkload.scaled(records, scale), recordBytes);
        }
    }

    @Override
    public boolean reusesTopic() {
        return true;
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        int count = BenchWorkload.scaled(records, scale);
        return WarmClientWorkload.measure(
                target,
                BenchWorkload.gigabytes((double) count * passes, recordBytes),
                () -> IntStream.range(0, passes)
                        .mapToDouble(pass -> ConsumeAll.seconds(target.bootstrap(), topic, 1, count))
                        .sum());
    }
}
