package io.rowlock.node.tls;

import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.tls.runtime.config.TlsConfigUtils;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.source.LinkKeys;
import io.rowlock.net.credentials.KeyStores;
import io.rowlock.net.tls.PemKeys;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.config.OidcSettings;
import io.rowlock.node.tls.CertificateExpiries.Use;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.sql.SourceSettings;
import io.rowlock.store.database.Pools;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.jdbc.SslMode;

/** Periodically reads the certificates that the node uses outside its Kafka listeners. Thread-safe. */
@Singleton
public class ConfiguredCertificates {

    private static final System.Logger LOG = System.getLogger(ConfiguredCertificates.class.getName());
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    private final TlsConfigurationRegistry registry;
    private final Config config;
    private final Pools pools;
    private final Vertx vertx;
    private volatile List<Use> uses = List.of();
    private volatile boolean stopped;

    ConfiguredCertificates(TlsConfigurationRegistry registry, Config config, Pools pools, Vertx vertx) {
        this.registry = registry;
        this.config = config;
        this.pools = pools;
        this.vertx = vertx;
    }

    /**
     * Blocks for the first reading.
     *
     * @param links with the settings that this node can decrypt
     */
    public void start(NodeSettings settings, Supplier<Collection<LinkDefinition>> links, Instant now) {
        new Poller(settings, links, now).poll();
    }

    public void stop() {
        stopped = true;
    }

    public List<Use> uses() {
        return uses;
    }

    /** Runs one poll at a time. */
    private final class Poller {

        private final NodeSettings settings;
        private final Supplier<Collection<LinkDefinition>> links;
        private final Instant started;
        private final List<Use> found = new ArrayList<>();
        private final Set<String> unreadable = new HashSet<>();

        Poller(NodeSettings settings, Supplier<Collection<LinkDefinition>> links, Instant started) {
            this.settings = settings;
            this.links = links;
            this.started = started;
        }

        synchronized boolean poll() {
            if (stopped) {
                return false;
            }
            vertx.setTimer(
                    POLL_INTERVAL.toMillis(),
                    any -> vertx.executeBlocking(this::poll, false)
                            .onFailure(e -> LOG.log(System.Logger.Level.WARNING, "Cannot check the certificates", e)));
            found.clear();
            addHttp();
            addDatabases();
            links.get().forEach(this::addLink);
            String jwks = settings.broker().sasl().oauth().jwksCaFile();
            add("JWKS", "the JWKS endpoint", () -> client(List.of(), file(jwks)));
            add("JVM", "javax.net.ssl.trustStore", () -> client(List.of(), jvmTrust()));
            uses = List.copyOf(found);
            return true;
        }

        /** The registry has what HTTPS and OIDC use, which differs from the files until it reloads them. */
        private void addHttp() {
            Optional<String> name = config.getOptionalValue("quarkus.http.tls-configuration-name", String.class);
            boolean ofListener = settings.listeners().stream()
                    .map(ListenerSettings::tls)
                    .anyMatch(tls -> tls != null && name.equals(Optional.ofNullable(tls.configurationName())));
            (name.isPresent() ? registry.get(name.get()) : registry.getDefault())
                    .filter(tls -> !ofListener && tls.getKeyStore() != null)
                    .ifPresent(tls -> add("HTTPS", "HTTPS", () -> of(tls, false)));
            for (String file : config.getOptionalValues("quarkus.http.ssl.certificate.files", String.class)
                    .orElse(List.of())) {
                add("HTTPS", "HTTPS", () -> client(file(file), List.of()));
            }
            Optional.ofNullable(settings.oidc())
                    .map(OidcSettings::tlsConfigurationName)
                    .flatMap(registry::get)
                    .ifPresent(tls -> add("OIDC", "the console's OIDC login", () -> of(tls, true)));
        }

        private void addDatabases() {
            pools.driverProperties()
                    .forEach(driver -> add("PostgreSQL", "the connections to PostgreSQL", () -> of(driver)));
            for (SourceSettings source : settings.outboxSources()) {
                Properties driver = Driver.parseURL(source.url(), null);
                if (driver != null) {
                    add("Outbox", "the connections of " + source, () -> of(driver));
                }
            }
        }

