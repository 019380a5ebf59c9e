package io.rowlock.console;

import static io.rowlock.console.KafkaData.record;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ENTER;
import static org.openqa.selenium.Keys.ESCAPE;

import io.rowlock.testkit.tier.LongTier;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Browses, searches, tails, produces and redrives records. */
@LongTier
class RecordsTest extends OnOneNode {

    private static final String MARKUP = "<img src=x onerror=\"window.injected=1\"><b>bold</b>";

    @Test
    void showsMarkupAsText() {
        kafka.createTopic("markup", 1, 1);
        ProducerRecord<byte[], byte[]> record = record("markup", 0, "<i>key</i>", MARKUP);
        record.headers().add("<u>name</u>", "<s>value</s>".getBytes(UTF_8));
        kafka.send(List.of(record));
        String group = MARKUP + "/a%20b?c#d+e&f";
        kafka.commit(group, "markup", 0, 0);

        user.open(node, "/groups");
        user.press(group);
        user.sees("h1", group);
        user.press("markup");
        user.seesRow("<i>key</i> " + MARKUP);
        user.openFirstRecord();
        user.sees("dialog pre", MARKUP);
        user.sees("dialog tr", "<u>name</u> <s>value</s>");

        assertThat(user.browser().texts(":is(main, dialog) :is(img, b, i, u, s)"))
                .isEmpty();
        assertThat(user.browser().script("return window.injected")).isNull();
    }

    @Test
    void producesAndShowsEachFormat() {
        kafka.createTopic("formats", 1, 1);
        user.open(node, "/topics/formats/records");
        user.sees(".state", "No records yet");

        produce("JSON", "{");
        user.sees("dialog [role=alert]", "The value is not valid JSON");
        user.fill("Value", "{\"id\":9007199254740993,\"price\":1.10,\"tags\":[]}");
        user.confirm("Produce", "Produced to partition 0 at offset 0.");
        user.seesRow("9007199254740993");
        user.openFirstRecord();
        user.sees("dialog pre", "{ \"id\": 9007199254740993, \"price\": 1.10, \"tags\": [] }");
        user.choose("Value format", "Hex");
        user.sees("dialog pre", "00000000 7b 22 69 64");
        user.browser().type(ESCAPE);

        produce("Hex", "00ff 10");
        user.seesRow("0 1 null Hex 00 ff 10");
        user.press("Produce record");
        user.fill("Key", "ada");
        user.choose("Value format", "Tombstone (null)");
        user.press("Produce");
        user.seesRow("0 2 ada null");
        user.choose("Format", "As hex");
        user.seesRow("0 2 61 64 61 null");
    }

    @Test
    void showsAllOfALargeRecord() {
        kafka.createTopic("large", 1, 1);
        kafka.send(List.of(record("large", 0, "key", "x".repeat(100_000) + "the end")));

        user.open(node, "/topics/large/records");
        user.openFirstRecord();

        user.sees("dialog pre", "xthe end");
    }

    @Test
    void decodesRecordsWithARegisteredSchema() {
        kafka.createTopic("avro", 1, 1);
        user.open(node, "/schemas");
        user.press("Register schema");
        user.fill("Subject", "avro-value");
        user.fill("Schema", "{\"type\":\"record\",\"name\":\"A\",\"fields\":[{\"name\":\"n\",\"type\":\"long\"}]}");
        user.confirm("Register", "with id 1.");
        kafka.send(List.of(new ProducerRecord<>("avro", new byte[] {0, 0, 0, 0, 1, 84})));

        user.open(node, "/topics/avro/records");
        user.seesRow("Avro {\"n\":42}");
        user.openFirstRecord();
        user.sees("dialog", "schema id 1");
    }

