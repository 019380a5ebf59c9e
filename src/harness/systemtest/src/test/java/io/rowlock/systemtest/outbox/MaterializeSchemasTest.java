package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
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
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests that a node decodes records with its registry for a table, and follows the recipe for a read model. */
@LongTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MaterializeSchemasTest {
    private final PostgresServer postgres = PostgresServer.start(TestServers.freshHome("materialize-schemas-postgres"));
    private final OutboxDatabase shop = OutboxDatabase.create(postgres.access(), "shop");
    private final RowlockProcess node =
            TestServers.node("materialize-schemas", postgres.access().nodeSettings());

    @BeforeAll
    void start() {
        node.set("rowlock.outbox.sources.shop.url", shop.owner().url());
        node.set("rowlock.outbox.sources.shop.username", shop.owner().user());
        node.set("rowlock.outbox.sources.shop.password", shop.owner().password());
        node.start();
    }

    @AfterAll
    void stop() {
        try (postgres) {
            node.close();
        }
    }

    @Test
    void avroProtobufAndJsonSchemaBecomeJsonb() {
        String topic = Clients.topic(node, "typed", 1, Map.of());
        SampleSchemas schemas = new SampleSchemas(node);
        SampleSchemas.Registered avro = schemas.register(topic + "-value", "AVRO", SampleSchemas.AVRO);
        SampleSchemas.Registered protobuf = schemas.register("p", "PROTOBUF", SampleSchemas.PROTOBUF);
        SampleSchemas.Registered json = schemas.register("j", "JSON", SampleSchemas.JSON);
        SampleSchemas.Registered text = schemas.register(topic + "-key", "AVRO", "\"string\"");
        ProducerRecord<byte[], byte[]> withGuid =
                new ProducerRecord<>(topic, "guid".getBytes(UTF_8), new byte[] {8, 4});
        withGuid.headers().add("__value_schema_id", protobuf.header(0));
        try (Producer<byte[], byte[]> producer = Clients.producer(node, Map.of())) {
            for (ProducerRecord<byte[], byte[]> record : List.<ProducerRecord<byte[], byte[]>>of(
                    new ProducerRecord<>(topic, text.frame(2, 'a'), avro.frame(2)),
                    new ProducerRecord<>(topic, "protobuf".getBytes(UTF_8), protobuf.frame(0, 8, 2)),
                    new ProducerRecord<>(
                            topic,
                            "json".getBytes(UTF_8),
                            json.frame("{\"amount\":3}".chars().toArray())),
                    new ProducerRecord<>(topic, "short".getBytes(UTF_8), avro.frame()),
                    withGuid,
                    new ProducerRecord<>(topic, protobuf.frame(0), protobuf.frame(0)))) {
                Clients.done(producer.send(record));
            }
        }

        OutboxDatabase.run(shop.owner(), "SELECT rowlock.materialize('" + topic + "', 'typed')");

        shop.await(
                "SELECT key || ' ' || (value ->> 'amount') FROM typed ORDER BY record_offset",
                "a 1",
                "protobuf 2",
                "json 3",
                "guid 4",
                "{} 0");
        shop.await("SELECT reason || ' ' || record_offset FROM rowlock.v_sink_parked", "UNDECODABLE 3");
    }

    @Test
    void theClustersDatabaseRejectsATable() {
        assertThatThrownBy(() -> OutboxDatabase.run(postgres.access(), "SELECT rowlock.materialize('t', 't')"))
                .hasMessageContaining("belongs to a Rowlock cluster");
    }

    @Test
    void theRecipePrintsWhatItsPageShows() throws IOException {
        PageRun.requirePsql();
        KcatTest.kcatIsInstalled();
        try (PageRun run = new PageRun(node, shop.owner())) {
            run.run(GuideSection.read("recipes/sql.md", "A read model joined in SQL"));
        }
    }
}
