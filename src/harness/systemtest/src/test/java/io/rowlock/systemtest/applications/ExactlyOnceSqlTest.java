package io.rowlock.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.WakeUpListener;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the connector's exactly-once and outbox modes with the application in {@code src/harness/sql-app}. No relay serves its database,
 * so the tests read the outbox table. Each test has its own partitions.
 */
class ExactlyOnceSqlTest extends SqlAppFixture {

    @BeforeAll
    void start() {
        send("keyed", 0, "before the inbox");
        send("resumed", 0, "processed", "waiting");
        send("resumed", 1, "before the group");
        reset("resumed", 0, 1);
        app = startApp();
    }

    @Test
    void aFailedRecordIsRetriedBeforeLaterOnesAndTakesEffectOnce() throws SQLException {
        send("orders", 0, "a", "flaky", "rollback", "b");

        awaitCommitted("orders", 0, 4);
        assertThat(entries(own, "orders", "^(a|b|flaky|rollback)$")).containsExactly("a", "flaky", "rollback", "b");
        assertThat(query(own, """
                        SELECT convert_from(key || ' ' || value, 'UTF8') FROM rowlock.outbox
                        WHERE topic = 'receipts' AND 'ce_type' = ANY (header_keys) AND value IN ('a', 'flaky', 'rollback', 'b')
                        ORDER BY id
                        """)).containsExactly("key-a a", "key-flaky flaky", "key-rollback rollback", "key-b b");
        WakeUpListener.assertWakesTheRelay(own, () -> send("orders", 0, "wake"));
    }

    @Test
    void metadataSchedulesARecordInTheTransactionOrThroughTheIntake() {
        query(cluster, "SELECT rowlock.open_intake('reminders')");
        send("deadlines", 0, "2100-01-01T00:00:00.000000001Z");
        awaitCommitted("deadlines", 0, 1);

        String pending =
                "SELECT concat_ws(' ', topic, convert_from(value, 'UTF8'), due AT TIME ZONE 'UTC', id IN ('note', 'reminders.scheduled/reminder'))"
                        + " FROM rowlock.v_scheduled";
        assertThat(query(own, pending))
                .containsExactly(
                        "notes without id 2100-01-01 00:00:00.000001 f", "notes with id 2100-01-01 00:00:00.000001 t");
        new OutboxDatabase(cluster, cluster).await(pending, "reminders by intake 2100-01-01 00:00:00.001 t");
    }

    @Test
    void theInboxOfAGroupThatHasRunReplaysNoQuietPartition() {
        new OutboxDatabase(own, own)
                .await("SELECT next_offsets FROM rowlock.v_inboxes", "{\"0\": 1, \"1\": 1, \"2\": 0, \"3\": 0}");
    }

    @Test
    @SafetyTier
    void theApplicationWarnsThatNoNodeServesItsDatabase() {
        await(
                "the warnings",
                () -> app.toString().contains("No node relays the outbox of channel receipts")
                        && app.toString().contains("No node relays the outbox of channel letters for dead letters")
                        && app.toString().contains("No node fills inbox resumed/resumed"));
    }

    /** The empty value unsets the attribute. */
    @ParameterizedTest
    @SafetyTier
    @ValueSource(strings = {"mp.messaging.outgoing.reminders.outbox=", "mp.messaging.incoming.orders.exactly-once="})
    void anApplicationThatDoesNotStateItsIntentDoesNotStart(String unset) {
        try (RunningCommand rejected = startApp("-D" + unset)) {
            Wait.until("the application exits", () -> !rejected.isAlive());
            assertThat(rejected.toString()).contains(unset + "true", unset + "false");
        }
    }

    @Test
    @SafetyTier
    void aRetriedMethodCannotGroupItsRecords() {
        try (RunningCommand rejected = startApp("-Dmp.messaging.incoming.retried.records-per-transaction=64")) {
            Wait.until("the application exits", () -> !rejected.isAlive());
            assertThat(rejected.toString()).contains("the retries of Handlers.retried would undo other records");
        }
    }

    @Test
    void aCheckpointIsStoredThroughJdbc() {
        send("sums", 0, "100", "5");

        awaitCommitted("sums", 0, 2);
        assertThat(query(own, "SELECT next_offset || convert_from(state, 'UTF8') FROM rowlock_checkpoint"))
                .containsExactly("2{\"sum\":105}");
    }

