package io.rowlock.bench.service;

import io.rowlock.bench.broker.BenchTarget;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Keyed JSON records of about 250 bytes, as services write them. */
final class Orders {

    static final int PARTITIONS = 12;

    private static final Random RANDOM = new Random(1);
    private static final List<byte[]> KEYS = Stream.generate(() -> id().getBytes(StandardCharsets.UTF_8))
            .limit(10_000)
            .toList();
    private static final List<byte[]> VALUES = Stream.generate(
                    () -> """
{"id":"%s","customer":"%s","status":"accepted","currency":"EUR","amount":%d,\
"items":[{"sku":"%s","quantity":%d}],"channel":"web"}""".formatted(id(), id(), RANDOM.nextInt(100_000), id(), RANDOM.nextInt(10))
                            .getBytes(StandardCharsets.UTF_8))
            .limit(KEYS.size())
            .toList();

    final String topic = "orders-" + UUID.randomUUID();

    /** Creates their topic. */
    Orders(BenchTarget target) {
        target.createTopic(topic, PARTITIONS);
        target.writeToEach(topic, PARTITIONS);
    }

    private static String id() {
        return new UUID(RANDOM.nextLong(), RANDOM.nextLong()).toString();
    }

    static Producer<byte[], byte[]> producer(Map<String, Object> config) {
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Returns when all are acknowledged. */
    void send(Producer<byte[], byte[]> producer, int count) throws ExecutionException, InterruptedException {
        List<Future<?>> sent = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int order = ThreadLocalRandom.current().nextInt(KEYS.size());
            sent.add(producer.send(new ProducerRecord<>(topic, KEYS.get(order), VALUES.get(order))));
        }
        for (Future<?> each : sent) {
            each.get();
        }
    }
}
