package io.rowlock.bench.transaction;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.comparison.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Stock producers that commit in a loop. A transaction has 1 record in each of 3 partitions, and 1 offset. All producers
 * use the same 3 partitions and the same group, and each has its own input partition.
 */
public final class SmallTransactions implements Load {

    private static final int PARTITIONS = 3;
    private static final byte[] VALUE = new byte[100];
    private static final Duration RUN = Duration.ofSeconds(4);

    private final String input = "in-" + UUID.randomUUID();
    private final String output = "out-" + UUID.randomUUID();
    private final List<Producer<byte[], byte[]>> producers = new ArrayList<>();
    private final ConsumerGroupMetadata group;
    private final ExecutorService threads;

    public SmallTransactions(BenchTarget target, int count) {
        target.createTopic(input, count);
        target.createTopic(output, PARTITIONS);
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", target.bootstrap(), "group.id", input),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            group = consumer.groupMetadata();
        }
        for (int i = 0; i < count; i++) {
            producers.add(new KafkaProducer<>(
                    Map.of("bootstrap.servers", target.bootstrap(), "transactional.id", output + "-" + i),
                    new ByteArraySerializer(),
                    new ByteArraySerializer()));
        }
        producers.parallelStream().forEach(Producer::initTransactions);
        threads = Executors.newFixedThreadPool(count);
    }

    @Override
    public long run() throws ExecutionException, InterruptedException {
        long deadline = System.nanoTime() + RUN.toNanos();
        List<Callable<Long>> loops = IntStream.range(0, producers.size())
                .<Callable<Long>>mapToObj(index -> () -> commitUntil(index, deadline))
                .toList();
        long commits = 0;
        for (Future<Long> loop : threads.invokeAll(loops)) {
            commits += loop.get();
        }
        return commits;
    }

    private long commitUntil(int index, long deadline) {
        Producer<byte[], byte[]> producer = producers.get(index);
        TopicPartition consumed = new TopicPartition(input, index);
        long commits = 0;
        while (System.nanoTime() - deadline < 0) {
            producer.beginTransaction();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                // A failed send makes the commit throw.
                Future<?> unused = producer.send(new ProducerRecord<>(output, partition, null, VALUE));
            }
            producer.sendOffsetsToTransaction(Map.of(consumed, new OffsetAndMetadata(commits)), group);
            producer.commitTransaction();
            commits++;
        }
        return commits;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        producers.forEach(producer -> producer.close(Duration.ZERO));
    }
}
