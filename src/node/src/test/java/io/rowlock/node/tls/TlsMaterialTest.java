package io.rowlock.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.testkit.TestCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TlsMaterialTest {

    @Test
    void onlyTheExpiryOfItsOwnCertificateMakesAChainUnusable() throws Exception {
        TestCertificate root = TestCertificate.authority("CN=root");
        TestCertificate issuer = root.issue("CN=issuer", "EC", Duration.ofDays(2), "localhost");
        TestCertificate own = issuer.issue("CN=node", "EC", Duration.ofDays(4), "localhost");
        TlsMaterial material = new TlsMaterial(own.key(), List.of(own.certificate(), issuer.certificate()), null);
        Instant now = Instant.now();
        Instant later = now.plus(Duration.ofDays(3));

        assertThat(material.expiredIssuers(now)).isEmpty();

        material.verify(later);
        assertThat(material.expiredIssuers(later)).containsExactly(issuer.certificate());

        assertThatThrownBy(() -> material.verify(now.plus(Duration.ofDays(5)))).hasMessageContaining("CN=node expired");
    }
}
