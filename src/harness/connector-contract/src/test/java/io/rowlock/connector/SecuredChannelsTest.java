package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.OutgoingContract.Writer;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.wait.Wait;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Channels that take the settings of Kafka's clients for SASL_SSL. */
class SecuredChannelsTest {

    @Test
    void channelsWriteAndReadWithInheritedCredentials() throws Exception {
        TestCertificate server = TestCertificate.authority("CN=authority").issue("CN=broker");
        try (EmbeddedBroker broker = EmbeddedBroker.builder()
                .tls(server.keyStore(), TestCertificate.PASSWORD)
                .user("alice", "se\"cret")
                .allow("alice", "TOPIC", "topic", "READ", "WRITE")
                .allow("alice", "GROUP", "*", "READ")
                .topic("topic", 1)
                .start()) {
            Map<String, String> config = new HashMap<>();
            broker.clientProperties("alice").forEach((name, value) -> config.put("kafka." + name, value.toString()));
            config.put("mp.messaging.connector.rowlock.topic", "topic");
            config.put("mp.messaging.incoming.in.connector", "rowlock");
            config.put("mp.messaging.incoming.in.auto.offset.reset", "earliest");
            config.put("mp.messaging.incoming.in.value.deserializer", MigrationContract.STRINGS + "Deserializer");
            config.put("mp.messaging.outgoing.out.connector", "rowlock");
            config.put("mp.messaging.outgoing.out.value.serializer", MigrationContract.STRINGS + "Serializer");
            try (Application application = Application.start(config, Writer.class, Reader.class)) {
                Wait.result(application.bean(Writer.class).send("value"));
                assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("value");
            }
        }
    }
}