    /** The next owner of a partition would take an untagged offset for a reset, and repeat the records after it. */
    @Test
    void theFirstOffsetOfAPartitionIsCommittedWithTheTag() {
        awaitCommitted("orders", 3, 0);

        assertThat(Clients.get(admin.listConsumerGroupOffsets("orders").partitionsToOffsetAndMetadata()))
                .containsEntry(new TopicPartition("orders", 3), new OffsetAndMetadata(0, "rowlock-sql"));
    }

    @Test
    @SafetyTier
    void aRecordThatAZombieCommitsIsSkipped() throws SQLException {
        send("orders", 1, "z0");
        awaitCommitted("orders", 1, 1);
        asZombie("'orders', 'orders', 1, 1", () -> send("orders", 1, "z1", "z2"));

        awaitCommitted("orders", 1, 3);
        assertThat(entries(own, "orders", "^z")).containsExactly("z0", "z2");
    }

    @Test
    @SafetyTier
    void aBatchThatAZombieCommitsInPartIsDeliveredWithoutThatPart() throws SQLException {
        sendBytes("batches", 1, List.of(number(10)));
        awaitCommitted("batches", 1, 1);
        asZombie(
                "'batches', 'batches', 1, 1",
                () -> sendBytes("batches", 1, List.of(number(11), number(12), number(13))));

        awaitCommitted("batches", 1, 4);
        assertThat(entries(own, "batches", "^1.$")).containsExactly("10", "12", "13");
    }

    @Test
    @SafetyTier
    void aTimeoutBehindAZombieDoesNotSkipTheRecord() throws SQLException {
        send("timed", 0, "a");
        awaitCommitted("timed", 0, 1);
        try (Connection zombie = own.connect();
                Statement statement = zombie.createStatement()) {
            zombie.setAutoCommit(false);
            statement.execute("SELECT rowlock.consume('timed', 'timed', 0, 1)");
            send("timed", 0, "b");
            Set<String> waiters = new HashSet<>();
            await("a second transaction waits", () -> {
                waiters.addAll(query(own, "SELECT virtualtransaction FROM pg_locks WHERE NOT granted"));
                return waiters.size() > 1;
            });
            zombie.rollback();
        }

        awaitCommitted("timed", 0, 2);
        assertThat(entries(own, "timed", "")).containsExactly("a", "b");
    }

    /** Holds a position while {@code send} runs, and commits when the application waits for it. */
    private void asZombie(String arguments, Runnable send) throws SQLException {
        try (Connection zombie = own.connect();
                Statement statement = zombie.createStatement()) {
            zombie.setAutoCommit(false);
            statement.execute("SELECT rowlock.consume(" + arguments + ")");
            send.run();
            await(
                    "the application waits",
                    () -> !query(own, "SELECT 1 FROM pg_locks WHERE NOT granted")
                            .isEmpty());
            zombie.commit();
        }
    }

    @Test
    @SafetyTier
    void aDeadLetterReplacesTheRecordsWrites() {
        send("letters", 0, "a", "poison", "b");

        awaitCommitted("letters", 0, 3);
        assertThat(entries(own, "letters", "")).containsExactly("a", "b");
        assertThat(query(own, """
                        SELECT concat_ws(' ', topic, partition, convert_from(key, 'UTF8'), convert_from(value, 'UTF8'),
                            CASE topic WHEN 'tombstones' THEN encode(header_values[1], 'hex') END)
                        FROM rowlock.outbox WHERE topic IN ('notes', 'tombstones', 'dead-letter-topic-letters') ORDER BY id
                        """))
                .containsExactly(
                        "notes a",
                        "tombstones 2 a ff",
                        "dead-letter-topic-letters 0 poison",
                        "notes b",
                        "tombstones 2 b ff");
    }

    @Test
    @SafetyTier
    void aBatchWritesTheDeadLettersOfUnreadableRecords() {
        sendBytes("batches", 0, List.of(new byte[1], number(1), new byte[2], number(2), new byte[3]));

        awaitCommitted("batches", 0, 5);
        assertThat(entries(own, "batches", "^.$")).containsExactly("1", "2");
        assertThat(
                        query(
                                own,
                                "SELECT length(value) FROM rowlock.outbox WHERE topic = 'dead-letter-topic-batches' AND partition = 0 ORDER BY id"))
                .containsExactly("1", "2", "3");
    }

