package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code rowlock.produce} in an application's database, relayed by an embedded broker. */
class OutboxTest {
    private static PostgresServer postgres;
    private static OutboxDatabase shop;
    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() {
        postgres = PostgresServer.start(TestServers.freshHome("outbox"));
        shop = OutboxDatabase.create(postgres.access(), "shop");
        broker = EmbeddedBroker.builder()
                .outboxSource(
                        "shop",
                        shop.owner().url(),
                        shop.owner().user(),
                        shop.owner().password())
                .start();
    }

    @AfterAll
    static void stop() {
        try (PostgresServer server = postgres) {
            broker.close();
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> records(String topic, int partitions) {
        shop.awaitEmpty();
        return Clients.readAll(broker::bootstrapServers, Clients.partitions(topic, partitions), Map.of());
    }

    private static List<String> values(String topic) {
        return records(topic, 1).stream().map(each -> text(each.value())).toList();
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "NULL" : new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void relaysEveryFormOfRecord() throws SQLException {
        broker.createTopic("forms", 1, Map.of("compression.type", "gzip"));
        shop.run(
                "SELECT rowlock.produce('forms', NULL, NULL)",
                "SELECT rowlock.produce('forms', 'é', ''::bytea, '{\"a\": \"1\", \"b\": null}')",
                "SELECT rowlock.produce('forms', 'k'::bytea, 'v', '[{\"key\": \"z\", \"base64\": \"eA==\"}, {\"key\": \"z\", \"value\": \"y\"}]', 0)");
        try (Connection connection = shop.application().connect();
                PreparedStatement call = connection.prepareStatement("SELECT rowlock.produce(?, ?, ?, ?::jsonb, ?)")) {
            call.setString(1, "forms");
            call.setString(2, null);
            call.setBytes(3, new byte[] {'j'});
            call.setString(4, "{}");
            call.setNull(5, Types.INTEGER);
            call.execute();
        }
        assertThat(records("forms", 1))
                .map(each -> text(each.key()) + "=" + text(each.value())
                        + Stream.of(each.headers().toArray())
                                .map(header -> header.key() + ":" + text(header.value()))
                                .toList())
                .containsExactly("NULL=NULL[]", "é=[a:1, b:NULL]", "k=v[z:x, z:y]", "NULL=j[]");
    }

    @Test
    void relaysOnlyCommittedRowsAndDoesNotWaitForAnOpenTransaction() throws SQLException {
        OutboxDatabase.run(shop.owner(), """
                CREATE TABLE orders (name text);
                GRANT INSERT ON orders TO shop_app;
                CREATE FUNCTION emit() RETURNS trigger LANGUAGE plpgsql AS
                    $$ BEGIN PERFORM rowlock.produce('auto-created', NULL, NEW.name); RETURN NULL; END $$;
                CREATE TRIGGER emit AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION emit()""");
        try (Connection slow = shop.application().connect();
                Statement statement = slow.createStatement()) {
            statement.execute("BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO orders VALUES ('late')");
            shop.run(
                    "BEGIN",
                    "INSERT INTO orders VALUES ('rolled back')",
                    "ROLLBACK",
                    "INSERT INTO orders VALUES ('early')");
            assertThat(values("auto-created")).containsExactly("early");
            statement.execute("COMMIT");
        }
        assertThat(values("auto-created")).containsExactly("early", "late");
    }

    @Test
    void partitionsKeysAsKafkaDoesAndFollowsChangesOfTheTopic() {
        String fill =
                "SELECT rowlock.produce('keyed', 'key-' || i % 50, lpad(i::text, 200, '0')) FROM generate_series(1, 6000) AS i";
        broker.createTopic("keyed", 1);
        shop.run(fill);
        assertThat(values("keyed")).hasSize(6_000).isSorted().doesNotHaveDuplicates();
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            Clients.done(admin.deleteTopics(List.of("keyed")).all());
            broker.createTopic("keyed", 2);
            Clients.done(admin.createPartitions(Map.of("keyed", NewPartitions.increaseTo(5)))
                    .all());
        }
        shop.run(fill);
        assertThat(records("keyed", 5))
                .hasSize(6_000)
                .allMatch(each -> each.partition() == Utils.toPositive(Utils.murmur2(each.key())) % 5);
    }

    @Test
    void parksRowsThatCannotBeWrittenUntilTheyAreRetriedOrDiscarded() throws SQLException {
        broker.createTopic("strict", 1, Map.of("cleanup.policy", "compact", "max.message.bytes", "200"));
        shop.run("""
                SELECT rowlock.produce('strict', 'k', 'first'), rowlock.produce('strict', NULL, 'no key'),
                    rowlock.produce('strict', 'k', repeat('x', 300)), rowlock.produce('strict', 'k', 'far', partition => 1),
                    rowlock.produce('__consumer_offsets', 'k', 'internal'), rowlock.produce('strict', 'k', 'last')""");
        assertThat(values("strict")).containsExactly("first", "last");
        assertThat(shop.query("SELECT reason FROM rowlock.v_outbox_parked"))
                .containsExactly("INVALID", "TOO_LARGE", "UNKNOWN_PARTITION", "INVALID");
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            Clients.done(admin.createPartitions(Map.of("strict", NewPartitions.increaseTo(2)))
                    .all());
        }
        assertThat(shop.query("SELECT rowlock.retry_parked(id) FROM rowlock.v_outbox_parked WHERE partition = 1"))
                .containsExactly("t");
        assertThat(shop.query("SELECT rowlock.discard_parked(id) FROM rowlock.v_outbox_parked"))
                .containsExactly("t", "t", "t");
        assertThat(records("strict", 2))
                .map(each -> text(each.value()))
                .containsExactlyInAnyOrder("first", "last", "far");
        assertThat(shop.query("SELECT id FROM rowlock.v_outbox_parked")).isEmpty();
        assertThat(shop.query("SELECT rowlock.retry_parked(-1) OR rowlock.discard_parked(-1)"))
                .containsExactly("f");
    }

    @Test
    void appliesTheAclsOfTheCallingRole() throws SQLException {
        OutboxDatabase bank = OutboxDatabase.create(postgres.access(), "bank");
        try (EmbeddedBroker secured = EmbeddedBroker.builder()
                        .superUser("admin", "admin")
                        .topic("open", 1)
                        .topic("closed", 1)
                        .start();
                Admin admin = Admin.create(secured.clientProperties("admin"))) {
            Clients.done(admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "open", PatternType.PREFIXED),
                            new AccessControlEntry("User:bank_app", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all());
            bank.run(
                    "SELECT rowlock.produce(topic, NULL, 'v') FROM unnest('{open, closed, open-missing}'::text[]) AS topic");
            secured.attachOutbox(
                    "bank",
                    bank.owner().url(),
                    bank.owner().user(),
                    bank.owner().password());
            bank.awaitEmpty();
            assertThat(Clients.readAll(
                            secured::bootstrapServers,
                            Clients.partitions("open", 1),
                            secured.clientProperties("admin")))
                    .hasSize(1);
        }
        assertThat(bank.query("SELECT reason || ': ' || message FROM rowlock.v_outbox_parked"))
                .containsExactly(
                        "DENIED: User:bank_app has no WRITE permission on topic closed",
                        "UNKNOWN_TOPIC: Topic open-missing does not exist, and User:bank_app has no CREATE permission for it");
    }

    @Test
    void aStuckSourceDelaysNoOther() throws SQLException {
        OutboxDatabase stuck = OutboxDatabase.create(postgres.access(), "stuck");
        try (Connection holder = stuck.owner().connect();
                Statement statement = holder.createStatement()) {
            statement.execute("BEGIN; LOCK rowlock.outbox");
            broker.attachOutbox(
                    "stuck",
                    stuck.owner().url(),
                    stuck.owner().user(),
                    stuck.owner().password());
            Wait.until(
                    "the relay waits for the lock",
                    () -> !stuck.query("SELECT pid FROM pg_locks WHERE NOT granted")
                            .isEmpty());
            shop.run("SELECT rowlock.produce('unaffected', NULL, 'v')");
            assertThat(values("unaffected")).containsExactly("v");
        }
    }

    @Test
    void theScriptCanRunAgain() throws SQLException {
        OutboxDatabase.run(shop.owner(), InstallScript.text());
        shop.run("SELECT rowlock.produce('reinstalled', NULL, 'v')");
        assertThat(values("reinstalled")).containsExactly("v");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            rowlock.produce(NULL, 'k', 'v');                                   22023
            rowlock.produce('a b', 'k', 'v');                                  22023
            rowlock.produce('..', 'k', 'v');                                   22023
            rowlock.produce(repeat('a', 250), 'k', 'v');                       22023
            rowlock.produce('t', 'k', 'v', NULL, -1);                          22023
            rowlock.produce('t', 'k', 'v', '1');                               22023
            rowlock.produce('t', 'k', 'v', '{"a": 1}');                        22023
            rowlock.produce('t', 'k', 'v', '["a"]');                           22023
            rowlock.produce('t', 'k', 'v', '[{"key": "a"}]');                  22023
            rowlock.produce('t', 'k', 'v', '[{"key": "a", "base64": "!"}]');   22023
            rowlock.produce('t', 'k', repeat('v', 1048576));                   54000
            count(*) FROM rowlock.outbox;                                      42501
            count(*) FROM rowlock.v_outbox_parked;                             42501
            rowlock.retry_parked(1);                                           42501
            rowlock.outbox_claim('c', 1, 1, 1);                                42501
            """)
    void rejectsBadCalls(String call, String sqlState) {
        assertThatThrownBy(() -> shop.run("SELECT " + call)).hasMessageStartingWith(sqlState);
    }

    @Test
    void deniesARoleWithoutTheGrant() {
        OutboxDatabase.run(postgres.access(), "CREATE ROLE guest LOGIN PASSWORD 'guest'");
        OutboxDatabase.run(shop.owner(), "GRANT USAGE ON SCHEMA rowlock TO guest");
        assertThatThrownBy(() -> OutboxDatabase.run(
                        new PostgresAccess(shop.owner().url(), "guest", "guest"),
                        "SELECT rowlock.produce('t', 'k', 'v')"))
                .hasMessageStartingWith("42501");
    }
}
