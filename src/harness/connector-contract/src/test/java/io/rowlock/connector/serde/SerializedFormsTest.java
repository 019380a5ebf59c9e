package io.rowlock.connector.serde;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rowlock.connector.SerializationException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.BooleanSerializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferSerializer;
import org.apache.kafka.common.serialization.DoubleSerializer;
import org.apache.kafka.common.serialization.FloatSerializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.ShortSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.serialization.UUIDSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The built-in formats write and read the same bytes as Kafka's serdes of the same name. */
class SerializedFormsTest {

    private static final ChannelJson JSON = new ChannelJson(Map.of(), type -> Optional.empty());
    private static final String QUARKUS = "io.quarkus.kafka.client.serialization.";

    static Stream<Arguments> samples() {
        return Stream.of(
                Arguments.of(new StringSerializer(), "gr\u00fcn \ud83d\ude00"),
                Arguments.of(new ByteArraySerializer(), new byte[] {0, -1, 7}),
                Arguments.of(new IntegerSerializer(), -258),
                Arguments.of(new LongSerializer(), Long.MIN_VALUE + 3),
                Arguments.of(new ShortSerializer(), (short) -300),
                Arguments.of(new FloatSerializer(), 1.5e-3f),
                Arguments.of(new DoubleSerializer(), Math.PI),
                Arguments.of(new BooleanSerializer(), true),
                Arguments.of(new BooleanSerializer(), false),
                Arguments.of(new UUIDSerializer(), new UUID(1, 2)),
                Arguments.of(new ByteBufferSerializer(), ByteBuffer.wrap(new byte[] {4, 5, 6})));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void bytesAreTheSame(Serializer<Object> kafkas, Object value) {
        String name = kafkas.getClass().getName();
        byte[] expected = kafkas.serialize("topic", value);
        assertThat(Encoder.of(name, false, Map.of(), new SerdeWorker("test"), JSON)
                        .encode("topic", new ArrayList<>(), value))
                .isEqualTo(expected);
        assertThat(Encoder.of(null, false, Map.of(), new SerdeWorker("test"), JSON)
                        .encode("topic", new ArrayList<>(), value))
                .isEqualTo(expected);
        assertThat(Decoder.of(
                                name.replace("Serializer", "Deserializer"),
                                false,
                                Map.of(),
                                new SerdeWorker("test"),
                                JSON)
                        .decode("topic", new ArrayList<>(), expected))
                .isEqualTo(value);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void otherTypesAreRejected(Serializer<Object> kafkas, Object value) {
        Encoder encoder = Encoder.of(kafkas.getClass().getName(), false, Map.of(), new SerdeWorker("test"), JSON);
        assertThatThrownBy(() -> encoder.encode("topic", new ArrayList<>(), new Object()))
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining("not java.lang.Object");
        assertThat(encoder.encode("topic", new ArrayList<>(), null)).isNull();
    }

    @Test
    void textFormatsHaveKafkasEncodingSettings() {
        Map<String, String> settings = Map.of(
                "serializer.encoding",
                "UTF-16",
                "value.serializer.encoding",
                "ISO-8859-1",
                "deserializer.encoding",
                "UTF-16");
        SerdeWorker worker = new SerdeWorker("test");
        for (boolean isKey : List.of(true, false)) {
            StringSerializer kafkas = new StringSerializer();
            kafkas.configure(settings, isKey);
            assertThat(Encoder.of(StringSerializer.class.getName(), isKey, settings, worker, JSON)
                            .encode("topic", List.of(), "gr\u00fcn"))
                    .isEqualTo(kafkas.serialize("topic", "gr\u00fcn"));
        }
        assertThat(Decoder.of(StringDeserializer.class.getName(), true, settings, worker, JSON)
                        .decode("topic", List.of(), "gr\u00fcn".getBytes(UTF_16)))
                .isEqualTo("gr\u00fcn");
    }

    @Test
    void quarkusJacksonSerializerWritesEveryValueAsJson() {
        ChannelJson json = new ChannelJson(Map.of(), type -> Optional.of(new ObjectMapper()));
        Encoder encoder = Encoder.json(json, Map.of());
        assertThat(encoder.encode("topic", List.of(), "text")).asString().isEqualTo("\"text\"");
        assertThat(encoder.encode("topic", List.of(), 258)).asString().isEqualTo("258");
        assertThat(encoder.encode("topic", List.of(), new byte[] {-1}))
                .asString()
                .isEqualTo("\"/w==\"");
        assertThat(encoder.encode("topic", List.of(), null)).isNull();
        Encoder text = Encoder.json(json, Map.of("json.serialize.null-as-null", "false"));
        assertThat(text.encode("topic", List.of(), null)).asString().isEqualTo("null");
    }

    @Test
    void otherQuarkusSerdesSayWhatTheyNeed() {
        SerdeWorker worker = new SerdeWorker("test");
        assertThatThrownBy(() -> Encoder.of(QUARKUS + "JsonbSerializer", false, Map.of(), worker, JSON))
                .hasMessageContainingAll("JsonbSerializer", "io.quarkus:quarkus-kafka-client");
        assertThatThrownBy(() -> Decoder.of(QUARKUS + "ObjectMapperDeserializer", false, Map.of(), worker, JSON))
                .hasMessageContainingAll("ObjectMapperDeserializer", "Name a subclass");
    }

    /** Made for Kafka's interface, by somebody who knows nothing of this connector. */
    public static final class Reversing implements Serializer<String> {

        private String mark = "";

        @Override
        public void configure(Map<String, ?> attributes, boolean isKey) {
            mark = attributes.get("mark") + (isKey ? " key " : " value ");
        }

        @Override
        public byte[] serialize(String topic, String text) {
            return (mark + new StringBuilder(text).reverse()).getBytes(UTF_8);
        }
    }

    @Test
    void classesMadeForKafkaAreUsed() {
        Encoder encoder =
                Encoder.of(Reversing.class.getName(), true, Map.of("mark", "a"), new SerdeWorker("test"), JSON);
        assertThat(encoder.encode("topic", new ArrayList<>(), "abc")).asString().isEqualTo("a key cba");
    }
}