    @Test
    @SafetyTier
    void eachBadRecordOfABatchMakesOneDeadLetter() {
        sendBytes(
                "batches",
                3,
                IntStream.range(1000, 1200)
                        .mapToObj(i -> number(i == 1077 ? -1 : i))
                        .toList());

        awaitCommitted("batches", 3, 200);
        assertThat(entries(own, "batches", "^(....|poison)$"))
                .isEqualTo(IntStream.range(1000, 1200)
                        .filter(i -> i != 1077)
                        .mapToObj(Integer::toString)
                        .toList());
        assertThat(
                        query(
                                own,
                                "SELECT encode(value, 'hex') FROM rowlock.outbox WHERE topic = 'dead-letter-topic-batches' AND partition = 3"))
                .containsExactly("ffffffff");

        // The method's dontRollbackOn lists the failure for this value.
        sendBytes(
                "batches",
                3,
                IntStream.of(20_001, 20_002, -20_003, 20_004, 20_005, 20_006)
                        .mapToObj(ExactlyOnceSqlTest::number)
                        .toList());

        awaitCommitted("batches", 3, 206);
        assertThat(entries(own, "batches", "2000.$"))
                .containsExactly("20001", "20002", "-20003", "20004", "20005", "20006");
        assertThat(
                        query(
                                own,
                                "SELECT count(*) FROM rowlock.outbox WHERE topic = 'dead-letter-topic-batches' AND partition = 3"))
                .containsExactly("2");
    }

    @Test
    @SafetyTier
    void aBatchThatIsRetriedIsBlockedOnlyFromItsBadRecord() {
        send("lists", 0, "a", "b", "c", "poison", "d", "e");

        await(
                "the channel names the record",
                () -> app.toString().contains("Channel lists reads lists-0 again from offset 3"));
        awaitCommitted("lists", 0, 3);
        assertThat(entries(own, "lists", "")).containsExactly("a", "b", "c");
    }

    @Test
    @SafetyTier
    void theOutboxAcceptsTheDeadLetterOfTheLargestRecord() {
        try (Producer<byte[], byte[]> large = Clients.producer(node, Map.of("max.request.size", 2 << 20))) {
            ProducerRecord<byte[], byte[]> record = new ProducerRecord<>("batches", 2, null, new byte[1_048_500]);
            record.headers().add("a\0b", null);
            Clients.done(large.send(record));
        }

        awaitCommitted("batches", 2, 1);
        assertThat(
                        query(
                                own,
                                "SELECT length(value) || header_keys[1] FROM rowlock.outbox WHERE topic = 'dead-letter-topic-batches' AND partition = 2"))
                .containsExactly("1048500a\uFFFDb");
    }

    @Test
    @SafetyTier
    void aPositionBeyondTheEndStaysVisibleWhileRecordsAreSkipped() {
        send("retried", 1, "skipped");
        awaitCommitted("retried", 1, 1);
        app.stop();
        query(own, "SELECT rowlock.reset_position('retried', 'retried', 1, 4711)");
        String version =
                "SELECT xmax FROM rowlock.consumer_position WHERE group_id = 'retried' AND partition_index = 1";
        List<String> unlocked = query(own, version);
        app = startApp();
        // The consumer falls back to the first record, and locks the position for it. A shutdown mirrors the positions.
        await("the first record is skipped", () -> !query(own, version).equals(unlocked));
        app.stop();
        Map<TopicPartition, Long> committed = Clients.committed(admin, "retried");
        app = startApp();

        assertThat(committed).containsEntry(new TopicPartition("retried", 1), 4711L);
    }

    @Test
    @SafetyTier
    void eachAttemptOfRetryHasItsOwnTransaction() {
        send("retried", 0, "flaky", "poison", "b");

        awaitCommitted("retried", 0, 3);
        assertThat(entries(own, "retried", "^(flaky|poison|b)$")).containsExactly("flaky", "b");
    }

