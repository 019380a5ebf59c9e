package io.rowlock.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.type.Interval;
import com.google.type.TimeZone;
import io.apicurio.registry.rest.client.models.ProblemDetails;
import io.apicurio.registry.rest.client.models.RuleViolationProblemDetails;
import io.apicurio.registry.serde.avro.AvroSerde;
import io.apicurio.registry.serde.jsonschema.JsonSchemaSerde;
import io.apicurio.registry.serde.protobuf.ProtobufSerde;
import io.rowlock.ports.schema.InvalidPayloadException;
import io.rowlock.ports.schema.RecordSchemas;
import io.rowlock.ports.schema.SchemaId;
import io.rowlock.testkit.LoggedWarnings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Apicurio's serdes against the registry. Each call has a new serde, so that no cache hides a request. */
class ApicurioSerdesTest {

    private static final String REGISTER = "auto-register=true";
    private static final String ORDER =
            "{'price':{'cents':5,'currency':'EUR','code':'ab'},'currency':'USD','code':'cd'}";
    private static final String ORDER_SCHEMA = """
            {'type':'record','name':'Order','namespace':'shop','fields':[
              {'name':'price','type':{'type':'record','name':'Money','fields':[
                {'name':'cents','type':'int'},
                {'name':'currency','type':{'type':'enum','name':'Currency','symbols':['EUR','USD']}},
                {'name':'code','type':{'type':'fixed','name':'Code','size':2}}]}},
              {'name':'currency','type':'Currency'},
              {'name':'code','type':'Code'}]}""";

    private final TestNode node = new TestNode(new FaultyStore());

