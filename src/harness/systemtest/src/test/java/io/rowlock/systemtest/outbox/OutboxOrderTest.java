package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.outbox.source.ParkedRow;
import io.rowlock.broker.outbox.source.ParkedStore;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.SafetyTier;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No row overtakes a parked row of its key, and the relay retries a parked row once its cause is gone. */
@SafetyTier
class OutboxOrderTest {
    private static final String PARKED = "SELECT reason FROM rowlock.v_outbox_parked";
    private static final String BACKLOG = "SELECT records || blocked_partitions::text FROM rowlock.v_outbox_backlog";
    private static final String LARGE = "x".repeat(300);

    private static PostgresServer postgres;
    private static EmbeddedBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start() {
        postgres = PostgresServer.start(TestServers.freshHome("outbox-order"));
        broker = EmbeddedBroker.builder().superUser("admin", "admin").start();
        admin = Admin.create(broker.clientProperties("admin"));
    }

    @AfterAll
    static void stop() {
        try (PostgresServer server = postgres;
                EmbeddedBroker embedded = broker) {
            admin.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"current", "older"})
    void aTopicWaitsForALateRightWhileOthersContinue(String name) throws SQLException {
        OutboxDatabase database = name.equals("older") ? older(name) : OutboxDatabase.create(postgres.access(), name);
        String other = name + "-other";
        broker.createTopic(name, 1);
        broker.createTopic(other, 1);
        allow(database, AclOperation.WRITE, other);
        database.attachTo(broker, name);
        database.run(numbers(name, 1, 6_000), produce(other, "k", "free"));
        database.await(BACKLOG, "5999{-1}");
        assertThat(values(other, 1)).containsExactly("free");

        // The older function puts the row at the end of the outbox.
        String first = "SELECT reason || ' ' || id FROM rowlock.v_outbox_parked";
        database.await(first, "DENIED 1");
        database.own("SELECT rowlock.retry_parked(1)");
        database.await(first, "DENIED 1");
        database.run("SELECT rowlock.schedule('due', now(), '" + name + "', 'k', '6001')");
        database.await(BACKLOG, "6000{-1}");

        allow(database, AclOperation.WRITE, name);
        database.run(numbers(name, 6_002, 7_000));

        awaitRelayed(database);
        assertThat(values(name, 1))
                .isEqualTo(IntStream.rangeClosed(1, 7_000)
                        .mapToObj(Integer::toString)
                        .toList());
    }

