package io.rowlock.systemtest.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.SampleSchemas;
import io.rowlock.systemtest.clients.KcatTest;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the topic settings for schema validation on a node, on each path that writes records. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchemaValidationTest {
    private static final Map<String, String> ID = Map.of("confluent.value.schema.validation", "true");
    private static final Map<String, String> PAYLOAD = Map.of("value.schema.validation", "payload");

    private final PostgresServer postgres = PostgresServer.start(TestServers.freshHome("schema-validation-postgres"));
    private final RowlockProcess node =
            TestServers.node("schema-validation", postgres.access().nodeSettings());
    private final SampleSchemas schemas = new SampleSchemas(node);

    @BeforeAll
    void start() {
        node.start();
    }

    @AfterAll
    void stop() {
        try (postgres) {
            node.close();
        }
    }

    private Producer<byte[], byte[]> producer(String codec) {
        return Clients.producer(node, Map.of("compression.type", codec));
    }

    private static void assertRejected(
            Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record, String message) {
        assertThat(Clients.failure(producer.send(record)))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining(message);
    }

    private int count(String topic) {
        return Clients.readAll(node, Clients.partitions(topic, 1), Map.of()).size();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void anIdMustBelongToTheTopicsSubject(String codec) {
        String topic = Clients.topic(node, "ids", 1, ID);
        SampleSchemas.Registered own = schemas.register(topic + "-value", "AVRO", SampleSchemas.AVRO);
        SampleSchemas.Registered foreign = schemas.register(topic + "-key", "AVRO", "\"long\"");
        ProducerRecord<byte[], byte[]> ownHeader = new ProducerRecord<>(topic, new byte[] {2});
        ownHeader.headers().add("__value_schema_id", own.header());
        ProducerRecord<byte[], byte[]> foreignHeader = new ProducerRecord<>(topic, own.frame(2));
        foreignHeader.headers().add("trace", null).add("__value_schema_id", foreign.header());
        try (Producer<byte[], byte[]> producer = producer(codec)) {
            assertRejected(producer, new ProducerRecord<>(topic, new byte[0]), "the value has no schema id");
            assertRejected(
                    producer, new ProducerRecord<>(topic, "plain text".getBytes(UTF_8)), "the value has no schema id");
            assertRejected(
                    producer,
                    new ProducerRecord<>(topic, foreign.frame(2)),
                    "no version of the subject " + topic + "-value");
            assertRejected(producer, new ProducerRecord<>(topic, new byte[] {0, -1, -1, -1, -1}), "has schema -1");
            assertRejected(producer, foreignHeader, foreign.guid().toString());
            Clients.done(producer.send(new ProducerRecord<>(topic, new byte[] {'k'}, own.frame())));
            Clients.done(producer.send(new ProducerRecord<>(topic, new byte[] {'k'}, null)));
            Clients.done(producer.send(ownHeader));
        }
        assertThat(count(topic)).isEqualTo(3);
    }

    @Test
    void oneInvalidKeyRejectsItsBatch() {
        String topic = Clients.topic(node, "keys", 1, Map.of("key.schema.validation", "id"));
        SampleSchemas.Registered key = schemas.register(topic + "-key", "AVRO", "\"long\"");
        try (Producer<byte[], byte[]> producer = Clients.producer(node, Map.of("linger.ms", 60_000))) {
            Future<?> valid = producer.send(new ProducerRecord<>(topic, key.frame(2), new byte[1]));
            Future<?> invalid = producer.send(new ProducerRecord<>(topic, new byte[] {0, 127, 0, 0, 0}, new byte[1]));
            producer.flush();

            assertThatThrownBy(valid::get).hasMessageContaining("part of a batch");
            assertThat(Clients.failure(invalid))
                    .isInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining("the key has schema");
        }
        assertThat(count(topic)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "TopicRecordNameStrategy, %s-shop.Payment, %s-eu-shop.Payment",
        "RecordNameStrategy, shop.Payment, %s-value"
    })
    void aStrategyNamesTheSubjects(String strategy, String allowed, String other) {
        String topic = Clients.topic(
                node,
                "strategy",
                1,
                Map.of(
                        "confluent.value.schema.validation",
                        "true",
                        "confluent.value.subject.name.strategy",
                        "io.confluent.kafka.serializers.subject." + strategy));
        String schema = SampleSchemas.AVRO.replace("amount", strategy);
        SampleSchemas.Registered registered = schemas.register(other.formatted(topic), "AVRO", schema);
        try (Producer<byte[], byte[]> producer = producer("none")) {
            assertRejected(producer, new ProducerRecord<>(topic, registered.frame(2)), "no version of a subject");
            schemas.register(allowed.formatted(topic), "AVRO", schema);
            Clients.done(producer.send(new ProducerRecord<>(topic, registered.frame(2))));
        }
    }

    @Test
    void aPayloadMustMatchItsSchema() {
        String nested = """
                {"type":"record","name":"Order","fields":[{"name":"lines","type":{"type":"array","items":%s}}]}""".formatted(SampleSchemas.AVRO);
        assertPayloads(
                "AVRO", nested, new int[] {2, 2, 0}, new int[] {4, 2}, "field lines[1].amount: It ends in the middle");
        assertPayloads(
                "PROTOBUF",
                SampleSchemas.PROTOBUF,
                new int[] {0, 8, 2},
                new int[] {0, 13, 0, 0, 0, 0},
                "field amount:");
        assertPayloads(
                "JSON",
                SampleSchemas.JSON,
                "{\"amount\":1}".chars().toArray(),
                "{\"amount\":\"1\"}".chars().toArray(),
                "field amount: expected");
        assertPayloads("JSON", SampleSchemas.JSON, "{}".chars().toArray(), new int[] {'"', 0xff, '"'}, "not UTF-8");
    }

    private void assertPayloads(String type, String text, int[] valid, int[] invalid, String message) {
        String topic = Clients.topic(node, "payloads", 1, PAYLOAD);
        SampleSchemas.Registered schema = schemas.register(topic + "-value", type, text);
        try (Producer<byte[], byte[]> producer = producer("none")) {
            assertRejected(producer, new ProducerRecord<>(topic, schema.frame(invalid)), message);
            Clients.done(producer.send(new ProducerRecord<>(topic, schema.frame(valid))));
            ProducerRecord<byte[], byte[]> allInTheHeader = new ProducerRecord<>(topic, new byte[0]);
            allInTheHeader.headers().add("__value_schema_id", schema.frame(valid));
            assertRejected(producer, allInTheHeader, "its header has further bytes");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    @LongTier
    void aSmallHeapValidatesTheLargestRecords(String codec) {
        String topic = Clients.topic(
                node, "large", 1, Map.of("value.schema.validation", "payload", "max.message.bytes", "16000000"));
        byte[] id =
                schemas.register(topic + "-value", "JSON", SampleSchemas.JSON).frame();
        byte[] json = ("{\"note\":\"" + "a".repeat(15_000_000) + "ł\"}").getBytes(UTF_8);
        byte[] value = Arrays.copyOf(id, id.length + json.length);
        System.arraycopy(json, 0, value, id.length, json.length);
        try (Producer<byte[], byte[]> producer =
                Clients.producer(node, Map.of("compression.type", codec, "max.request.size", 16_000_000))) {
            Future<?> first = producer.send(new ProducerRecord<>(topic, value));
            Clients.done(producer.send(new ProducerRecord<>(topic, value)));
            Clients.done(first);
        }
        assertThat(count(topic)).isEqualTo(2);
    }

    @Test
    void httpAndTheOutboxNameTheFieldToo() {
        String topic = Clients.topic(node, "paths", 1, PAYLOAD);
        SampleSchemas.Registered schema = schemas.register(topic + "-value", "JSON", SampleSchemas.JSON);
        String valid = Base64.getEncoder()
                .encodeToString(schema.frame("{\"amount\":1}".chars().toArray()));
        String invalid = Base64.getEncoder()
                .encodeToString(schema.frame("{\"amount\":[]}".chars().toArray()));

        HttpResponse<String> response = schemas.post(
                "/api/v1/topics/" + topic + "/records",
                JsonObject.of("records", JsonArray.of(JsonObject.of("value", JsonObject.of("base64", invalid)))));
        assertThat(response.body()).contains("INVALID_RECORD", "field amount");

        OutboxDatabase database = new OutboxDatabase(postgres.access(), postgres.access());
        database.run(
                "SELECT rowlock.produce('%s', 'k', decode(v, 'base64')) FROM unnest(ARRAY['%2$s', '%3$s', '%2$s']) AS v"
                        .formatted(topic, valid, invalid));
        database.await(
                "SELECT reason || ' ' || (message LIKE '%field amount%') FROM rowlock.v_outbox_parked", "INVALID true");
        database.await("SELECT blocked_partitions FROM rowlock.v_outbox_backlog", "{-1}");
        assertThat(count(topic)).isEqualTo(1);
        database.own("SELECT rowlock.discard_parked(id) FROM rowlock.v_outbox_parked");
        database.awaitEmpty();
        assertThat(count(topic)).isEqualTo(2);
    }

    @Test
    void anOutboxRowWaitsForASchemaThatIsRegisteredLate() {
        String topic = Clients.topic(node, "late", 1, PAYLOAD);
        int next =
                schemas.register("late-first", "JSON", "{\"title\": \"first\"}").id() + 1;
        OutboxDatabase database = new OutboxDatabase(postgres.access(), postgres.access());
        database.run(
                "SELECT rowlock.produce('%s', 'k', '\\x00'::bytea || int4send(%d) || '{}'::bytea) FROM generate_series(1, 2)"
                        .formatted(topic, next));
        database.await("SELECT reason FROM rowlock.v_outbox_parked", "INVALID");

        assertThat(schemas.register(topic + "-value", "JSON", "{\"title\": \"late\"}")
                        .id())
                .isEqualTo(next);

        database.await("SELECT id FROM rowlock.outbox UNION ALL SELECT id FROM rowlock.outbox_parked");
        assertThat(count(topic)).isEqualTo(2);
    }

    @Test
    void recordsAreDecidedWhilePostgresIsPaused() {
        String topic = Clients.topic(node, "paused", 1, PAYLOAD);
        SampleSchemas.Registered schema = schemas.register(topic + "-value", "AVRO", SampleSchemas.AVRO);
        try (Producer<byte[], byte[]> producer =
                Clients.producer(node, Map.of("enable.idempotence", false, "retries", 0))) {
            postgres.pause();
            try {
                Clients.done(producer.send(new ProducerRecord<>(topic, schema.frame(2))));
                assertRejected(producer, new ProducerRecord<>(topic, schema.frame()), "does not match");
                assertThat(Clients.failure(producer.send(new ProducerRecord<>(topic, new byte[] {0, 127, 0, 0, 0}))))
                        .as("another node may know the schema")
                        .isInstanceOf(RetriableException.class);
            } finally {
                postgres.resume();
            }
        }
    }

    @Test
    void anUnknownLevelIsRejected() {
        try (Admin admin = Clients.admin(node)) {
            NewTopic topic = new NewTopic("level", 1, (short) 1).configs(Map.of("value.schema.validation", "true"));
            assertThat(Clients.failure(admin.createTopics(List.of(topic)).all()))
                    .isInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("payload");
        }
    }

    @Test
    @LongTier
    void theRecipePrintsWhatItsPageShows() throws IOException {
        KcatTest.kcatIsInstalled();
        try (PageRun run = new PageRun(node, postgres.access())) {
            run.run(GuideSection.read("recipes/streaming.md", "A topic that rejects bad data")
                    .replace("127.0.0.1:8080", "127.0.0.1:" + node.httpPort()));
        }
    }
}
