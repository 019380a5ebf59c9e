package io.rowlock.bench.service;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.Parallel;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.comparison.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Groups of one stock consumer, which polls one record and calls {@code commitSync()}. That commits all its partitions. */
public final class CommittingGroups implements Load {

    private static final int RECORDS = 100_000;

    private final List<Consumer<byte[], byte[]>> consumers = new ArrayList<>();

    /** The consumers are members of their groups. */
    public static Load subscribing(BenchTarget target, int groups) {
        return new CommittingGroups(target, groups, (consumer, topic) -> consumer.subscribe(List.of(topic)));
    }

    /** The consumers choose their partitions themselves, as Flink's do. */
    public static Load assigning(BenchTarget target, int groups) {
        return new CommittingGroups(
                target,
                groups,
                (consumer, topic) -> consumer.assign(IntStream.range(0, Orders.PARTITIONS)
                        .mapToObj(partition -> new TopicPartition(topic, partition))
                        .toList()));
    }

    private CommittingGroups(BenchTarget target, int groups, BiConsumer<Consumer<byte[], byte[]>, String> start) {
        Orders orders = new Orders(target);
        try (StockProducer producer = new StockProducer(target.bootstrap(), orders.topic)) {
            producer.send(RECORDS, 250);
        }
        target.awaitCoordinator();
        for (int i = 0; i < groups; i++) {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    target.bootstrap(),
                    "group.id",
                    orders.topic + "-" + i,
                    "enable.auto.commit",
                    false,
                    "auto.offset.reset",
                    "earliest",
                    "max.poll.records",
                    1);
            consumers.add(new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
            start.accept(consumers.get(i), orders.topic);
        }
    }

    @Override
    public void prepare() {
        consumers.forEach(consumer -> consumer.seekToBeginning(consumer.assignment()));
    }

    @Override
    public long run() {
        return Parallel.repeat(consumers, consumer -> {
            int records = consumer.poll(Duration.ofSeconds(30)).count();
            consumer.commitSync();
            return records;
        });
    }

    @Override
    public void close() {
        consumers.forEach(Consumer::close);
    }
}
