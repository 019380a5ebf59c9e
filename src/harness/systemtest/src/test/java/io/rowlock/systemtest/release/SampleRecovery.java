package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The state of the feature {@code rowlock.recovery.version}. It has a node of its own, because a deleted topic needs a long
 * {@code backup-retention}, and the erasure would wipe the sample of the journal.
 */
final class SampleRecovery {
    private static final TopicPartition DELETED = new TopicPartition("deleted", 0);
    private static final TopicPartition RESTORED = new TopicPartition("restored", 0);
    private static final TopicPartition ERASED = new TopicPartition("erased", 0);
    private static final String GROUP = "billing";
    private static final List<String> VALUES = List.of("a", "b", "c");

    private final RowlockProcess node;
    private final OutboxDatabase database;

    /** Gives the node its settings. */
    SampleRecovery(RowlockProcess node, PostgresAccess database, Path bucket) {
        this.node = node;
        this.database = new OutboxDatabase(database, database);
        SampleBucket.nodeSettings(bucket).forEach(node::set);
        SampleData.BROKER_SETTINGS.forEach((name, value) -> node.set("rowlock.broker." + name, value));
        node.set("rowlock.object-storage.backup-retention", "3650d");
        node.set("rowlock.broker.log.erasure.interval.ms", "1000");
        node.set("rowlock.broker.log.segment.delete.delay.ms", "100");
        // The open producer would otherwise re-create the deleted topic, whose name the restore needs.
        node.set("rowlock.broker.auto.create.topics.enable", "false");
    }

    /** Starts the node, and kills it. */
    void write() throws ExecutionException, InterruptedException {
        node.start();
        try (Admin admin = SampleData.admin(node.bootstrap());
                Producer<String, String> producer = SampleTransactions.producer(node.bootstrap(), "recovery")) {
            for (TopicPartition each : List.of(DELETED, RESTORED, ERASED)) {
                SampleData.createTopic(admin, each.topic());
                SampleData.append(node.bootstrap(), each, VALUES);
                admin.alterConsumerGroupOffsets(GROUP, Map.of(each, new OffsetAndMetadata(1)))
                        .all()
                        .get();
            }
            // The open transaction makes the deletion store a loss.
            SampleData.set(
                    admin, new ConfigResource(ConfigResource.Type.BROKER, ""), "delete.topic.force", DELETED.topic());
            producer.beginTransaction();
            producer.send(SampleData.record(DELETED, "unsaved")).get();
            producer.send(SampleData.record(ERASED, "aborted")).get();
            admin.deleteTopics(List.of(DELETED.topic(), RESTORED.topic())).all().get();
            producer.abortTransaction();
            restore(RESTORED);
            SampleData.set(
                    admin,
                    new ConfigResource(ConfigResource.Type.TOPIC, RESTORED.topic()),
                    "deletion.protection",
                    "true");
            admin.deleteRecords(Map.of(ERASED, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }
        database.await(
                "SELECT DISTINCT erased_before > '" + Instant.now() + "' FROM rowlock.v_deletion WHERE kind = 'trim'",
                "t");
        writeInbox();
        node.kill();
    }

    private void writeInbox() {
        database.run("SELECT rowlock.open_inbox('work', 'restored', 1, from_group => '" + GROUP + "')");
        database.await("SELECT records FROM rowlock.v_inboxes", "2");
        database.run("SELECT rowlock.retry(min(id), error => 'failed') FROM rowlock.v_inbox_keys");
    }

    /** Starts the node on what {@link #write} has left. */
    void assertContinues() throws ExecutionException, InterruptedException {
        assertThat(node.partitionDirectory(ERASED.topic(), 0)).isDirectoryContaining("glob:**.txncrc");
        node.start();
        assertThat(node.run("doctor", "-b", node.bootstrap()).out()).contains("Topic deleted was deleted before");
        restore(DELETED);
        SampleData.awaitValues(node.bootstrap(), DELETED, VALUES);
        SampleData.awaitValues(node.bootstrap(), RESTORED, VALUES);
        SampleData.awaitValues(node.bootstrap(), ERASED, List.of("b", "c"));
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            assertThat(Clients.committed(admin, GROUP)).containsEntry(DELETED, 1L);
            assertThatThrownBy(() ->
                            admin.deleteTopics(List.of(RESTORED.topic())).all().get())
                    .hasMessageContaining("deletion.protection");
        }
        assertInboxContinues();
    }

    private void assertInboxContinues() throws ExecutionException, InterruptedException {
        assertThatThrownBy(() -> database.run("SELECT rowlock.consume('" + GROUP + "', 'restored', 0, 1)"))
                .hasMessageStartingWith("RL005");
        SampleData.append(node.bootstrap(), RESTORED, List.of("d"));
        database.await("SELECT records FROM rowlock.v_inboxes", "3");
        database.await("SELECT rowlock.retry_inbox_record(id) FROM rowlock.v_inbox_keys WHERE state = 'held'", "t");
        List<String> taken = new ArrayList<>();
        Wait.until(
                "all records are taken",
                () -> taken.addAll(database.query("SELECT convert_from(value, 'UTF8') FROM rowlock.take('work')"))
                        && taken.size() == 3);
        assertThat(taken).containsExactlyInAnyOrder("b", "c", "d");
    }

    private void restore(TopicPartition partition) {
        node.run("topic", "restore", partition.topic(), "--yes", "-b", node.bootstrap())
                .expectSuccess();
    }
}
