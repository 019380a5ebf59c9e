package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/** Runs both connectors in one application, as during a migration. */
class BesideSmallRyeKafkaTest {

    private static final String STRINGS = "org.apache.kafka.common.serialization.String";

    /** From one connector to the other, and back. */
    @ApplicationScoped
    static class Relay {

        @Incoming("by-smallrye")
        @Outgoing("to-rowlock")
        String there(String text) {
            return text + " there";
        }

        @Incoming("by-rowlock")
        @Outgoing("to-smallrye")
        String back(String text) {
            return text + " and back";
        }
    }

    @Test
    void bothConnectorsRunInOneApplication() {
        try (EmbeddedBroker broker = EmbeddedBroker.start()) {
            relay(broker);
        }
    }

    static Map<String, String> config(EmbeddedBroker broker) {
        return Map.ofEntries(
                Map.entry("kafka.bootstrap.servers", broker.bootstrapServers()),
                Map.entry("mp.messaging.incoming.by-smallrye.connector", "smallrye-kafka"),
                Map.entry("mp.messaging.incoming.by-smallrye.topic", "first"),
                Map.entry("mp.messaging.incoming.by-smallrye.auto.offset.reset", "earliest"),
                Map.entry("mp.messaging.incoming.by-smallrye.value.deserializer", STRINGS + "Deserializer"),
                Map.entry("mp.messaging.outgoing.to-rowlock.connector", "rowlock"),
                Map.entry("mp.messaging.outgoing.to-rowlock.propagate-record-key", "true"),
                Map.entry("mp.messaging.outgoing.to-rowlock.propagate-headers", "tenant"),
                Map.entry("mp.messaging.outgoing.to-smallrye.propagate-record-key", "true"),
                Map.entry("mp.messaging.outgoing.to-smallrye.propagate-headers", "tenant"),
                Map.entry("mp.messaging.outgoing.to-rowlock.topic", "second"),
                Map.entry("mp.messaging.incoming.by-rowlock.connector", "rowlock"),
                Map.entry("mp.messaging.incoming.by-rowlock.topic", "second"),
                Map.entry("mp.messaging.incoming.by-rowlock.group.id", "by-rowlock"),
                Map.entry("mp.messaging.outgoing.to-smallrye.connector", "smallrye-kafka"),
                Map.entry("mp.messaging.outgoing.to-smallrye.topic", "third"),
                Map.entry("mp.messaging.outgoing.to-smallrye.value.serializer", STRINGS + "Serializer"));
    }

    private static void relay(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.writeWithHeaders("first", "goes", Map.of("tenant", "7"));
        try (Application application =
                Application.start(config(broker), Relay.class, RowlockMigrationTest.Customizer.class)) {
            assertThat(topics.readValues("third", 1)).containsExactly("goes there and back");
            assertThat(topics.read("third", 1))
                    .extracting(record -> Topics.text(record.key()) + " " + Topics.header(record, "tenant"))
                    .containsExactly("goes 7");
            assertThat(application.isAlive()).isTrue();
        }
    }
}
