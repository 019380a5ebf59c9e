package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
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
    void typedKeysAndValuesAreWrittenAsTheirText() throws SQLException {
        String id = "123e4567-e89b-12d3-a456-426614174000";
        Map<String, String> keys = Map.of(
                "'k'",
                "k",
                "'k'::bytea",
                "k",
                "'k'::varchar",
                "k",
                "NULL",
                "NULL",
                "7::smallint",
                "7",
                "-7",
                "-7",
                "5000000000",
                "5000000000",
                "'" + id + "'::uuid",
                id);
        Map<String, String> values = Map.of(
                "'007'",
                "007",
                "'v'::bytea",
                "v",
                "NULL",
                "NULL",
                "NULL::jsonb",
                "NULL",
                "'{\"é\":1}'::json",
                "{\"é\":1}",
                "jsonb_build_object('é', 1)",
                "{\"é\": 1}");
        List<String> calls = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        keys.forEach((key, keyText) -> values.forEach((value, valueText) -> {
            calls.add("SELECT rowlock.produce('typed', " + key + ", " + value + ")");
            expected.add(keyText + "=" + valueText);
        }));
        calls.add(
                "PREPARE untyped AS SELECT rowlock.produce('typed', $1, $2, $3, $4); EXECUTE untyped('007', '{ }', NULL, 0)");
        expected.add("007={ }");
        broker.createTopic("typed", 1);
        // A repeated installation revokes the rights of the first part, and must grant them again.
        OutboxDatabase.run(shop.owner(), InstallScript.text());

        shop.run(calls.toArray(String[]::new));

        assertThat(records("typed", 1))
                .map(each -> text(each.key()) + "=" + text(each.value()))
                .isEqualTo(expected);
        OutboxDatabase.run(postgres.access(), "CREATE ROLE reader LOGIN PASSWORD 'reader'");
        OutboxDatabase.run(shop.owner(), "GRANT USAGE ON SCHEMA rowlock TO reader");
        PostgresAccess reader = new PostgresAccess(shop.owner().url(), "reader", "reader");
        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(() -> OutboxDatabase.run(reader, call))
                        .hasMessageStartingWith("42501"));
    }

    @Test
    void manyRecordsKeepTheirOrderAmongOtherCalls() throws SQLException {
        broker.createTopic("many", 2);
        shop.run(
                "BEGIN",
                "SELECT rowlock.produce_many('many', NULL::text[], ARRAY['rolled back'])",
                "ROLLBACK",
                "BEGIN",
                "SELECT rowlock.produce('many', 'a', '1', NULL, 1)",
                "SELECT rowlock.produce_many('many', ARRAY['é', NULL], ARRAY[NULL, '2'], NULL, '{1,1}')",
                "SELECT rowlock.produce_many('many', '[5:6]={b,c}'::bytea[], '{3,4}'::text[], '{NULL,NULL}', '{1,0}')",
                "SELECT rowlock.produce_many('many', '{d,e}'::text[], '{5,6}'::bytea[], ARRAY[NULL, '{\"h\": \"x\"}'::jsonb], '{1,1}')",
                "SELECT rowlock.produce_many('many', NULL::bytea[], '{7}'::bytea[], NULL, '{1}')",
                "SELECT rowlock.produce_many('many', array_agg(''::text), array_agg(''::text)) WHERE false",
                "COMMIT");

        assertThat(records("many", 2).stream().sorted(Comparator.comparingInt(ConsumerRecord::partition)))
                .map(each -> each.partition() + ":" + text(each.key()) + "=" + text(each.value())
                        + Stream.of(each.headers().toArray())
                                .map(header -> header.key() + text(header.value()))
                                .toList())
                .containsExactly(
                        "0:c=4[]",
                        "1:a=1[]",
                        "1:é=NULL[]",
                        "1:NULL=2[]",
                        "1:b=3[]",
                        "1:d=5[]",
                        "1:e=6[hx]",
                        "1:NULL=7[]");
    }

    @Test
    void aCallForManyRecordsStoresTheRowsOfSingleCalls() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "bulk");
        String records =
                " FROM (VALUES ('k', 'é', 3), (NULL, repeat('v', 1048508), NULL), ('', NULL, 0)) AS r (k, v, p)";
        database.run(
                "SELECT rowlock.produce('t', k, v, NULL, p)" + records,
                "SELECT rowlock.produce_many('t', array_agg(k), array_agg(v), NULL, array_agg(p))" + records,
                "SELECT rowlock.produce_many('largest', NULL::text[], ARRAY[repeat('v', 1048516)])");

        List<String> rows = database.query("""
                SELECT (size, partition, lane, role_name, key, md5(value), header_keys, header_values)::text
                FROM rowlock.outbox WHERE topic = 't' ORDER BY id""");
        assertThat(rows.subList(3, rows.size())).isEqualTo(rows.subList(0, 3));
        assertThat(database.query("SELECT rowlock.produce_many('t', NULL::text[], ARRAY['a', 'b'])"))
                .containsExactly("{8,9}");
        for (String limit : List.of("max_record_bytes = 99", "max_batch_bytes = 169")) {
            assertThatThrownBy(() -> database.run(
                            "SET rowlock." + limit,
                            "SELECT rowlock.produce_many('t', ARRAY['k', 'k'], ARRAY['v', repeat('v', 100)])"))
                    .hasMessageStartingWith("54000");
        }
        assertThat(database.query("SELECT count(*) FROM rowlock.outbox")).containsExactly("9");
    }

    @Test
    void anUpgradeGrantsProduceManyOnceToTheRolesThatMayProduce() throws SQLException {
        OutboxDatabase database = OutboxDatabase.createReleased(Release.SECOND, postgres.access(), "older");
        PostgresAccess owner = database.owner();
        String call = "SELECT rowlock.produce_many('t', ARRAY['k'], ARRAY['v'])";

        OutboxDatabase.run(owner, InstallScript.text());
        database.run(call);
        OutboxDatabase.run(
                owner,
                "REVOKE EXECUTE ON FUNCTION rowlock.produce_many(text, bytea[], bytea[], jsonb[], integer[]) FROM older_app",
                InstallScript.text());

        assertThatThrownBy(() -> database.run(call)).hasMessageStartingWith("42501");
        assertThat(database.query("SELECT role_name FROM rowlock.outbox")).containsExactly("older_app");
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
    void parksRowsThatCannotBeWrittenUntilTheyAreValidOrDiscarded() throws SQLException {
        broker.createTopic("strict", 1, Map.of("cleanup.policy", "compact", "max.message.bytes", "200"));
        shop.run("""
                SELECT rowlock.produce('strict', 'k', 'first'), rowlock.produce('strict', NULL, 'no key'),
                    rowlock.produce('strict', 'large', repeat('x', 300)), rowlock.produce('strict', 'far', 'far', partition => 1),
                    rowlock.produce('__consumer_offsets', 'k', 'internal'), rowlock.produce('strict', 'k', 'last')""");
        shop.await(
                "SELECT reason FROM rowlock.v_outbox_parked", "INVALID", "TOO_LARGE", "UNKNOWN_PARTITION", "INVALID");
        assertThat(values("strict")).containsExactly("first", "last");
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            // The topic is compacted.
            AlterConfigOp allow = new AlterConfigOp(
                    new ConfigEntry("added.partitions.compacted.topics", "strict"), AlterConfigOp.OpType.SET);
            Clients.done(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(allow)))
                    .all());
            Clients.done(admin.createPartitions(Map.of("strict", NewPartitions.increaseTo(2)))
                    .all());
        }
        shop.await("SELECT reason FROM rowlock.v_outbox_parked", "INVALID", "TOO_LARGE", "INVALID");
        assertThat(shop.query("SELECT rowlock.discard_parked(id) FROM rowlock.v_outbox_parked"))
                .containsExactly("t", "t", "t");
        assertThat(records("strict", 2))
                .map(each -> text(each.value()))
                .containsExactlyInAnyOrder("first", "last", "far");
        assertThat(shop.query("SELECT id FROM rowlock.v_outbox_parked")).isEmpty();
        assertThat(shop.query("SELECT rowlock.retry_parked(-1) OR rowlock.discard_parked(-1)"))
                .containsExactly("f");
    }

    /** The cases cross the sizes at which a length needs another byte. An empty limit is the default of both settings. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                   ; none; 0;    NULL
                   ; gzip; 8192; '[{"key": "é", "value": null}, {"key": "", "value": ""}]'
            8400   ; zstd; 64;   (SELECT jsonb_object_agg(repeat('h', i), repeat('v', i)) FROM generate_series(1, 70) AS i)
            1100000; none; 63;   NULL
            """, quoteCharacter = '`')
    void theLargestRecordThatProduceAcceptsReachesItsTopic(
            @Nullable Integer limit, String codec, int keyBytes, String headers) throws SQLException {
        String topic = Clients.uniqueName("largest");
        int batchBytes = limit == null ? 1_048_588 : limit;
        broker.createTopic(
                topic,
                1,
                Map.of(
                        "compression.type",
                        codec.replace("none", "producer"),
                        "max.message.bytes",
                        Integer.toString(batchBytes)));
        byte[] random = new byte[batchBytes];
        new Random(1).nextBytes(random);
        int accepted;
        try (Connection connection = shop.application().connect();
                Statement statement = connection.createStatement();
                PreparedStatement call = connection.prepareStatement(
                        "SELECT rowlock.produce('%s', ?::bytea, ?::bytea, %s)".formatted(topic, headers))) {
            if (limit != null) {
                statement.execute("SET rowlock.max_batch_bytes = " + limit);
            }
            call.setBytes(1, Arrays.copyOfRange(random, 0, keyBytes));
            call.setBytes(2, random);
            Matcher rejection = Pattern.compile("needs a batch of (\\d+) bytes")
                    .matcher(catchThrowable(call::execute).getMessage());
            assertThat(rejection.find()).isTrue();
            // Shorter lengths can make room for a few more bytes.
            for (accepted = 2 * batchBytes - Integer.parseInt(rejection.group(1)) + 4; ; accepted--) {
                call.setBytes(2, Arrays.copyOfRange(random, batchBytes - accepted, batchBytes));
                Throwable failure = catchThrowable(call::execute);
                if (failure == null) {
                    break;
                }
                assertThat(failure).hasFieldOrPropertyWithValue("SQLState", "54000");
            }
        }
        List<ConsumerRecord<byte[], byte[]>> records = records(topic, 1);
        assertThat(records).map(ConsumerRecord::serializedValueSize).containsExactly(accepted);
        ConsumerRecord<byte[], byte[]> record = records.get(0);
        assertThat(DefaultRecordBatch.sizeInBytes(List.of(new SimpleRecord(
                        0, record.key(), record.value(), record.headers().toArray()))))
                .isEqualTo(batchBytes);
    }

    @Test
    void parksRowsThatANodeMustNotLoad() throws SQLException {
        broker.createTopic("odd", 1);
        OutboxDatabase.run(shop.owner(), """
                INSERT INTO rowlock.outbox (size, role_name, created_at, topic, value, header_keys, header_values) VALUES
                    (8000000, 'shop', now(), 'odd', NULL, array_fill(''::text, '{4000000}'), array_fill(NULL::bytea, '{4000000}')),
                    (0, 'shop', now(), 'odd', convert_to(repeat('x', 8388609), 'UTF8'), NULL, NULL),
                    (0, 'shop', now(), 'odd', NULL, ARRAY[repeat('x', 8388609)], '{NULL}'),
                    (0, 'shop', now(), 'odd', NULL, '{a, b}', '{a}'),
                    (0, 'shop', now(), 'odd', NULL, '{NULL}', '{a}'),
                    (0, 'shop', now(), 'odd', NULL, '{{a}}', '{{a}}'),
                    (0, 'shop', 'infinity', 'odd', NULL, NULL, NULL),
                    (0, 'shop', now(), repeat('t', 100000), NULL, NULL, NULL),
                    (-1, 'shop', now(), 'odd', 'sound', '{}', '{}')""");
        shop.run(
                "SELECT rowlock.produce('odd', NULL, 'most headers', jsonb_agg('{\"key\": \"\", \"value\": null}'::jsonb))"
                        + " FROM generate_series(1, 100000)");

        assertThat(records("odd", 1))
                .map(each -> text(each.value()) + " " + each.headers().toArray().length)
                .containsExactly("sound 0", "most headers 100000");
        List<String> reasons = shop.query("SELECT reason || ': ' || message FROM rowlock.v_outbox_parked");
        shop.query("SELECT rowlock.discard_parked(id) FROM rowlock.v_outbox_parked");
        assertThat(reasons)
                .hasSize(8)
                .startsWith(
                        "TOO_LARGE: The record has 4000000 headers, but the limit is 100000",
                        "TOO_LARGE: The record has 8388609 bytes, but the limit of an outbox is 8388608",
                        "TOO_LARGE: The record has 8388611 bytes, but the limit of an outbox is 8388608");
        assertThat(reasons.subList(3, 8)).allMatch(reason -> reason.startsWith("INVALID"));
    }

    /** The first read ends in the second lane. If the relay took the lanes from there on for empty, new rows would overtake theirs. */
    @Test
    void aReadEndsAtItsMemoryLimitAndKeepsTheOrder() throws SQLException {
        OutboxDatabase heavy = OutboxDatabase.create(postgres.access(), "heavy");
        broker.createTopic("heavy", 3);
        Uuid id;
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            id = Clients.get(admin.describeTopics(List.of("heavy"))
                            .topicNameValues()
                            .get("heavy"))
                    .topicId();
        }
        UUID topicId = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        OutboxDatabase.run(heavy.owner(), """
                INSERT INTO rowlock.outbox (size, role_name, topic, partition, lane, value, header_keys, header_values)
                SELECT 80001, 'heavy', 'heavy', p, '%s:' || p, i::text::bytea, array_fill(''::text, '{40000}'), array_fill(NULL::bytea, '{40000}')
                FROM generate_series(0, 2) AS p, generate_series(1, 3) AS i ORDER BY p, i;
                SELECT rowlock.produce('heavy', NULL, '4', partition => p) FROM generate_series(0, 2) AS p""".formatted(topicId));
        PostgresAccess owner = heavy.owner();
        OutboxSource source =
                JdbcOutboxSource.of(new SourceSettings("heavy", owner.url(), owner.user(), owner.password(), null));
        try {
            List<PartitionId> lanes = IntStream.range(0, 3)
                    .mapToObj(index -> new PartitionId(topicId, index))
                    .toList();
            assertThat(Wait.result(source.read(lanes, 100, 1 << 20))).hasSize(4);
        } finally {
            source.close();
        }

        broker.attachOutbox("heavy", owner.url(), owner.user(), owner.password());
        heavy.awaitEmpty();
        assertThat(records("heavy", 3).stream()
                        .collect(Collectors.toMap(
                                ConsumerRecord::partition, each -> text(each.value()), String::concat)))
                .isEqualTo(Map.of(0, "1234", 1, "1234", 2, "1234"));
    }

    @Test
    void theReadmeBooksARepeatedRecordOnce() throws IOException, SQLException {
        String block = Files.readString(ProjectLayout.root().resolve("README.md"))
                .split("```sql\n", -1)[1]
                .split("```", -1)[0];
        OutboxDatabase.run(
                shop.owner(),
                "CREATE TABLE account AS SELECT 'ada'::text AS name, 0 AS balance",
                "GRANT SELECT, UPDATE ON account TO shop_app");
        List<String> errors = new ArrayList<>();
        try (Connection connection = shop.application().connect();
                Statement statement = connection.createStatement()) {
            // Like psql, this continues after an error.
            for (String line : block.repeat(2).lines().toList()) {
                if (catchThrowable(() -> statement.execute(line)) instanceof SQLException e) {
                    errors.add(e.getSQLState());
                }
            }
        }
        assertThat(errors).startsWith("RL004");
        assertThat(shop.query("SELECT balance FROM account")).containsExactly("100");
        assertThat(values("receipts")).containsExactly("100");
    }

    @Test
    void theScriptRepairsTheSequenceOfALogicalCopy() throws SQLException {
        OutboxDatabase copy = OutboxDatabase.create(postgres.access(), "logical");
        copy.run("SELECT rowlock.produce('t', 'k', 'v') FROM generate_series(1, 3)");
        OutboxDatabase.run(copy.owner(), "ALTER SEQUENCE rowlock.outbox_id RESTART", InstallScript.text());

        assertThat(copy.query("SELECT rowlock.produce('t', 'k', 'v')")).containsExactly("4");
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
            rowlock.produce('t', NULL, repeat('v', 1048517));                  54000
            rowlock.produce('t', 'k', 'v', jsonb_object_agg(i, '')) FROM generate_series(0, 100000) AS i; 54000
            rowlock.produce_many(NULL, ARRAY['k'], ARRAY['v']);                22023
            rowlock.produce_many('a b', ARRAY['k'], ARRAY['v']);               22023
            rowlock.produce_many('t', ARRAY['k', 'l'], ARRAY['v']);            22023
            rowlock.produce_many('t', ARRAY['k'], NULL::text[]);               22023
            rowlock.produce_many('t', ARRAY['k'], ARRAY[['v']]);               22023
            rowlock.produce_many('t', ARRAY['k'], ARRAY['v'], NULL, '{{0}}');  22023
            rowlock.produce_many('t', ARRAY['k'], ARRAY['v'], NULL, '{-1}');   22023
            rowlock.produce_many('t', ARRAY['k'], ARRAY['v'], '{1}');          22023
            rowlock.produce_many('t', NULL::text[], ARRAY['v', repeat('v', 1048517)]); 54000
            rowlock.produce_many('t', NULL::text[], array_fill('v'::bytea, '{100001}')); 54000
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
        assertThatThrownBy(() -> OutboxDatabase.run(
                        new PostgresAccess(shop.owner().url(), "guest", "guest"),
                        "SELECT rowlock.consume_or_raise('g', 't', 0, 0)"))
                .hasMessageStartingWith("42501");
        assertThatThrownBy(() -> OutboxDatabase.run(
                        new PostgresAccess(shop.owner().url(), "guest", "guest"),
                        "SELECT rowlock.produce_many('t', ARRAY['k'], ARRAY['v'])"))
                .hasMessageStartingWith("42501");
    }
}
