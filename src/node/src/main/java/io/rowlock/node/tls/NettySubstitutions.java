package io.rowlock.node.tls;

import com.oracle.svm.core.annotate.Alias;
import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.CipherSuiteFilter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.NullUnmarked;

/**
 * Gives the TLS clients of a native executable the JDK's engine, so that the compiler does not reach Netty's OpenSSL classes. Quarkus
 * 3.33.2 does that only for the factory method of its own, older Netty. Delete this class when Quarkus replaces the method below too,
 * as 3.33.5.1 does.
 */
@NullUnmarked // The signatures are Netty's, where most arguments are optional.
@SuppressWarnings("unused")
final class NettySubstitutions {

    private NettySubstitutions() {}

    @TargetClass(SslContext.class)
    static final class Contexts {

        private Contexts() {}

        @Substitute
        static SslContext newClientContextInternal(
                SslProvider engine,
                Provider provider,
                X509Certificate[] trusted,
                TrustManagerFactory trust,
                X509Certificate[] chain,
                PrivateKey key,
                String password,
                KeyManagerFactory keys,
                Iterable<String> ciphers,
                CipherSuiteFilter filter,
                ApplicationProtocolConfig alpn,
                String[] protocols,
                long cacheSize,
                long sessionTimeout,
                boolean startTls,
                boolean ocsp,
                SecureRandom random,
                String keyStoreType,
                String endpointIdentification,
                Map.Entry<?, ?>[] options)
                throws SSLException {
            if (ocsp) {
                throw new IllegalArgumentException("A native executable does not support OCSP stapling");
            }
            Object context = new JdkClientContext(
                    provider,
                    trusted,
                    trust,
                    chain,
                    key,
                    password,
                    keys,
                    ciphers,
                    filter,
                    alpn,
                    protocols,
                    cacheSize,
                    sessionTimeout,
                    random,
                    keyStoreType,
                    endpointIdentification,
                    new Resumption());
            return (SslContext) context;
        }
    }

    @TargetClass(className = "io.netty.handler.ssl.JdkSslClientContext")
    static final class JdkClientContext {

        @Alias
        JdkClientContext(
                Provider provider,
                X509Certificate[] trusted,
                TrustManagerFactory trust,
                X509Certificate[] chain,
                PrivateKey key,
                String password,
                KeyManagerFactory keys,
                Iterable<String> ciphers,
                CipherSuiteFilter filter,
                ApplicationProtocolConfig alpn,
                String[] protocols,
                long cacheSize,
                long sessionTimeout,
                SecureRandom random,
                String keyStoreType,
                String endpointIdentification,
                Resumption resumption)
                throws SSLException {}
    }

    @TargetClass(className = "io.netty.handler.ssl.ResumptionController")
    static final class Resumption {

        @Alias
        Resumption() {}
    }
}
