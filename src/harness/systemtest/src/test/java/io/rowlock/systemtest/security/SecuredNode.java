package io.rowlock.systemtest.security;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Login;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A new node with a listener for each of SASL_PLAINTEXT, SASL_SSL and SSL, and the user {@link #USER}. The administrator and the audit file
 * are set up as in {@code docs/security/secure-a-cluster.md}.
 */
final class SecuredNode implements AutoCloseable {
    static final String ADMIN_PASSWORD = "password-of-admin";
    static final String USER = "alice";
    static final String PASSWORD = "password-of-alice";
    private static final Map<String, String> LISTENERS =
            Map.of("SASL_PLAINTEXT", "client", "SASL_SSL", "secure", "SSL", "mutual");

    private final Path files = TestServers.freshHome("secured-files");
    private final TestCertificate authority = TestCertificate.authority("CN=authority");
    private final TokenIssuer issuer;
    private final PemFiles userPem;
    private final RowlockProcess process;

    SecuredNode() throws IOException, GeneralSecurityException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        userPem = PemFiles.write(files.resolve(USER), authority, authority.issue("CN=" + USER));
        issuer = new TokenIssuer(files.resolve("issuer.p12"));
        process = TestServers.node(
                "secured", settings(PemFiles.write(files.resolve("node"), authority, authority.issue("CN=node"))));
    }

    private Map<String, String> settings(PemFiles pem) {
        Map<String, String> settings = new HashMap<>(issuer.nodeSettings());
        LISTENERS.forEach((protocol, name) -> {
            String prefix = "rowlock.listeners." + name + ".";
            settings.put(prefix + "port", Integer.toString(FreePorts.take()));
            settings.put(prefix + "protocol", protocol);
            if (protocol.endsWith("SSL")) {
                settings.put(prefix + "tls-configuration-name", "kafka");
            }
            if (protocol.startsWith("SASL")) {
                settings.put(prefix + "sasl-mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER");
            }
        });
        settings.put("rowlock.listeners.mutual.client-auth", "required");
        settings.put("rowlock.broker.ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/");
        settings.put("rowlock.broker.group.initial.rebalance.delay.ms", "0");
        settings.put("quarkus.tls.kafka.key-store.pem.0.cert", pem.certificate().toString());
        settings.put("quarkus.tls.kafka.key-store.pem.0.key", pem.key().toString());
        settings.put("quarkus.tls.kafka.trust-store.pem.certs", pem.authority().toString());
        settings.put("rowlock.security.admin.username", "admin");
        settings.put("rowlock.security.admin.password", ADMIN_PASSWORD);
        settings.put("quarkus.log.handler.file.audit.enabled", "true");
        settings.put(
                "quarkus.log.handler.file.audit.path",
                files.resolve("audit.log").toString());
        settings.put("quarkus.log.handler.file.audit.format", "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %s%n");
        settings.put("quarkus.log.handler.file.audit.rotation.max-file-size", "100M");
        settings.put("quarkus.log.handler.file.audit.rotation.max-backup-index", "10");
        settings.put("quarkus.log.handler.file.audit.rotation.rotate-on-boot", "false");
        settings.put("quarkus.log.category.\"io.rowlock.audit\".handlers", "audit");
        settings.put("quarkus.log.category.\"io.rowlock.audit\".use-parent-handlers", "false");
        return settings;
    }

    void start() {
        process.start();
        try (Admin admin = admin()) {
            Rights.createUser(admin, USER, PASSWORD);
        }
    }

    RowlockProcess process() {
        return process;
    }

    /** The issuer of the node's and the clients' certificates. */
    TestCertificate authority() {
        return authority;
    }

    /** Returns a directory like the one that the kubelet projects for a pod of the service account. */
    Path serviceAccount(String namespace, String name) throws IOException, GeneralSecurityException {
        Path directory = Files.createDirectories(files.resolve(namespace + "-" + name));
        Files.writeString(directory.resolve("ca.crt"), authority.certificatePem());
        Files.writeString(
                directory.resolve("token"),
                issuer.token("system:serviceaccount:" + namespace + ":" + name, Duration.ofHours(1)));
        return directory;
    }

    TokenIssuer issuer() {
        return issuer;
    }

    Admin admin() {
        return adminLogin().admin();
    }

    Login adminLogin() {
        return new Login(address("SASL_SSL"), "SASL_SSL", "SCRAM-SHA-512", "admin", ADMIN_PASSWORD, userPem);
    }

    /** Returns valid credentials of {@link #USER}. */
    Login login(String protocol, String mechanism) throws GeneralSecurityException {
        String secret = mechanism.equals(Login.OAUTHBEARER) ? issuer.token(USER, Duration.ofHours(1)) : PASSWORD;
        return new Login(address(protocol), protocol, mechanism, USER, secret, userPem);
    }

    String address(String protocol) {
        return "127.0.0.1:" + process.setting("rowlock.listeners." + LISTENERS.get(protocol) + ".port");
    }

    /** Creates a topic with 1 partition that {@link #USER} may produce to and consume, and returns its name. */
    String grantedTopic() {
        String topic = Clients.uniqueName("granted");
        try (Admin admin = admin()) {
            Clients.done(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                    .all());
            Rights.grant(admin, Rights.produceAndConsume(USER, topic));
        }
        return topic;
    }

    String auditLog() throws IOException {
        return Files.readString(files.resolve("audit.log"));
    }

    @Override
    public void close() {
        process.close();
        issuer.close();
    }
}
