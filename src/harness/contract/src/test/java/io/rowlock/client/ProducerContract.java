package io.rowlock.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of the producer. Kafka's consumer checks what was written. */
abstract class ProducerContract extends BrokerContract {

    private List<ConsumerRecord<byte[], byte[]>> read(int partitions, int count) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap()), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> all = IntStream.range(0, partitions)
                    .mapToObj(index -> new TopicPartition(topic, index))
                    .toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            // With acks=1 the response may precede the move of the high watermark.
            long ends = Wait.await(count + " records are in the log")
                    .until(
                            () -> consumer.endOffsets(all).values().stream()
                                    .mapToLong(Long::longValue)
                                    .sum(),
                            sum -> sum >= count);
            assertThat(ends).as("records in the log").isEqualTo(count);
            Wait.await(count + " records are read")
                    .pollInterval(Duration.ofMillis(1))
                    .until(
                            () -> {
                                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                                return records.size();
                            },
                            read -> read >= count);
        }
        assertThat(records).hasSize(count);
        return records;
    }

    private OutgoingRecord numbered(int number) {
        return OutgoingRecord.of(topic, null, bytes(number));
    }

    private static List<Integer> numbers(List<ConsumerRecord<byte[], byte[]>> records) {
        return records.stream()
                .map(record -> Integer.parseInt(new String(record.value(), UTF_8)))
                .toList();
    }

    @Test
    final void preservesRecordFieldsAndPartitionsLikeKafka() throws Exception {
        create(5, Map.of());
        Producer producer = client.producer(ProducerConfig.defaults());
        List<OutgoingRecord> sent = IntStream.range(0, 200)
                .mapToObj(i -> new OutgoingRecord(
                        topic,
                        null,
                        1_000L + i,
                        bytes("key-" + i),
                        i % 10 == 0 ? null : bytes("value-" + i),
                        List.of(new RecordHeader("number", bytes(i)), new RecordHeader("nothing", null))))
                .toList();
        List<SentRecord> outcomes = producer.sendAll(Multi.createFrom().iterable(sent))
                .collect()
                .asList()
                .await()
                .atMost(PATIENCE);

        Set<SentRecord> places = new HashSet<>();
        for (ConsumerRecord<byte[], byte[]> record : read(5, sent.size())) {
            int number = (int) (record.timestamp() - 1_000);
            OutgoingRecord original = sent.get(number);
            assertThat(record.key()).isEqualTo(original.key());
            assertThat(record.value()).isEqualTo(original.value());
            assertThat(record.headers().lastHeader("number").value()).isEqualTo(bytes(number));
            assertThat(record.headers().lastHeader("nothing").value()).isNull();
            assertThat(record.partition()).isEqualTo(BuiltInPartitioner.partitionForKey(record.key(), 5));
            places.add(new SentRecord(topic, record.partition(), record.offset(), record.timestamp()));
        }
        assertThat(places).containsExactlyInAnyOrderElementsOf(outcomes);
    }

    @ParameterizedTest
    @EnumSource
    final void everyCodecIsRead(CompressionType codec) throws Exception {
        create(1, Map.of());
        Producer producer = client.producer(ProducerConfig.defaults().withCompression(codec));
        producer.sendAll(Multi.createFrom().range(0, 5_000).map(this::numbered))
                .collect()
                .last()
                .await()
                .atMost(PATIENCE);
        assertThat(numbers(read(1, 5_000)))
                .isEqualTo(IntStream.range(0, 5_000).boxed().toList());
    }

    /** Each record is written once and in order, although the restart loses responses. */
    @Test
    final void nothingIsLostDoubledOrReorderedWhenTheBrokerRestarts() throws Exception {
        create(2, Map.of());
        ProducerConfig patient = ProducerConfig.defaults().withDeliveryTimeout(SteadyStream.PATIENCE);
        SteadyStream stream = new SteadyStream(client.producer(patient), topic, 2);
        for (int restarts = 0; restarts < 2; restarts++) {
            stream.awaitFurther();
            restart();
        }
        stream.awaitFurther();
        stream.end();
        List<ConsumerRecord<byte[], byte[]>> all =
                read(2, stream.sentTo(0).size() + stream.sentTo(1).size());
        for (int partition = 0; partition < 2; partition++) {
            int index = partition;
            assertThat(all.stream()
                            .filter(record -> record.partition() == index)
                            .map(record -> ByteBuffer.wrap(record.value()).getInt()))
                    .containsExactlyElementsOf(stream.sentTo(partition));
        }
    }

    @Test
    final void onlyTheRecordAtFaultFails() throws Exception {
        create(1, Map.of("cleanup.policy", "compact"));
        Producer producer = client.producer(ProducerConfig.defaults());
        CompletableFuture<SentRecord> before =
                producer.send(OutgoingRecord.of(topic, bytes("a"), bytes(1))).subscribeAsCompletionStage();
        CompletableFuture<SentRecord> without = producer.send(numbered(2)).subscribeAsCompletionStage();
        CompletableFuture<SentRecord> after =
                producer.send(OutgoingRecord.of(topic, bytes("b"), bytes(3))).subscribeAsCompletionStage();
        before.join();
        after.join();
        assertThat(catchThrowable(without::join))
                .cause()
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refusal -> assertThat(refusal.errorCode()).isEqualTo(ErrorCode.INVALID_RECORD))
                .hasMessageContaining(topic + "-0");
        assertThat(numbers(read(1, 2))).containsExactly(1, 3);
    }

    @Test
    final void splitsBatchesToFitTheTopicsLimit() throws Exception {
        create(1, Map.of("max.message.bytes", "2000"));
        Producer producer = client.producer(ProducerConfig.defaults());
        producer.sendAll(Multi.createFrom().range(0, 3_000).map(this::numbered))
                .collect()
                .last()
                .await()
                .atMost(PATIENCE);
        assertThat(numbers(read(1, 3_000)))
                .isEqualTo(IntStream.range(0, 3_000).boxed().toList());
        assertThat(catchThrowable(() -> producer.send(OutgoingRecord.of(topic, null, new byte[3_000]))
                        .await()
                        .atMost(PATIENCE)))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refusal -> assertThat(refusal.errorCode()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE));
    }

    @Test
    final void reportsAMissingPartition() throws Exception {
        create(2, Map.of());
        Producer producer = client.producer(ProducerConfig.defaults());
        assertThat(catchThrowable(() -> producer.send(OutgoingRecord.of("no topic", null, bytes(1)))
                        .await()
                        .atMost(PATIENCE)))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refusal -> assertThat(refusal.errorCode()).isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION));
        // This caches the topic's metadata, so that a short timeout is enough on any machine.
        producer.send(numbered(1)).await().atMost(PATIENCE);
        Producer impatient = client.producer(ProducerConfig.defaults().withDeliveryTimeout(Duration.ofSeconds(3)));
        OutgoingRecord elsewhere = new OutgoingRecord(topic, 7, null, null, bytes(1), List.of());
        assertThat(catchThrowable(() -> impatient.send(elsewhere).await().atMost(PATIENCE)))
                .isInstanceOf(TimedOutException.class)
                .hasMessageContaining("has 2 partitions");
    }

    @Test
    final void deliversWithLeaderAcks() throws Exception {
        create(1, Map.of());
        Producer producer = client.producer(ProducerConfig.defaults().withAcks(Acks.LEADER));
        producer.send(numbered(1)).await().atMost(PATIENCE);
        producer.close(PATIENCE).await().atMost(PATIENCE);
        assertThat(numbers(read(1, 1))).containsExactly(1);
        assertThat(catchThrowable(() -> producer.send(numbered(2)).await().atMost(PATIENCE)))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("closed");
    }
}
