package io.rowlock.systemtest.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.Scraped;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the TLS listeners of real nodes, with keys from Quarkus' TLS registry. */
@SafetyTier
class TlsTest {
    private final TestCertificate authority = TestCertificate.authority("CN=authority");

    @TempDir
    Path files;

    TlsTest() throws Exception {}

    @Test
    void servesPemPkcs12AndJksAndRenewsWithoutARestart() throws Exception {
        RequiredTool.isThere(RequiredTool.isOnPath("kcat"), "kcat", "Debian: apt-get install kcat");
        TestCertificate first = authority.issue("CN=first", "RSA", Duration.ofDays(1), "localhost", "127.0.0.1");
        PemFiles pem = PemFiles.write(files.resolve("pem"), authority, first);
        PemFiles alice = PemFiles.write(files.resolve("alice"), authority, authority.issue("CN=Alice,O=Example"));
        Path keyStore = TestCertificate.write(first.keyStore(), files.resolve("keys.p12"));
        Path trustStore = TestCertificate.write(authority.trustStore(), files.resolve("trust.p12"));
        int pemPort = FreePorts.take();
        int mutualPort = FreePorts.take();
        Map<String, String> settings = pemListener(pem, pemPort);
        settings.put("rowlock.listeners.mutual.port", "" + mutualPort);
        settings.put("rowlock.listeners.mutual.protocol", "SSL");
        settings.put("rowlock.listeners.mutual.client-auth", "required");
        settings.put("rowlock.listeners.mutual.tls-configuration-name", "mutual");
        settings.put("quarkus.tls.mutual.key-store.p12.path", keyStore.toString());
        settings.put("quarkus.tls.mutual.key-store.p12.password", TestCertificate.PASSWORD);
        settings.put("quarkus.tls.mutual.trust-store.p12.path", trustStore.toString());
        settings.put("quarkus.tls.mutual.trust-store.p12.password", TestCertificate.PASSWORD);
        int jksPort = FreePorts.take();
        Path jks = TestCertificate.writeJks(first.keyStore(), files.resolve("keys.jks"));
        settings.put("rowlock.listeners.jks.port", "" + jksPort);
        settings.put("rowlock.listeners.jks.protocol", "SSL");
        settings.put("rowlock.listeners.jks.tls-configuration-name", "legacy");
        settings.put("quarkus.tls.legacy.key-store.jks.path", jks.toString());
        settings.put("quarkus.tls.legacy.key-store.jks.password", TestCertificate.PASSWORD);
        settings.put("rowlock.broker.ssl.principal.mapping.rules", "RULE:^CN=(.*?),O=Example$/$1/L");
        settings.put("rowlock.broker.super.users", "User:alice");

        try (RowlockProcess node = TestServers.node("tls", settings)) {
            node.start();
            NodeHttp http = new NodeHttp(node);
            http.awaitPass("ready");
            assertThat(node.standardOutput())
                    .contains(node.isNative() ? "a native executable has no BoringSSL" : "with TLS from BoringSSL")
                    .doesNotContain("login-failed");

            List<String> asAlice = List.of(
                    "-X", "ssl.certificate.location=" + alice.certificate(), "-X", "ssl.key.location=" + alice.key());
            kcat(mutualPort, pem, asAlice, "one\ntwo\n", "-P", "-t", "secret").expectSuccess();
            assertThat(kcat(mutualPort, pem, asAlice, "", "-C", "-t", "secret", "-e", "-q")
                            .out())
                    .isEqualTo("one\ntwo\n");
            assertThat(kcat(pemPort, pem, List.of(), "", "-L", "-t", "secret").out())
                    .contains("broker 1 at 127.0.0.1:" + pemPort, "Topic authorization failed");
            assertThat(kcat(mutualPort, pem, List.of(), "", "-m", "1", "-L").exitCode())
                    .isNotZero();
            awaitLine(node, "reason=\"the client sent no certificate");

            TestCertificate second = authority.issue("CN=second", "RSA", Duration.ofDays(2), "localhost", "127.0.0.1");
            Files.writeString(pem.key(), second.keyPem());
            awaitLine(node, "the private key does not belong to the certificate CN=first");
            assertThat(served(pemPort)).isEqualTo(first.certificate());
            assertThat(served(jksPort)).isEqualTo(first.certificate());
            assertThat(served(node.httpsPort())).isEqualTo(first.certificate());

            TestCertificate.writeJks(second.keyStore(), jks);
            awaitLine(node, "Listener jks uses the certificate CN=second");
            assertThat(served(jksPort)).isEqualTo(second.certificate());
            Wait.until("the renewal of HTTPS", () -> served(node.httpsPort()).equals(second.certificate()));
            Files.writeString(pem.certificate(), second.certificatePem());
            TestCertificate.write(second.keyStore(), keyStore);
            awaitLine(node, "Listener secure uses the certificate CN=second");
            awaitLine(node, "Listener mutual uses the certificate CN=second");
            assertThat(served(pemPort)).isEqualTo(second.certificate());
            Scraped metrics = new Scraped();
            metrics.add(http.metrics());
            assertThat(metrics.sum("rowlock_certificate_expiry_timestamp_seconds{listener_name=secure}"))
                    .isEqualTo((double)
                            second.certificate().getNotAfter().toInstant().getEpochSecond());
            assertThat(node.standardOutput() + node.standardError()).doesNotContain(TestCertificate.PASSWORD);
        }
    }

