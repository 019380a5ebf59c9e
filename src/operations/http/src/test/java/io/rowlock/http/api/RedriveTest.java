package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static io.rowlock.http.api.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.admin.CommandException;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.TxnOffsetCommitRequest;
import io.rowlock.sql.SourceSettings;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SafetyTier
class RedriveTest extends OnOneNode {

    private static String header(String name, String value) {
        return "{'name':'%s','value':%s}".formatted(name, value.startsWith("{") ? value : "'" + value + "'");
    }

    private static String letter(String value, String source) {
        return "{'value':'%s','headers':[%s]}".formatted(value, header("dead-letter-topic", source));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            reactive-messaging | dead-letter-             | dead-letter-reason                 | 2                      | delayed-retry-count
            reactive-messaging | deserialization-failure- | deserialization-failure-reason     | 2                      | deserialization-failure-dlq
            share-group        | __dlq.errors.            | __dlq.errors.message               | 2                      | __dlq.errors.group
            kafka-connect      | __connect.errors.        | __connect.errors.exception.message | 2                      | __connect.errors.stage
            kafka-streams      | __streams.errors.        | __streams.errors.message           | 2                      | __streams.errors.stacktrace
            spring-kafka       | kafka_dlt-original-      | kafka_dlt-exception-message        | {'base64':'AAAAAg=='} | kafka_dlt-exception-fqcn
            spring-kafka       | kafka_original-          | kafka_exception-message            | {'base64':'AAAAAg=='} | retry_topic-attempts
            """)
    void aDeadLetterReturnsToItsPartitionWithoutTheAddedHeaders(
            String format, String prefix, String reason, String partition, String other) {
        String source = api.topic(prefix + "source", 3);
        String letters = api.topic(prefix + "letters", 1);
        api.produce(
                letters,
                "{'key':'k','value':'v','headers':["
                        + String.join(
                                ",",
                                header("trace", "t"),
                                header(prefix + "topic", prefix + "source"),
                                header(prefix + "partition", partition),
                                header(reason, "broken"),
                                header(other, "1"))
                        + "]}");
        assertThat(api.get(letters + "/records").at("/items/0/deadLetter"))
                .isEqualTo(json("{'format':'%s','topic':'%ssource','partition':2,'offset':null,'reason':'broken'}"
                        .formatted(format, prefix)));

        assertThat(api.post(letters + "/redrive", "{'partition':0,'offset':'0'}")
                        .get("redriven")
                        .asInt())
                .isOne();

        JsonNode record = api.get(source + "/partitions/2/records/0");
        assertThat(record.at("/key/text").asText() + record.at("/value/text").asText())
                .isEqualTo("kv");
        assertThat(record.get("headers").findValuesAsText("name")).containsExactly("trace");
    }

    @Test
    void aRecordThatFitsOnlyCompressedReturns() {
        api.expect(201, "POST", "/topics", "{'name':'tight','configs':{'max.message.bytes':200}}");
        String letters = api.topic("tight-letters", 1);
        api.produce(letters, letter("x".repeat(300), "tight"));

        api.post(letters + "/redrive", "{'all':true}");

        assertThat(api.get("/topics/tight/records").at("/items/0/value/text").asText())
                .isEqualTo("x".repeat(300));
    }

    @Test
    void allSendsEachDeadLetterOnceAndReportsTheSkipped() {
        api.expect(201, "POST", "/topics", "{'name':'orders','configs':{'max.message.bytes':200}}");
        String letters = api.topic("failed", 1);
        api.produce(
                letters,
                letter("a", "orders"),
                "{'value':'plain'}",
                letter("b", "gone"),
                letter("c", "failed"),
                letter(IntStream.range(0, 300).mapToObj(Integer::toString).collect(Collectors.joining()), "orders"),
                letter("d", "not a name"),
                letter("e", "orders"));

        JsonNode first = api.post(letters + "/redrive", "{'all':true}");
        assertThat(first.get("redriven").asInt()).isEqualTo(2);
        assertThat(first.get("complete").asBoolean()).isTrue();
        assertThat(first.get("skippedRecords")
                        .valueStream()
                        .map(each -> each.get("offset").asText() + " "
                                + each.get("reason").asText())
                        .sorted())
                .satisfiesExactly(
                        skip -> assertThat(skip).startsWith("1 It has no header"),
                        skip -> assertThat(skip).isEqualTo("2 Its source topic does not exist."),
                        skip -> assertThat(skip).startsWith("3 Its source topic is the dead-letter topic"),
                        skip -> assertThat(skip).startsWith("4 ").contains("MESSAGE_TOO_LARGE"),
                        skip -> assertThat(skip).isEqualTo("5 Its source topic does not exist."));

        api.produce(letters, letter("f", "orders"));
        String until = first.get("until").asText();
        assertThat(api.post(letters + "/redrive", "{'all':true,'until':'" + until + "'}")
                        .get("redriven")
                        .asInt())
                .isZero();
        assertThat(api.post(letters + "/redrive", "{'all':true}")
                        .get("redriven")
                        .asInt())
                .isOne();
        assertThat(each(api.get("/topics/orders/records"), "/value/text")).containsExactly("a", "e", "f");
    }

    @Test
    @LongTier
    void aLargeRedriveContinuesUpToTheEndOfItsStart() {
        String source = api.topic("many", 1);
        String letters = api.topic("many-failed", 2);
        for (int i = 0; i < 12; i++) {
            api.produce(letters, Collections.nCopies(1000, letter("v", "many")).toArray(String[]::new));
        }

        JsonNode result = api.post(letters + "/redrive", "{'all':true}");
        assertThat(result.get("complete").asBoolean()).isFalse();
        api.produce(letters, letter("late", "many"));
        while (!result.get("complete").asBoolean()) {
            result = api.post(
                    letters + "/redrive",
                    "{'all':true,'until':'" + result.get("until").asText() + "'}");
        }

        List<String> values = new ArrayList<>();
        JsonNode page = api.get(source + "/records?limit=1000");
        values.addAll(each(page, "/value/text"));
        while (page.get("more").asBoolean()) {
            page = api.get(
                    source + "/records?limit=1000&cursor=" + page.get("cursor").asText());
            values.addAll(each(page, "/value/text"));
        }
        assertThat(values).hasSize(12_000).containsOnly("v");
    }

    @Test
    void aShareGroupsDeadLetterWithoutACopyIsReadFromItsSource() {
        String source = api.topic("jobs", 1);
        String letters = api.topic("dlq.jobs", 1);
        api.produce(source, "{'value':'job','headers':[" + header("trace", "t") + "]}");
        for (String offset : List.of("0", "7")) {
            api.produce(
                    letters,
                    "{'headers':["
                            + String.join(
                                    ",",
                                    header("__dlq.errors.topic", "jobs"),
                                    header("__dlq.errors.partition", "0"),
                                    header("__dlq.errors.offset", offset))
                            + "]}");
        }

        assertThat(api.post(letters + "/redrive", "{'all':true}")
                        .at("/skippedRecords/0/reason")
                        .asText())
                .contains("no longer exists");

        JsonNode records = api.get(source + "/records");
        assertThat(each(records, "/value/text")).containsExactly("job", "job");
        assertThat(each(records, "/headers/0/name")).containsExactly("trace", "trace");
    }

    @Test
    void anotherRecordAtADeadLettersOffsetIsNotSent() {
        String source = api.topic("replaced", 1);
        String letters = api.topic("dlq.replaced", 1);
        api.produce(source, "{'value':'job','timestamp':4000}");
        for (String timestamp : List.of("4102", "4000")) {
            api.produce(
                    letters,
                    "{'headers':["
                            + String.join(
                                    ",",
                                    header("__dlq.errors.topic", "replaced"),
                                    header("__dlq.errors.partition", "0"),
                                    header("__dlq.errors.offset", "0"),
                                    header("__dlq.errors.timestamp", timestamp))
                            + "]}");
        }

        assertThat(api.post(letters + "/redrive", "{'all':true}")
                        .get("skippedRecords")
                        .findValuesAsText("offset"))
                .containsExactly("0");
        assertThat(each(api.get(source + "/records"), "/value/text")).containsExactly("job", "job");
    }

    @Test
    void aRecordThatIsNewerThanADeadLetterWithoutItsTimestampIsNotSent() {
        String source = api.topic("newer", 1);
        String letters = api.topic("dlq.newer", 1);
        long now = System.currentTimeMillis();
        api.produce(source, "{'value':'job','timestamp':" + now + "}");
        String origin = String.join(
                ",",
                header("__dlq.errors.topic", "newer"),
                header("__dlq.errors.partition", "0"),
                header("__dlq.errors.offset", "0"));
        String letter = "{'timestamp':%d,'headers':[%s]}";
        api.produce(
                letters,
                letter.formatted(now - 1001, origin),
                letter.formatted(now - 1000, origin),
                letter.formatted(now - 1001, origin + "," + header("__dlq.errors.timestamp", Long.toString(now))));

        // Without a database, the time of the topic's creation is unknown.
        JsonNode skipped = ApiClient.serve(fixture, 1, Map.of())
                .post(letters + "/redrive", "{'all':true}")
                .get("skippedRecords");

        assertThat(skipped.findValuesAsText("offset")).containsExactly("0");
        assertThat(skipped.at("/0/reason").asText()).contains("newer than the dead letter");
        assertThat(each(api.get(source + "/records"), "/value/text")).hasSize(3);
    }

    @Test
    void aLaterTimestampIsNoObstacleInATopicThatPrecedesTheDeadLetter(@TempDir Path database) throws Exception {
        String source = api.topic("future", 1);
        String letters = api.topic("dlq.future", 1);
        api.produce(source, "{'value':'job','timestamp':9000000}");
        String origin = String.join(
                ",",
                header("__dlq.errors.topic", "future"),
                header("__dlq.errors.partition", "0"),
                header("__dlq.errors.offset", "0"));
        String letter = "{'timestamp':%d,'headers':[%s]}";
        api.produce(letters, letter.formatted(4_000, origin), letter.formatted(6_000, origin));
        try (EmbeddedPostgres postgres = EmbeddedPostgres.launch(database)) {
            postgres.awaitReady(Wait.TIMEOUT);
            SourceSettings cluster =
                    new SourceSettings("own", postgres.jdbcUrl(), postgres.username(), postgres.password(), null);
            try (Connection connection = cluster.connect();
                    Statement statement = connection.createStatement()) {
                statement.execute("""
                        CREATE SCHEMA rowlock;
                        CREATE TABLE rowlock.topic AS SELECT 'future'::text AS name, to_timestamp(5) AS created_at""");
            }

            JsonNode result = ApiClient.serve(fixture, 1, Map.of("cluster", cluster::connect))
                    .post(letters + "/redrive", "{'all':true}");

            assertThat(result.get("skippedRecords").findValuesAsText("offset")).containsExactly("0");
            assertThat(each(api.get(source + "/records"), "/value/text")).containsExactly("job", "job");
        }
    }

    @ParameterizedTest
    @CsvSource({"late_retry_5000, late, 1, 7", "downstream, downstream, 0, 3"})
    void aDeadLetterOfARetryTopicHasItsFirstOrigin(String failedIn, String topic, int partition, String offset) {
        String letters = api.topic("letters-of-" + failedIn, 1);
        api.produce(
                letters,
                "{'headers':["
                        + String.join(
                                ",",
                                header("delayed-retry-topic", "late"),
                                header("delayed-retry-partition", "1"),
                                header("delayed-retry-offset", "7"),
                                header("dead-letter-topic", failedIn),
                                header("dead-letter-partition", "0"),
                                header("dead-letter-offset", "3"))
                        + "]}");

        assertThat(api.get(letters + "/records").at("/items/0/deadLetter"))
                .isEqualTo(
                        json("{'format':'reactive-messaging','topic':'%s','partition':%d,'offset':'%s','reason':null}"
                                .formatted(topic, partition, offset)));
    }

    @Test
    void aRedriveStopsAtTheFirstFailureAndContinuesThere() {
        String healthy = api.topic("healthy", 1);
        String broken = api.topic("broken", 1);
        String letters = api.topic("mixed", 1);
        api.produce(letters, letter("a", "healthy"), letter("b", "broken"), "{}", letter("c", "healthy"));
        ApiClient failing = ApiClient.intercepting(fixture, request -> {
            if (request instanceof ProduceRequest produce
                    && produce.topicData().get(0).name().equals("broken")) {
                throw CommandException.failed("The produce failed.");
            }
        });

        for (int sent : List.of(1, 0)) {
            JsonNode problem = failing.expect(400, "POST", letters + "/redrive", "{'all':true}");
            assertThat(problem.get("redriven").asInt()).isEqualTo(sent);
            assertThat(problem.get("skippedRecords")).isEmpty();
        }
        assertThat(api.post(letters + "/redrive", "{'all':true}").get("skipped").asInt())
                .isOne();

        assertThat(each(api.get(healthy + "/records"), "/value/text")).containsExactly("a", "c");
        assertThat(each(api.get(broken + "/records"), "/value/text")).containsExactly("b");
    }

    @Test
    void aFailedCommitReportsTheSentLetters() {
        api.topic("uncommitted", 1);
        String letters = api.topic("uncommitted-letters", 1);
        api.produce(letters, letter("a", "uncommitted"), letter("b", "uncommitted"));
        AtomicInteger commits = new AtomicInteger();
        ApiClient failing = ApiClient.intercepting(fixture, request -> {
            if (request instanceof OffsetCommitRequest && commits.incrementAndGet() > 1) {
                throw CommandException.failed("The commit failed.");
            }
        });

        JsonNode problem = failing.expect(400, "POST", letters + "/redrive", "{'all':true}");

        assertThat(problem.get("detail").asText()).isEqualTo("The commit failed.");
        assertThat(problem.get("redriven").asInt()).isEqualTo(2);
    }

    @Test
    void eachLetterIsSentOnceAndASkippedOneLater() {
        String source = api.topic("once", 1);
        String letters = api.topic("once-letters", 1);
        api.produce(letters, letter("a", "once"), letter("b", "missing"), letter("c", "once"), letter("d", "once"));
        String selection = "{'letters':[{'partition':0,'offset':2},{'partition':0,'offset':0}]}";

        assertThat(counts(letters, "{'partition':0,'offset':2}")).isEqualTo("1 sent, 0 before, 0 skipped");
        assertThat(counts(letters, selection)).isEqualTo("1 sent, 1 before, 0 skipped");
        assertThat(counts(letters, "{'all':true}")).isEqualTo("1 sent, 0 before, 1 skipped");
        String created = api.topic("missing", 1);
        assertThat(counts(letters, "{'all':true}")).isEqualTo("1 sent, 0 before, 0 skipped");
        assertThat(counts(letters, selection)).isEqualTo("0 sent, 2 before, 0 skipped");

        assertThat(each(api.get(source + "/records"), "/value/text")).containsExactly("c", "a", "d");
        assertThat(each(api.get(created + "/records"), "/value/text")).containsExactly("b");
    }

    /** The first attempt leaves its transaction open, as a killed node does. */
    @Test
    void anInterruptedRedriveSendsNothingTwice() {
        String source = api.topic("interrupted", 1);
        String letters = api.topic("interrupted-letters", 1);
        api.produce(letters, letter("a", "interrupted"));
        for (Class<?> step : List.of(EndTxnRequest.class, TxnOffsetCommitRequest.class)) {
            ApiClient failing = ApiClient.intercepting(fixture, request -> {
                if (step.isInstance(request)) {
                    throw CommandException.failed("The node has stopped.");
                }
            });
            assertThat(failing.expect(400, "POST", letters + "/redrive", "{'all':true}")
                            .get("redriven")
                            .asInt())
                    .isZero();
        }

        assertThat(counts(letters, "{'all':true}")).isEqualTo("1 sent, 0 before, 0 skipped");
        assertThat(each(api.get(source + "/records"), "/value/text")).containsExactly("a");
    }

    @Test
    void aCopyReachesOtherConsumersOnlyOnRequest() {
        String source = api.topic("popular", 1);
        String letters = api.topic("popular-letters", 1);
        for (String group : List.of("billing", "shipping")) {
            api.post("/groups/" + group + "/reset-offsets", "{'topic':'popular','to':'earliest'}");
            api.produce(
                    letters,
                    "{'value':'%s','headers':[%s,%s]}"
                            .formatted(
                                    group, header("dead-letter-topic", "popular"), header("dead-letter-group", group)));
        }

        assertThat(api.post(letters + "/redrive", "{'all':true}")
                        .at("/skippedRecords/0/reason")
                        .asText())
                .contains("would also reach shipping", "Group billing is not running", "--every-group");

        String own = api.topic("redrive.billing.popular", 1);
        api.post("/groups/billing/reset-offsets", "{'topic':'redrive.billing.popular','to':'earliest'}");
        assertThat(counts(letters, "{'all':true,'group':'billing'}")).isEqualTo("1 sent, 0 before, 0 skipped");
        assertThat(counts(letters, "{'all':true,'everyGroup':true}")).isEqualTo("1 sent, 0 before, 0 skipped");
        assertThat(each(api.get(own + "/records"), "/value/text")).containsExactly("billing");
        assertThat(each(api.get(source + "/records"), "/value/text")).containsExactly("shipping");
    }

    @Test
    void aCopyDoesNotReplaceTheLaterRecordsOfACompactedTopic() {
        api.expect(201, "POST", "/topics", "{'name':'prices','configs':{'cleanup.policy':'compact'}}");
        String letters = api.topic("prices-letters", 1);
        api.produce(letters, "{'key':'k','value':'old','headers':[" + header("dead-letter-topic", "prices") + "]}");

        assertThat(api.post(letters + "/redrive", "{'all':true}")
                        .at("/skippedRecords/0/reason")
                        .asText())
                .contains("compacted");
    }

    private String counts(String letters, String body) {
        JsonNode result = api.post(letters + "/redrive", body);
        return result.get("redriven") + " sent, " + result.get("alreadySent") + " before, " + result.get("skipped")
                + " skipped";
    }

    /** The two servers share only the broker. */
    @Test
    void aRunningRedriveExcludesThoseOfOtherServers() {
        String source = api.topic("contended", 1);
        String letters = api.topic("contended-letters", 1);
        api.produce(letters, letter("a", "contended"));
        List<String> rejections = new CopyOnWriteArrayList<>();
        ApiClient first = ApiClient.intercepting(fixture, request -> {
            if (request instanceof ProduceRequest) {
                rejections.add(api.problem(409, "POST", letters + "/redrive", "{'all':true}"));
            }
        });

        first.post(letters + "/redrive", "{'all':true}");
        api.post(letters + "/redrive", "{'all':true}");

        assertThat(rejections)
                .singleElement()
                .asString()
                .startsWith("Another request")
                .contains("PostgreSQL");
        assertThat(each(api.get(source + "/records"), "/value/text")).containsExactly("a");

        api.expect(204, "DELETE", "/groups/rowlock-redrive.contended-letters", "");
        api.post(letters + "/redrive", "{'all':true}");
        assertThat(each(api.get(source + "/records"), "/value/text")).containsExactly("a", "a");
    }
}
