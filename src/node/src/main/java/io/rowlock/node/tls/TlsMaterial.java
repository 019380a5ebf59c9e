package io.rowlock.node.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * One version of a TLS configuration's files.
 *
 * @param chain starts with the key's own certificate
 * @param trust null if the configuration has no trust store
 */
record TlsMaterial(
        PrivateKey key,
        List<X509Certificate> chain,
        @Nullable TrustManagerFactory trust) {

    /** Returns when the key's own certificate expires. */
    Instant expiry() {
        return chain.get(0).getNotAfter().toInstant();
    }

    /** @param verifies whether the trust store verifies the certificates of clients or other nodes */
    CertificateDependencies dependencies(boolean verifies, Instant loaded) {
        List<X509Certificate> trusted = trust == null
                ? List.of()
                : List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers());
        return CertificateDependencies.of(chain, trusted, verifies, loaded);
    }

    /** Clients can do without an expired issuer if they trust a certificate before it, as with a cross-signed root. */
    List<X509Certificate> expiredIssuers(Instant now) {
        return chain.stream()
                .skip(1)
                .filter(issuer -> now.isAfter(issuer.getNotAfter().toInstant()))
                .toList();
    }

    /** @throws GeneralSecurityException if clients would reject every handshake at that time */
    void verify(Instant now) throws GeneralSecurityException {
        if (now.isAfter(expiry())) {
            throw new GeneralSecurityException(
                    "the certificate " + chain.get(0).getSubjectX500Principal() + " expired at " + expiry());
        }
        Instant start = chain.get(0).getNotBefore().toInstant();
        if (now.isBefore(start)) {
            throw new GeneralSecurityException("the certificate " + this + " is not valid before " + start);
        }
        verifyKey();
    }

    /** @throws GeneralSecurityException if the key and the certificate are not a pair */
    void verifyKey() throws GeneralSecurityException {
        if (!keyMatchesCertificate()) {
            throw new GeneralSecurityException("the private key does not belong to the certificate " + this);
        }
    }

    /** A renewal that replaces the two files one after the other has a mismatched pair in between. */
    private boolean keyMatchesCertificate() throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(chain.get(0).getPublicKey().getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        // The JDK's EdDSA verifies no signature of an empty message.
        byte[] message = {1};
        signature.initSign(key);
        signature.update(message);
        byte[] signed = signature.sign();
        signature.initVerify(chain.get(0).getPublicKey());
        signature.update(message);
        try {
            return signature.verify(signed);
        } catch (SignatureException otherKeySize) {
            return false;
        }
    }

    /** Returns the certificate's subject, and never the key. */
    @Override
    public String toString() {
        return chain.get(0).getSubjectX500Principal().getName();
    }
}
