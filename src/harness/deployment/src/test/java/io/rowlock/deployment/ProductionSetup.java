package io.rowlock.deployment;

import io.rowlock.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** What the production overlay expects in its namespace, and the logins to it. */
final class ProductionSetup {
    static final String PASSWORD = "password-of-the-test";

    private static final Duration VALIDITY = Duration.ofDays(30);

    private final Installation rowlock;
    private final Path authorityFile;

    /** Creates the secrets, and starts a PostgreSQL that is not part of the release. */
    ProductionSetup(Installation rowlock) throws IOException, GeneralSecurityException {
        this.rowlock = rowlock;
        TestCertificate authority = TestCertificate.authority("CN=clients");
        authorityFile = Files.writeString(rowlock.files().resolve("ca.crt"), authority.certificatePem());
        TestCertificate node =
                authority.issue("CN=rowlock", "EC", VALIDITY, "rowlock", "*." + rowlock.namespace() + ".svc");
        rowlock.createSecret("rowlock-tls", Map.of("tls.crt", node.certificatePem(), "tls.key", node.keyPem()));
        rowlock.kubectl("create", "configmap", "rowlock-ca", "--from-file=" + authorityFile);

        rowlock.createSecret("rowlock-admin", Map.of("username", "admin", "password", PASSWORD));
        rowlock.createPostgresSecret("rowlock-db-primary");
        rowlock.applyRendered(1, "--show-only=templates/postgresql.yaml", "--set=security.enabled=true");
    }

    /** Creates the secret that the production overlay of 1.2.0 needs for the traffic between nodes. */
    void createPeerSecret() throws IOException, GeneralSecurityException {
        TestCertificate peers = TestCertificate.authority("CN=peers");
        TestCertificate peer = peers.issue("CN=peer");
        rowlock.createSecret(
                "rowlock-peer-tls",
                Map.of("tls.crt", peer.certificatePem(), "tls.key", peer.keyPem(), "ca.crt", peers.certificatePem()));
    }

    /** The audience that the nodes expect by default. */
    String audience() {
        return "rowlock." + rowlock.namespace() + ".svc";
    }

    /** The settings of a stock client that logs in with a token of the service account. */
    Map<String, String> tokenLogin(String account) throws IOException {
        String token = rowlock.kubectl("create", "token", account, "--audience=" + audience(), "--duration=2h");
        Map<String, String> settings = login("OAUTHBEARER", OAuthBearerLoginModule.class.getName() + " required;");
        settings.put("sasl.login.callback.handler.class", OAuthBearerLoginCallbackHandler.class.getName());
        settings.put(
                LoadProcess.TOKEN_URL,
                "file:" + Files.writeString(rowlock.files().resolve("token"), token));
        return settings;
    }

    /** The settings of a stock client that logs in as the administrator. */
    Map<String, String> adminLogin() {
        return login(
                "SCRAM-SHA-512",
                ScramLoginModule.class.getName() + " required username=admin password=\"" + PASSWORD + "\";");
    }

    private Map<String, String> login(String mechanism, String jaas) {
        return new HashMap<>(Map.of(
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authorityFile.toString(),
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                jaas));
    }

    /** Runs the command line in a node's pod, as a user whose password is {@link #PASSWORD}. */
    String runAs(String user, String command) {
        String line =
                "exec rowlock-0 -- env ROWLOCK_CLI_PASSWORD=%s /opt/rowlock/bin/start %s --user=%s -b rowlock:9092 --tls-ca=/tls/tls.crt"
                        .formatted(PASSWORD, command, user);
        return rowlock.kubectl(line.split(" "));
    }

    /** Produces a record from a pod whose token the kubelet projects. Returns the command's exit code and output. */
    String produceFromPod(String account, String audience, String topic) throws IOException {
        Path manifest = Files.writeString(rowlock.files().resolve("pod.yaml"), """
                apiVersion: v1
                kind: Pod
                metadata: {generateName: client-}
                spec:
                  serviceAccountName: %s
                  restartPolicy: Never
                  containers:
                    - name: client
                      image: rowlock:%s
                      command: [bash, -c, "echo hello | /opt/rowlock/bin/start produce %s -b %s --tls-ca /rowlock/ca.crt --token-file /rowlock/token"]
                      volumeMounts: [{name: rowlock, mountPath: /rowlock}]
                  volumes:
                    - name: rowlock
                      projected:
                        sources:
                          - serviceAccountToken: {audience: %s, path: token}
                          - configMap: {name: rowlock-ca}
                """.formatted(
                        account, PodImages.TAG, topic, rowlock.bootstrap(), audience));
        String pod = rowlock.kubectl("create", "--output=name", "--filename=" + manifest);
        String exitCode = ".status.containerStatuses[0].state.terminated.exitCode";
        Installation.await(pod + " ends", () -> !rowlock.field(pod, exitCode).isEmpty());
        return "exit code " + rowlock.field(pod, exitCode) + ": " + rowlock.kubectl("logs", pod);
    }
}
