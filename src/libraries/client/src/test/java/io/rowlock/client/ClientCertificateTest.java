package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rowlock.client.internal.properties.Options;
import io.rowlock.client.internal.properties.TlsProperties;
import io.rowlock.net.tls.PemKeys;
import io.rowlock.testkit.CertManagerForm;
import io.rowlock.testkit.CertManagerForm.Secret;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client presents a certificate from each form that cert-manager writes. */
@SafetyTier
class ClientCertificateTest {

    private static final int FLIGHTS = 20;

    private final TestCertificate root = TestCertificate.authority("CN=root");

    @TempDir
    Path directory;

    ClientCertificateTest() throws Exception {}

    @ParameterizedTest
    @EnumSource(CertManagerForm.class)
    void aServerThatTrustsOnlyTheRootAcceptsIt(CertManagerForm form) throws Exception {
        Secret secret = form.write(directory, root, "CN=client");
        SSLEngine client = TlsProperties.map(new Options(secret.clientProperties()), null)
                .sslContexts()
                .get()
                .createSSLEngine();
        client.setUseClientMode(true);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                root.issue("CN=server").keyManagers().getKeyManagers(),
                root.trustManagers().getTrustManagers(),
                null);
        SSLEngine server = context.createSSLEngine();
        server.setUseClientMode(false);
        server.setNeedClientAuth(true);

        for (int i = 0; i < FLIGHTS; i++) {
            send(client, server);
            send(server, client);
        }

        assertThat(server.getSession().getPeerCertificates())
                .hasSize(2)
                .startsWith(secret.identity().certificate());
    }

    private static void send(SSLEngine from, SSLEngine to) throws SSLException {
        ByteBuffer wire = ByteBuffer.allocate(from.getSession().getPacketBufferSize());
        from.wrap(ByteBuffer.allocate(0), wire);
        to.unwrap(wire.flip(), ByteBuffer.allocate(wire.capacity()));
        for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PKCS1_RSA", "SEC1_P521", "PKCS8_ED25519"})
    void aTruncatedKeyIsRejectedWithoutQuotingIt(CertManagerForm form) throws Exception {
        Secret secret = form.write(directory, root, "CN=client");
        String chain = Files.readString(secret.chain());
        String[] parts = Files.readString(secret.key()).split("(?<=-)\n|\n(?=-)", -1);
        byte[] key = Base64.getMimeDecoder().decode(parts[1]);

        for (int length = 0; length < key.length; length += 1 + length / 8) {
            String cut = parts[0] + Base64.getEncoder().encodeToString(Arrays.copyOf(key, length)) + parts[2];
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> TlsConfig.defaults().withKeyPem(chain, cut, null))
                    .withMessageStartingWith("cannot read the client certificate or its key")
                    .withMessageNotContaining(parts[1].substring(0, 8));
        }
    }

    /** Release 80f7a89e ignored the label. */
    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "DSA"})
    void aKeyInPkcs8FormIsReadUnderAnyLabel(String label) throws Exception {
        assertThat(PemKeys.key(root.keyPem().replace("PRIVATE KEY", label + " PRIVATE KEY")))
                .isEqualTo(PemKeys.key(root.keyPem()));
    }

    @Test
    void anErrorNamesWhatIsMissing() throws Exception {
        String chain = root.certificatePem();
        TlsConfig tls = TlsConfig.defaults();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> tls.withKeyPem(chain, chain, null))
                .withMessageContaining("no unencrypted private key");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> tls.withKeyPem(root.keyPem(), root.keyPem(), null))
                .withMessageContaining("no PEM certificate");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> tls.withKeyPem(chain, root.keyPem() + " ".repeat(1 << 20), null))
                .withMessageContaining("larger than 1 MiB");
    }
}
