package io.rowlock.systemtest.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests deleting records by age, by size and on request, on a node that checks retention often and is killed in
 * between.
 */
@LongTier
class RetentionTest {

    private static final int MIB = 1 << 20;
    private static final int VALUE_BYTES = 10_000;

    private static final ServerProcess server = Target.current()
            .create(
                    "retention",
                    Map.of(
                            "log.retention.check.interval.ms",
                            "200",
                            "log.initial.task.delay.ms",
                            "0",
                            "log.segment.delete.delay.ms",
                            "100"));

    @RegisterExtension
    static final OutputOnFailure OUTPUT = new OutputOnFailure(server);

    @BeforeEach
    void start() {
        if (!server.isAlive()) {
            server.start();
        }
    }

    @AfterAll
    static void close() {
        server.close();
    }

    private static void produce(TopicPartition partition, int count) {
        List<Future<RecordMetadata>> answers = new ArrayList<>();
        try (Producer<byte[], byte[]> producer = Clients.producer(server, Map.of())) {
            for (int i = 0; i < count; i++) {
                answers.add(producer.send(
                        new ProducerRecord<>(partition.topic(), partition.partition(), null, new byte[VALUE_BYTES])));
            }
        }
        answers.forEach(Clients::done);
    }

    private static long offset(Admin admin, TopicPartition partition, OffsetSpec which) {
        return Clients.get(admin.listOffsets(Map.of(partition, which)).partitionResult(partition))
                .offset();
    }

    private static long earliest(Admin admin, TopicPartition partition) {
        return offset(admin, partition, OffsetSpec.earliest());
    }

