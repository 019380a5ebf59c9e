package io.rowlock.console;

import static io.rowlock.console.KafkaData.record;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ENTER;

import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A list is complete, or says what it lacks. */
@LongTier
class PartialAnswersTest extends OnOneNode {
    /** Writes the keys 0 and so on in turn to three partitions, a millisecond apart. */
    private void spread(String topic, int count) {
        long start = System.currentTimeMillis() - count;
        kafka.send(IntStream.range(0, count)
                .mapToObj(i -> new ProducerRecord<>(
                        topic,
                        i % 3,
                        start + i,
                        Integer.toString(i).getBytes(UTF_8),
                        ("{\"total\":" + i + "}").getBytes(UTF_8)))
                .toList());
    }

    private List<Integer> keys() {
        Object texts = user.browser()
                .script("return [...document.querySelectorAll('.record-key')].map(cell => cell.innerText).join(' ')");
        return Pattern.compile("\\d+")
                .matcher(String.valueOf(texts))
                .results()
                .map(key -> Integer.valueOf(key.group()))
                .toList();
    }

    @Test
    void theOverviewFindsTheLagAmongManyGroups() {
        kafka.createTopic("popular", 1, 1);
        kafka.fill("popular", 0, 3300);
        IntStream.range(100, 400).forEach(i -> kafka.commit("group-" + i, "popular", 0, i == 399 ? 0 : 3300));

        user.open(node, "/");

        user.sees("[aria-label='Highest lag'] tr", "group-399 Classic Empty popular 0 3,300");
    }

    @Test
    void aContinuedSearchKeepsItsMatchesInTheOrderOfTime() {
        kafka.createTopic("searched", 3, 1);
        spread("searched", 400);
        user.open(node, "/topics/searched/records?start=oldest&q=total");
        user.sees(".status", "There may be more matches. 200 matches");
        user.press("Continue");
        user.sees(".status", "400 matches in 400 records");
        assertThat(keys()).isEqualTo(IntStream.range(0, 400).boxed().toList());

        user.fill("JSON field", "total>100 && total<102" + ENTER);
        user.sees(".status", "Search complete. 1 match in");
        user.fill("JSON field", "100<total<102" + ENTER);
        user.sees("[role=alert]", "Join conditions with &&");
        user.choose("Start", "Time");
        user.browser().find("[name=until]");
    }

    @ParameterizedTest
    @ValueSource(ints = {600, 9000})
    void aResumedTailShowsTheNewestRecords(int count) {
        String topic = "tailed-" + count;
        kafka.createTopic(topic, 3, 1);
        user.open(node, "/topics/" + topic + "/records?live=true");
        user.sees(".status", "Live");
        user.press("Pause");
        spread(topic, count);

        user.press("Resume");

        Wait.await("the newest records")
                .untilAsserted(() -> assertThat(keys())
                        .isEqualTo(IntStream.rangeClosed(1, 100)
                                .mapToObj(i -> count - i)
                                .toList()));
        user.sees(".status", "newest 100 shown");
    }

    @Test
    void aLinkToADeletedRecordShowsNoOther() {
        kafka.createTopic("trimmed", 1, 1);
        kafka.fill("trimmed", 0, 5);
        user.open(node, "/topics/trimmed/records?start=oldest");
        user.openFirstRecord();
        String link =
                Objects.requireNonNull(user.browser().find("dialog .facts a").getDomAttribute("href"));
        node.run("topic", "trim", "trimmed", "--before", "2", "--yes", "-b", node.bootstrap())
                .expectSuccess();

        user.open(node, link.substring(1));

        user.sees(".notice", "Partition 0 has no readable record at offset 0.");
        assertThat(user.rows()).isEmpty();
        user.browser().screenshot("deleted-record");
        user.press("Show the later records");
        user.awaitRows(3);
    }

    @Test
    void leadsFromAGroupToTheTransactionThatBlocksIt() {
        kafka.createTopic("held", 1, 1);
        kafka.commit("waiting", "held", 0, 0);
        try (KafkaProducer<byte[], byte[]> producer =
                kafka.newProducer(Map.of("transactional.id", "slow-1", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            var unused = producer.send(record("held", 0, "key", "value"));
            producer.flush();

            user.open(node, "/groups/waiting");
            user.sees(".attention", "waiting cannot read committed records of held-0 from offset 0");
            user.browser().screenshot("blocked-group");
            user.press("transaction slow-1");
            user.seesRow("slow-1 Ongoing");
        }
    }
}
