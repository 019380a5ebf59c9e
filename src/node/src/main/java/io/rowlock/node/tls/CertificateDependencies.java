package io.rowlock.node.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificates that the handshakes of one TLS configuration depend on. An authority does not count if it has a renewed twin,
 * which is a later certificate with the same subject and key.
 *
 * @param needed handshakes fail once one of these has expired
 * @param possible the authorities that verify the other side, of which handshakes may use only some
 */
public record CertificateDependencies(List<X509Certificate> needed, List<X509Certificate> possible) {

    static final Comparator<X509Certificate> BY_EXPIRY = Comparator.comparing(X509Certificate::getNotAfter);

    /**
     * @param chain this side's, starting with its own certificate; may be empty
     * @param verifies whether {@code trusted} verifies the other side. Otherwise it only completes the chain
     */
    static CertificateDependencies of(
            List<X509Certificate> chain, List<X509Certificate> trusted, boolean verifies, Instant loaded) {
        List<X509Certificate> path = path(chain, trusted);
        if (path.size() > 2 && path.stream().noneMatch(trusted::contains)) {
            // The other side may trust a certificate before the end, as with a root that an expired root has
            // cross-signed.
            path.subList(2, path.size()).removeIf(issuer -> expiry(issuer).isBefore(loaded));
        }
        List<X509Certificate> possible = trusted.stream()
                .filter(authority -> verifies && trusted.stream().noneMatch(other -> renews(other, authority)))
                .toList();
        return new CertificateDependencies(path, possible);
    }

    /** Follows the issuers from this side's certificate, as far as they are known. */
    private static List<X509Certificate> path(List<X509Certificate> chain, List<X509Certificate> trusted) {
        List<X509Certificate> path = new ArrayList<>();
        Optional<X509Certificate> next = chain.stream().findFirst();
        while (next.isPresent() && !path.contains(next.get())) {
            X509Certificate current = next.get();
            path.add(current);
            next = Stream.concat(chain.stream(), trusted.stream())
                    .filter(issuer -> hasSigned(issuer, current))
                    .max(BY_EXPIRY);
        }
        return path;
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException sameNameWithAnotherKey) {
            return false;
        }
    }

    private static boolean renews(X509Certificate later, X509Certificate earlier) {
        return later.getSubjectX500Principal().equals(earlier.getSubjectX500Principal())
                && later.getPublicKey().equals(earlier.getPublicKey())
                && BY_EXPIRY.compare(later, earlier) > 0;
    }

    /** Returns the certificate that expires first. An authority that is only possible stops counting when it expires, unless it is the last. */
    Optional<X509Certificate> earliest(Instant now) {
        Optional<X509Certificate> authority = possible.stream()
                .filter(each -> expiry(each).isAfter(now))
                .min(BY_EXPIRY)
                .or(() -> possible.stream().max(BY_EXPIRY));
        return Stream.concat(needed.stream(), authority.stream()).min(BY_EXPIRY);
    }

    static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
