package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code rowlock.materialize} with an embedded broker. {@link MaterializeSchemasTest} covers records with schemas. */
class MaterializeTest {

    private static PostgresServer postgres;
    private static OutboxDatabase shop;
    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() {
        postgres = PostgresServer.start(TestServers.freshHome("materialize"));
        shop = OutboxDatabase.createReleased(Release.SECOND, postgres.access(), "shop");
        own(InstallScript.text());
        assertThatThrownBy(() -> shop.run("SELECT rowlock.dematerialize('pg_class')"))
                .as("the script alone gives a writing role no tables")
                .hasMessageStartingWith("42501");
        own(
                "SELECT rowlock.grant_access('shop_app')",
                "GRANT CREATE ON SCHEMA public TO shop_app",
                "GRANT CREATE ON DATABASE shop TO shop_app");
        shop.run(
                "CREATE FUNCTION public.of_app(text) RETURNS boolean IMMUTABLE RETURN true",
                "CREATE VIEW public.app_view AS SELECT 1",
                "CREATE DOMAIN public.app_text AS text");
        own("CREATE TABLE others (key text, value jsonb)");
        broker = EmbeddedBroker.start();
        shop.attachTo(broker, "shop");
    }

    @AfterAll
    static void stop() {
        try (PostgresServer server = postgres) {
            broker.close();
        }
    }

    private static void own(String... statements) {
        OutboxDatabase.run(shop.owner(), statements);
    }

    /** @param records each is {@code key=value}, where NULL stands for null */
    private static void send(String topic, String... records) {
        try (Producer<byte[], byte[]> producer =
                Clients.producer(broker::bootstrapServers, Map.of("linger.ms", 5_000))) {
            List<Future<?>> results = new ArrayList<>();
            for (String record : records) {
                String[] parts = record.split("=", 2);
                results.add(producer.send(new ProducerRecord<>(topic, bytes(parts[0]), bytes(parts[1]))));
            }
            producer.flush();
            results.forEach(Clients::done);
        }
    }

    private static byte @Nullable [] bytes(String text) {
        return text.equals("NULL") ? null : text.getBytes(UTF_8);
    }

    private static void awaitRows(String table, String... expected) {
        shop.await("SELECT concat(key, '=', value) FROM " + table + " ORDER BY key, record_offset", expected);
    }

    private static void awaitProblem(String topic, String part) {
        shop.await(
                "SELECT strpos(problem, '" + part + "') > 0 FROM rowlock.v_sinks WHERE topic = '" + topic + "'", "t");
    }

    @Test
    void oneTableHasTheLatestValuesAndAnotherAllRecords() throws SQLException {
        broker.createTopic("prices", 3);
        send("prices", "a=1", "b=2", "a={\"é\":3}", "c=4", "c=NULL", "d=NULL", "d=5");
        shop.run(
                "SELECT rowlock.materialize('prices', 'Price')",
                "SELECT rowlock.materialize('prices', 'public.price')",
                "SELECT rowlock.materialize('prices', '\"x\"\"; DROP TABLE others; %s --\"', 'all')");

        awaitRows("price", "a={\"é\": 3}", "b=2", "d=5");
        awaitRows("\"x\"\"; DROP TABLE others; %s --\"", "a=1", "a={\"é\": 3}", "b=2", "c=4", "c=", "d=", "d=5");
        send("prices", "a=NULL", "b=6");
        awaitRows("price", "b=6", "d=5");
        assertThat(shop.query("SELECT count(*) FROM others")).containsExactly("0");
    }

    /** That role could swap two schemas between the check of a table and the write, which would then run its trigger. */
    @Test
    void theOwnerOfTheDatabaseIsNotTrustedMoreThanOthers() {
        PostgresAccess owner = OutboxDatabase.createEmpty(postgres.access(), "tenant");
        PostgresAccess admin = new PostgresAccess(
                owner.url(), postgres.access().user(), postgres.access().password());
        OutboxDatabase.run(admin, InstallScript.text(), "SELECT rowlock.grant_access('tenant')");

        assertThatThrownBy(() -> OutboxDatabase.run(owner, "SELECT rowlock.materialize('prices', 'price')"))
                .hasMessageContaining("is in a schema of such a role");
        assertThatThrownBy(() -> OutboxDatabase.run(admin, "SELECT rowlock.materialize('prices', 'price')"))
                .as("a table of the administrator")
                .hasMessageContaining("is in a schema of such a role");
    }