        private void addLink(LinkDefinition link) {
            if (link.mode() != LinkDefinition.Mode.FAILED_OVER) {
                Map<String, String> values = link.settings();
                add(
                        "Link",
                        link.toString(),
                        () -> client(
                                pem(values.get("ssl.keystore.certificate.chain")),
                                pem(values.get("ssl.truststore.certificates"))));
                add(
                        "Link",
                        "the source registry of " + link,
                        () -> client(List.of(), pem(values.get(LinkSettingNames.REGISTRY_CERTIFICATES))));
            }
        }

        private void add(String label, String description, Callable<CertificateDependencies> reader) {
            try {
                Use use = new Use(label, description, reader.call());
                if (!found.contains(use)) {
                    found.add(use);
                }
                unreadable.remove(description);
            } catch (Exception e) {
                if (unreadable.add(description)) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Cannot check when the certificates of " + description + " expire: " + e.getMessage());
                }
            }
        }

        private CertificateDependencies of(TlsConfiguration tls, boolean verifies) throws GeneralSecurityException {
            return CertificateDependencies.of(
                    chain(tls.getKeyStore()), entries(tls.getTrustStore()), verifies, started);
        }

        private CertificateDependencies of(Properties driver) throws Exception {
            SslMode mode = SslMode.of(driver);
            return client(
                    file(mode == SslMode.DISABLE ? null : driver.getProperty("sslcert")),
                    file(mode.verifyCertificate() ? driver.getProperty("sslrootcert") : null));
        }

        private CertificateDependencies client(List<X509Certificate> chain, List<X509Certificate> trusted) {
            return CertificateDependencies.of(chain, trusted, true, started);
        }
    }

    /** Reads PEM or DER. */
    private static List<X509Certificate> file(@Nullable String path) throws GeneralSecurityException {
        return path == null || path.isEmpty()
                ? List.of()
                : x509(CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(TlsConfigUtils.read(Path.of(path)))));
    }

    /** A node may lack the key of an encrypted setting, which the link itself reports. */
    private static List<X509Certificate> pem(@Nullable String text) throws GeneralSecurityException {
        return text == null || LinkKeys.isEncrypted(text) ? List.of() : PemKeys.certificates(text);
    }

    private static List<X509Certificate> jvmTrust() throws IOException, GeneralSecurityException {
        String file = System.getProperty("javax.net.ssl.trustStore", "NONE");
        return file.equals("NONE")
                ? List.of()
                : entries(KeyStores.load(Path.of(file), System.getProperty("javax.net.ssl.trustStorePassword")));
    }

    /** Returns the chain of the key that expires first. */
    private static List<X509Certificate> chain(@Nullable KeyStore store) throws GeneralSecurityException {
        List<X509Certificate> first = List.of();
        if (store != null) {
            for (String alias : Collections.list(store.aliases())) {
                Certificate[] certificates = store.getCertificateChain(alias);
                List<X509Certificate> chain = certificates == null ? List.of() : x509(Arrays.asList(certificates));
                if (first.isEmpty()
                        || (!chain.isEmpty()
                                && CertificateDependencies.BY_EXPIRY.compare(chain.get(0), first.get(0)) < 0)) {
                    first = chain;
                }
            }
        }
        return first;
    }

    private static List<X509Certificate> entries(@Nullable KeyStore store) throws GeneralSecurityException {
        List<Certificate> certificates = new ArrayList<>();
        if (store != null) {
            for (String alias : Collections.list(store.aliases())) {
                certificates.add(store.getCertificate(alias));
            }
        }
        return x509(certificates);
    }

    private static List<X509Certificate> x509(Collection<? extends Certificate> certificates) {
        return certificates.stream()
                .filter(X509Certificate.class::isInstance)
                .map(X509Certificate.class::cast)
                .toList();
    }
}