    @Test
    void anUnusableKeyOrCertificateEndsTheStart() throws Exception {
        PemFiles pem =
                PemFiles.write(files, authority, authority.issue("CN=old", "EC", Duration.ofDays(-1), "localhost"));
        try (RowlockProcess node = TestServers.node("tls-unusable", pemListener(pem, FreePorts.take()))) {
            assertExits(node, "Listener secure cannot use quarkus.tls.pem.*: the certificate CN=old expired at");
            Files.delete(pem.key());
            assertExits(node, pem.key().toString());
        }
    }

    @Test
    void aRemoteDatabaseNeedsTlsAndEveryExpiringAuthorityIsNamed() throws Exception {
        TestCertificate expiring = authority.renew(authority, Duration.ofDays(2));
        PemFiles pem = PemFiles.write(files.resolve("pem"), expiring, authority.issue("CN=node"));
        Path hosts = Files.writeString(
                files.resolve("hosts"),
                "127.0.0.1 localhost db.test " + InetAddress.getLocalHost().getHostName() + "\n");
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("tls-database"))) {
            String url = "jdbc:postgresql://db.test:" + postgres.port() + "/postgres";
            Map<String, String> settings = pemListener(pem, FreePorts.take());
            settings.putAll(postgres.access().nodeSettings());
            settings.put("quarkus.datasource.jdbc.url", url);
            settings.put(
                    "quarkus.tls.pem.trust-store.pem.certs", pem.authority().toString());
            settings.put("quarkus.http.tls-configuration-name", "web");
            settings.put("quarkus.http.ssl-port", "" + FreePorts.take());
            settings.put("quarkus.tls.web.key-store.pem.0.cert", pem.authority().toString());
            settings.put(
                    "quarkus.tls.web.key-store.pem.0.key",
                    Files.writeString(files.resolve("web.key"), expiring.keyPem())
                            .toString());
            settings.put("rowlock.outbox.sources.shop.url", url + "?sslmode=verify-ca&sslrootcert=" + pem.authority());
            try (RowlockProcess node = TestServers.node("tls-expiry", settings, "-Djdk.net.hosts.file=" + hosts)) {
                node.launch();
                assertThat(node.awaitExit(Clients.PATIENCE)).as(node::output).isEqualTo(4);
                assertThat(node.standardError())
                        .contains("ssl=on", "add sslmode=disable to quarkus.datasource.jdbc.url");

                node.set("quarkus.datasource.jdbc.url", url + "?sslmode=disable");
                node.start();
                NodeHttp http = new NodeHttp(node);
                http.awaitPass("ready");
                Scraped metrics = new Scraped();
                metrics.add(http.metrics());
                assertThat(List.of("secure", "HTTPS", "Outbox"))
                        .map(use ->
                                metrics.sum("rowlock_certificate_expiry_timestamp_seconds{listener_name=" + use + "}"))
                        .containsOnly((double)
                                expiring.certificate().getNotAfter().toInstant().getEpochSecond());
                assertThat(metrics.sum("rowlock_certificate_next_to_expire{subject=CN=authority}"))
                        .isEqualTo(3);
                assertThat(node.run("doctor", "-b", node.bootstrap()).out().replaceAll("\\s+", " "))
                        .contains("the certificate CN=authority of listener secure expires at");
            }
        }
    }

    /** Node 1 is between the two steps of a migration: it has the TLS configuration, and still listens in plaintext. */
    @Test
    void nodesReplicateWhileOnlySomePeerListenersUseTls() {
        Map<String, String> tls = PemFiles.peerSettings(files);
        Map<String, String> plaintext = new HashMap<>(tls);
        plaintext.keySet().removeAll(List.of("rowlock.listeners.peer.protocol", "rowlock.listeners.peer.client-auth"));
        try (RowlockCluster cluster = RowlockCluster.direct(
                TestServers.freshHome("tls-peers"), 2, TestServers.nodeOptions(), id -> id == 1 ? plaintext : tls)) {
            cluster.start();
            String topic = Clients.topic(
                    cluster, "replicated", List.of(List.of(1, 2), List.of(2, 1)), Map.of("min.insync.replicas", "2"));
            try (Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of("acks", "all"))) {
                for (int partition = 0; partition < 2; partition++) {
                    assertThat(Clients.get(producer.send(
                                            new ProducerRecord<>(topic, partition, null, new byte[900_000])))
                                    .offset())
                            .isZero();
                }
            }
            assertThat(cluster.output()).doesNotContain("login-failed");
        }
    }

    private static Map<String, String> pemListener(PemFiles pem, int port) {
        return new HashMap<>(Map.of(
                "rowlock.listeners.secure.port",
                "" + port,
                "rowlock.listeners.secure.protocol",
                "SSL",
                "rowlock.listeners.secure.tls-configuration-name",
                "pem",
                "quarkus.tls.pem.key-store.pem.0.cert",
                pem.certificate().toString(),
                "quarkus.tls.pem.key-store.pem.0.key",
                pem.key().toString()));
    }

    private static void assertExits(RowlockProcess node, String message) {
        node.launch();
        assertThat(node.awaitExit(Clients.PATIENCE)).as(node::output).isEqualTo(2);
        assertThat(node.standardError()).contains(message);
    }

    private static void awaitLine(RowlockProcess node, String text) {
        Wait.await("a log line")
                .untilAsserted(() -> assertThat(node.standardOutput()).contains(text));
    }

    private Certificate served(int port) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, authority.trustManagers().getTrustManagers(), null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    private static CommandResult kcat(
            int port, PemFiles trust, List<String> identity, String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of("kcat", "-m", "60", "-b", "127.0.0.1:" + port));
        command.addAll(List.of("-X", "security.protocol=SSL", "-X", "ssl.ca.location=" + trust.authority()));
        command.addAll(identity);
        command.addAll(List.of(arguments));
        return CommandResult.of(command, input);
    }
}
