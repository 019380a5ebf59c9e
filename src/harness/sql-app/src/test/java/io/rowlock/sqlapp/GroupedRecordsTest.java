package io.rowlock.sqlapp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.connector.ConsumerRecord;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code records-per-transaction}, each record has the outcome that it would have alone. */
@QuarkusTest
@SafetyTier
@SuppressWarnings("NullAway.Init")
class GroupedRecordsTest {

    private static final String OUT = "grouped-out";

    @Inject
    RowlockCompanion companion;

    @Inject
    DataSource database;

    @BeforeEach
    void prepare() throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER TABLE entry DROP CONSTRAINT IF EXISTS once,"
                    + " ADD CONSTRAINT once UNIQUE (channel, text) INITIALLY DEFERRED");
        }
        companion.skipExisting(OUT);
    }

    @Test
    void waitingRecordsShareTransactions() {
        sendBacklog("grouped", "plain", steps("", 0, 300));

        assertThat(results(301)).isEqualTo(concat(List.of("first!"), texts(0, 300)));
        assertThat(rows("plain")).isEqualTo(concat(List.of("first!"), texts(0, 300)));
        assertThat(query("SELECT count(DISTINCT xmin::text) < 150 FROM entry WHERE channel = 'plain'"))
                .containsExactly("true");
        companion.awaitCaughtUp("grouped", "grouped");
    }

    @Test
    void aSingleRecordWaitsForNoOther() {
        companion.send("grouped", "single", step("", "alone"));

        assertThat(results(1)).containsExactly("alone!");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"unchecked", "checked", "tolerated", "marked", "too long", "too large", "deferred", "unreadable"
            })
    void onlyTheBadRecordsBecomeDeadLetters(String failure) {
        List<String> bad = IntStream.range(0, 3)
                .mapToObj(i -> switch (failure) {
                    case "deferred" -> step("", Integer.toString(i));
                    case "unreadable" -> "{" + i;
                    default -> step(failure, "bad " + i);
                })
                .toList();
        List<String> one = bad.subList(0, 1);
        List<String> two = bad.subList(1, 3);
        sendBacklog("grouped", failure, concat(steps("", 0, 30), one, steps("", 30, 50), two, steps("", 50, 70)));

        List<String> first = List.of("first!");
        assertThat(results(74)).isEqualTo(concat(first, texts(0, 30), one, texts(30, 50), two, texts(50, 70)));
        assertThat(rows(failure))
                .isEqualTo(
                        failure.equals("tolerated")
                                ? concat(
                                        first,
                                        texts(0, 30),
                                        List.of("bad 0!"),
                                        texts(30, 50),
                                        List.of("bad 1!", "bad 2!"),
                                        texts(50, 70))
                                : concat(first, texts(0, 70)));
    }

    @Test
    void theDeadLetterOfAFailedCommitNamesTheConstraint() {
        companion.send("grouped", "twice", step("", "same"));
        companion.send("grouped", "twice", step("", "same"));

        assertThat(companion
                        .within(Wait.TIMEOUT)
                        .awaitRecords(OUT, 2, String.class)
                        .get(1)
                        .headers())
                .filteredOn(header -> header.name().equals("dead-letter-cause"))
                .singleElement()
                .satisfies(header -> assertThat(header.value()).asString(UTF_8).contains("constraint \"once\""));
    }

    @Test
    void anEmittersRecordsKeepTheirPlaceAmongTheResults() {
        sendBacklog("grouped", "emit", steps("emit", 0, 50));

        assertThat(results(101).subList(1, 101))
                .isEqualTo(texts(0, 50).stream()
                        .flatMap(text -> Stream.of("before " + text, text))
                        .toList());
    }

    @Test
    void anInboxGroupsDifferentKeysAndBlamesOnlyTheBadRecords() {
        companion.send("grouped-inbox", "first", step("wait", "first"));
        List<String> bad = List.of(step("unchecked", "bad"), step("marked", "bad"), step("too long", "bad"), "{");
        for (int i = 0; i < 400; i++) {
            companion.send("grouped-inbox", "key " + i % 100, step("", Integer.toString(i)));
            if (i % 100 == 50) {
                companion.send("grouped-inbox", "bad " + i, bad.get(i / 100));
            }
        }
        Steps.GATES.computeIfAbsent("inbox", any -> new CountDownLatch(1)).countDown();

        assertThat(results(bad.size())).containsExactlyInAnyOrderElementsOf(bad);
        Wait.until("all records have committed", () -> rows("inbox").size() >= 401);
        List<String> rows = rows("inbox");
        assertThat(rows).containsExactlyInAnyOrderElementsOf(concat(List.of("first!"), texts(0, 400)));
        IntStream.range(0, 300).forEach(i -> assertThat(rows).containsSubsequence(i + "!", (i + 100) + "!"));
        assertThat(query("SELECT DISTINCT xmin::text FROM entry WHERE channel = 'inbox'"))
                .hasSizeLessThan(401);
    }

    @Test
    void aBatchsEmittedRecordsKeepTheirOrderAndOnlyTheBadOneIsLeftOut() {
        List<String> bad = List.of(step("too large", "bad"));
        sendBacklog("emitting", "emitting", concat(steps("", 0, 30), bad, steps("", 30, 50)));

        assertThat(results(52)).isEqualTo(concat(List.of("first!"), texts(0, 30), bad, texts(30, 50)));
        assertThat(rows("emitting")).isEqualTo(concat(List.of("first!"), texts(0, 50)));
    }

    @Test
    void aMethodMayChangeAndReuseItsArrays() {
        List<String> values = IntStream.range(0, 50).mapToObj("%03d"::formatted).toList();
        values.forEach(value -> companion.send("arrays", "key", value));
        Steps.GATES.computeIfAbsent("arrays", any -> new CountDownLatch(1)).countDown();

        assertThat(companion.within(Wait.TIMEOUT).awaitRecords("arrays-out", 45, String.class))
                .map(ConsumerRecord::value)
                .isEqualTo(values.stream().filter(value -> !value.endsWith("9")).toList());
    }

    @Test
    void aRecordSeesTheBulkUpdateOfTheOneBefore() {
        createCounter("bulk");
        sendBacklog("grouped", "bulk", steps("count", 0, 50));

        assertThat(results(51).subList(1, 51))
                .isEqualTo(IntStream.range(0, 50).mapToObj(Integer::toString).toList());
    }

    @Test
    void aRecordThatWaitsForALockHoldsNoEarlierOneBack() throws SQLException {
        createCounter("locked");
        try (Connection other = database.getConnection();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT FROM entry WHERE channel = 'counter locked' FOR UPDATE");
            sendBacklog("contended", "locked", concat(steps("", 0, 30), steps("count", 30, 31), steps("", 31, 50)));

            Wait.until(
                    "the earlier records have committed", () -> rows("locked").size() == 31);
            other.commit();
        }

        Wait.until("all records have committed", () -> rows("locked").size() == 51);
        assertThat(rows("counter locked")).containsExactly("1");
    }

    /** The second transaction of a record would wait for ever for the row that the record before has locked. */
    @Test
    void aMethodThatWaitsForItsOwnGroupContinuesWithSingleRecords() {
        createCounter("stalled");
        sendBacklog("stalled", "stalled", steps("count twice", 0, 100));

        Wait.until("all records have committed", () -> rows("stalled").size() == 101);
        assertThat(rows("stalled")).isEqualTo(concat(List.of("first!"), texts(0, 100)));
    }

    private void sendBacklog(String topic, String scenario, List<String> values) {
        companion.send(topic, scenario, step("wait", "first"));
        values.forEach(value -> companion.send(topic, scenario, value));
        Steps.GATES.computeIfAbsent(scenario, any -> new CountDownLatch(1)).countDown();
    }

    private static String step(String action, String text) {
        return "{\"action\":\"%s\",\"text\":\"%s\"}".formatted(action, text);
    }

    private static List<String> steps(String action, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> step(action, Integer.toString(i)))
                .toList();
    }

    private static List<String> texts(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> i + "!").toList();
    }

    @SafeVarargs
    private static List<String> concat(List<String>... parts) {
        List<String> all = new ArrayList<>();
        for (List<String> part : parts) {
            all.addAll(part);
        }
        return all;
    }

    private List<String> results(int count) {
        return companion.within(Wait.TIMEOUT).awaitRecords(OUT, count, String.class).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private static void createCounter(String scenario) {
        QuarkusTransaction.requiringNew().run(() -> Entry.store("counter " + scenario, "0"));
    }

    private static List<String> rows(String scenario) {
        return query("SELECT text FROM entry WHERE channel = '" + scenario + "' ORDER BY id");
    }

    private static List<String> query(String sql) {
        return QuarkusTransaction.requiringNew()
                .call(() -> Entry.getSession().createNativeQuery(sql, Object.class).getResultList().stream()
                        .map(String::valueOf)
                        .toList());
    }
}
