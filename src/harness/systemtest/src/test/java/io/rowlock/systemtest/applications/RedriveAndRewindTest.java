package io.rowlock.systemtest.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Redrives dead letters to the channels of a running application, and rewinds its groups. The value {@code flaky} fails twice in each channel. */
@SafetyTier
class RedriveAndRewindTest extends SqlAppFixture {

    private String[] options = {};

    @BeforeAll
    void start() {
        for (PostgresAccess database : List.of(own, cluster)) {
            query(database, "ALTER TABLE public.entry ADD sends boolean DEFAULT (NOT rowlock.is_replaying())");
            // Each replay fails unless the libraries' transactions find their first results.
            query(database, "ALTER TABLE public.entry ADD CHECK (rowlock.cancel(channel || text) IS NOT NULL)");
        }
        Clients.done(admin.createTopics(List.of(new NewTopic("shared", 4, (short) 1)))
                .all());
        rowlock("group config resumed --config share.delivery.count.limit=2").expectSuccess();
        options = Stream.of(
                        "timed.topic=shared",
                        "letters.topic=shared",
                        "letters.exactly-once=false",
                        "delayed.topic=shared",
                        "delayed.delayed-retry-topic.max-retries=0",
                        "keyed.topic=shared",
                        "keyed.auto.offset.reset=earliest",
                        "keyed.inbox.max-attempts=1",
                        "keyed.records-per-transaction=8",
                        "resumed.topic=shared",
                        "resumed.inbox=false",
                        "resumed.share-group=true",
                        "orders.records-per-transaction=8")
                .map("-Dmp.messaging.incoming."::concat)
                .toArray(String[]::new);
        app = startApp(options);
    }

    @Test
    void onlyTheFailedConsumerReceivesALetterAndAReplayOutdatesIt() {
        send("shared", 1, "a", "flaky", "z");
        awaitEntries(cluster, "delayed", "a", "z");
        awaitEntries(cluster, "keyed", "a", "z");
        // These two are not exactly-once, so each attempt commits despite its checked exception.
        awaitEntries(own, "letters", "a", "flaky", "z");
        awaitEntries(own, "resumed", "a", "flaky", "flaky", "z");
        awaitEntries(own, "timed", "a", "z");

        // The first copy fails again.
        for (String channel : List.of("delayed", "keyed")) {
            for (int letters = 1; letters <= 2; letters++) {
                awaitLetters(channel, letters);
                redriveOne("dead-letter-topic-" + channel, channel);
            }
            awaitEntries(cluster, channel, "a", "flaky", "z");
        }
        awaitLetters("letters", 1);
        redriveOne("dead-letter-topic-letters", "letters");
        awaitEntries(own, "letters", "a", "flaky", "flaky", "z");
        redriveOne("dlq.resumed", "resumed");
        awaitEntries(own, "resumed", "a", "flaky", "flaky", "flaky", "z");

        assertThat(rowlock("redrive dlq.resumed --offset 0").expectSuccess().out())
                .contains("Sent 0 dead letters. An earlier redrive has sent 1.");
        assertThat(Clients.readAll(node, Clients.partitions("shared", 4), Map.of()))
                .hasSize(3);
        assertThat(entries(own, "timed", "")).containsExactly("a", "z");

        // This record fails before the first replay and in it, and both letters wait.
        for (String channel : List.of("delayed", "keyed")) {
            query(
                    cluster,
                    "ALTER TABLE public.entry ADD CONSTRAINT %1$s CHECK ((channel, text) <> ('%1$s', 'rejected'))"
                            .formatted(channel));
        }
        send("shared", 2, "rejected", "last");
        for (String channel : List.of("delayed", "keyed")) {
            awaitEntries(cluster, channel, "a", "flaky", "last", "z");
            awaitLetters(channel, 3);
            rewind(cluster, channel, "shared");
            awaitEntries(cluster, channel, "a", "flaky", "last", "z");
            assertThat(sending(cluster, channel)).isEmpty();
            awaitLetters(channel, 4);

            query(cluster, "ALTER TABLE public.entry DROP CONSTRAINT " + channel);
            rewind(cluster, channel, "shared");
            awaitEntries(cluster, channel, "a", "flaky", "last", "rejected", "z");
            assertThat(sending(cluster, channel)).containsExactly("rejected");

            assertThat(rowlock("redrive dead-letter-topic-" + channel)
                            .expectSuccess()
                            .out())
                    .contains("Sent 2 dead letters");
            // The topic has four copies, and the markers of the first two redrives.
            await(
                    "the outdated copies are skipped",
                    () -> query(cluster, """
                    SELECT next_offset >= 6 FROM rowlock.v_positions WHERE topic = 'redrive.%1$s.shared'
                    UNION ALL SELECT (next_offsets ->> '0')::bigint >= 6 FROM rowlock.v_inboxes WHERE topic = 'redrive.%1$s.shared' AND records = 0
                    """.formatted(channel)).equals(List.of("t")));
            assertThat(entries(cluster, channel, "")).containsExactlyInAnyOrder("a", "flaky", "last", "rejected", "z");
        }
    }