    /** Each statement lets shop_app decide what a write to the owner's table runs. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            granted    | GRANT ALL ON %s TO shop_app                | REVOKE TRIGGER, REFERENCES ON %s FROM shop_app
            to_public  | GRANT TRIGGER ON %s TO PUBLIC              | REVOKE TRIGGER ON %s FROM PUBLIC
            referenced | GRANT REFERENCES (key) ON %s TO shop_app   | REVOKE REFERENCES (key) ON %s FROM shop_app
            verified   | ALTER TABLE %s ADD CHECK (of_app(key))     | ALTER TABLE %s DROP CONSTRAINT verified_key_check
            filtered   | CREATE POLICY p ON %s USING (EXISTS (SELECT FROM app_view)) | DROP POLICY p ON %s
            typed      | ALTER TABLE %s ADD n app_text[]            | ALTER TABLE %s DROP n
            cascaded   | CREATE TABLE child (k text REFERENCES %s ON DELETE CASCADE); GRANT ALL ON child TO shop_app | REVOKE ALL ON child FROM shop_app
            """)
    void aTrustedTableIsRestrictedWhileAnotherRoleCanAddCodeToIt(String table, String open, String close) {
        broker.createTopic(table, 1);
        own(
                "CREATE OR REPLACE FUNCTION public.keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'",
                "SELECT rowlock.materialize('%1$s', '%1$s')".formatted(table),
                "CREATE TRIGGER own BEFORE INSERT ON %s FOR EACH ROW EXECUTE FUNCTION public.keep()".formatted(table),
                open.formatted(table));
        send(table, "a=1");
        awaitProblem(table, "has a trigger");

        own(close.formatted(table));
        awaitRows(table, "a=1");
    }

    @Test
    void aTableThatFailsLargeWritesGetsSmallerOnes() {
        broker.createTopic("slow", 1);
        send("slow", IntStream.range(0, 3_000).mapToObj(i -> i + "=1").toArray(String[]::new));
        own(
                "CREATE TABLE slow (key text PRIMARY KEY, value jsonb)",
                """
                CREATE FUNCTION time_out() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    IF (SELECT count(*) FROM added) > 2000 THEN RAISE query_canceled; END IF;
                    RETURN NULL;
                END $$""",
                "CREATE TRIGGER time_out AFTER INSERT ON slow REFERENCING NEW TABLE AS added EXECUTE FUNCTION time_out()",
                "SELECT rowlock.materialize('slow', 'slow')");
        shop.await("SELECT count(*) FROM slow", "3000");
    }

    @Test
    void aRowHasTheHeadersAndThePlaceOfItsRecord() {
        broker.createTopic("binary", 2);
        own(
                "CREATE TABLE by_bytes (key bytea PRIMARY KEY, value jsonb)",
                "SELECT rowlock.materialize('binary', 'by_bytes')");
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>("binary", 1, 1_001L, new byte[8], bytes("true"));
        record.headers()
                .add("a", bytes("0"))
                .add("a", bytes("é"))
                .add("b", null)
                .add("c", new byte[] {0});
        try (Producer<byte[], byte[]> producer = Clients.producer(broker::bootstrapServers, Map.of())) {
            Clients.done(producer.send(record));
        }

        shop.await(
                "SELECT concat_ws(' ', length(key), value, headers, record_partition, record_offset, record_time AT TIME ZONE 'UTC') FROM by_bytes",
                "8 true {\"a\": \"é\", \"b\": null, \"c\": {\"base64\": \"AA==\"}} 1 0 1970-01-01 00:00:01.001");
    }

    @Test
    void aRecordThatCannotBeStoredIsParkedWithItsReason() throws SQLException {
        broker.createTopic("strict", 1);
        send(
                "strict",
                "1=1",
                "1=no JSON",
                "x=2",
                "NULL=3",
                "2=\"\\u0000\"",
                "3=13",
                "4=\0\0\0\0\7?",
                "5=1",
                "6=" + "[".repeat(100_000),
                "7=7");
        own(
                "CREATE TABLE checked (key bigint, value jsonb CHECK (value <> '13') UNIQUE DEFERRABLE INITIALLY DEFERRED)",
                "SELECT rowlock.materialize('strict', 'checked')");

        awaitRows("checked", "1=1", "7=7");
        assertThat(
                        shop.query(
                                "SELECT reason || ': ' || message FROM rowlock.v_sink_parked WHERE topic = 'strict' ORDER BY record_offset"))
                .zipSatisfy(
                        List.of(
                                "REJECTED: invalid input syntax for type json",
                                "REJECTED: invalid input syntax for type bigint",
                                "INVALID: The record has no key",
                                "REJECTED: unsupported Unicode escape",
                                "REJECTED: new row for relation \"checked\" violates check constraint",
                                "UNDECODABLE: The value has schema 7",
                                "REJECTED: duplicate key",
                                "REJECTED: stack depth"),
                        (actual, start) -> assertThat(actual).startsWith(start));
    }

    @Test
    void aLockedTableDelaysNeitherTheOutboxNorAnotherTable() throws SQLException {
        broker.createTopic("locked", 1);
        own("SELECT rowlock.materialize('locked', 'locked')");
        try (Connection holder = shop.owner().connect();
                Statement statement = holder.createStatement()) {
            statement.execute("BEGIN; LOCK locked");
            shop.run("SELECT rowlock.produce('locked', 'a', '1')");
            awaitProblem("locked", "lock timeout");
            shop.run("SELECT rowlock.materialize('locked', 'unlocked')", "SELECT rowlock.produce('locked', 'b', '2')");
            awaitRows("unlocked", "a=1", "b=2");
        }
        own("ALTER TABLE locked RENAME TO renamed");
        awaitRows("renamed", "a=1", "b=2");

        own("DROP TABLE renamed");
        shop.run("SELECT rowlock.produce('locked', 'c', '3')");
        awaitRows("unlocked", "a=1", "b=2", "c=3");
        own("SELECT rowlock.dematerialize(target) FROM rowlock.v_sinks WHERE problem LIKE '%was dropped%'");
        shop.await("SELECT target FROM rowlock.v_sinks WHERE topic = 'locked'", "unlocked");
    }

    @Test
    void theLagOfAWaitingTableGrows() throws SQLException {
        String lag = "SELECT lag FROM rowlock.v_sinks WHERE topic = 'waiting'";
        broker.createTopic("waiting", 1);
        send("waiting", "a=1");
        own("SELECT rowlock.materialize('waiting', 'waiting')");
        awaitRows("waiting", "a=1");
        try (Connection holder = shop.owner().connect();
                Statement statement = holder.createStatement()) {
            statement.execute("BEGIN; LOCK waiting IN EXCLUSIVE MODE");
            send("waiting", "b=2");
            awaitProblem("waiting", "lock timeout");
            send("waiting", "c=3", "d=4");

            shop.await(lag, "3");
        }
        awaitRows("waiting", "a=1", "b=2", "c=3", "d=4");
        shop.await(lag, "0");
    }

    @Test
    void aTableKeepsItsRowsIfItsTopicIsRecreated() {
        broker.createTopic("again", 1);
        send("again", "old=1");
        shop.run("SELECT rowlock.materialize('again', 'again')");
        awaitRows("again", "old=1");
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            Clients.done(admin.deleteTopics(List.of("again")).all());
        }
        broker.createTopic("again", 1);
        send("again", "new=2");

        awaitProblem("again", "was re-created");
        awaitRows("again", "old=1");
        shop.run("SELECT rowlock.dematerialize('again')");
        assertThatThrownBy(() -> shop.run("SELECT rowlock.materialize('again', 'again')"))
                .hasMessageContaining("has rows");
        shop.run("TRUNCATE again", "SELECT rowlock.materialize('again', 'again')");
        awaitRows("again", "new=2");
    }

    /** An election can leave the same state: the position names a leader epoch that the log does not have at that offset. */
    @Test
    void aTruncatedPartitionIsReadAgain() throws SQLException {
        broker.createTopic("truncated", 1);
        send("truncated", "a=1", "b=2");
        own("SELECT rowlock.materialize('truncated', 'truncated')");
        awaitRows("truncated", "a=1", "b=2");

        own("""
                SET rowlock.writes_table = on;
                UPDATE truncated SET value = '3', record_offset = 2 WHERE key = 'a';
                INSERT INTO truncated VALUES ('lost', '4', NULL, 0, 3);
                UPDATE rowlock.sink_position SET next_offset = 4 FROM rowlock.sink WHERE id = sink_id AND topic = 'truncated'""");

        awaitRows("truncated", "a=1", "b=2");
        assertThat(shop.query("SELECT reason FROM rowlock.v_sink_parked WHERE topic = 'truncated'"))
                .containsExactly("TRUNCATED");
    }

