package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;

/** The contract of a consumer with manually assigned partitions. Kafka's producer writes the records. */
abstract class ConsumerContract extends BrokerContract {

    private static final ConsumerConfig CONFIG = ConsumerConfig.defaults();

    final TopicPartition partition(int index) {
        return new TopicPartition(topic, index);
    }

    private Subscription partitions(int count, StartOffset start) {
        Map<TopicPartition, StartOffset> starts = new HashMap<>();
        IntStream.range(0, count).forEach(index -> starts.put(partition(index), start));
        return Subscription.partitions(starts);
    }

    /** Sends numbers to partition 0, each as both value and timestamp. */
    private void produce(int from, int to) {
        try (StockProducer producer = producer(Map.of())) {
            for (int i = from; i < to; i++) {
                producer.send(new ProducerRecord<>(topic, 0, (long) i, null, bytes(i)));
            }
        }
    }

    final StockProducer producer(Map<String, String> configs) {
        return new StockProducer(bootstrap(), configs);
    }

    private static List<Long> offsets(List<IncomingRecord> records) {
        return records.stream().map(IncomingRecord::offset).toList();
    }

    @Test
    final void readsAllRecordFieldsInEveryCodec() throws Exception {
        create(2, Map.of());
        int each = 500;
        List<CompressionType> codecs = List.of(CompressionType.values());
        for (CompressionType codec : codecs) {
            try (StockProducer producer = producer(Map.of("compression.type", codec.kafkaName()))) {
                for (int i = 0; i < each; i++) {
                    RecordHeaders headers = new RecordHeaders();
                    headers.add("codec", bytes(codec)).add("codec", null);
                    byte[] value = i % 10 == 0 ? null : bytes("value-" + i);
                    producer.send(new ProducerRecord<>(
                            topic, i % 2, 1_000L + i, i % 7 == 0 ? null : bytes("key-" + i), value, headers));
                }
            }
        }
        int all = each * codecs.size();
        Consumer consumer = client.consumer(CONFIG, partitions(2, StartOffset.earliest()));
        List<IncomingRecord> records = new Received(consumer).await(all);

        assertThat(records).hasSize(all);
        for (int partition = 0; partition < 2; partition++) {
            int index = partition;
            List<IncomingRecord> part = records.stream()
                    .filter(record -> record.partition() == index)
                    .toList();
            assertThat(offsets(part))
                    .isEqualTo(LongStream.range(0, all / 2).boxed().toList());
            for (IncomingRecord record : part) {
                int number = (int) (record.offset() * 2 + partition) % each;
                CompressionType codec = codecs.get((int) record.offset() * 2 / each);
                assertThat(record.topic()).isEqualTo(topic);
                assertThat(record.timestampMillis()).isEqualTo(1_000L + number);
                assertThat(record.timestampType()).isEqualTo(TimestampType.CREATE_TIME);
                assertThat(record.key()).isEqualTo(number % 7 == 0 ? null : bytes("key-" + number));
                assertThat(record.value()).isEqualTo(number % 10 == 0 ? null : bytes("value-" + number));
                assertThat(record.headers()).extracting(RecordHeader::name).containsExactly("codec", "codec");
                assertThat(record.headers()).extracting(RecordHeader::value).containsExactly(bytes(codec), null);
                assertThat(record.leaderEpoch()).isNotNegative();
            }
        }
        consumer.close(PATIENCE).await().atMost(PATIENCE);
    }

    @Test
    final void startsAtTheRequestedOffset() throws Exception {
        create(1, Map.of());
        produce(0, 100);
        Map<StartOffset, Long> firsts = Map.of(
                StartOffset.earliest(), 0L,
                StartOffset.at(40), 40L,
                StartOffset.since(70), 70L,
                StartOffset.since(1_000), 100L,
                StartOffset.latest(), 100L,
                // Without a group, autoOffsetReset applies.
                StartOffset.committed(), 0L);
        List<Begun> all = firsts.entrySet().stream()
                .map(first -> begin(first.getKey(), first.getValue()))
                .toList();
        // A consumer that starts at the end must resolve its position before more records arrive.
        all.forEach(begun -> Wait.until(
                "the start is known",
                () -> begun.consumer().positions().await().atMost(PATIENCE).containsKey(partition(0))));
        produce(100, 110);
        for (Begun begun : all) {
            assertThat(offsets(begun.received().await((int) (110 - begun.first()))))
                    .isEqualTo(LongStream.range(begun.first(), 110).boxed().toList());
            assertThat(begun.consumer().positions().await().atMost(PATIENCE))
                    .containsExactly(entry(partition(0), 110L));
            begun.consumer().close(PATIENCE).await().atMost(PATIENCE);
            begun.received().awaitEnd();
        }
    }

    /** @param first the expected first offset */
    private record Begun(Consumer consumer, Received received, long first) {}

    private Begun begin(StartOffset start, long first) {
        Consumer consumer = client.consumer(CONFIG, partitions(1, start));
        return new Begun(consumer, new Received(consumer), first);
    }

    @Test
    final void pausesAndSeeksFromWithinTheStream() throws Exception {
        create(2, Map.of());
        produce(0, 1_000);
        Consumer consumer = client.consumer(CONFIG, partitions(2, StartOffset.earliest()));
        List<Long> offsets = new ArrayList<>();
        consumer.records()
                .onItem()
                .invoke(record -> {
                    offsets.add(record.offset());
                    if (record.offset() == 10) {
                        consumer.seek(partition(0), StartOffset.at(990));
                    }
                })
                .select()
                .first(21)
                .collect()
                .last()
                .await()
                .atMost(PATIENCE);
        assertThat(offsets)
                .isEqualTo(LongStream.concat(LongStream.rangeClosed(0, 10), LongStream.range(990, 1_000))
                        .boxed()
                        .toList());
        consumer.close(PATIENCE).await().atMost(PATIENCE);
    }