    @Test
    void browsesFromAnOffsetOrATime() {
        kafka.createTopic("pages", 1, 1);
        Instant start = Instant.now().minusSeconds(3600);
        kafka.send(IntStream.range(0, 120)
                .mapToObj(i -> new ProducerRecord<>(
                        "pages", 0, start.plusSeconds(i).toEpochMilli(), new byte[0], ("v" + i).getBytes(UTF_8)))
                .toList());

        user.open(node, "/topics/pages/records");
        seesFirstRow("119 empty v119");
        user.press("Older");
        seesFirstRow("69 empty v69");
        user.press("Newer");
        seesFirstRow("119 empty v119");
        user.choose("Start", "Offset");
        user.fill("Offset", "17" + ENTER);
        seesFirstRow("17 empty v17");
        user.goBack();
        seesFirstRow("119 empty v119");

        user.open(node, "/topics/pages/records?start=time&time=" + start.plusMillis(99_500));
        seesFirstRow("100 empty v100");
    }

    @Test
    void searchesAcrossPartitions() {
        kafka.createTopic("haystack", 2, 1);
        kafka.fill("haystack", 0, 150);
        kafka.fill("haystack", 1, 150);
        user.open(node, "/topics/haystack/records");

        user.fill("Search", "VALUE-149" + ENTER);
        user.sees(".status", "Search complete. 2 matches in 300 records");
        user.fill("Search", "key-" + ENTER);
        user.sees(".status", "There may be more matches. 200 matches");
        user.open(node, "/topics/haystack/records?q=key-&in=value");
        user.sees(".state", "No matches");
        user.open(node, "/topics/haystack/records?q=(&regex=true");
        user.sees(".status", "Search failed.");
    }

    @Test
    void cancelsASearch() {
        kafka.createTopic("slow", 1, 1);
        kafka.fill("slow", 0, 1);
        user.open(node, "/topics/slow/records");
        user.seesRow("value-0");

        node.pause();
        try {
            user.fill("Search", "value" + ENTER);
            user.press("Cancel");
            user.sees(".status", "Search cancelled.");
        } finally {
            node.resume();
        }
        user.press("Search again");
        user.sees(".status", "Search complete. 1 match in 1 record");
    }

    @Test
    void tailsAFastTopicWithABoundedTable() {
        kafka.createTopic("fast", 1, 1);
        user.open(node, "/topics/fast/records");
        user.press("Live tail");
        user.sees(".status", "Live");
        user.press("Pause");
        kafka.send(List.of(record("fast", 0, "key", "during the pause")));
        user.press("Resume");
        seesFirstRow("during the pause");

        kafka.fill("fast", 0, 50_000);

        seesFirstRow("value-49999");
        assertThat(user.rows()).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void redrivesOneOrAllDeadLetters() {
        kafka.createTopic("orders", 1, 1);
        kafka.createTopic("refused", 1, 1);
        kafka.send(IntStream.range(0, 3).mapToObj(RecordsTest::deadLetter).toList());

        user.open(node, "/topics/refused/records");
        user.seesRow("order-1 Out of stock");
        user.press("Redrive partition 0, offset 1");
        user.confirm("Redrive", "Sent the record to orders.");
        user.open(node, "/topics/refused/records?q=order-2");
        user.seesRow("order-2 Out of stock");
        user.press("Redrive listed");
        user.sees("dialog h2", "Redrive 1 listed dead letter of refused?");
        user.press("Redrive listed");
        user.sees("dialog", "Sent 1 dead letter.");

        user.open(node, "/topics/refused/records");
        user.seesRow("order-1 Out of stock");
        user.press("Redrive all");
        user.sees("dialog h2", "Redrive all dead letters of refused?");
        user.press("Redrive all");
        user.sees("dialog", "Sent 1 dead letter.");

        user.open(node, "/topics/orders/records?start=oldest");
        user.awaitRows(3);
        assertThat(user.rows())
                .map(row -> row.substring(row.indexOf("order-")))
                .containsExactly("order-1", "order-2", "order-0");
    }

    private static ProducerRecord<byte[], byte[]> deadLetter(int number) {
        ProducerRecord<byte[], byte[]> record = record("refused", 0, "key", "order-" + number);
        record.headers()
                .add("dead-letter-topic", "orders".getBytes(UTF_8))
                .add("dead-letter-reason", "Out of stock".getBytes(UTF_8));
        return record;
    }

    private void produce(String format, String value) {
        user.press("Produce record");
        user.choose("Value format", format);
        user.fill("Value", value);
        user.press("Produce");
    }

    private void seesFirstRow(String text) {
        user.sees("tbody tr:first-child", text);
    }
}
