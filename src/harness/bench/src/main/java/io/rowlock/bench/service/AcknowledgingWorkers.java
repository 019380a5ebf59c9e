package io.rowlock.bench.service;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.Parallel;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.comparison.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Stock share consumers that each take one record, and wait until its acknowledgement is stored. */
final class AcknowledgingWorkers implements Load {

    private static final int RECORDS = 200_000;

    private final List<ShareConsumer<byte[], byte[]>> consumers = new ArrayList<>();

    AcknowledgingWorkers(BenchTarget target, int workers) {
        String name = new Orders(target).topic;
        try (StockProducer producer = new StockProducer(target.bootstrap(), name)) {
            producer.send(RECORDS, 250);
        }
        target.setGroupConfig(name, "share.auto.offset.reset", "earliest");
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                target.bootstrap(),
                "group.id",
                name,
                "max.poll.records",
                1,
                "share.acquire.mode",
                "record_limit");
        for (int i = 0; i < workers; i++) {
            consumers.add(new KafkaShareConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
            consumers.get(i).subscribe(List.of(name));
        }
    }

    @Override
    public long run() {
        return Parallel.repeat(consumers, consumer -> {
            int records = consumer.poll(Duration.ofMillis(100)).count();
            return consumer.commitSync().values().stream().allMatch(Optional::isEmpty) ? records : 0;
        });
    }

    @Override
    public void close() {
        consumers.forEach(ShareConsumer::close);
    }
}
