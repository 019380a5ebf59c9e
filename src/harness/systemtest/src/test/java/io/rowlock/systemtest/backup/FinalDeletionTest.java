package io.rowlock.systemtest.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Follows docs/manage/delete-personal-data.md, and searches every file of the node, of its PostgreSQL and of the bucket. */
@SafetyTier
class FinalDeletionTest {

    private final Path bucket = TestServers.freshHome("final-deletion-bucket");

    @AutoClose
    private final RowlockProcess node = TestServers.node(
            "final-deletion",
            Map.of(
                    "rowlock.object-storage.url", "file://" + bucket,
                    "rowlock.object-storage.backup-interval", "1s",
                    "rowlock.object-storage.backup-retention", "4s",
                    "rowlock.broker.log.cleaner.backoff.ms", "200",
                    "rowlock.broker.log.segment.delete.delay.ms", "200"));

    @Test
    @Timeout(600)
    void noFileHasADeletedValueOnceTheViewSaysSo() throws IOException, SQLException {
        Files.createDirectories(bucket);
        node.start();
        String people =
                Clients.topic(node, "people", 1, Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "1000"));
        String events = Clients.topic(node, "events", 1, Map.of());
        String drafts = Clients.topic(node, "drafts", 1, Map.of());
        try (Producer<byte[], byte[]> producer = Clients.producer(node, Map.of());
                Admin admin = Clients.admin(node)) {
            Wait.until("the journal and the bucket have the value", () -> {
                Stream.of(people, events, drafts).forEach(topic -> send(producer, topic, "42", "Secret Street"));
                String found = filesWith("Secret Street").toString();
                return found.contains(".journal") && found.contains(".chunk");
            });
            send(producer, people, "7", "Public Square");
            CommandResult.of(
                            node.commandLine("produce", people, "--from-json", "-b", node.bootstrap()),
                            "{\"key\":\"42\",\"value\":null}")
                    .expectSuccess();
            long kept = send(producer, events, "7", "Public Square");
            Clients.done(admin.deleteRecords(Map.of(new TopicPartition(events, 0), RecordsToDelete.beforeOffset(kept)))
                    .all());
            Clients.done(admin.deleteTopics(List.of(drafts)).all());
        }
        String pending = "SELECT string_agg(v::text, ', ') FROM rowlock.v_deletion AS v WHERE (final_before > '"
                + Instant.now() + "') IS NOT TRUE";

        Wait.await("the deletions are final")
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(query(pending)).isNull());

        assertThat(filesWith("Secret Street")).isEmpty();
        assertThat(filesWith("Public Square").toString()).contains(people, events, ".chunk");
        assertThat(query("SELECT string_agg(kind, ' ') FROM rowlock.v_deletion"))
                .isEqualTo("trim tombstone trim topic");
        assertThat(Clients.readAll(node, Clients.partitions(events, 1), Map.of()))
                .hasSize(1);

        query("INSERT INTO rowlock.outbox_parked (id, created_at, size, role_name, topic, reason, message)"
                + " VALUES (1, now(), 0, '', '" + drafts + "', '', '') RETURNING id");
        assertThat(query("SELECT other_copies FROM rowlock.v_deletion WHERE kind = 'topic'"))
                .isEqualTo("rowlock.v_outbox_parked (" + drafts + ")");
    }

    private static long send(Producer<byte[], byte[]> producer, String topic, String key, String value) {
        return Clients.get(producer.send(
                        new ProducerRecord<>(topic, key.getBytes(ISO_8859_1), value.getBytes(ISO_8859_1))))
                .offset();
    }

    /** Skips the files that vanish meanwhile. */
    private List<String> filesWith(String value) {
        return CommandResult.of(
                        List.of(
                                "grep",
                                "-rlsF",
                                value,
                                bucket.toString(),
                                node.dataDirectory().toString()),
                        "")
                .out()
                .lines()
                .toList();
    }

    private @Nullable String query(String sql) throws SQLException {
        try (Connection connection = node.postgres().connect();
                ResultSet rows = connection.createStatement().executeQuery(sql)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }
}
