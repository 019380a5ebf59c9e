package io.rowlock.node.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.rowlock.net.tls.ClientTls;
import io.rowlock.net.tls.SelfSignedKey;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.node.config.TlsSettings;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * TLS between nodes without configured certificates. The key exists only in this process, and the challenge with the cluster secret
 * authenticates it. Thread-safe.
 */
final class SelfSignedTls {

    private static final System.Logger LOG = System.getLogger(SelfSignedTls.class.getName());

    private final TlsContexts contexts;

    /** Created on first use, because most nodes without TLS never need it. Guarded by this object's lock. */
    private @Nullable SslContext client;

    SelfSignedTls(TlsSettings.Engine engine) {
        this.contexts = new TlsContexts(engine, List.of("TLSv1.3"), null);
    }

    /** Generates the listener's key. */
    ServerTls server() throws GeneralSecurityException, IOException {
        TlsMaterial material = generate();
        SslContext context = contexts.server(material);
        LOG.log(
                System.Logger.Level.INFO,
                "Listener peer uses a key of its own, with TLS from " + contexts.describe(material));
        return new ServerTls(() -> context, ClientAuth.NONE, ServerTls.DEFAULT_HANDSHAKE_TIMEOUT, true, () -> null);
    }

    ClientTls client() {
        return new ClientTls(this::clientContext, ClientTls.Verification.KEY);
    }

    private synchronized SslContext clientContext() {
        if (client == null) {
            try {
                client = contexts.anonymousClient(InsecureTrustManagerFactory.INSTANCE);
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException("This node cannot use TLS to other nodes: " + e.getMessage(), e);
            }
        }
        return client;
    }

    private static TlsMaterial generate() throws GeneralSecurityException {
        SelfSignedKey own = SelfSignedKey.generate("CN=node");
        return new TlsMaterial(own.key(), List.of(own.certificate()), null);
    }
}
