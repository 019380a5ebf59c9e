package io.rowlock.bench.service;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.Parallel;
import io.rowlock.bench.comparison.Load;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;

/** Stock producers that each send some records, wait for them, and repeat that. */
final class Producers implements Load {

    private final Orders orders;
    private final List<Producer<byte[], byte[]>> producers;
    private final int records;

    Producers(BenchTarget target, int count, int records, Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.putIfAbsent("bootstrap.servers", target.bootstrap());
        this.orders = new Orders(target);
        this.producers =
                Stream.generate(() -> Orders.producer(config)).limit(count).toList();
        this.records = records;
    }

    @Override
    public long run() {
        return Parallel.repeat(producers, producer -> {
            orders.send(producer, records);
            return records;
        });
    }

    @Override
    public void close() {
        producers.forEach(Producer::close);
    }
}