    @Test
    @SafetyTier
    void aRetryTopicReceivesTheRecordThroughTheOutbox() {
        send("delayed", 0, "flaky", "b");

        await("the retry succeeds", () -> entries(cluster, "delayed", "").size() == 2);
        awaitCommitted("delayed", 0, 2);
        assertThat(entries(cluster, "delayed", "")).containsExactlyInAnyOrder("flaky", "b");
    }

    @Test
    @SafetyTier
    void anOperatorsResetReplaysRecordsInBothKindsOfDatabase() {
        send("orders", 2, "r0", "r1");
        send("clustered", 0, "flaky", "r1");
        awaitCommitted("orders", 2, 2);
        awaitCommitted("clustered", 0, 2);
        app.stop();
        reset("orders", 2, 1);
        reset("clustered", 0, 1);
        app = startApp();

        awaitCommitted("orders", 2, 2);
        awaitCommitted("clustered", 0, 2);
        assertThat(entries(own, "orders", "^r\\d")).containsExactly("r0", "r1", "r1");
        assertThat(entries(cluster, "clustered", "")).containsExactly("flaky", "r1", "r1");
    }

    @Test
    @SafetyTier
    void recordsTakeEffectOnceAndInOrderWhileInstancesJoinAndDie() throws Exception {
        int[] sent = {0};
        Runnable sendMore = () -> {
            IntStream.range(0, 4).forEach(partition -> send("parallel", partition, partition + "-" + sent[0]));
            sent[0]++;
        };
        try (RunningCommand first = app) {
            app = startApp();
            await("both instances consume", () -> {
                sendMore.run();
                return query(cluster, "SELECT members || phase FROM rowlock.v_groups WHERE group_id = 'parallel'")
                        .contains("4Stable");
            });
            IntStream.range(0, 20).forEach(any -> sendMore.run());
            first.kill();
        }
        sendMore.run();

        for (int partition = 0; partition < 4; partition++) {
            String prefix = partition + "-";
            awaitCommitted("parallel", partition, sent[0]);
            assertThat(entries(own, "parallel", "^" + prefix))
                    .isEqualTo(IntStream.range(0, sent[0])
                            .mapToObj(i -> prefix + i)
                            .toList());
        }
    }

    @Test
    @SafetyTier
    void anInboxRunsKeysInParallelAndEachInOrder() throws SQLException {
        OutboxDatabase database = new OutboxDatabase(cluster, cluster);
        database.await("SELECT name FROM rowlock.v_inboxes", "keyed/keyed");
        try (Connection blocker = cluster.connect();
                Statement statement = blocker.createStatement()) {
            statement.execute("BEGIN; LOCK public.entry");
            query(
                    cluster,
                    "SELECT rowlock.produce_many('keyed', '{a,a,a,a,a,b}'::text[], '{flaky,poison,hidden,rollback,z,other}'::text[], NULL, '{0,0,0,0,0,0}')");
            database.await(
                    "SELECT count(*) FROM pg_locks WHERE relation = 'public.entry'::regclass AND NOT granted", "2");
        }

        database.await("SELECT records FROM rowlock.v_inboxes", "0");
        assertThat(entries(cluster, "keyed", ""))
                .containsOnlyOnce("other")
                .filteredOn(value -> !value.equals("other"))
                .containsExactly("flaky", "rollback", "z");
        database.awaitEmpty();
        assertThat(Clients.readAll(node, Clients.partitions("dead-letter-topic-keyed", 4), Map.of()))
                .map(letter -> new String(
                        letter.headers().lastHeader("dead-letter-reason").value(), UTF_8))
                .satisfiesExactly(
                        reason -> assertThat(reason).startsWith("java.lang.IllegalArgumentException: poison"),
                        reason -> assertThat(reason).contains("transaction is aborted"));
        ConfigResource letters = new ConfigResource(ConfigResource.Type.TOPIC, "dead-letter-topic-keyed");
        assertThat(Objects.requireNonNull(Clients.get(
                                        admin.describeConfigs(List.of(letters)).all())
                                .get(letters))
                        .get("retention.ms")
                        .value())
                .isEqualTo("-1");
    }

    private void reset(String group, int partition, long offset) {
        Clients.done(admin.alterConsumerGroupOffsets(
                        group, Map.of(new TopicPartition(group, partition), new OffsetAndMetadata(offset)))
                .all());
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }
}
