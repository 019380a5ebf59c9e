package io.rowlock.node.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CRL;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathChecker;
import java.security.cert.X509CertSelector;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;

/**
 * Rejects the certificates on the configured revocation lists. The JDK's own check would also demand a list from every
 * authority, and could fetch one over the network during a handshake.
 */
final class RevocationCheck extends PKIXCertPathChecker {
    private final List<CRL> lists;

    private RevocationCheck(List<CRL> lists) {
        this.lists = List.copyOf(lists);
    }

    /** Trusts the certificates from the store's authorities, unless they are revoked. */
    static TrustManagerFactory trustManagers(KeyStore authorities, List<CRL> revoked) throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(authorities, new X509CertSelector());
        parameters.setRevocationEnabled(false);
        parameters.addCertPathChecker(new RevocationCheck(revoked));
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        return factory;
    }

    @Override
    public void check(Certificate certificate, Collection<String> unresolved) throws CertPathValidatorException {
        if (lists.stream().anyMatch(list -> list.isRevoked(certificate))) {
            throw new CertPathValidatorException("the certificate is revoked");
        }
    }

    @Override
    public void init(boolean forward) {
        // The check has no state.
    }

    @Override
    public boolean isForwardCheckingSupported() {
        return true;
    }

    @Override
    public Set<String> getSupportedExtensions() {
        return Set.of();
    }
}
