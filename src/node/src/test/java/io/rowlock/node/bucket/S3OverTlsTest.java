package io.rowlock.node.bucket;

import static io.rowlock.node.bucket.ObjectStoreContract.parts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The S3 adapter with an HTTPS endpoint. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SafetyTier
class S3OverTlsTest {

    private static final String TRUST_STORE = "javax.net.ssl.trustStore";

    @TempDir
    Path directory;

    private final List<String> uploads = new CopyOnWriteArrayList<>();
    private TestCertificate authority;
    private HttpsServer server;
    private BucketSettings settings;

    @BeforeEach
    void start() throws Exception {
        authority = TestCertificate.authority("CN=authority");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(authority.issue("CN=s3").keyManagers().getKeyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/bucket/stalls", exchange -> {});
        server.createContext("/bucket/works", exchange -> {
            try (exchange) {
                uploads.add(exchange.getRequestBody().readAllBytes().length + " bytes");
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        settings = S3ServerContract.settings(
                "s3://bucket", "https://127.0.0.1:" + server.getAddress().getPort(), "key", "secret");
    }

    @AfterEach
    void stop() {
        System.clearProperty(TRUST_STORE);
        server.stop(0);
    }

    private void trustTheServer() throws Exception {
        Path file = TestCertificate.writeJks(authority.trustStore(), directory.resolve("trust.jks"));
        System.setProperty(TRUST_STORE, file.toString());
    }

    @Test
    void anUnknownAuthorityIsRejected() {
        try (ObjectStore store = ObjectStores.open(settings)) {
            assertThatThrownBy(() -> store.put("works", parts("abc"))).hasMessageContaining("trust store");
        }
        assertThat(uploads).isEmpty();
    }

    @Test
    void theJvmsTrustStoreApplies() throws Exception {
        trustTheServer();

        try (ObjectStore store = ObjectStores.open(settings)) {
            store.put("works", parts("abc"));
        }

        assertThat(uploads).containsExactly("3 bytes");
    }

    @Test
    void anUploadEndsAlthoughTheServerStalls() throws Exception {
        trustTheServer();

        try (ObjectStore store =
                new S3ObjectStore(settings, new BucketUrl.S3("bucket", ""), bytes -> Duration.ofSeconds(3))) {
            assertThatThrownBy(() -> store.put("stalls", Collections.nCopies(64, new byte[1 << 20])))
                    .hasMessageContaining("timed out");
        }
    }
}
