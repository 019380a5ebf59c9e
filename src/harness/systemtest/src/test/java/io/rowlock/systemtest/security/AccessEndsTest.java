package io.rowlock.systemtest.security;

import static io.rowlock.systemtest.security.SecuredNode.ADMIN_PASSWORD;
import static io.rowlock.systemtest.security.SecuredNode.PASSWORD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Login;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Revokes each kind of credential of clients that are reading from a real node, and tries to lock its administrator out. */
@SafetyTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessEndsTest {

    /** Longer than any wait of a test, so only the node can end a fetch. */
    private static final int FETCH_WAIT_MS = 600_000;

    private static final String SCRAM = "SCRAM-SHA-512";
    private static final String ADMIN = basic("admin", ADMIN_PASSWORD);

    private final SecuredNode node = new SecuredNode();
    private final Path files = TestServers.freshHome("access-ends-files");
    private final Path revocationList = files.resolve("revoked.crl");
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Consumer<byte[], byte[]>> consumers = new ArrayList<>();

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node.process());

    AccessEndsTest() throws Exception {}

    @BeforeAll
    void start() throws Exception {
        Files.createDirectories(files);
        revoke(node.authority().issue("CN=nobody"));
        node.process().set("quarkus.tls.kafka.certificate-revocation-list", revocationList.toString());
        node.process().set("rowlock.broker.delegation.token.secret.key", "the-key");
        node.start();
    }

    @AfterEach
    void closeConsumers() {
        consumers.forEach(consumer -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        consumers.clear();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void aDeletedUserStopsReadingAndLeavesNoRightsToTheNextOne() throws Exception {
        String topic = topicOf("dora");
        createUser("dora");
        Map<String, Object> delegate = withDelegationToken("dora");
        List<Consumer<byte[], byte[]>> readers = List.of(
                reading(login("dora", SCRAM).java(), topic),
                reading(login("dora", "PLAIN").java(), topic),
                reading(delegate, topic));
        String session = session("dora");
        List<CompletableFuture<String>> tails = List.of(tail(basic("dora", PASSWORD), topic), tail(session, topic));

        assertThat(send(ADMIN, "DELETE", "/api/v1/users/dora", "").statusCode()).isEqualTo(204);

        readers.forEach(AccessEndsTest::awaitRejection);
        tails.forEach(tail -> assertThat(Wait.result(tail)).contains("event: problem", "Log in again"));
        assertThat(send(session, "GET", "/api/v1/topics", "").statusCode()).isEqualTo(401);
        assertThat(send(basic("dora", PASSWORD), "GET", "/registry/subjects", "")
                        .statusCode())
                .isEqualTo(401);
        try (Admin admin = node.admin()) {
            String dora = "{\"name\":\"dora\",\"password\":\"new\"}";
            assertThat(send(ADMIN, "POST", "/api/v1/users", dora).body()).contains("would inherit 1 ACL");
            Rights.revoke(admin, List.of(read("dora", topic)));
            Rights.createUser(admin, "dora", PASSWORD);
        }
        assertThat(send(session, "GET", "/api/v1/topics", "").statusCode()).isEqualTo(401);
    }

    @Test
    void onlyAnotherPasswordEndsAccess() throws Exception {
        String topic = topicOf("paul");
        createUser("paul");
        Consumer<byte[], byte[]> reader = reading(login("paul", SCRAM).java(), topic);
        String session = session("paul");
        CompletableFuture<String> tail = tail(session, topic);

        setPassword("paul", PASSWORD);
        assertThat(send(session, "GET", "/api/v1/topics", "").body()).contains(topic);

        setPassword("paul", "another");
        produce(topic, "later");
        assertThat(Wait.result(tail)).contains("Log in again").doesNotContain("later");
        awaitRejection(reader);
    }

    @Test
    void tokensAndCertificatesEndWithTheirExpiryOrRevocation() throws Exception {
        String topic = topicOf("*");
        Duration brief = Duration.ofSeconds(15);
        TestCertificate revoked = node.authority().issue("CN=rita");
        Consumer<byte[], byte[]> withRevoked = reading(withCertificate(revoked), topic);
        reading(withCertificate(node.authority().issue("CN=kept")), topic);
        Consumer<byte[], byte[]> withExpiring =
                reading(withCertificate(node.authority().issue("CN=eve", "EC", brief, "localhost")), topic);
        String token = node.issuer().token("otto", brief);
        reading(
                node.login("SASL_PLAINTEXT", Login.OAUTHBEARER)
                        .withSecret(token)
                        .java(),
                topic);
        CompletableFuture<String> tail = tail("Bearer " + token, topic);

        revoke(revoked);

        awaitRejection(withRevoked);
        awaitRejection(withExpiring);
        assertThat(Wait.result(tail)).contains("Log in again");
        Wait.await("the audit lines")
                .untilAsserted(() -> assertThat(node.auditLog())
                        .contains(
                                "principal=\"User:otto\" reason=\"the token has expired\"",
                                "principal=\"User:rita\" reason=\"the certificate")
                        .doesNotContain("User:kept"));
    }

    @Test
    void aTailEndsWithItsAcl() {
        String topic = topicOf("tim");
        createUser("tim");
        CompletableFuture<String> tail = tail(basic("tim", PASSWORD), topic);
        try (Admin admin = node.admin()) {
            Rights.revoke(admin, List.of(read("tim", topic)));
        }
        produce(topic, "later");

        assertThat(Wait.result(tail))
                .contains("event: problem", "TOPIC_AUTHORIZATION_FAILED")
                .doesNotContain("later");
    }

    @Test
    void anAclThatCannotMatchIsRejectedOrListed() {
        String acl = """
                {"acls":[{"principal":"%s","resourceType":"topic","resourceName":"%s","patternType":"%s","host":"%s",\
                "operation":"read","permission":"%s"}]}""";
        for (String body : List.of(
                acl.formatted("User:ops", "sec*", "literal", "*", "deny"),
                acl.formatted("User:ops", "*", "prefixed", "*", "deny"),
                acl.formatted("User:ops", "secrets", "literal", "localhost", "deny"))) {
            assertThat(send(ADMIN, "POST", "/api/v1/acls", body).statusCode())
                    .as(body)
                    .isEqualTo(400);
        }
        send(ADMIN, "POST", "/api/v1/acls", acl.formatted("User:ops ", "secrets", "literal", "*", "deny"));
        assertThat(send(ADMIN, "GET", "/api/v1/acls?filter=ops", "").body()).contains("\"User:ops\"");

        try (Admin admin = node.admin()) {
            Rights.grant(admin, List.of(read("ops ", "secrets")));
        }
        assertThat(doctor()).contains("ineffective-acl", "'User:ops '");
        String stored = acl.formatted("User:ops ", "secrets", "literal", "*", "allow");
        assertThat(send(ADMIN, "POST", "/api/v1/acls/delete", stored).body()).isEqualTo("{\"deleted\":1}");
    }

    @Test
    void theAdministratorIsDeletedOnlyIfAnotherRemainsAndThenStaysDeleted() throws Exception {
        List<UserScramCredentialAlteration> deletion = List.of(
                new UserScramCredentialDeletion("admin", ScramMechanism.SCRAM_SHA_256),
                new UserScramCredentialDeletion("admin", ScramMechanism.SCRAM_SHA_512));
        assertThat(send(ADMIN, "DELETE", "/api/v1/users/admin", "").body()).contains("without an administrator");
        createUser("root");
        List<AclBinding> alter =
                List.of(Rights.allow("root", AclOperation.ALTER, ResourceType.CLUSTER, "kafka-cluster"));
        try (Admin admin = node.admin()) {
            assertThat(Clients.failure(admin.alterUserScramCredentials(deletion).all()))
                    .isInstanceOf(PolicyViolationException.class);
            Rights.grant(admin, alter);
        }
        try (Admin root = login("root", SCRAM).admin()) {
            Clients.done(root.alterUserScramCredentials(deletion).all());
        }

        node.process().stop();
        node.process().start();

        Wait.until(
                "HTTP is served", () -> send(ADMIN, "GET", "/api/v1/topics", "").statusCode() != 503);
        assertThat(node.process().standardOutput())
                .contains("The user admin was not created. An administrator has deleted it.");
        assertThat(send(ADMIN, "GET", "/api/v1/topics", "").statusCode()).isEqualTo(401);
        try (Admin root = login("root", SCRAM).admin()) {
            Rights.createUser(root, "admin", ADMIN_PASSWORD);
            Rights.revoke(root, alter);
        }
    }

    private String doctor() {
        List<String> command =
                new ArrayList<>(List.of("env", "ROWLOCK_CLI_USER=admin", "ROWLOCK_CLI_PASSWORD=" + ADMIN_PASSWORD));
        command.addAll(TestServers.commandLine("access-ends-doctor")
                .commandLine("doctor", "-b", node.process().bootstrap()));
        return CommandResult.of(command, "").out();
    }

    private void revoke(TestCertificate certificate) throws Exception {
        Files.writeString(revocationList, node.authority().revocationListPem(certificate));
    }

    private static AclBinding read(String user, String topic) {
        return Rights.allow(user, AclOperation.READ, ResourceType.TOPIC, topic);
    }

    /** Creates a topic with one record, which the user may read. */
    private String topicOf(String user) {
        String topic = node.grantedTopic();
        try (Admin admin = node.admin()) {
            Rights.grant(admin, List.of(read(user, topic)));
        }
        produce(topic, "first");
        return topic;
    }

    private void produce(String topic, String value) {
        Clients.get(login(SecuredNode.USER, SCRAM).send(topic, 0, value.getBytes(UTF_8)));
    }

    private void createUser(String user) {
        try (Admin admin = node.admin()) {
            Rights.createUser(admin, user, PASSWORD);
        }
    }

    private void setPassword(String user, String password) {
        assertThat(send(ADMIN, "PUT", "/api/v1/users/" + user, "{\"password\":\"" + password + "\"}")
                        .statusCode())
                .isEqualTo(204);
    }

    private Login login(String user, String mechanism) {
        return new Login(node.process().bootstrap(), "SASL_PLAINTEXT", mechanism, user, PASSWORD, new PemFiles(files));
    }

    private Map<String, Object> withDelegationToken(String owner) {
        try (Admin admin = node.admin()) {
            DelegationToken token = Clients.get(admin.createDelegationToken(new CreateDelegationTokenOptions()
                            .owner(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, owner)))
                    .delegationToken());
            Map<String, Object> settings = login(token.tokenInfo().tokenId(), SCRAM)
                    .withSecret(token.hmacAsBase64String())
                    .java();
            settings.computeIfPresent(
                    "sasl.jaas.config", (name, jaas) -> jaas.toString().replace(";", " tokenauth=true;"));
            return settings;
        }
    }

    private Map<String, Object> withCertificate(TestCertificate identity) throws Exception {
        Map<String, Object> settings = node.login("SSL", Login.CERTIFICATE).java();
        settings.put("ssl.keystore.key", identity.keyPem());
        settings.put("ssl.keystore.certificate.chain", identity.certificatePem());
        return settings;
    }

    /** Returns a consumer that has read the first record, and whose next fetch waits. */
    private Consumer<byte[], byte[]> reading(Map<String, Object> settings, String topic) {
        settings.putAll(Map.of("fetch.max.wait.ms", FETCH_WAIT_MS, "request.timeout.ms", 2 * FETCH_WAIT_MS));
        Consumer<byte[], byte[]> consumer =
                Clients.consumer(() -> String.valueOf(settings.get("bootstrap.servers")), settings);
        consumers.add(consumer);
        consumer.assign(Clients.partitions(topic, 1));
        consumer.seekToBeginning(List.of());
        Clients.pollCount(consumer, 1);
        assertThat(consumer.poll(Duration.ofMillis(10))).isEmpty();
        return consumer;
    }

    /** The client notices a revocation only when the node has closed its connection. */
    private static void awaitRejection(Consumer<byte[], byte[]> consumer) {
        Wait.await("the consumer fails to log in again")
                .untilAsserted(() -> assertThatThrownBy(() -> consumer.poll(Duration.ofMillis(100)))
                        .isInstanceOf(AuthenticationException.class));
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    private String session(String user) {
        String login = "{\"username\":\"%s\",\"password\":\"%s\"}".formatted(user, PASSWORD);
        return send("", "POST", "/api/v1/session", login)
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .replaceFirst(";.*", "");
    }

    /** @param login a cookie, or the value of the header Authorization */
    private HttpRequest.Builder request(String login, String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + node.process().httpPort() + path))
                .header(login.contains(" ") ? "Authorization" : "Cookie", login)
                .header("Content-Type", "application/json");
    }

    private HttpResponse<String> send(String login, String method, String path, String body) {
        return Wait.result(http.sendAsync(
                request(login, path)
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString()));
    }

    /** Opens a tail. The future completes with its events when the node ends it. */
    private CompletableFuture<String> tail(String login, String topic) {
        HttpResponse<Stream<String>> response = Wait.result(http.sendAsync(
                request(login, "/api/v1/topics/" + topic + "/tail").build(), BodyHandlers.ofLines()));
        assertThat(response.statusCode()).isEqualTo(200);
        return CompletableFuture.supplyAsync(
                () -> response.body().collect(Collectors.joining("\n")), task -> new Thread(task).start());
    }
}
