package io.rowlock.console;

import static io.rowlock.console.KafkaData.record;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ENTER;

import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds records and lagging groups, on a desktop and on a phone, and exports and purges records. */
@LongTier
class FindingTest extends OnOneNode {

    private static final String ORDER = """
            {"id": %d, "note": "%s", "customer": {"name": "%s"}, "status": "%s"}""";

    @BeforeAll
    void writeOrders() {
        kafka.createTopic("orders", 2, 1);
        kafka.createTopic("archive", 1, 1);
        long start = Instant.now().minus(Duration.ofHours(3)).toEpochMilli();
        kafka.send(IntStream.range(0, 30)
                .mapToObj(i -> new ProducerRecord<>(
                        "orders",
                        i % 2,
                        start + i,
                        ("order-" + i).getBytes(UTF_8),
                        order(i, i % 10 == 5 ? "M\\u00fcller" : "Smith", i % 3 == 0 ? "PAID" : "OPEN")
                                .getBytes(UTF_8)))
                .toList());
        kafka.commit("audit", "orders", 0, 15);
        kafka.commit("audit", "orders", 1, 15);
        kafka.commit("shipping", "orders", 0, 3);
        kafka.commit("shipping", "orders", 1, 10);
        kafka.commit("archiver", "archive", 0, 0);
    }

    private static String order(int id, String name, String status) {
        return ORDER.formatted(id, "Leave it at the door. ".repeat(15), name, status);
    }

    @AfterEach
    void useTheDesktop() {
        user.usePhone(false);
    }

    private List<String> keys() {
        return user.browser().texts(".record-key");
    }

    @Test
    void showsTheNewestMatchesFirstAndMarksThem() {
        user.open(node, "/topics/orders/records");
        user.fill("Search", "müller" + ENTER);
        user.sees(".status", "Search complete. 3 matches");
        assertThat(keys()).containsExactly("order-25", "order-15", "order-5");
        assertThat(user.browser().texts("mark")).containsExactly("Müller", "Müller", "Müller");
        assertThat(user.isInView("mark")).isTrue();
        user.browser().screenshot("search");

        user.fill("JSON field", "\"status\":\"PAID\"" + ENTER);
        user.sees(".status", "Search complete. 1 match in");
        assertThat(keys()).containsExactly("order-15");
        user.fill("JSON field", "status" + ENTER);
        user.sees("[role=alert]", "such as customer.country=DE");
        user.open(node, "/topics/orders/records?regex=true&q=Sm.*h");
        user.sees("mark", "Smith");
    }

    @Test
    void aTailKeepsTheFilter() {
        kafka.createTopic("live", 1, 1);
        user.open(node, "/topics/live/records");
        user.fill("JSON field", "status=PAID");
        user.press("Live tail");
        user.sees(".status", "Live");

        kafka.send(List.of(
                record("live", 0, "open", order(1, "Smith", "OPEN")),
                record("live", 0, "paid", order(2, "Smith", "PAID"))));

        user.sees("mark", "\"status\": \"PAID\"");
        assertThat(keys()).containsExactly("paid");
    }

    @Test
    void showsAndSortsTheLag() {
        user.open(node, "/");
        user.sees("[aria-label='Highest lag'] tr", "shipping Classic Empty orders 0 17 3 h");
        user.browser().screenshot("overview");
        user.press("orders");
        user.seesRow("audit Group");
        assertThat(user.rows()).hasSize(2);
        user.press("Sort by Lag");
        user.sees("tbody tr:first-child", "shipping");
        user.browser().screenshot("consumers");
        user.press("Sort by Lag");
        user.sees("tbody tr:first-child", "audit");

        user.open(node, "/topics?filter=r");
        user.sees("tbody tr:first-child", "archive");
        user.press("Sort by Size");
        user.sees("tbody tr:first-child", "orders");
    }

    @Test
    void aPhoneShowsTheImportantColumns() {
        user.usePhone(true);
        Map<String, String> important = Map.of(
                "/topics/orders/records?q=ller", "mark",
                "/topics", "td.lead",
                "/groups", "td.lead",
                "/groups/shipping", "td.lead",
                "/", "td.lead");
        important.forEach((path, selector) -> {
            user.open(node, path);
            assertThat(user.isInView(selector)).as(path).isTrue();
            assertThat(user.browser().script("return document.documentElement.scrollWidth <= innerWidth"))
                    .as(path)
                    .isEqualTo(true);
            user.browser().screenshot("phone" + path.replaceAll("\\W", "-"));
        });
    }

    @Test
    void showsAndProducesNumbersAndUuids() {
        String uuid = "123e4567-e89b-12d3-a456-426614174000";
        kafka.createTopic("meters", 1, 1);
        kafka.send(List.of(new ProducerRecord<>(
                "meters",
                ByteBuffer.allocate(8).putLong(-9007199254740993L).array(),
                ByteBuffer.allocate(8).putDouble(21.5).array())));
        user.open(node, "/topics/meters/records");
        user.choose("Format", "As Double");
        user.choose("Key format", "Keys as Long");
        user.seesRow("-9007199254740993 21.5");

        user.press("Produce record");
        user.fill("Key", "2147483648");
        user.choose("Key format", "Integer");
        user.choose("Value format", "UUID");
        user.fill("Value", uuid);
        user.press("Produce");
        user.sees("dialog [role=alert]", "The key is not a valid Integer.");
        user.fill("Key", "-2" + ENTER);
        user.seesRow("ff ff ff fe Hex 12 3e 45 67 e8 9b");
        user.open(node, "/topics/meters/records?keyFormat=int&format=uuid");
        user.seesRow("-2 " + uuid);
    }

    @Test
    void exportsAndPurgesRecords(@TempDir Path downloads) {
        String large = "x".repeat(20_000);
        kafka.createTopic("saved", 1, 1);
        kafka.fill("saved", 0, 1200);
        kafka.send(List.of(record("saved", 0, "=1+1", "odd, \"Zoë\"\nline"), record("saved", 0, "@odd", large)));
        user.open(node, "/topics/saved/records?start=oldest");
        user.saveDownloadsIn(downloads);

        user.press("Export");
        user.confirm("Export", "Exported 1,202 records.");
        Wait.await("the JSON lines")
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(Files.readAllLines(downloads.resolve("saved.jsonl")))
                        .hasSize(1202)
                        .last()
                        .asString()
                        .endsWith("\"key\":\"@odd\",\"value\":\"" + large + "\",\"headers\":[]}"));

        user.fill("Search", "odd" + ENTER);
        user.sees(".status", "2 matches");
        user.press("Export");
        user.choose("File format", "CSV");
        user.confirm("Export", "Exported 2 records.");
        Wait.await("the CSV file")
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(Files.readString(downloads.resolve("saved.csv")))
                        .startsWith("\ufeffpartition,offset,time,key,value,headers\r\n0,1200,")
                        .contains(",\"'=1+1\",\"odd, \"\"Zoë\"\"\nline\",\"\"\r\n", ",\"'@odd\",\"" + large));

        user.open(node, "/topics/saved/records");
        kafka.commit("backup", "saved", 0, 0);
        user.press("Purge records");
        user.sees("dialog li", "The group backup:");
        user.fill("Type the name to confirm", "saved" + ENTER);
        user.sees(".state", "No records yet");
    }
}