    /** The early row commits after the search for other topics has passed its id. */
    @Test
    void otherTopicsPassABacklogInTheirOwnOrder() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "flood");
        for (String topic : List.of("flood", "trickle", "held")) {
            broker.createTopic(topic, 1);
            allow(database, AclOperation.WRITE, topic);
        }
        database.own(
                "CREATE FUNCTION public.keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'",
                // The relay then sends the head of the queue for ever.
                "CREATE TRIGGER endless BEFORE DELETE ON rowlock.outbox FOR EACH ROW WHEN (OLD.topic = 'flood') EXECUTE FUNCTION public.keep()",
                "CREATE FUNCTION public.rest() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.05); RETURN NULL; END'",
                "CREATE TRIGGER slow AFTER DELETE ON rowlock.outbox_batch FOR EACH ROW EXECUTE FUNCTION public.rest()");
        String waiting = "SELECT count(*) FROM rowlock.outbox WHERE topic <> 'flood'";
        database.run(numbers("flood", 1, 6_000));
        try (Connection late = database.application().connect();
                Statement statement = late.createStatement()) {
            late.setAutoCommit(false);
            statement.execute(produce("trickle", "k", "early"));
            database.run(numbers("flood", 6_001, 7_000), produce("trickle", "k", "first"), numbers("held", 1, 1));
            moveToLane(database, "held");
            database.run(numbers("held", 2, 3));
            database.attachTo(broker, "flood");
            database.await(waiting, "0");
            statement.execute(produce("trickle", "k", "last"));
            late.commit();
        }

        database.await(waiting, "0");
        database.own("DROP TRIGGER endless ON rowlock.outbox");
        assertThat(values("trickle", 1)).containsExactly("first", "early", "last");
        assertThat(values("held", 1)).containsExactly("1", "2", "3");
        awaitRelayed(database);
    }

    @Test
    void aRowWaitsForEachOfItsCausesInTurn() {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "late");
        database.attachTo(broker, "late");
        database.run("SELECT rowlock.produce('late', 'k', '1', partition => 1)", produce("late", "k", "2"));
        database.await(PARKED, "DENIED");
        allow(database, AclOperation.WRITE, "late");
        database.await(PARKED, "UNKNOWN_TOPIC");
        allow(database, AclOperation.CREATE, "late");
        database.await(PARKED, "UNKNOWN_PARTITION");
        database.run("SELECT rowlock.produce('late', 'k', '3', partition => 1)");
        database.await(BACKLOG, "2{-1}");

        Clients.done(admin.createPartitions(Map.of("late", NewPartitions.increaseTo(2)))
                .all());

        awaitRelayed(database);
        assertThat(values("late", 2)).containsSubsequence("1", "3").hasSize(3);
    }

    /** The first rows are in their partition's lane, as after an outage of its leader. */
    @Test
    void onlyTheKeyOfARejectedRecordWaits() throws SQLException {
        OutboxDatabase database = withSmallTopic("sized");
        database.run(produce("sized", "a", LARGE), produce("sized", "a", "a2"), produce("sized", "b", "b1"));
        moveToLane(database, "sized");
        database.run(
                produce("sized", "a", "a3"),
                produce("sized", "c", LARGE),
                produce("sized", "c", "c2"),
                produce("sized", "b", "b2"));
        database.attachTo(broker, "sized");
        database.await(PARKED, "TOO_LARGE", "TOO_LARGE");
        database.await(BACKLOG, "3{-1}");
        assertThat(values("sized", 1)).containsExactly("b1", "b2");

        database.own("SELECT rowlock.discard_parked(id) FROM rowlock.v_outbox_parked WHERE key = 'c'");
        database.await(BACKLOG, "2{-1}");
        raiseLimit("sized");

        awaitRelayed(database);
        assertThat(values("sized", 1)).containsExactly("b1", "b2", "c2", LARGE, "a2", "a3");
    }

    @Test
    void aRowOfAnEarlierReleaseIsRetriedOnlyIfNothingCanHaveOvertakenIt() throws SQLException {
        OutboxDatabase database = older("upgraded");
        broker.createTopic("denied", 1);
        broker.createTopic("allowed", 1);
        allow(database, AclOperation.WRITE, "allowed");
        database.run(numbers("denied", 1, 2), numbers("allowed", 1, 1));
        database.own("""
                WITH rows AS (DELETE FROM rowlock.outbox RETURNING *) INSERT INTO rowlock.outbox_parked
                SELECT id, created_at, size, partition, role_name, topic, key, value, header_keys, header_values, 'DENIED', 'No' FROM rows""");
        database.run(numbers("denied", 3, 3), produce("allowed", "k1", "2"), produce("allowed", "k2", "free"));
        database.attachTo(broker, "upgraded");
        database.await("SELECT message FROM rowlock.v_outbox_parked", "No", "No", "No" + ParkedRow.OVERTAKEN);

        allow(database, AclOperation.WRITE, "denied");

        database.await("SELECT topic FROM rowlock.v_outbox_parked", "allowed");
        database.await(BACKLOG, "1{-1}");
        assertThat(values("denied", 1)).containsExactly("1", "2", "3");
        assertThat(values("allowed", 1)).containsExactly("free");
        database.own("SELECT rowlock.retry_parked(id) FROM rowlock.v_outbox_parked");
        awaitRelayed(database);
        assertThat(values("allowed", 1)).containsExactly("free", "1", "2");
    }

    @Test
    void beyondTheLimitOfParkedRowsTheWholeTopicWaits() {
        OutboxDatabase database = withSmallTopic("many");
        database.attachTo(broker, "many");
        String large = "SELECT rowlock.produce('many', 'k' || i, '" + LARGE + "') FROM generate_series(%d, %d) AS i";
        String count = "SELECT count(*) FROM rowlock.v_outbox_parked";
        database.run(large.formatted(1, ParkedStore.LISTED_MAX), produce("many", "free", "at the limit"));
        database.await(count, Integer.toString(ParkedStore.LISTED_MAX));
        database.awaitEmpty();
        database.run(large.formatted(0, 0));
        database.await(count, Integer.toString(ParkedStore.LISTED_MAX + 1));
        database.run(produce("many", "free", "last"));
        database.await(BACKLOG, "1{-1}");

        raiseLimit("many");

        awaitRelayed(database);
        assertThat(values("many", 1))
                .hasSize(ParkedStore.LISTED_MAX + 3)
                .startsWith("at the limit")
                .contains("last");
    }

    /** Its {@code retry_parked} is that of release 1.2.0. */
    private static OutboxDatabase older(String name) {
        return OutboxDatabase.createReleased(Release.FIFTH, postgres.access(), name);
    }

    private static OutboxDatabase withSmallTopic(String name) {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), name);
        broker.createTopic(name, 1, Map.of("max.message.bytes", "200"));
        allow(database, AclOperation.WRITE, name);
        return database;
    }

    private static void moveToLane(OutboxDatabase database, String topic) {
        Uuid id = Clients.get(
                        admin.describeTopics(List.of(topic)).topicNameValues().get(topic))
                .topicId();
        database.own("UPDATE rowlock.outbox SET xact = NULL, lane = '%s:0' WHERE topic = '%s'"
                .formatted(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()), topic));
    }

    private static void raiseLimit(String topic) {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry("max.message.bytes", "1000000"), AlterConfigOp.OpType.SET);
        Clients.done(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all());
    }

    private static void allow(OutboxDatabase database, AclOperation operation, String topic) {
        Rights.grant(admin, List.of(Rights.allow(database.application().user(), operation, ResourceType.TOPIC, topic)));
    }

    private static String produce(String topic, String key, String value) {
        return "SELECT rowlock.produce('%s', '%s', '%s')".formatted(topic, key, value);
    }

    private static String numbers(String topic, int first, int last) {
        return "SELECT rowlock.produce('%s', 'k' || i %% 7, i::text) FROM generate_series(%d, %d) AS i"
                .formatted(topic, first, last);
    }

    private static void awaitRelayed(OutboxDatabase database) {
        database.await("SELECT id FROM rowlock.outbox UNION ALL SELECT id FROM rowlock.outbox_parked LIMIT 3");
    }

    private static List<String> values(String topic, int partitions) {
        return Clients.readAll(
                        broker::bootstrapServers,
                        Clients.partitions(topic, partitions),
                        broker.clientProperties("admin"))
                .stream()
                .map(record -> new String(record.value(), UTF_8))
                .toList();
    }
}