    @AfterEach
    void close() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"use-id=contentId", "use-id=globalId", "dereference-schema=true", "artifact.version=1"})
    void avroRecordsAlsoDecodeInTheBroker(String setting) throws Exception {
        byte[] bytes = avro(order("int"), REGISTER, setting);

        assertThat(decode(bytes)).startsWith("{'price':{'cents':5,'currency':'EUR'");
        assertThat(avro(order("int"), REGISTER, setting)).isEqualTo(bytes);
        assertThat(node.ok("GET /subjects/orders-value/versions")).isEqualTo("[1]");
    }

    @ParameterizedTest
    @CsvSource({
        "headers.enabled=true, orders-value",
        "id-handler=io.apicurio.registry.serde.Legacy8ByteIdHandler, orders-value",
        "artifact.group-id=sales, sales.orders-value",
        "artifact-resolver-strategy=io.apicurio.registry.serde.avro.strategy.RecordIdStrategy, shop.Order"
    })
    void otherLayoutsAndNames(String setting, String subject) throws Exception {
        avro(order("int"), REGISTER, setting);

        assertThat(node.ok("GET /subjects/" + subject + "/versions")).isEqualTo("[1]");
    }

    @Test
    void findsTheRightVersionWithoutRegistering() throws Exception {
        assertThatThrownBy(() -> avro("text")).hasMessageContaining("Could not resolve artifact");
        byte[] first = avro(order("int"), REGISTER);
        byte[] second = avro(order("long"), REGISTER);

        assertThat(second).isNotEqualTo(first);
        assertThat(avro(order("int"), "dereference-schema=true")).isEqualTo(first);
        assertThat(avro(order("int"), "artifact.version=1")).isEqualTo(first);
        assertThat(avro(order("long"), "find-latest=true")).isEqualTo(second);
        assertThat(avro(order("long"), "find-latest=true", "dereference-schema=true"))
                .isEqualTo(second);
        assertThatThrownBy(() -> avro(order("int")))
                .rootCause()
                .isInstanceOfSatisfying(
                        ProblemDetails.class,
                        problem -> assertThat(problem.getDetail()).contains("dereference-schema=true"));
    }

    @Test
    void oldRecordsStayReadableAfterASoftDeletion() throws Exception {
        byte[] bytes = avro(order("int"), REGISTER);
        node.ok("DELETE /subjects/orders-value");
        node.ok("DELETE /subjects/shop.Money");

        try (Serde<Object> serde = configured(new AvroSerde<>())) {
            assertThat(serde.deserializer().deserialize("orders", bytes)).isEqualTo(order("int"));
        }
    }

    @Test
    void anIncompatibleSchemaIsRejectedAndLoggedAtIntervals() {
        avro(1, REGISTER);
        try (LoggedWarnings log = new LoggedWarnings("io.rowlock.registry")) {
            for (int i = 0; i < 4; i++) {
                node.skip(Duration.ofSeconds(i == 3 ? 6 : 0));
                assertThatThrownBy(() -> avro("text", REGISTER))
                        .rootCause()
                        .isInstanceOfSatisfying(
                                RuleViolationProblemDetails.class,
                                problem -> assertThat(problem.getDetail()).contains("under BACKWARD"));
            }
            assertThat(log.messages()).hasSizeBetween(2, 3).allMatch(message -> message.contains("under BACKWARD"));
        }
    }

    @Test
    void jsonSchemaWithAReference() throws Exception {
        node.register("count", TestNode.schema("JSON", "{'$id':'urn:shop:count','type':'integer'}"));
        node.register(
                "orders-value",
                TestNode.referring("unused", "urn:shop:count", "count", 1)
                        .mergeIn(TestNode.schema("JSON", "{'properties':{'n':{'$ref':'urn:shop:count'}}}")));

        try (Serde<Object> serde = configured(new JsonSchemaSerde<>())) {
            byte[] bytes = serde.serializer().serialize("orders", Map.of("n", 1));

            assertThat(serde.deserializer().deserialize("orders", bytes)).hasToString("{\"n\":1}");
            assertThat(decode(bytes)).isEqualTo("{'n':1}");
            assertThatThrownBy(() -> serde.serializer().serialize("orders", Map.of("n", "one")))
                    // The validator translates the rest of its message.
                    .hasStackTraceContaining("against json schema with message: $.n");
        }
    }

    @Test
    void protobufWithAnImport() throws Exception {
        Message interval = Interval.newBuilder()
                .setStartTime(Timestamp.newBuilder().setSeconds(60))
                .build();
        byte[] bytes = protobuf(interval, REGISTER);

        assertThat(decode(bytes)).contains("1970-01-01T00:01:00Z");
        assertThat(protobuf(interval, "find-latest=true")).isEqualTo(bytes);
    }

    @Test
    void protobufWithTheSecondTypeOfAFile() throws Exception {
        assertThat(decode(protobuf(TimeZone.newBuilder().setId("UTC").build(), REGISTER)))
                .contains("google.type.TimeZone", "'id':'UTC'");
    }

    private static GenericRecord order(String centsType) throws IOException {
        Schema schema =
                new Schema.Parser().parse(ORDER_SCHEMA.replace("int", centsType).replace('\'', '"'));
        return new GenericDatumReader<GenericRecord>(schema)
                .read(null, DecoderFactory.get().jsonDecoder(schema, ORDER.replace('\'', '"')));
    }

    /** Serializes the value, and checks that the deserializer restores it. */
    private byte[] avro(Object value, String... settings) {
        try (Serde<Object> serde = configured(new AvroSerde<>(), settings)) {
            Headers headers = new RecordHeaders();
            byte[] bytes = serde.serializer().serialize("orders", headers, value);
            assertThat(serde.deserializer().deserialize("orders", headers, bytes))
                    .isEqualTo(value);
            return bytes;
        }
    }

    private byte[] protobuf(Message value, String... settings) {
        try (Serde<Message> serde = configured(new ProtobufSerde<>(), settings)) {
            byte[] bytes = serde.serializer().serialize("orders", value);
            assertThat(serde.deserializer().deserialize("orders", bytes).toByteArray())
                    .isEqualTo(value.toByteArray());
            return bytes;
        }
    }

    private <T> Serde<T> configured(Serde<T> serde, String... settings) {
        Map<String, String> config = new HashMap<>(Map.of("apicurio.registry.url", node.url() + "/apis/registry/v3"));
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            config.put("apicurio.registry." + parts[0], parts[1]);
        }
        serde.configure(config, false);
        return serde;
    }

    /** Validates and decodes a value as the broker does. */
    private String decode(byte[] value) throws InvalidPayloadException {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        assertThat(bytes.get()).isZero();
        RecordSchemas.Schema schema = Objects.requireNonNull(
                new RegisteredSchemas(() -> node.registry).find(new SchemaId.Numeric(bytes.getInt())));
        assertThat(schema.isVersionOf("orders-value")).isTrue();
        schema.validate(bytes.slice());
        return schema.toJson(bytes.slice()).replace('"', '\'');
    }
}
