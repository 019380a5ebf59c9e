package io.rowlock.connector;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.wait.Wait;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Reads and writes a broker's topics and offsets with Kafka's own clients. */
final class Topics {

    static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Map<String, Object> config;

    Topics(EmbeddedBroker broker) {
        this(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    private Topics(Map<String, Object> config) {
        this.config = config;
    }

    /** Reads only the records of committed transactions. */
    static Topics readCommitted(EmbeddedBroker broker) {
        return new Topics(Map.of("bootstrap.servers", broker.bootstrapServers(), "isolation.level", "read_committed"));
    }

    static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    static @Nullable String header(ConsumerRecord<byte[], byte[]> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null ? null : text(header.value());
    }

    private void send(Stream<ProducerRecord<byte[], byte[]>> records) {
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (Future<RecordMetadata> sent : records.map(producer::send).toList()) {
                sent.get();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    /** Writes a value for each text, acknowledged, with the same text as its key. */
    void write(String topic, String... texts) {
        send(Stream.of(texts).map(text -> new ProducerRecord<>(topic, bytes(text), bytes(text))));
    }

    /** Writes one record with a number for its key, and without a payload if that is null. */
    void writeKeyed(String topic, int key, @Nullable String value) {
        byte[] number = ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
        send(Stream.of(new ProducerRecord<>(topic, number, value == null ? null : bytes(value))));
    }

    /** Writes a text, which is its own key, with headers. */
    void writeWithHeaders(String topic, String text, Map<String, String> headers) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, bytes(text), bytes(text));
        headers.forEach((name, content) -> record.headers().add(name, bytes(content)));
        send(Stream.of(record));
    }

    /** Writes the same text to each partition. */
    void writeToAll(String topic, int partitions, String text) {
        send(IntStream.range(0, partitions)
                .mapToObj(partition -> new ProducerRecord<>(topic, partition, bytes(text), bytes(text))));
    }

    /** Writes records of so many bytes, each beginning with its number and a space. */
    void writePadded(String topic, int count, int bytes) {
        send(IntStream.range(0, count)
                .mapToObj(number ->
                        new ProducerRecord<>(topic, bytes((number + " " + "x".repeat(bytes)).substring(0, bytes)))));
    }

    static String[] numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toArray(String[]::new);
    }

    /** The first records of a topic, once there are so many; fails if there are more. */
    List<ConsumerRecord<byte[], byte[]>> read(String topic, int count) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> all = Wait.await("topic " + topic + " exists")
                    .until(() -> consumer.partitionsFor(topic), partitions -> !partitions.isEmpty())
                    .stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Wait.await(topic + " has " + count + " records")
                    .until(
                            () -> {
                                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                                return records.size();
                            },
                            read -> read >= count);
        }
        if (records.size() != count) {
            throw new AssertionError(topic + " has " + records.size() + " records, not " + count);
        }
        return records;
    }

    List<@Nullable String> readValues(String topic, int count) {
        List<@Nullable String> values = new ArrayList<>();
        read(topic, count).forEach(record -> values.add(text(record.value())));
        return values;
    }

    void delete(String topic) {
        try (Admin admin = Admin.create(config)) {
            admin.deleteTopics(List.of(topic)).all().get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    /** What the members of a group are called, which each gets anew when it joins. */
    Set<String> members(String group) {
        try (Admin admin = Admin.create(config)) {
            Map<String, ConsumerGroupDescription> groups =
                    admin.describeConsumerGroups(List.of(group)).all().get();
            return groups.values().stream()
                    .flatMap(each -> each.members().stream())
                    .map(MemberDescription::consumerId)
                    .collect(Collectors.toSet());
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    /** What the members of a group read. */
    Set<String> read(String group) {
        try (Admin admin = Admin.create(config)) {
            return admin.describeConsumerGroups(List.of(group)).all().get().values().stream()
                    .flatMap(each -> each.members().stream())
                    .flatMap(member -> member.assignment().topicPartitions().stream())
                    .map(TopicPartition::topic)
                    .collect(Collectors.toSet());
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits until a share group has started its partitions, and has finished all their records. */
    void awaitDrained(String group) {
        try (Admin admin = Admin.create(config)) {
            Wait.until("share group " + group + " has no lag", () -> {
                var partitions = admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group)
                        .get()
                        .values();
                return !partitions.isEmpty()
                        && partitions.stream()
                                .allMatch(each -> each != null && each.lag().equals(Optional.of(0L)));
            });
        }
    }

    /** Offset by partition, of those that the group has committed. */
    Map<Integer, Long> committed(String group, String topic) {
        try (Admin admin = Admin.create(config)) {
            Map<Integer, Long> offsets = new HashMap<>();
            admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .forEach((partition, offset) -> {
                        if (offset != null && partition.topic().equals(topic)) {
                            offsets.put(partition.partition(), offset.offset());
                        }
                    });
            return offsets;
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }
}