    /** New records go to one partition, so three are idle. The application is killed in the last replay. */
    @Test
    void aRewindRebuildsTablesWhileRecordsArrive() {
        Map<String, PostgresAccess> channels =
                Map.of("orders", own, "lists", own, "parallel", own, "clustered", cluster);
        List<String> sent = new ArrayList<>();
        for (int partition = 0; partition < 4; partition++) {
            sendToAll(channels, partition, sent);
        }
        channels.forEach((channel, database) -> awaitEntries(database, channel, sent.toArray(String[]::new)));

        channels.forEach((channel, database) ->
                assertThat(rewind(database, channel, channel)).isEqualTo("4"));
        int replayed = sent.size();
        sendToAll(channels, 0, sent);
        channels.forEach((channel, database) -> {
            awaitEntries(database, channel, sent.toArray(String[]::new));
            assertThat(sending(database, channel))
                    .containsExactlyInAnyOrderElementsOf(sent.subList(replayed, sent.size()));
        });

        for (int round = 0; round < 3; round++) {
            sendToAll(channels, 0, sent);
            query(
                    own,
                    "SELECT rowlock.rewind(name, name) FROM unnest(ARRAY['lists', 'orders', 'parallel']) AS name; TRUNCATE entry");
            query(cluster, "SELECT rowlock.rewind('clustered', 'clustered'); TRUNCATE public.entry");
        }
        app.kill();
        app = startApp(options);
        channels.forEach((channel, database) -> awaitEntries(database, channel, sent.toArray(String[]::new)));
        assertThat(query(own, "SELECT convert_from(value, 'UTF8') FROM rowlock.outbox WHERE topic = 'receipts'"))
                .containsExactlyInAnyOrderElementsOf(sent);
    }

    @Test
    void aRewindNeedsAllRecordsUnlessItMayBePartial() {
        send("retried", 0, "deleted", "kept");
        awaitEntries(own, "retried", "deleted", "kept");
        rowlock("topic trim retried --partition 0 --offset 1 --yes").expectSuccess();
        await(
                "the channel reports the log start",
                () -> query(own, "SELECT log_start FROM rowlock.position_replay WHERE topic = 'retried'")
                        .contains("1"));

        assertThatThrownBy(() -> rewind(own, "retried", "retried"))
                .hasMessageContaining("the records of retried-0 before offset 1 are deleted")
                .hasMessageContaining("allow_partial => true");

        query(
                own,
                "SELECT rowlock.rewind('retried', 'retried', send_again => true, allow_partial => true); DELETE FROM entry WHERE channel = 'retried'");
        awaitEntries(own, "retried", "kept");
        assertThat(sending(own, "retried")).containsExactly("kept");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            DELETE FROM public.entry WHERE false            | 'orders', 'orders'      | already changed or locked the table public.entry
            SET TRANSACTION ISOLATION LEVEL REPEATABLE READ | 'orders', 'orders'      | under REPEATABLE READ
            SELECT                                          | 'unknown', 'orders'     | has no position and no inbox
            SELECT                                          | 'orders', '{}'::text[]  | pass 1 to 1000 topics
            CREATE ROLE guest; GRANT USAGE ON SCHEMA rowlock TO guest; SET LOCAL ROLE guest | 'orders', 'orders' | may not change the positions
            """)
    void anUnsafeRewindIsRejected(String before, String arguments, String message) {
        for (PostgresAccess database : List.of(own, cluster)) {
            assertThatThrownBy(() -> query(database, before + "; SELECT rowlock.rewind(" + arguments + ")"))
                    .hasMessageContaining(message);
        }
    }

    private void sendToAll(Map<String, PostgresAccess> channels, int partition, List<String> sent) {
        String[] values = IntStream.range(sent.size(), sent.size() + 20)
                .mapToObj(Integer::toString)
                .toArray(String[]::new);
        sent.addAll(List.of(values));
        channels.keySet().forEach(topic -> send(topic, partition, values));
    }

    /** The channels share a table, so it deletes the rows of one. Returns the number of partitions. */
    private static String rewind(PostgresAccess database, String channel, String topic) {
        return query(
                        database,
                        "SELECT rowlock.rewind('%1$s', '%2$s'); DELETE FROM public.entry WHERE channel = '%1$s'"
                                .formatted(channel, topic))
                .get(0);
    }

    private static List<String> sending(PostgresAccess database, String channel) {
        return query(database, "SELECT text FROM public.entry WHERE sends AND channel = '" + channel + "'");
    }

    private void redriveOne(String topic, String group) {
        await(
                "a letter in " + topic + " is sent",
                () -> rowlock("redrive " + topic)
                        .out()
                        .contains("Sent 1 dead letter to redrive." + group + ".shared."));
    }

    private void awaitLetters(String channel, int count) {
        String topic = "dead-letter-topic-" + channel;
        await(
                topic + " has " + count + " letters",
                () -> Clients.get(admin.listTopics().names()).contains(topic)
                        && Clients.readAll(node, Clients.partitions(topic, 4), Map.of())
                                        .size()
                                == count);
    }

    private void awaitEntries(PostgresAccess database, String channel, String... values) {
        await(
                channel + " has " + values.length + " entries",
                () -> entries(database, channel, "").size() >= values.length);
        assertThat(entries(database, channel, "")).containsExactlyInAnyOrder(values);
    }

    private CommandResult rowlock(String words) {
        return TestServers.commandLine("redrive-command")
                .run((words + " --bootstrap-server " + node.bootstrap()).split(" "));
    }
}
