package io.rowlock.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Follows docs/manage/backup-and-restore.md#restore-a-topic at the default backup interval, so only the deletion uploads the records. */
@SafetyTier
@Timeout(900)
class TopicRestoreTest {
    private static final int PROCESSED = 40;

    private final RowlockProcess node = TestServers.node(
            "topic-restore",
            Map.of(
                    "rowlock.object-storage.url",
                    TestServers.freshHome("topic-restore-bucket").toUri().toString(),
                    "rowlock.broker.auto.create.topics.enable",
                    "false",
                    "rowlock.broker.offsets.retention.check.interval.ms",
                    "1000"));

    /** The offset of each record, by its number. */
    private final Map<Integer, Long> acknowledged = new ConcurrentHashMap<>();

    @Test
    void groupsContinueAtTheirNextRecordAfterADeletionUnderLoad() throws Exception {
        try (node) {
            node.start();
            Wait.until(
                    "there is a manifest",
                    () -> !query("SELECT 1 FROM rowlock.entry WHERE kind = 'backup' AND value[3] <> '-1'")
                            .isEmpty());
            TopicPartition orders = new TopicPartition(Clients.topic(node, "orders", 1, Map.of()), 0);
            try (Connection open = node.postgres().connect();
                    Statement late = open.createStatement()) {
                query(consume("sql", orders, 6));
                open.setAutoCommit(false);
                late.execute(consume("late", orders, 2));
                deleteUnderLoad(orders);
                try (RunningCommand restore = RunningCommand.start(TestServers.commandLine("topic-restore-command")
                        .commandLine(
                                "topic", "restore", orders.topic(), "--yes", "--bootstrap-server", node.bootstrap()))) {
                    Wait.until(
                            "the restore waits for the open transaction",
                            () -> !restore.isAlive() || restore.toString().contains("rowlock.consume"));
                    assertThat(restore.isAlive()).as("%s", restore).isTrue();
                    node.kill();
                    open.commit();
                    node.start();
                    Wait.until("the command ends", () -> !restore.isAlive());
                    assertThat(restore.outLines())
                            .as("%s", restore)
                            .containsExactly("Restored the topic " + orders.topic() + ".");
                }
            }
            assertThat(Clients.readAll(node, List.of(orders), Map.of()).stream()
                            .collect(Collectors.toMap(
                                    record -> ByteBuffer.wrap(record.value()).getInt(), ConsumerRecord::offset)))
                    .containsAllEntriesOf(acknowledged);
            assertGroupsContinue(orders);
        }
    }

    private void deleteUnderLoad(TopicPartition orders) {
        Producer<byte[], byte[]> producer = Clients.producer(node, Map.of("max.block.ms", 100));
        try (Admin admin = Clients.admin(node)) {
            AtomicInteger sent = new AtomicInteger();
            Wait.until("records are acknowledged", () -> send(producer, orders, sent) > PROCESSED);
            Clients.done(admin.alterConsumerGroupOffsets("billing", Map.of(orders, new OffsetAndMetadata(PROCESSED)))
                    .all());
            Clients.done(
                    admin.alterShareGroupOffsets("queue", Map.of(orders, 4L)).all());
            Future<Void> deletion = admin.deleteTopics(List.of(orders.topic())).all();
            Wait.await("the topic is deleted")
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> send(producer, orders, sent) > 0 && deletion.isDone());
            Clients.done(deletion);
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    /** Returns the number of acknowledged records. */
    @SuppressWarnings("FutureReturnValueIgnored") // The callback has the result.
    private int send(Producer<byte[], byte[]> producer, TopicPartition orders, AtomicInteger sent) {
        for (int i = 0; i < 5; i++) {
            int number = sent.getAndIncrement();
            producer.send(
                    new ProducerRecord<>(
                            orders.topic(),
                            ByteBuffer.allocate(Integer.BYTES).putInt(number).array()),
                    (result, failure) -> {
                        if (failure == null) {
                            acknowledged.put(number, result.offset());
                        }
                    });
        }
        return acknowledged.size();
    }

    private void assertGroupsContinue(TopicPartition orders) throws SQLException {
        try (Consumer<byte[], byte[]> consumer = Clients.consumer(node, Map.of("group.id", "billing"))) {
            consumer.subscribe(List.of(orders.topic()));
            assertThat(Clients.pollCount(consumer, 1).get(0).offset()).isEqualTo(PROCESSED);
        }
        assertThat(query("SELECT group_id || next_offset FROM rowlock.v_positions"))
                .containsExactly("late3", "sql7");
        assertThat(query(consume("sql", orders, 6))).containsExactly("f");
        assertThat(query(consume("sql", orders, 7))).containsExactly("t");
        assertThat(query("SELECT start_offset FROM rowlock.share_partition")).containsExactly("4");
        assertThat(query("SELECT end_offsets[1] >= " + acknowledged.size() + " FROM rowlock.v_topic_restores"))
                .containsExactly("t");
        assertThat(query("SELECT value FROM rowlock.entry WHERE kind = 'loss'")).isEmpty();
    }

    private static String consume(String group, TopicPartition partition, long offset) {
        return "SELECT rowlock.consume('%s', '%s', 0, %d)".formatted(group, partition.topic(), offset);
    }

    private List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = node.postgres().connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
