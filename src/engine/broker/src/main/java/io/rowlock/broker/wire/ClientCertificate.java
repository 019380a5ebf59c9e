package io.rowlock.broker.wire;

import io.rowlock.broker.security.Credential;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.function.Supplier;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The certificate chain of a connected client. It is verified again when the listener's authorities or revocation lists change, and
 * when one of its certificates expires. Not thread-safe.
 */
final class ClientCertificate implements Credential {

    private final X509Certificate[] chain;
    private final Supplier<@Nullable TrustManagerFactory> trust;
    private @Nullable TrustManagerFactory verifiedBy;
    private long verifiedInDate;

    ClientCertificate(Certificate[] chain, Supplier<@Nullable TrustManagerFactory> trust) {
        this.chain = Arrays.copyOf(chain, chain.length, X509Certificate[].class);
        this.trust = trust;
    }

    @Override
    public boolean isValid() {
        TrustManagerFactory current = trust.get();
        long inDate = Arrays.stream(chain).filter(ClientCertificate::isInDate).count();
        if (current == null || (current.equals(verifiedBy) && inDate == verifiedInDate)) {
            return true;
        }
        try {
            ((X509TrustManager) current.getTrustManagers()[0])
                    .checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        } catch (CertificateException untrusted) {
            return false;
        }
        verifiedBy = current;
        verifiedInDate = inDate;
        return true;
    }

    /** A client may send an expired certificate that its path does not need, so only the trust manager decides. */
    private static boolean isInDate(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return true;
        } catch (CertificateException outOfDate) {
            return false;
        }
    }
}
