package io.rowlock.net.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.Future;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of outgoing connections.
 *
 * @param context called for each connection on its event loop, so that a renewed certificate needs no restart
 */
public record ClientTls(Supplier<SslContext> context, Verification verification) {

    /** What a handshake proves about the server. */
    public enum Verification {
        /** Its certificate is trusted, and names the host that was connected to. */
        HOST_NAME,
        /** Its certificate is trusted. */
        ISSUER,
        /** It has the key of its certificate. The context trusts any, so the caller must authenticate that certificate. */
        KEY
    }

    /** @param verifyHostName whether the server's certificate must name the host that was connected to */
    public ClientTls(Supplier<SslContext> context, boolean verifyHostName) {
        this(context, verifyHostName ? Verification.HOST_NAME : Verification.ISSUER);
    }

    /**
     * Uses the JDK's engine with fixed keys.
     *
     * @param keys null to present no certificate
     * @param trust null for the JDK's default trust store
     */
    public static ClientTls of(
            @Nullable KeyManagerFactory keys, @Nullable TrustManagerFactory trust, boolean verifyHostName)
            throws SSLException {
        SslContext context = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .keyManager(keys)
                .trustManager(trust)
                .build();
        return new ClientTls(() -> context, verifyHostName);
    }

    /**
     * Adds TLS to a new channel that has no other handler yet. The caller sets the deadline.
     *
     * @param workers runs the key exchange and the verification of certificates
     * @return completes with the handshake
     */
    public Future<Channel> install(Channel channel, String host, int port, Executor workers) {
        // Without an address, no session is resumed. A server would not know which certificate a resumed one has.
        SslHandler handler = verification == Verification.KEY
                ? context.get().newHandler(channel.alloc(), workers)
                : context.get().newHandler(channel.alloc(), host, port, workers);
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(verification == Verification.HOST_NAME ? "HTTPS" : "");
        handler.engine().setSSLParameters(parameters);
        handler.setHandshakeTimeoutMillis(0);
        new EncryptedInputGate().install(channel, handler);
        return handler.handshakeFuture();
    }
}
