package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.tls.BaseTlsConfiguration;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.rowlock.connector.OutgoingContract.Writer;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.net.SSLOptions;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Channels that take the settings of Kafka's clients for SASL_SSL. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecuredChannelsTest {
    private final TestCertificate authority = TestCertificate.authority("CN=authority");
    private final EmbeddedBroker broker = EmbeddedBroker.builder()
            .tls(authority.issue("CN=broker").keyStore(), TestCertificate.PASSWORD)
            .user("alice", "se\"cret")
            .allow("alice", "TOPIC", "*", "READ", "WRITE")
            .allow("alice", "GROUP", "*", "READ")
            .topic("inherited", 1)
            .topic("named", 1)
            .start();

    SecuredChannelsTest() throws Exception {}

    /** Takes the place of Quarkus' registry. */
    @Singleton
    static class Registry implements TlsConfigurationRegistry {
        private static final Map<String, TlsConfiguration> NAMED = new ConcurrentHashMap<>();

        @Override
        public Optional<TlsConfiguration> get(String name) {
            return Optional.ofNullable(NAMED.get(name));
        }

        @Override
        public Optional<TlsConfiguration> getDefault() {
            return Optional.empty();
        }

        @Override
        public void register(String name, TlsConfiguration configuration) {
            NAMED.put(name, configuration);
        }
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @Test
    void channelsWriteAndReadWithInheritedCredentials() throws Exception {
        assertRoundTrip(config("inherited"));
    }

    @Test
    void aNamedTlsConfigurationReplacesTheStores() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, authority.trustManagers().getTrustManagers(), null);
        new Registry().register("cluster", new BaseTlsConfiguration() {
            @Override
            public SSLContext createSSLContext() {
                return context;
            }

            @Override
            public SSLOptions getSSLOptions() {
                return new SSLOptions().setEnabledSecureTransportProtocols(Set.of("TLSv1.3"));
            }
        });
        Map<String, String> config = config("named");
        config.keySet().removeIf(name -> name.startsWith("kafka.ssl."));
        config.put("kafka.tls-configuration-name", "cluster");
        assertRoundTrip(config);

        config.put("kafka.tls-configuration-name", "missing");
        assertThatThrownBy(() -> assertRoundTrip(config))
                .hasStackTraceContaining("needs properties under quarkus.tls.missing");
    }

    private Map<String, String> config(String topic) {
        Map<String, String> config = new HashMap<>();
        broker.clientProperties("alice").forEach((name, value) -> config.put("kafka." + name, value.toString()));
        config.put("mp.messaging.connector.rowlock.topic", topic);
        config.put("mp.messaging.incoming.in.connector", "rowlock");
        config.put("mp.messaging.incoming.in.group.id", topic);
        config.put("mp.messaging.incoming.in.value.deserializer", MigrationContract.STRINGS + "Deserializer");
        config.put("mp.messaging.outgoing.out.connector", "rowlock");
        config.put("mp.messaging.outgoing.out.value.serializer", MigrationContract.STRINGS + "Serializer");
        return config;
    }

    private static void assertRoundTrip(Map<String, String> config) throws Exception {
        try (Application application = Application.start(config, Writer.class, Reader.class, Registry.class)) {
            Wait.result(application.bean(Writer.class).send("value"));
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("value");
        }
    }
}
