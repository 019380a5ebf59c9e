package io.rowlock.node.tls;

import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.tls.runtime.VertxCertificateHolder;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.PrincipalMappingRules;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.TlsSettings;
import io.rowlock.ports.Clock;
import io.rowlock.ports.settings.InvalidConfigException;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import javax.net.ssl.X509KeyManager;

/** Holds the certificates of the node's listeners, and polls their files for renewals. Thread-safe. */
@Singleton
public class ListenerCertificates {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final TlsConfigurationRegistry registry;
    private final Vertx vertx;
    private final Map<String, ListenerCertificate> byListener = new ConcurrentSkipListMap<>();
    private volatile boolean stopped;

    ListenerCertificates(TlsConfigurationRegistry registry, Vertx vertx) {
        this.registry = registry;
        this.vertx = vertx;
    }

    /** @throws InvalidConfigException if a listener's TLS configuration is missing or unusable */
    public void start(List<ListenerSettings> listeners, Clock clock) {
        for (ListenerSettings listener : listeners) {
            TlsSettings tls = listener.tls();
            if (tls != null) {
                String name = listener.name();
                byListener.put(name, new ListenerCertificate(name, tls, files(name, tls), clock));
            }
        }
        if (!byListener.isEmpty()) {
            schedulePoll();
        }
    }

    private TlsFiles files(String listener, TlsSettings tls) {
        String name = tls.configurationName();
        Optional<TlsConfiguration> found = name == null ? registry.getDefault() : registry.get(name);
        if (found.orElse(null) instanceof VertxCertificateHolder holder
                && holder.config().keyStore().isPresent()) {
            return new TlsFiles(vertx, holder.getName(), holder.config());
        }
        throw new InvalidConfigException("Listener " + listener + " has no key for TLS: set " + tls.prefix()
                + ".key-store.pem.0.cert and .key, or " + tls.prefix() + ".key-store.p12.path and .password, or name"
                + " another configuration in rowlock.listeners." + listener + ".tls-configuration-name."
                + " In an environment variable, write a word in place of the 0, as in _PEM_NODE_CERT.");
    }

    private void schedulePoll() {
        if (!stopped) {
            vertx.setTimer(
                    POLL_INTERVAL.toMillis(),
                    any -> vertx.executeBlocking(this::poll, false).onComplete(done -> schedulePoll()));
        }
    }

    private boolean poll() {
        byListener.values().forEach(ListenerCertificate::renew);
        return true;
    }

    /** Returns the listener's key for another server. It is available after {@link #start}, and follows each renewal. */
    public X509KeyManager serverKey(String listener) {
        return new RenewedServerKey(() -> {
            ListenerCertificate certificate = byListener.get(listener);
            return certificate == null ? null : certificate.material();
        });
    }

    public void stop() {
        stopped = true;
    }

    /** Returns the listener as the broker takes it. Call it after {@link #start}. */
    public ListenerAddress address(ListenerSettings listener, PrincipalMappingRules principalMapping) {
        ListenerCertificate certificate = byListener.get(listener.name());
        ServerTls configured = certificate != null && listener.protocol().usesTls() ? certificate.server() : null;
        ListenerSecurity security = new ListenerSecurity(
                listener.protocol(),
                listener.saslMechanisms(),
                listener.advertised().isSelfSigned() ? selfSigned(listener) : configured,
                principalMapping);
        return new ListenerAddress(
                listener.name(),
                listener.host(),
                listener.port(),
                security,
                certificate != null && listener.isForPeers() ? certificate.client() : null,
                listener.isForPeers() ? new SelfSignedTls(listener.tlsEngine()).client() : null);
    }

    private static ServerTls selfSigned(ListenerSettings listener) {
        try {
            return new SelfSignedTls(listener.tlsEngine()).server();
        } catch (GeneralSecurityException | IOException e) {
            throw new InvalidConfigException(
                    "Listener " + listener.name() + " cannot create a key for TLS: " + e.getMessage() + ".");
        }
    }

    public List<CertificateExpiries.Use> uses() {
        return byListener.values().stream().map(ListenerCertificate::use).toList();
    }
}
