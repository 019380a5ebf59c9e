package io.rowlock.net.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of a listener.
 *
 * @param context called for each connection on its event loop, so that a renewed certificate needs no restart
 * @param clientAuth whether clients are asked for a certificate
 * @param handshakeTimeout a connection is closed if its handshake takes longer
 * @param optional whether a client may also connect without TLS. The connection's handler then decides what it serves
 * @param trust supplies what {@code context} currently verifies clients with, so that open connections can be verified again
 */
public record ServerTls(
        Supplier<SslContext> context,
        ClientAuth clientAuth,
        Duration handshakeTimeout,
        boolean optional,
        Supplier<@Nullable TrustManagerFactory> trust) {

    public static final Duration DEFAULT_HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

    /** For a listener that verifies its clients only in the handshake. */
    public ServerTls(Supplier<SslContext> context, ClientAuth clientAuth, Duration handshakeTimeout) {
        this(context, clientAuth, handshakeTimeout, false, () -> null);
    }

    /**
     * Uses the JDK's engine with a fixed key.
     *
     * @param trust verifies the certificates of clients. Required unless {@code clientAuth} is {@code NONE}, because the
     *     JDK's default would accept any publicly issued certificate
     */
    public static ServerTls of(KeyManagerFactory keys, @Nullable TrustManagerFactory trust, ClientAuth clientAuth)
            throws SSLException {
        if (trust == null && clientAuth != ClientAuth.NONE) {
            throw new IllegalArgumentException("Client certificates cannot be verified without a trust store");
        }
        SslContext context = SslContextBuilder.forServer(keys)
                .sslProvider(SslProvider.JDK)
                .trustManager(trust)
                .build();
        return new ServerTls(() -> context, clientAuth, DEFAULT_HANDSHAKE_TIMEOUT, false, () -> trust);
    }
}
