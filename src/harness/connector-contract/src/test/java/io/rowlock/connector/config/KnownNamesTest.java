package io.rowlock.connector.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.security.SecurityAttributes;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import io.smallrye.reactive.messaging.kafka.KafkaConnector;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;

/** Every attribute of SmallRye's connector and Kafka's clients is either supported or reported. */
class KnownNamesTest {

    /** Better than there: see docs/develop/from-smallrye.md. */
    private static final Set<String> OTHER_DEFAULTS =
            Set.of("acks", "key.serializer", "key.deserializer", "auto.offset.reset", "propagate-record-key");

    private static Map<String, ConnectorAttribute> ours() {
        Map<String, ConnectorAttribute> ours = new HashMap<>();
        AttributeCheck.ATTRIBUTES.forEach(each -> ours.put(each.name(), each));
        return ours;
    }

    @Test
    void everyAttributeOfTheOtherConnectorIsKnown() {
        Map<String, ConnectorAttribute> ours = ours();
        Set<String> unknown = new TreeSet<>();
        for (ConnectorAttribute theirs : KafkaConnector.class.getAnnotationsByType(ConnectorAttribute.class)) {
            ConnectorAttribute same = ours.get(theirs.name());
            if (same == null) {
                if (!UnsupportedAttributes.isKnown(theirs.name())) {
                    unknown.add(theirs.name());
                }
            } else {
                assertThat(same.type()).as(theirs.name()).isEqualTo(theirs.type());
                assertThat(same.alias()).as(theirs.name()).isEqualTo(theirs.alias());
                assertThat(same.direction()).as(theirs.name()).isEqualTo(theirs.direction());
                if (!OTHER_DEFAULTS.contains(theirs.name())) {
                    assertThat(same.defaultValue()).as(theirs.name()).isEqualTo(theirs.defaultValue());
                }
            }
        }
        assertThat(unknown).isEmpty();
    }

    @Test
    void everySettingOfKafkasClientsIsKnown() {
        Set<String> unknown = new TreeSet<>(ProducerConfig.configNames());
        unknown.addAll(ConsumerConfig.configNames());
        unknown.removeAll(ours().keySet());
        unknown.removeIf(UnsupportedAttributes::isKnown);
        unknown.removeIf(SecurityAttributes::covers);
        assertThat(unknown).isEmpty();
    }
}
