package io.rowlock.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Proves;
import io.rowlock.systemtest.process.DebeziumPlugin;
import io.rowlock.systemtest.process.InstalledPostgres;
import io.rowlock.systemtest.process.LogicalPostgres;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows Debezium's recipe in {@code docs/recipes/sql.md} with its published plug-in. */
@LongTier
@Proves(client = "Debezium", version = "3.7.1", what = "a snapshot and the changes of a PostgreSQL table")
class DebeziumTest {
    /** The recipe's code block in that language. */
    private static String block(String language) throws IOException {
        String page = GuideSection.read("recipes/sql.md", "Change data capture with Debezium");
        return page.split("```" + language, -1)[1].split("```", -1)[0].strip();
    }

    private static List<String> changes(Consumer<byte[], byte[]> consumer, int count) {
        return Clients.pollCount(consumer, count).stream()
                .map(DebeziumTest::describe)
                .toList();
    }

    private static String describe(ConsumerRecord<byte[], byte[]> record) {
        String value = record.value() == null ? "tombstone" : new String(record.value(), StandardCharsets.UTF_8);
        return new String(record.key(), StandardCharsets.UTF_8) + " "
                + value.replaceFirst(".*\"after\":(null|\\{.*?}).*\"op\":\"(.)\".*", "$2 $1");
    }

    @Test
    void capturesTheRowsAndChangesOfATable(@TempDir Path offsets) throws IOException {
        RequiredTool.isThere(InstalledPostgres.isAvailable(), "a whole PostgreSQL", "apt-get install postgresql");
        Map<String, String> connector = new HashMap<>();
        block("properties")
                .lines()
                .map(line -> line.strip().split("=", 2))
                .forEach(setting -> connector.put(setting[0], setting[1]));
        Map<String, String> config = Map.of(
                "plugin.path", DebeziumPlugin.path().toString(),
                "offset.storage.file.filename", offsets.resolve("offsets").toString());
        try (LogicalPostgres postgres = new LogicalPostgres(TestServers.freshHome("debezium-postgres"));
                RowlockProcess node = TestServers.node("debezium", Map.of())) {
            node.start();
            PostgresAccess shop = postgres.createDatabase("shop");
            OutboxDatabase.run(shop, block("sql"), "INSERT INTO customers VALUES (1, 'Ada')");
            connector.put("database.port", Integer.toString(postgres.port()));
            try (ConnectWorker worker =
                            ConnectWorker.standalone(node, "debezium", config, Map.of("customers", connector));
                    Consumer<byte[], byte[]> consumer = Clients.consumer(
                            node, Map.of("allow.auto.create.topics", false, "auto.offset.reset", "earliest"))) {
                worker.start();
                worker.awaitRunning("customers");
                consumer.assign(Clients.partitions("shop.public.customers", 1));
                assertThat(changes(consumer, 1)).containsExactly("{\"id\":1} r {\"id\":1,\"name\":\"Ada\"}");
                OutboxDatabase.run(
                        shop,
                        "INSERT INTO customers VALUES (2, 'Bob')",
                        "UPDATE customers SET name = 'Rob' WHERE id = 2",
                        "DELETE FROM customers WHERE id = 1");
                assertThat(changes(consumer, 4))
                        .containsExactly(
                                "{\"id\":2} c {\"id\":2,\"name\":\"Bob\"}",
                                "{\"id\":2} u {\"id\":2,\"name\":\"Rob\"}",
                                "{\"id\":1} d null",
                                "{\"id\":1} tombstone");
                assertThat(worker.errors()).isEmpty();
            }
        }
    }
}
