package io.rowlock.node.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.tls.BaseTlsConfiguration;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.node.config.NodeKeys;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.config.Remarks;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.store.database.Pools;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfiguredCertificatesTest {

    @TempDir
    Path files;

    @Test
    void readsTheCertificatesOfEachConnection() throws Exception {
        String url = "jdbc:postgresql://localhost/rowlock?sslmode=verify-full&sslrootcert=" + file("database");
        Map<String, String> values = Map.of(
                "rowlock.outbox.sources.shop.url", "jdbc:postgresql://localhost/shop?sslcert=" + file("shop"),
                "rowlock.outbox.sources.unverified.url",
                        "jdbc:postgresql://localhost/other?sslrootcert=" + file("unused"),
                "rowlock.broker.sasl.oauthbearer.jwks.endpoint.ca.file", file("jwks"),
                "rowlock.http.oidc.issuer", "https://localhost/realm",
                "rowlock.http.oidc.client-id", "console",
                "rowlock.http.oidc.console-url", "https://localhost",
                "rowlock.http.oidc.tls-configuration-name", "provider");
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(values, "test", 100))
                .withDefaultValues(NodeKeys.defaults())
                .build();
        Registry registry = new Registry();
        KeyStore provider = TestCertificate.authority("CN=provider").trustStore();
        registry.register("provider", new BaseTlsConfiguration() {
            @Override
            public KeyStore getTrustStore() {
                return provider;
            }
        });
        LinkDefinition link = new LinkDefinition(
                "standby",
                LinkDefinition.Mode.RUNNING,
                "source",
                Map.of(
                        "ssl.truststore.certificates",
                        pem("source"),
                        LinkSettingNames.REGISTRY_CERTIFICATES,
                        pem("registry")));
        Vertx vertx = Vertx.vertx();
        Pools pools = Pools.open(url, "rowlock", "unused");
        try {
            ConfiguredCertificates certificates = new ConfiguredCertificates(registry, config, pools, vertx);
            certificates.start(
                    NodeSettings.read(config, files::resolve, new Remarks()), () -> List.of(link), Instant.now());

            assertThat(certificates.uses().stream()
                            .filter(use -> !use.label().equals("JVM"))
                            .flatMap(use -> use.certificates().earliest(Instant.now()).stream()
                                    .map(first -> use.label() + " " + first.getSubjectX500Principal())))
                    .containsExactlyInAnyOrder(
                            "OIDC CN=provider",
                            "PostgreSQL CN=database",
                            "Outbox CN=shop",
                            "Link CN=source",
                            "Link CN=registry",
                            "JWKS CN=jwks");
        } finally {
            pools.all().values().forEach(pool -> pool.close());
            Wait.result(vertx.close().toCompletionStage());
        }
    }

    private static String pem(String name) throws Exception {
        return TestCertificate.authority("CN=" + name).certificatePem();
    }

    private String file(String name) throws Exception {
        return Files.writeString(files.resolve(name + ".crt"), pem(name)).toString();
    }

    private static final class Registry implements TlsConfigurationRegistry {

        private final Map<String, TlsConfiguration> byName = new HashMap<>();

        @Override
        public Optional<TlsConfiguration> get(String name) {
            return Optional.ofNullable(byName.get(name));
        }

        @Override
        public Optional<TlsConfiguration> getDefault() {
            return Optional.empty();
        }

        @Override
        public void register(String name, TlsConfiguration configuration) {
            byName.put(name, configuration);
        }
    }
}
