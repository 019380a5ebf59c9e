package io.rowlock.connector.serde;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The names of Kafka's serdes work without Kafka on the class path, as in this module's tests. */
class WithoutKafkaTest {

    private static final ChannelJson JSON = new ChannelJson(Map.of(), type -> Optional.empty());
    private static final String PACKAGE = "org.apache.kafka.common.serialization.";

    @Test
    void kafkaSerdeNamesWorkWithoutKafka() {
        assertThatThrownBy(() -> Class.forName(PACKAGE + "IntegerSerializer"))
                .isInstanceOf(ClassNotFoundException.class);
        byte[] bytes = Encoder.of(PACKAGE + "IntegerSerializer", true, Map.of(), new SerdeWorker("test"), JSON)
                .encode("topic", new ArrayList<>(), 258);
        assertThat(bytes).containsExactly(0, 0, 1, 2);
        assertThat(Decoder.of(PACKAGE + "IntegerDeserializer", true, Map.of(), new SerdeWorker("test"), JSON)
                        .decode("topic", new ArrayList<>(), bytes))
                .isEqualTo(258);
    }

    @Test
    void invalidSerdeClassesAreRejected() {
        assertThatThrownBy(() -> Encoder.of("no.such.Serializer", true, Map.of(), new SerdeWorker("test"), JSON))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no.such.Serializer");
        assertThatThrownBy(() -> Encoder.of(Object.class.getName(), true, Map.of(), new SerdeWorker("test"), JSON))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("must implement io.rowlock.connector.Serializer or Kafka's Serializer");
    }
}