    @Test
    final void aPausedPartitionComesAgainOnceItIsResumed() throws Exception {
        create(1, Map.of());
        produce(0, 100);
        Consumer consumer = client.consumer(CONFIG, partitions(1, StartOffset.earliest()));
        List<Long> offsets = new ArrayList<>();
        Multi<IncomingRecord> records = consumer.records().onItem().invoke(record -> {
            offsets.add(record.offset());
            if (record.offset() == 10) {
                consumer.pause(Set.of(partition(0)));
            }
        });
        var end = records.select().first(100).collect().last().subscribeAsCompletionStage();
        Wait.until("the partition is paused", () -> consumer.paused().equals(Set.of(partition(0))));
        assertThat(consumer.positions().await().atMost(PATIENCE)).containsExactly(entry(partition(0), 11L));
        consumer.resume(Set.of(partition(0)));
        end.join();
        assertThat(offsets).isEqualTo(LongStream.range(0, 100).boxed().toList());
        consumer.close(PATIENCE).await().atMost(PATIENCE);
    }

    @Test
    final void batchesAreAsLargeAsAllowedAtMost() throws Exception {
        create(1, Map.of());
        produce(0, 1_000);
        Consumer consumer = client.consumer(CONFIG, partitions(1, StartOffset.earliest()));
        List<List<IncomingRecord>> batches = new ArrayList<>();
        consumer.batches(300)
                .onItem()
                .invoke(batches::add)
                .select()
                .first(batch -> batch.get(batch.size() - 1).offset() < 999)
                .collect()
                .last()
                .await()
                .atMost(PATIENCE);
        assertThat(batches).allMatch(batch -> !batch.isEmpty() && batch.size() <= 300);
        assertThat(offsets(batches.stream().flatMap(List::stream).toList()))
                .isEqualTo(LongStream.range(0, 1_000).boxed().toList());
        consumer.close(PATIENCE).await().atMost(PATIENCE);
    }

    @Test
    final void recordsThatWereDeletedAreSkippedOrMissed() throws Exception {
        create(1, Map.of());
        produce(0, 100);
        try (var admin = admin()) {
            admin.deleteRecords(Map.of(
                            new org.apache.kafka.common.TopicPartition(topic, 0), RecordsToDelete.beforeOffset(60)))
                    .all()
                    .get();
        }
        Consumer lenient =
                client.consumer(CONFIG.withAutoOffsetReset(OffsetReset.EARLIEST), partitions(1, StartOffset.at(10)));
        assertThat(offsets(new Received(lenient).await(40)))
                .isEqualTo(LongStream.range(60, 100).boxed().toList());
        lenient.close(PATIENCE).await().atMost(PATIENCE);

        Consumer strict =
                client.consumer(CONFIG.withAutoOffsetReset(OffsetReset.NONE), partitions(1, StartOffset.at(10)));
        assertThat(new Received(strict).awaitFailure())
                .isInstanceOfSatisfying(
                        NoOffsetException.class,
                        why -> assertThat(why.partitions()).containsExactly(partition(0)));
    }

    /** Each record arrives once and in order, despite lost connections and responses. */
    @Test
    final void continuesAfterABrokerRestart() throws Exception {
        create(2, Map.of());
        Consumer consumer = client.consumer(CONFIG, partitions(2, StartOffset.earliest()));
        Received received = new Received(consumer);
        ProducerConfig patient = ProducerConfig.defaults().withDeliveryTimeout(SteadyStream.PATIENCE);
        SteadyStream stream = new SteadyStream(client.producer(patient), topic, 2);
        stream.awaitFurther();
        restart();
        stream.awaitFurther();
        stream.end();
        received.await(stream.sentTo(0).size() + stream.sentTo(1).size());
        assertThat(received.numbersOf(0)).isEqualTo(stream.sentTo(0));
        assertThat(received.numbersOf(1)).isEqualTo(stream.sentTo(1));
        consumer.close(PATIENCE).await().atMost(PATIENCE);
    }

    @Test
    final void administersTopics() throws Exception {
        io.rowlock.client.Admin admin = client.admin();
        NewTopic wanted = new NewTopic(topic, 3, NewTopic.DEFAULT, Map.of("cleanup.policy", "compact"));
        String other = topic + "-other";
        admin.createTopics(List.of(wanted, NewTopic.of(other))).await().atMost(PATIENCE);
        admin.createTopics(List.of(wanted.withPartitions(5))).await().atMost(PATIENCE);
        Wait.until(
                "the broker knows the topic",
                () -> admin.topics().await().atMost(PATIENCE).containsAll(Set.of(topic, other)));
        assertThat(admin.describeTopics(List.of(topic, topic + "-missing"))
                        .await()
                        .atMost(PATIENCE))
                .containsExactly(entry(topic, new TopicDescription(topic, 3, 1)));
        try (StockProducer producer = producer(Map.of())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>(topic, 0, (long) i, bytes("key"), bytes(i)));
            }
        }
        Set<TopicPartition> two = Set.of(partition(0), partition(1));
        assertThat(admin.earliestOffsets(two).await().atMost(PATIENCE))
                .containsOnly(entry(partition(0), 0L), entry(partition(1), 0L));
        assertThat(admin.latestOffsets(two).await().atMost(PATIENCE))
                .containsOnly(entry(partition(0), 10L), entry(partition(1), 0L));
        assertThat(admin.offsetsSince(Map.of(partition(0), 4L, partition(1), 4L))
                        .await()
                        .atMost(PATIENCE))
                .containsOnly(entry(partition(0), 4L), entry(partition(1), 0L));
    }
}
