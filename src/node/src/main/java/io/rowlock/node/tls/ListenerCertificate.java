package io.rowlock.node.tls;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.rowlock.net.tls.ClientTls;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.TlsSettings;
import io.rowlock.ports.Clock;
import io.rowlock.ports.settings.InvalidConfigException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The certificate that one listener currently serves. Thread-safe. */
final class ListenerCertificate {
    private static final System.Logger LOG = System.getLogger(ListenerCertificate.class.getName());

    private record Loaded(
            String fingerprint,
            TlsMaterial material,
            CertificateDependencies dependencies,
            SslContext server,
            SslContext client) {}

    private final String listener;
    private final TlsSettings settings;
    private final TlsFiles files;
    private final TlsContexts contexts;
    private final Clock clock;
    private final Set<X509Certificate> loggedIssuers = new HashSet<>();
    private volatile Loaded loaded;
    private @Nullable String loggedFailure;
    private boolean loggedExpiry;

    /** @throws InvalidConfigException if the files are unusable */
    ListenerCertificate(String listener, TlsSettings settings, TlsFiles files, Clock clock) {
        this.listener = listener;
        this.settings = settings;
        this.files = files;
        this.contexts = new TlsContexts(
                settings.engine(),
                files.config().protocols(),
                files.config().cipherSuites().orElse(null));
        this.clock = clock;
        try {
            this.loaded = load(files.fingerprint());
        } catch (Exception e) {
            throw new InvalidConfigException(
                    "Listener " + listener + " cannot use " + settings.prefix() + ".*: " + reason(e) + ".");
        }
    }

    ServerTls server() {
        return new ServerTls(
                () -> loaded.server(),
                settings.clientAuth(),
                files.config().handshakeTimeout(),
                false,
                () -> loaded.material().trust());
    }

    TlsMaterial material() {
        return loaded.material();
    }

    ClientTls client() {
        String algorithm = files.config().hostnameVerificationAlgorithm().orElse("HTTPS");
        return new ClientTls(() -> loaded.client(), !algorithm.equalsIgnoreCase("NONE"));
    }

    CertificateExpiries.Use use() {
        return new CertificateExpiries.Use(listener, "listener " + listener, loaded.dependencies());
    }

    /** Switches to the files' content if it has changed and is usable. Logs each problem once. Blocks. */
    synchronized void renew() {
        try {
            String fingerprint = files.fingerprint();
            if (!fingerprint.equals(loaded.fingerprint())) {
                loaded = load(fingerprint);
                loggedExpiry = false;
            }
            loggedFailure = null;
        } catch (Exception e) {
            String failure = reason(e);
            if (!failure.equals(loggedFailure)) {
                loggedFailure = failure;
                LOG.log(
                        WARNING,
                        "Listener " + listener + " keeps its certificate, because the changed files of "
                                + settings.prefix() + ".* are unusable: " + failure);
            }
        }
        warnOfExpiredIssuers(loaded.material());
        if (!loggedExpiry && now().isAfter(loaded.material().expiry())) {
            loggedExpiry = true;
            LOG.log(
                    ERROR,
                    "The certificate of listener " + listener + " expired at "
                            + loaded.material().expiry() + ", so new connections fail: replace the files of "
                            + settings.prefix() + ".*");
        }
    }

    private Loaded load(String fingerprint) throws Exception {
        TlsMaterial material = files.load();
        material.verify(now());
        if (settings.clientAuth() != ClientAuth.NONE && material.trust() == null) {
            // The JDK's default would accept any publicly issued certificate.
            throw new GeneralSecurityException("client-auth needs a trust-store");
        }
        Loaded next = new Loaded(
                fingerprint,
                material,
                material.dependencies(
                        settings.clientAuth() != ClientAuth.NONE || listener.equals(ListenerSettings.PEER), now()),
                contexts.server(material),
                contexts.client(material));
        LOG.log(
                INFO,
                "Listener " + listener + " uses the certificate " + material + ", valid until " + material.expiry()
                        + ", with TLS from " + contexts.describe(material));
        loggedIssuers.clear();
        warnOfExpiredIssuers(material);
        return next;
    }

    private void warnOfExpiredIssuers(TlsMaterial material) {
        for (X509Certificate issuer : material.expiredIssuers(now())) {
            if (loggedIssuers.add(issuer)) {
                LOG.log(
                        WARNING,
                        "The chain of listener " + listener + " has the certificate " + issuer.getSubjectX500Principal()
                                + ", which expired at " + issuer.getNotAfter().toInstant()
                                + ". Clients that need it will reject the chain: remove or replace it");
            }
        }
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }

    /** The outer exceptions name the file, and the inner ones name the cause. */
    private static String reason(Throwable failure) {
        List<String> messages = new ArrayList<>();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
            if (messages.stream().noneMatch(earlier -> earlier.contains(message))) {
                messages.add(message);
            }
        }
        return String.join(": ", messages);
    }
}
