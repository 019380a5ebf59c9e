package io.rowlock.node.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.ports.SystemClock;
import io.rowlock.testkit.TestCertificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateExpiriesTest {

    private static final Duration SOON = Duration.ofDays(2);
    private static final Duration PAST = Duration.ofDays(-2);

    private final TestCertificate root = TestCertificate.authority("CN=root");
    private final TestCertificate issuer = root.intermediate("CN=issuer");
    private final TestCertificate own = issuer.issue("CN=node");
    private final TestCertificate other = TestCertificate.authority("CN=other");

    CertificateExpiriesTest() throws Exception {}

    @Test
    void eachCertificateOnThePathCounts() throws Exception {
        assertThat(problems(List.of(own, issuer), List.of(root), false)).isEmpty();
        for (Duration left : List.of(SOON, PAST)) {
            String start = left.isNegative() ? "certificate-expired" : "certificate-expiring";
            assertThat(problems(
                            List.of(issuer.issue("CN=node", "EC", left, "localhost"), issuer), List.of(root), false))
                    .singleElement()
                    .asString()
                    .startsWith(start)
                    .contains("On node 1, the certificate CN=node of listener client");
            assertThat(problems(List.of(own, root.renew(issuer, left)), List.of(), false))
                    .singleElement()
                    .asString()
                    .startsWith(start)
                    .contains("CN=issuer");
            assertThat(problems(List.of(own, issuer), List.of(root.renew(root, left), other), false))
                    .singleElement()
                    .asString()
                    .startsWith(start)
                    .contains("CN=root")
                    .doesNotContain("remove it");
        }
    }

    @Test
    void aRenewedTwinReplacesAnAuthorityButANamesakeDoesNot() throws Exception {
        TestCertificate old = root.renew(root, SOON);
        assertThat(problems(List.of(own, issuer), List.of(old, root), true)).isEmpty();
        assertThat(problems(List.of(own, issuer), List.of(old, TestCertificate.authority("CN=root")), true))
                .hasSize(1);
    }

    @Test
    void anotherAuthorityCountsOnlyWhileItMayVerifyTheOtherSide() throws Exception {
        List<TestCertificate> chain = List.of(own, issuer);
        assertThat(problems(chain, List.of(root, other.renew(other, SOON)), false))
                .isEmpty();
        assertThat(problems(chain, List.of(root, other.renew(other, SOON)), true))
                .singleElement()
                .asString()
                .contains("CN=other", "remove it if nothing uses it");
        assertThat(problems(chain, List.of(root, other.renew(other, PAST)), true))
                .isEmpty();
        assertThat(problems(List.of(), List.of(other.renew(other, PAST)), true))
                .singleElement()
                .asString()
                .startsWith("certificate-expired");
    }

    @Test
    void anExpiredCrossSignatureDoesNotCount() throws Exception {
        assertThat(problems(List.of(own, issuer, other.renew(root, PAST)), List.of(), false))
                .isEmpty();
    }

    private static List<String> problems(List<TestCertificate> chain, List<TestCertificate> trusted, boolean verifies) {
        var use = new CertificateExpiries.Use(
                "client",
                "listener client",
                CertificateDependencies.of(certificates(chain), certificates(trusted), verifies, Instant.now()));
        List<String> found = new ArrayList<>();
        new CertificateExpiries(() -> List.of(use), new SystemClock())
                .report(1, (kind, topic, message, details) -> found.add(kind.label() + ": " + message));
        return found;
    }

    private static List<X509Certificate> certificates(List<TestCertificate> all) {
        return all.stream().map(TestCertificate::certificate).toList();
    }
}
