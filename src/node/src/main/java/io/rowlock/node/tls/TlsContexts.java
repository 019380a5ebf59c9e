package io.rowlock.node.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslX509KeyManagerFactory;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import io.quarkus.runtime.ImageMode;
import io.rowlock.node.config.TlsSettings;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Builds Netty's contexts on BoringSSL or on the JDK's engine. The garbage collector frees a replaced context when its
 * last connection is gone.
 *
 * @param cipherSuites null for the engine's defaults
 */
record TlsContexts(
        TlsSettings.Engine engine,
        Collection<String> protocols,
        @Nullable List<String> cipherSuites) {

    /** A resumed session skips the check of the certificate, so it must not outlive an expiry for long. */
    private static final int SESSION_SECONDS = 300;

    private static final int CURVE_BITS_MAX = 384;

    SslContext server(TlsMaterial material) throws GeneralSecurityException, IOException {
        X509Certificate[] chain = material.chain().toArray(X509Certificate[]::new);
        SslContextBuilder builder = usesBoringSsl(material.key()) && OpenSsl.isAvailable()
                ? SslContextBuilder.forServer(OpenSslX509KeyManagerFactory.newKeyless(chain))
                        .option(OpenSslContextOption.USE_TASKS, true)
                        .option(OpenSslContextOption.PRIVATE_KEY_METHOD, new HandshakeSigner(material.key()))
                : SslContextBuilder.forServer(material.key(), chain);
        return build(builder, material.key(), material.trust());
    }

    SslContext client(TlsMaterial material) throws GeneralSecurityException, IOException {
        return build(
                SslContextBuilder.forClient().keyManager(material.key(), material.chain()),
                material.key(),
                material.trust());
    }

    /** Builds a client that presents no certificate. */
    SslContext anonymousClient(TrustManagerFactory trust) throws GeneralSecurityException, IOException {
        return build(SslContextBuilder.forClient(), null, trust);
    }

    private SslContext build(SslContextBuilder builder, @Nullable PrivateKey key, @Nullable TrustManagerFactory trust)
            throws GeneralSecurityException, IOException {
        SslContext context = builder.sslProvider(usesBoringSsl(key) ? SslProvider.OPENSSL : SslProvider.JDK)
                .trustManager(trust)
                .protocols(protocols)
                .ciphers(cipherSuites)
                .sessionTimeout(SESSION_SECONDS)
                .build();
        // Only an engine rejects an unknown protocol or cipher suite.
        ReferenceCountUtil.release(context.newEngine(ByteBufAllocator.DEFAULT));
        return context;
    }

    /** Returns the engine's name for the log, with the reason for a fallback. */
    String describe(TlsMaterial material) throws GeneralSecurityException {
        if (usesBoringSsl(material.key())) {
            return "BoringSSL";
        }
        return engine == TlsSettings.Engine.JDK ? "the JDK" : "the JDK, because " + boringSslObstacle(material.key());
    }

    private boolean usesBoringSsl(@Nullable PrivateKey key) throws GeneralSecurityException {
        if (engine == TlsSettings.Engine.JDK) {
            return false;
        }
        String obstacle = boringSslObstacle(key);
        if (obstacle != null && engine == TlsSettings.Engine.BORINGSSL) {
            throw new GeneralSecurityException("tls-engine is boringssl, but " + obstacle);
        }
        return obstacle == null;
    }

    private @Nullable String boringSslObstacle(@Nullable PrivateKey key) {
        if (ImageMode.current().isNativeImage()) {
            return "a native executable has no BoringSSL";
        }
        if (!OpenSsl.isAvailable()) {
            return "BoringSSL does not load (" + OpenSsl.unavailabilityCause() + ")";
        }
        if (key != null && !HandshakeSigner.supports(key)) {
            return "BoringSSL takes only RSA and EC keys";
        }
        // Other nodes and clients probably have the same curve. BoringSSL can still serve those without a certificate.
        if (engine == TlsSettings.Engine.AUTO
                && key instanceof ECKey curve
                && curve.getParams().getOrder().bitLength() > CURVE_BITS_MAX) {
            return "BoringSSL verifies no certificate with the curve P-521";
        }
        return cipherSuites == null ? null : "BoringSSL cannot restrict the cipher-suites of TLS 1.3";
    }
}
