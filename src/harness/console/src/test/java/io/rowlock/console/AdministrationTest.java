package io.rowlock.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ENTER;
import static org.openqa.selenium.Keys.ESCAPE;
import static org.openqa.selenium.Keys.TAB;

import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;

/** Manages topics, groups and schemas, and looks at transactions and outboxes. */
@LongTier
class AdministrationTest extends OnOneNode {

    @Test
    void createsConfiguresAndDeletesATopic() {
        user.open(node, "/topics");
        user.press("Create topic");
        user.fill("Name", "no spaces" + ENTER);
        user.sees("dialog [role=alert]", "no spaces");
        user.fill("Name", "orders");
        user.fill("Partitions", "2");
        user.choose("Retention", "1 day");
        user.confirm("Create", "Created topic orders.");

        user.press("Add partitions");
        user.fill("New total", "3" + ENTER);
        user.sees(".page-header", "3 partitions");
        user.press("Change replicas");
        user.fill("Replication factor", "2" + ENTER);
        user.sees("dialog [role=alert]", "needs as many nodes");
        user.fill("Replication factor", "1");
        user.confirm("Add replicas", "Topic orders has 1 replica.");
        user.press("Partitions");
        user.seesRow("Partition 2 Node");
        user.press("Settings");
        user.seesRow("retention.ms 86400000 (1 d) Set on this topic");
        user.press("Edit retention.ms");
        user.fill("Value", "7200000" + ENTER);
        user.seesRow("retention.ms 7200000 (2 h)");
        user.press("Edit retention.ms");
        user.fill("Value", "3 moons" + ENTER);
        user.sees("dialog [role=alert]", "such as 90s, 12h or 3d");
        user.fill("Value", "3d" + ENTER);
        user.seesRow("retention.ms 259200000 (3 d)");
        user.press("Reset retention.ms");
        user.confirm("Reset", "Reset retention.ms.");
        user.seesRow("retention.ms 604800000 (7 d)");
        kafka.fill("orders", 0, 10);
        user.press("Edit retention.ms");
        user.fill("Value", "1s" + ENTER);
        user.sees("dialog", "This change deletes about 10 records.");
        user.confirm("Delete records", "Changed retention.ms.");

        user.press("Delete topic");
        user.fill("Type the name to confirm", "order" + ENTER);
        user.sees("dialog [role=alert]", "The name does not match.");
        user.fill("Type the name to confirm", "orders" + ENTER);
        user.sees("h1", "Topics");
        assertThat(Wait.result(kafka.admin().listTopics().names().toCompletionStage()))
                .doesNotContain("orders");
        user.goBack();
        user.sees(".state", "Not found");
    }

    @Test
    void previewsAndResetsOffsets() {
        kafka.createTopic("payments", 2, 1);
        for (int partition = 0; partition < 2; partition++) {
            kafka.fill("payments", partition, 10);
            kafka.commit("billing", "payments", partition, 6);
        }
        user.open(node, "/groups");
        user.seesRow("payments 0 8");
        user.press("billing");

        user.press("Reset offsets");
        user.press("Preview");
        user.sees("dialog", "reads 12 records again and skips 0 records, in 2 partitions");
        user.browser().type(ESCAPE);
        user.press("Reset payments, partition 1");
        user.choose("Reset to", "Shift by");
        user.fill("Records", "3" + ENTER);
        user.seesRow("payments 1 6 9 Skips 3");
        user.confirm("Reset offsets", "Reset 1 offset of group billing.");
        user.seesRow("payments 1 9 10 1");
        user.seesRow("payments 0 6 10 4");

        user.press("Delete group");
        user.sees("dialog h2", "Delete group billing?");
        user.confirm("Delete group", "Deleted group billing.");
    }

    @Test
    void showsTheMembersOfAGroup() {
        kafka.createTopic("clicks", 4, 1);
        Map<String, Object> settings =
                kafka.settings(Map.of("group.id", "counter", "client.id", "counter-1", "group.protocol", "consumer"));
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("clicks"));
            Wait.until("the consumer has partitions", () -> {
                consumer.poll(Duration.ofMillis(100));
                return !consumer.assignment().isEmpty();
            });

