package io.rowlock.broker.wire;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.net.server.Exchange;
import io.rowlock.net.server.RequestHandler;
import io.rowlock.net.server.ServerConnection;
import io.rowlock.net.tls.ServerTls;
import java.util.Objects;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Takes a connection's principal from its client certificate, and audits failed handshakes. As in Kafka, only an {@code
 * SSL} listener does the former: with {@code SASL_SSL} the login decides. Confined to the connection's event loop.
 */
final class TlsAuthentication implements RequestHandler {
    private static final String UNTRUSTED = "the certificate has expired, was revoked, or is no longer trusted";

    private final ServerConnection connection;
    private final ClientConnection client;
    private final ListenerKind kind;
    private final AuditLog audit;
    private final CredentialMonitor monitor;
    private boolean accepted;

    TlsAuthentication(ServerConnection connection, ClientConnection client, ListenerKind kind, AuditLog audit) {
        this.connection = connection;
        this.client = client;
        this.kind = kind;
        this.audit = audit;
        this.monitor = new CredentialMonitor(
                connection,
                reason -> audit.accessEnded(client.listener(), connection.remoteAddress(), client.principal(), reason));
    }

    @Override
    public void handshakeCompleted(SSLSession session) {
        String name = certifiedName(session);
        ServerTls tls = Objects.requireNonNull(client.security().tls());
        if (name == null && tls.clientAuth() == ClientAuth.REQUIRE) {
            audit(null, "the session has no client certificate");
            connection.close();
            return;
        }
        if (name != null && kind == ListenerKind.CLIENT && !monitorCertificate(session, tls)) {
            audit(name, UNTRUSTED);
            connection.close();
            return;
        }
        if (name == null || kind != ListenerKind.CLIENT || client.security().protocol() != SecurityProtocol.SSL) {
            accept();
            return;
        }
        var principal = client.security().principalMapping().map(name);
        if (principal.isPresent()) {
            client.authenticated(principal.get());
            accept();
        } else {
            audit(name, "no rule in ssl.principal.mapping.rules maps the certificate to a user");
            connection.close();
        }
    }

    /** The peer's login decides whether the connection is served. */
    @Override
    public void handshakeSkipped() {
        accept();
    }

    /** Returns whether the certificate is valid now. The handshake does not check that if it resumes an earlier session. */
    private boolean monitorCertificate(SSLSession session, ServerTls tls) {
        try {
            ClientCertificate certificate = new ClientCertificate(session.getPeerCertificates(), tls.trust());
            monitor.monitor(certificate, UNTRUSTED);
            return certificate.isValid();
        } catch (SSLPeerUnverifiedException noCertificate) {
            return false;
        }
    }

    private void accept() {
        accepted = true;
        client.handshakeAccepted();
    }

    private static @Nullable String certifiedName(SSLSession session) {
        try {
            return session.getPeerPrincipal().getName();
        } catch (SSLPeerUnverifiedException noCertificate) {
            return null;
        }
    }

    @Override
    public void handshakeFailed(String reason) {
        audit(null, reason);
    }

    private void audit(@Nullable String user, String reason) {
        audit.loginFailed(client.listener(), connection.remoteAddress(), "TLS", user, reason);
    }

    @Override
    public void handle(Exchange exchange) {
        if (accepted) {
            client.handle(exchange);
        } else {
            client.closeWithWarning(exchange, "its TLS handshake was not accepted");
        }
    }

    @Override
    public void closed() {
        monitor.closed();
        client.closed();
    }
}
