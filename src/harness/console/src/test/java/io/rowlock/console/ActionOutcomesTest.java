package io.rowlock.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ENTER;

import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** An action does what its preview says, and reports what it did. */
@LongTier
class ActionOutcomesTest extends OnOneNode {
    private String rowlock(String words) {
        return node.run((words + " -b " + node.bootstrap()).split(" "))
                .expectSuccess()
                .out();
    }

    @Test
    void aDoubleClickDoesNotConfirmADeletion() {
        kafka.createTopic("precious", 1, 1);
        kafka.fill("precious", 0, 500);
        user.open(node, "/topics/precious/settings");
        user.seesRow("deletion.protection false");
        user.press("Edit retention.ms");
        user.fill("Value", "1");
        WebElement save = user.browser().find("dialog button.primary");

        user.mouse().click(save).pause(Duration.ofMillis(150)).click().perform();

        user.sees("dialog", "This change deletes about 500 records.");
        user.press("Cancel");
        assertThat(rowlock("topic describe precious")).doesNotContain("retention.ms");
    }

    @Test
    void aResetAppliesThePreviewedOffsets() {
        kafka.createTopic("busy", 2, 1);
        kafka.createTopic("former", 1, 1);
        kafka.fill("busy", 1, 2000);
        kafka.commit("resetting", "busy", 0, 0);
        kafka.commit("resetting", "former", 0, 0);
        user.open(node, "/groups/resetting");
        user.press("Reset offsets");
        user.choose("Reset to", "Latest offset");
        user.press("Preview");
        user.sees("dialog", "skips 2,000 records, in 3 partitions");
        kafka.fill("busy", 1, 7);

        user.confirm("Reset offsets", "and skips 2,000.");

        user.seesRow("busy 1 2000 2007 7");
        user.press("Delete the offsets of former");
        user.confirm("Delete offsets", "Deleted the offsets of resetting in former.");
        user.awaitRows(2);
    }

    @Test
    void aLostResponseWritesNoRecordTwice() {
        kafka.createTopic("once", 3, 1);
        user.open(node, "/topics/once/records");
        user.press("Produce record");
        user.fill("Value", "paid");
        user.loseNextProduceResponse();
        user.press("Produce");
        user.sees("dialog [role=alert]", "may have taken effect");

        user.confirm("Produce", "at offset 0.");

        assertThat(rowlock("consume once -e")).isEqualTo("paid\n");
    }

    @Test
    void aRedriveKeepsToTheSearch() {
        kafka.createTopic("work", 1, 1);
        kafka.createTopic("letters", 2, 1);
        List<Header> origin = List.of(new RecordHeader("dead-letter-topic", "work".getBytes(UTF_8)));
        kafka.send(IntStream.range(0, 2400)
                .mapToObj(i -> new ProducerRecord<byte[], byte[]>(
                        "letters", i / 2 % 2, null, (i % 2 == 0 ? "even" : "odd").getBytes(UTF_8), origin))
                .toList());
        user.open(node, "/topics/letters/records?q=even");
        user.press("Redrive all matches");
        user.sees("dialog h2", "Redrive 1,200 matching dead letters");

        user.press("Redrive matches");

        user.sees("dialog", "Sent 1,200 dead letters.");
        assertThat(rowlock("consume work -e").lines()).hasSize(1200).containsOnly("even");
    }

    @Test
    void anExportComesBackThroughTheConsoleAndTheCommand(@TempDir Path downloads) throws IOException {
        List.of("original", "imported", "loaded").forEach(topic -> kafka.createTopic(topic, 2, 1));
        kafka.fill("original", 0, 1500);
        List<Header> headers = List.of(new RecordHeader("binary", new byte[] {-1}), new RecordHeader("none", null));
        kafka.send(List.of(
                new ProducerRecord<>("original", 1, new byte[] {0, -2}, new byte[] {-1, 10}, headers),
                new ProducerRecord<>("original", 1, "Zoë".getBytes(UTF_8), null)));
        user.open(node, "/topics/original/records");
        user.saveDownloadsIn(downloads);
        user.press("Export");
        user.confirm("Export", "Exported 1,502 records.");
        Path file = downloads.resolve("original.jsonl");
        Wait.until("the download", () -> Files.exists(file));
        Path broken = Files.writeString(downloads.resolve("broken.jsonl"), Files.readString(file) + "{");
        Files.writeString(file, "\ufeff" + Files.readString(file).replace("\n", "\r\n"));

        rowlock("produce loaded " + file + " --from-json --keep-partitions");
        user.open(node, "/topics/imported/records");
        user.press("Import");
        user.check("Keep each record in the partition that its line names");
        user.browser().find("[type=file]").sendKeys(broken.toString());
        user.press("Import");
        user.sees("dialog [role=alert]", "Cannot read line 1503: it is not JSON.");
        user.browser().find("[type=file]").sendKeys(file.toString());
        user.loseNextProduceResponse();
        user.press("Import");
        user.sees("dialog [role=alert]", "The import has stopped at line 1.");
        user.browser().screenshot("import");
        user.confirm("Continue", "Imported 1,502 records.");

        assertThat(linesOf("imported")).isEqualTo(linesOf("original"));
        assertThat(linesOf("loaded")).isEqualTo(linesOf("original"));
    }

    private List<String> linesOf(String topic) {
        return rowlock("consume -e --json " + topic)
                .lines()
                .map(line -> line.replace(topic, ""))
                .sorted()
                .toList();
    }

    @Test
    void aPrimaryButtonKeepsItsColourUnderTheMouse() {
        user.open(node, "/topics");
        WebElement create = user.browser().find("button.primary");
        String colour = create.getCssValue("background-color");

        user.mouse().moveToElement(create).perform();

        assertThat(create.getCssValue("background-color")).isEqualTo(colour);
    }

    @Test
    void parkedRowsAreFilteredAndRetriedAtLaptopWidths() throws SQLException {
        String topic = "warehouse.stock-reservations.changed.v1";
        String key = "customer-7f3c9a52-1d0e-4b8a-9c61-5e2f8a7b4d1";
        kafka.createTopic(topic, 1, 1);
        try (Connection connection = node.postgres().connect();
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "SELECT rowlock.produce('%s', '%s' || n, repeat('value ', 40), NULL, 5 + n / 3) FROM generate_series(1, 3) AS n"
                            .formatted(topic, key));
            statement.execute("SELECT rowlock.schedule('%s', now() + '1 day', '%s', '%s', repeat('value ', 40))"
                    .formatted(key, topic, key));
        }
        try {
            for (String tab : List.of("scheduled", "parked")) {
                user.useWidth(1280);
                user.open(node, "/outboxes/cluster/" + tab);
                user.seesRow(key);
                assertThat(user.isInView("td.actions button:last-of-type")).isTrue();
                assertThat(user.isInView("td.key code")).isTrue();
                user.browser().screenshot("laptop-" + tab);
            }
        } finally {
            user.usePhone(false);
        }
        user.sees(".pager", "of 3");
        user.fill("Filter by topic, reason or key", key + "2" + ENTER);
        user.sees(".pager", "of 1");

        user.press("Retry all");
        user.confirm("Retry all", "Moved 1 row to the outbox.");
    }
}