            user.open(node, "/groups/counter/members");
            user.seesRow("counter-1");
            user.seesRow("clicks (0–3)");
            user.press("Reset offsets");
            user.sees("dialog", "The group has 1 member.");
        }
    }

    @Test
    void showsATransactionUntilItCommits() {
        kafka.createTopic("ledger", 1, 1);
        try (KafkaProducer<byte[], byte[]> producer =
                kafka.newProducer(Map.of("transactional.id", "ledger-1", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            var unused = producer.send(KafkaData.record("ledger", 0, "key", "value"));
            producer.flush();

            user.open(node, "/transactions");
            user.seesRow("ledger-1 Ongoing ledger (0)");
            producer.commitTransaction();
            user.sees(".state", "No open transactions");
        }
    }

    @Test
    void retriesAndDiscardsParkedRows() throws SQLException {
        kafka.createTopic("receipts", 1, 1);
        try (Connection connection = node.postgres().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT rowlock.produce('receipts', 'ada', 'paid', NULL, 7)");
            statement.execute("SELECT rowlock.produce('receipts', 'bob', 'lost', NULL, 9)");
        }

        user.open(node, "/outboxes");
        user.press("cluster");
        user.sees(".state", "No backlog");
        user.press("Parked rows (2)");
        user.seesRow("Unknown partition");
        user.seesRow("ada paid");
        user.browser().screenshot("parked");

        user.press(Objects.requireNonNull(
                user.browser().find("tbody tr:nth-child(3) button.danger").getDomAttribute("aria-label")));
        user.confirm("Discard", "Discarded row");
        user.sees(".pager", "of 1");
        user.press(Objects.requireNonNull(user.browser().find("tbody button").getDomAttribute("aria-label")));
        user.confirm("Retry", "to the outbox.");
        Wait.result(kafka.admin()
                .createPartitions(Map.of("receipts", NewPartitions.increaseTo(10)))
                .all()
                .toCompletionStage());
        Wait.await("the relay has written the row").untilAsserted(() -> {
            user.open(node, "/topics/receipts/records");
            user.sees(".status", "first");
            assertThat(user.rows()).singleElement().asString().endsWith("7 0 ada paid");
        });
    }

    @Test
    void listsAndCancelsScheduledRecords() throws SQLException {
        try (Connection connection = node.postgres().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT rowlock.schedule('<b>a/b</b>', now() + '1 day', 'timeouts', 'ada', 'unpaid')");
        }

        user.open(node, "/outboxes/cluster/scheduled");
        user.seesRow("ada unpaid");
        user.press("Cancel <b>a/b</b>");
        user.confirm("Delete record", "Cancelled <b>a/b</b>.");
        user.sees(".state", "No scheduled records");
    }

    @Test
    void retriesAndDiscardsTheHeldRecordOfAnInbox() throws SQLException {
        String record;
        try (Connection connection = node.postgres().connect();
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "SELECT rowlock.open_inbox('billing', 'bills', 1), rowlock.produce('bills', 'ada', 'due')");
            record = Wait.await("the key is held")
                    .until(
                            () -> {
                                try (ResultSet row = statement.executeQuery(
                                        "SELECT id, rowlock.retry(id, NULL, 'No account') FROM rowlock.v_inbox_keys")) {
                                    return row.next() ? "record " + row.getLong(1) : "";
                                }
                            },
                            found -> !found.isEmpty());
        }

        user.open(node, "/topics/bills/consumers");
        user.seesRow("billing Inbox in cluster");
        user.press("billing");
        user.seesRow("billing ada due 1 1 Held");
        user.seesRow("Last error: No account");
        user.browser().screenshot("inbox");
        user.fill("Filter by inbox, key or error", "timeout");
        user.sees(".state", "No matches");
        user.fill("Filter by inbox, key or error", "account");
        user.seesRow("No account");
        user.press("Retry all");
        user.confirm("Retry all", "Retried 1 key.");
        user.open(node, "/outboxes/cluster/inbox?inbox=billing");
        user.press("Retry " + record);
        user.confirm("Retry", "is due.");
        user.press("Discard " + record);
        user.confirm("Discard", "Discarded " + record);
        user.sees(".state", "No waiting or held keys");
    }

    @Test
    void managesTheVersionsOfASchema() {
        user.open(node, "/schemas");
        user.press("Register schema");
        user.fill("Subject", "<b>a/b</b>");
        user.fill("Schema", "\"string\"");
        user.confirm("Register", "Registered the schema");
        user.sees("h1", "<b>a/b</b>");

        user.press("New version");
        user.fill("Schema", "\"int\"");
        user.press("Register");
        user.sees("dialog [role=alert]", "ncompatible");
        user.press("Cancel");
        user.press("Set compatibility");
        user.choose("Level", "None");
        user.confirm("Save", "Set the compatibility to None.");
        user.press("New version");
        user.fill("Schema", "\"int\"");
        user.press("Register");
        user.sees("main h2", "Version 2");
        user.choose("Compare", "Changes since version 1");
        user.sees(".diff del", "- \"string\"");
        user.sees(".diff ins", "+ \"int\"");
        user.choose("Compare", "No comparison");
        user.choose("Version", "Version 1");
        user.sees("main pre", "\"string\"");

        user.press("Delete version");
        user.confirm("Delete version", "Deleted version 1.");
        user.press("Delete subject");
        user.confirm("Delete subject", "Deleted subject");
        user.choose("Show", "Deleted subjects");
        user.press("Delete <b>a/b</b>");
        user.fill("Type the name to confirm", "<b>a/b</b>" + ENTER);
        user.sees(".state", "No matches");
    }

    @Test
    void showsOnlyTheChangedLinesOfASchema() {
        String schema =
                "{'type':'record','name':'Order','fields':[%s{'name':'id','type':'%s'},{'name':'city','type':'string'}]}";
        user.open(node, "/schemas");
        user.press("Register schema");
        user.fill("Subject", "compared-value");
        user.fill("Schema", schema.formatted("", "int").replace('\'', '"'));
        user.confirm("Register", "Registered the schema");
        user.press("New version");
        user.fill(
                "Schema",
                schema.formatted("{'name':'gift','type':'boolean','default':false},", "long")
                        .replace('\'', '"'));
        user.press("Register");
        user.sees("main h2", "Version 2");

        user.choose("Compare", "Changes since version 1");

        user.sees("main", "6 lines added, 1 line removed.");
        assertThat(user.browser().texts(".diff del")).containsExactly("- \"type\": \"int\"");
        user.browser().screenshot("diff");
        user.press("Delete subject");
        user.confirm("Delete subject", "Deleted subject");
        user.choose("Show", "Deleted subjects");
        user.press("Delete compared-value");
        user.fill("Type the name to confirm", "compared-value" + ENTER);
        user.sees(".state", "No matches");
    }

    @Test
    void movesTheFocusWithTheUser() {
        user.open(node, "/topics");
        user.browser().type(TAB);
        user.sees(":focus", "Skip to content");
        user.browser().type(ENTER);
        user.sees("h1:focus", "Topics");

        user.press("Create topic");
        user.browser().find("dialog [name=name]:focus");
        user.browser().type(ESCAPE);
        user.sees("main button:focus", "Create topic");
        user.press("Groups");
        user.sees("h1:focus", "Groups");
        assertThat(user.browser().script("return document.title")).isEqualTo("Groups · Rowlock");
        user.browser().type("/");
        user.browser().find("[type=search]:focus");
    }

    @Test
    void remembersTheTheme() {
        String scheme = "return getComputedStyle(document.body).colorScheme";
        user.open(node, "/no/such/page");
        user.sees("h1", "Page not found");
        assertThat(user.browser().script(scheme)).isEqualTo("light dark");

        user.choose("Theme", "Dark");
        user.open(node, "/");

        assertThat(user.browser().script(scheme)).isEqualTo("dark");
    }
}