    private static long delete(Admin admin, TopicPartition partition, long before) {
        return Clients.get(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)))
                        .lowWatermarks()
                        .get(partition))
                .lowWatermark();
    }

    private static Throwable refusal(Admin admin, TopicPartition partition, long before) {
        return Clients.failure(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)))
                .lowWatermarks()
                .get(partition));
    }

    private static long bytesOnDisk(TopicPartition partition) {
        Path directory = server.partitionDirectory(partition.topic(), partition.partition());
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().contains(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void keepFor(Admin admin, TopicPartition partition, String millis) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        AlterConfigOp op = new AlterConfigOp(new ConfigEntry("retention.ms", millis), AlterConfigOp.OpType.SET);
        Clients.done(admin.incrementalAlterConfigs(Map.of(topic, List.of(op))).all());
    }

    private static TopicPartition topic(String stem, Map<String, String> configs) {
        return new TopicPartition(Clients.topic(server, stem, 1, configs), 0);
    }

    /** Sarama sent max timestamp -1. Other clients have sent the first or the last record's timestamp. */
    @ParameterizedTest
    @CsvSource({"none, false", "none, true", "gzip, false", "gzip, true", "zstd, false"})
    void aWrongMaxTimestampHidesNoRecordFromRetentionOrSearch(String codec, boolean claimsFirst) {
        long now = System.currentTimeMillis();
        long old = now - Duration.ofDays(8).toMillis();
        TopicPartition partition = topic("wrong-header", Map.of());
        SimpleRecord[] records = new SimpleRecord[10];
        Arrays.setAll(records, i -> RawBatches.record(i == 0 ? old : now));
        produce(partition, RawBatches.plain(RawBatches.record(old)));
        try (Admin admin = Clients.admin(server)) {
            delete(admin, partition, 1);
            ByteBuffer batch = RawBatches.of(Compression.of(codec).build(), records);
            produce(partition, RawBatches.sealed(batch.putLong(RawBatches.MAX_TIMESTAMP, claimsFirst ? old : -1)));
            // The second deletion in another topic proves that a whole retention check came after the batch.
            TopicPartition witness = topic("witness", Map.of("retention.ms", "1"));
            for (long end : List.of(1L, 2L)) {
                produce(witness, RawBatches.plain(RawBatches.record(old)));
                Wait.until("a retention check ran", () -> earliest(admin, witness) == end);
            }
            assertThat(earliest(admin, partition)).isEqualTo(1);
            assertThat(offset(admin, partition, OffsetSpec.forTimestamp(now))).isEqualTo(2);
            assertThat(offset(admin, partition, OffsetSpec.maxTimestamp())).isEqualTo(2);
        }
    }

    private static void produce(TopicPartition partition, ByteBuffer batch) {
        TopicProduceData data = new TopicProduceData()
                .setName(partition.topic())
                .setPartitionData(List.of(new PartitionProduceData().setRecords(MemoryRecords.readableRecords(batch))));
        try (RawApi api = new RawApi(server)) {
            assertThat(api.ask(RawBatches.request(12, -1, data)).errorCounts()).containsOnlyKeys(Errors.NONE);
        }
    }

    @Test
    void sizeRetentionFreesDiskSpaceAlsoAcrossAKill() {
        TopicPartition partition =
                topic("too-much", Map.of("segment.bytes", "1048576", "retention.bytes", Integer.toString(3 * MIB)));
        produce(partition, 1500);
        long before;
        try (Admin admin = Clients.admin(server)) {
            // As long as there are more, another segment of one MiB goes, and the log's start moves on.
            Wait.until("old records are gone", () -> bytesOnDisk(partition) < 4L * MIB);
            before = earliest(admin, partition);
            assertThat(before).isPositive();
            server.kill();
        }
        server.start();
        try (Admin admin = Clients.admin(server)) {
            long after = earliest(admin, partition);
            assertThat(after).isGreaterThanOrEqualTo(before);
            assertThat(offset(admin, partition, OffsetSpec.latest())).isEqualTo(1500);
            List<ConsumerRecord<byte[], byte[]>> read = Clients.readAll(server, List.of(partition), Map.of());
            assertThat(read)
                    .extracting(ConsumerRecord::offset)
                    .containsExactlyElementsOf(
                            LongStream.range(read.get(0).offset(), 1500).boxed().toList());
            assertThat(read.get(0).offset()).isBetween(after, 1500L - 3 * MIB / (VALUE_BYTES + 1000));
        }
    }

    @Test
    void timeRetentionDeletesTheActiveSegmentAndAConsumerContinues() {
        TopicPartition partition = topic("old", Map.of());
        try (Admin admin = Clients.admin(server);
                Consumer<byte[], byte[]> consumer = Clients.consumer(server, Map.of("auto.offset.reset", "none"))) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            produce(partition, 10);
            Clients.pollCount(consumer, 10);
            // Only while there is nothing to read: if the machine stalls, records would go unread.
            keepFor(admin, partition, "1000");
            Wait.until("all are gone", () -> earliest(admin, partition) == 10);
            Wait.until("the disk is empty", () -> bytesOnDisk(partition) == 0);
            keepFor(admin, partition, "-1");
            produce(partition, 1);
            assertThat(Clients.pollCount(consumer, 1))
                    .extracting(ConsumerRecord::offset)
                    .containsExactly(10L);
            consumer.seek(partition, 3);
            assertThatThrownBy(() -> consumer.poll(Clients.PATIENCE)).isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    @Test
    void recordsAreDeletedOnRequest() {
        TopicPartition partition = topic("deleted", Map.of());
        produce(partition, 10);
        try (Admin admin = Clients.admin(server);
                Consumer<byte[], byte[]> consumer = Clients.consumer(server, Map.of("auto.offset.reset", "none"))) {
            assertThat(delete(admin, partition, 4)).isEqualTo(4);
            assertThat(earliest(admin, partition)).isEqualTo(4);
            assertThat(delete(admin, partition, 2)).as("deleted already").isEqualTo(4);
            assertThat(refusal(admin, partition, 11))
                    .isInstanceOf(org.apache.kafka.common.errors.OffsetOutOfRangeException.class);
            assertThat(refusal(admin, partition, -2))
                    .isInstanceOf(org.apache.kafka.common.errors.OffsetOutOfRangeException.class);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 3);
            assertThatThrownBy(() -> consumer.poll(Clients.PATIENCE)).isInstanceOf(OffsetOutOfRangeException.class);
            consumer.seek(partition, 4);
            assertThat(Clients.pollCount(consumer, 6).get(0).offset()).isEqualTo(4);
            assertThat(delete(admin, partition, -1)).isEqualTo(10);
        }
    }

    @Test
    void theToolDeletesRecords(@TempDir Path directory) throws IOException {
        TopicPartition partition = topic("by-tool", Map.of());
        produce(partition, 10);
        Path file = directory.resolve("offsets.json");
        Files.writeString(
                file,
                "{\"version\": 1, \"partitions\": [{\"topic\": \"" + partition.topic()
                        + "\", \"partition\": 0, \"offset\": 7}]}");
        assertThat(KafkaTool.run(
                                "org.apache.kafka.tools.DeleteRecordsCommand",
                                "--bootstrap-server",
                                server.bootstrap(),
                                "--offset-json-file",
                                file.toString())
                        .expectSuccess()
                        .out())
                .contains(partition + "\tlow_watermark: 7");
    }

    /** Apache Kafka persists a new log start offset only periodically. */
    @Test
    void deletedRecordsStayDeletedAcrossAKill() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        TopicPartition partition = topic("killed", Map.of());
        produce(partition, 10);
        for (int round = 1; round <= 3; round++) {
            try (Admin admin = Clients.admin(server)) {
                assertThat(delete(admin, partition, 3L * round)).isEqualTo(3L * round);
                server.kill();
            }
            server.start();
            try (Admin admin = Clients.admin(server)) {
                assertThat(earliest(admin, partition)).isEqualTo(3L * round);
                assertThat(offset(admin, partition, OffsetSpec.latest())).isEqualTo(10);
            }
        }
    }

    @Test
    void aViewSaysWhatWillBeDeletedWhen() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        TopicPartition partition = topic("seen", Map.of("retention.ms", "3600000", "retention.bytes", "1000"));
        produce(partition, 1);
        String question =
                "SELECT log_start_offset, oldest_offset, bytes > 10000, retention_ms, bytes_over = bytes - 1000,"
                        + " due_at - oldest_until = interval '1 hour' FROM rowlock.v_retention WHERE topic = '"
                        + partition.topic() + "'";
        Wait.until("it is reported", () -> ask(question).equals("0 0 t 3600000 t t"));
    }

    private static String ask(String question) {
        PostgresAccess access = ((RowlockProcess) server).postgres();
        try (Connection connection = access.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            StringBuilder text = new StringBuilder();
            while (row.next()) {
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    text.append(i == 1 ? "" : " ").append(row.getString(i));
                }
            }
            return text.toString();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