    @Test
    void theNodesRunNoCodeOfARoleWithFewerRights() {
        broker.createTopic("guarded", 1);
        shop.run(
                "CREATE FUNCTION public.fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE SQLSTATE ''XX000''; END'",
                "SELECT rowlock.materialize('guarded', 'guarded')",
                "CREATE INDEX ON guarded ((value ->> 'name'))",
                "CREATE TRIGGER later BEFORE INSERT ON guarded EXECUTE FUNCTION public.fail()");
        send("guarded", "a=1");
        awaitProblem("guarded", "has a trigger");

        shop.run("DROP TRIGGER later ON guarded");
        awaitRows("guarded", "a=1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT rowlock.materialize('a b', 't')                                  | 22023 | Topic name
            SELECT rowlock.materialize('t', NULL)                                   | 22023 | Table name
            SELECT rowlock.materialize('t', 't; DROP TABLE others')                 | 22023 | not a valid identifier
            SELECT rowlock.materialize('t', repeat('t', 64))                        | 22023 | 63 bytes
            SELECT rowlock.materialize('t', 't', 'some')                            | 22023 | Mode
            SELECT rowlock.materialize('t', 'others')                               | 42501 | does not own
            SELECT rowlock.materialize('t', 'rowlock.outbox')                       | 42501 | does not own
            SELECT rowlock.table_register('t', 'others', 'all')                     | 42501 | does not own
            SELECT rowlock.materialize('t', 't'), rowlock.materialize('u', 't')     | 42710 | already holds
            CREATE UNLOGGED TABLE t (key text, value jsonb)                         | 42809 | logged
            CREATE VIEW t AS SELECT 1                                               | 42809 | cannot hold
            CREATE TABLE t (key date, value jsonb)                                  | 42804 | "key" of type
            CREATE TABLE t (key text, value text)                                   | 42804 | value jsonb
            CREATE TABLE t (key text, value jsonb CHECK (true))                     | 42501 | check constraint
            CREATE TABLE t (key text, value jsonb, n integer DEFAULT 1)             | 42501 | column default
            CREATE TABLE t (key text, value jsonb) PARTITION BY HASH (key)          | 42501 | partitioned
            CREATE DOMAIN d AS text; CREATE TABLE t (key text, value jsonb, n d)    | 42501 | not built in
            CREATE SCHEMA shop_app; CREATE TABLE t (key text, value jsonb)          | 42501 | in a schema
            CREATE FUNCTION f(text) RETURNS text IMMUTABLE RETURN $1; CREATE TABLE t (key text, value jsonb); CREATE INDEX ON t (f(key)) | 42501 | not built in
            """)
    void rejectsBadCalls(String statements, String sqlState, String message) {
        assertThatThrownBy(() -> shop.run(statements + "; SELECT rowlock.materialize('t', 't')"))
                .hasMessageStartingWith(sqlState)
                .hasMessageContaining(message);
    }

    @Test
    void needsTheGrantAndReadOnTheTopic() throws SQLException {
        OutboxDatabase bank = OutboxDatabase.create(postgres.access(), "bank");
        OutboxDatabase.run(postgres.access(), "CREATE ROLE guest LOGIN PASSWORD 'guest'");
        OutboxDatabase.run(
                bank.owner(),
                "GRANT USAGE ON SCHEMA rowlock TO guest",
                "GRANT CREATE ON SCHEMA public TO guest",
                "SELECT rowlock.materialize('secret', 'secret')");
        PostgresAccess guest = new PostgresAccess(bank.owner().url(), "guest", "guest");
        assertThatThrownBy(() -> OutboxDatabase.run(guest, "SELECT rowlock.materialize('secret', 'own')"))
                .hasMessageStartingWith("42501");
        assertThatThrownBy(() -> bank.run("SELECT rowlock.dematerialize('secret')"))
                .hasMessageContaining("does not own");
        try (EmbeddedBroker secured = EmbeddedBroker.builder()
                        .superUser("admin", "admin")
                        .topic("secret", 1)
                        .start();
                Admin admin = Admin.create(secured.clientProperties("admin"));
                Producer<byte[], byte[]> producer =
                        Clients.producer(secured::bootstrapServers, secured.clientProperties("admin"))) {
            Clients.done(producer.send(new ProducerRecord<>("secret", bytes("k"), bytes("1"))));
            bank.attachTo(secured, "bank");
            bank.await("SELECT problem FROM rowlock.v_sinks", "User:bank has no READ permission on topic secret");
            assertThat(bank.query("TABLE secret")).isEmpty();

            Rights.grant(admin, List.of(Rights.allow("bank", AclOperation.READ, ResourceType.TOPIC, "secret")));

            bank.await("TABLE secret", "k");
        }
    }
}
