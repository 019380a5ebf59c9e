package io.rowlock.broker.security.sasl;

import static io.rowlock.broker.security.sasl.SaslBroker.password;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import io.rowlock.protocol.message.SaslHandshakeRequest;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.security.sasl.SaslClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The states of a connection to a SASL listener, request by request. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class SaslSessionTest {

    private static final short FAILED = ErrorCode.SASL_AUTHENTICATION_FAILED.code();
    private static final short ILLEGAL_STATE = ErrorCode.ILLEGAL_SASL_STATE.code();
    private static final String ODD_NAME = "a,b=ü";
    private static final int DELAY_MS = 40;

    private SaslBroker broker;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        broker = new SaslBroker(
                data,
                SaslBroker.PASSWORD_MECHANISMS,
                Map.of(
                        "connection.failed.authentication.delay.ms",
                        Integer.toString(DELAY_MS),
                        "connection.authentication.timeout.ms",
                        "120000"),
                "alice",
                "bob",
                ODD_NAME);
    }

    @AfterAll
    void stop() throws Exception {
        broker.close();
    }

    private SaslConnection connect() throws IOException {
        return new SaslConnection(broker.port());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void logsInWithEveryVersionOfSaslAuthenticate(String mechanism) throws IOException {
        long before = broker.logins(mechanism, "success");
        for (int version = 0; version <= 2; version++) {
            try (SaslConnection connection = connect()) {
                SaslAuthenticateResponse response = connection.login(version, mechanism, "alice", password("alice"));
                assertThat(response.errorCode()).isZero();
                assertThat(response.sessionLifetimeMs()).isZero();
                assertThat(connection.isServed()).isTrue();
            }
        }
        assertThat(broker.logins(mechanism, "success")).isEqualTo(before + 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void tokensAreRawFramesAfterHandshakeVersion0(String mechanism) throws IOException {
        try (SaslConnection connection = connect()) {
            assertThat(connection.handshake(0, mechanism).errorCode()).isZero();
            SaslClient client = SaslConnection.client(mechanism, "alice", password("alice"));
            for (byte[] token = client.evaluateChallenge(new byte[0]); token != null; ) {
                connection.raw.send(token);
                byte[] challenge = connection.raw.receiveFrame();
                token = client.isComplete() ? null : client.evaluateChallenge(challenge);
            }
            assertThat(connection.isServed()).isTrue();
        }
        try (SaslConnection connection = connect()) {
            connection.handshake(0, mechanism);
            connection.raw.send("\0alice\0wrong".getBytes(UTF_8));
            assertThat(connection.raw.isClosedByPeer()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-512"})
    void aWrongPasswordAndAnUnknownUserFailAlikeAfterTheDelay(String mechanism) throws IOException {
        long before = broker.logins(mechanism, "failure");
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY);
                SaslConnection known = connect();
                SaslConnection unknown = connect()) {
            SaslAuthenticateResponse wrong = known.login(2, mechanism, "alice", "guessed");
            long start = System.nanoTime();
            assertThat(unknown.login(2, mechanism, "nobody", "guessed")).isEqualTo(wrong);
            assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(DELAY_MS * 1_000_000L);
            assertThat(wrong.errorCode()).isEqualTo(FAILED);
            assertThat(known.raw.isClosedByPeer()).isTrue();
            assertThat(audit.messages())
                    .anyMatch(line -> line.contains("user=\"alice\" reason=\"wrong password\""))
                    .anyMatch(line -> line.contains("user=\"nobody\" reason=\"the user has no credential"))
                    .noneMatch(line -> line.contains("guessed"));
        }
        assertThat(broker.logins(mechanism, "failure")).isEqualTo(before + 2);
    }

    @Test
    void anUnknownUserHasAStableSaltThatLooksReal() throws IOException {
        List<String> real = saltAndIterations("alice");
        List<String> decoy = saltAndIterations("nobody");
        assertThat(saltAndIterations("nobody")).isEqualTo(decoy);
        assertThat(saltAndIterations("other").get(0)).isNotEqualTo(decoy.get(0));
        assertThat(decoy.get(1)).isEqualTo(real.get(1));
        assertThat(List.of(real.get(0), decoy.get(0))).allMatch(salt -> salt.matches("[0-9a-z]{20,26}"));
    }

    private List<String> saltAndIterations(String user) throws IOException {
        try (SaslConnection connection = connect()) {
            connection.handshake(1, "SCRAM-SHA-256");
            String[] first = new String(
                            connection.authenticate("n,,n=" + user + ",r=abc").authBytes(), UTF_8)
                    .split(",", -1);
            return List.of(new String(Base64.getDecoder().decode(first[1].substring(2)), UTF_8), first[2]);
        }
    }

    @Test
    void aRecordedScramExchangeCannotBeReplayed() throws IOException {
        SaslClient client = SaslConnection.client("SCRAM-SHA-256", "alice", password("alice"));
        String first = new String(client.evaluateChallenge(new byte[0]), UTF_8);
        try (SaslConnection original = connect();
                SaslConnection replay = connect()) {
            original.handshake(1, "SCRAM-SHA-256");
            String last = new String(
                    client.evaluateChallenge(original.authenticate(first).authBytes()), UTF_8);
            assertThat(original.authenticate(last).errorCode()).isZero();
            replay.handshake(1, "SCRAM-SHA-256");
            replay.authenticate(first);
            assertThat(replay.authenticate(last).errorCode()).isEqualTo(FAILED);
        }
    }

    @Test
    void scramDecodesEscapedNamesAndAcceptsTheRepeatedNonceOfLibrdkafka() throws IOException {
        ScramAlgorithm sha = ScramAlgorithm.SHA_256;
        String bare = "n=a=2Cb=3Dü,r=abc";
        try (SaslConnection connection = connect()) {
            connection.handshake(1, "SCRAM-SHA-256");
            String serverFirst =
                    new String(connection.authenticate("n,," + bare).authBytes(), UTF_8);
            String[] parts = serverFirst.split(",", -1);
            byte[] salted = sha.saltedPassword(
                    password(ODD_NAME).getBytes(UTF_8), Base64.getDecoder().decode(parts[1].substring(2)), 4096);
            String last = "c=biws,r=abc" + parts[0].substring(2);
            byte[] proof = sha.hmac(salted, "Client Key".getBytes(UTF_8));
            ScramAlgorithm.xorInto(
                    proof, sha.hmac(sha.hash(proof), (bare + "," + serverFirst + "," + last).getBytes(UTF_8)));
            assertThat(connection
                            .authenticate(last + ",p=" + Base64.getEncoder().encodeToString(proof))
                            .errorCode())
                    .isZero();
        }
    }

    @Test
    void aClientCannotActAsAnotherUser() throws IOException {
        try (SaslConnection plain = connect();
                SaslConnection scram = connect()) {
            plain.handshake(1, "PLAIN");
            assertThat(plain.authenticate("bob\0alice\0" + password("alice")).errorCode())
                    .isEqualTo(FAILED);
            scram.handshake(1, "SCRAM-SHA-256");
            assertThat(scram.authenticate("n,a=bob,n=alice,r=abc").errorCode()).isEqualTo(FAILED);
        }
    }

    @Test
    void pipelinedRequestsAreServedOnlyAfterASuccessfulLogin() throws IOException {
        try (SaslConnection failing = connect()) {
            pipeline(failing, "wrong", "behind-a-failure");
            assertThat(((SaslAuthenticateResponse) failing.raw.receive(ApiKey.SASL_AUTHENTICATE, 2, 1)).errorCode())
                    .isEqualTo(FAILED);
            assertThat(failing.raw.isClosedByPeer()).isTrue();
        }
        try (SaslConnection succeeding = connect()) {
            pipeline(succeeding, password("alice"), "behind-a-success");
            succeeding.raw.receive(ApiKey.SASL_AUTHENTICATE, 2, 1);
            succeeding.raw.receive(ApiKey.CREATE_TOPICS, 7, 2);
            MetadataResponse all = (MetadataResponse) succeeding.call(
                    ApiKey.METADATA, SaslConnection.METADATA_VERSION, new MetadataRequest().setTopics(null));
            assertThat(all.topics()).map(topic -> topic.name()).containsExactly("behind-a-success");
        }
    }

    private static void pipeline(SaslConnection connection, String password, String topic) throws IOException {
        connection.raw.send(ApiKey.SASL_HANDSHAKE, 1, 0, new SaslHandshakeRequest().setMechanism("PLAIN"));
        connection.raw.send(ApiKey.SASL_AUTHENTICATE, 2, 1, SaslConnection.token("\0alice\0" + password));
        connection.raw.send(
                ApiKey.CREATE_TOPICS,
                7,
                2,
                new CreateTopicsRequest()
                        .setTopics(List.of(new CreateTopicsRequest.CreatableTopic()
                                .setName(topic)
                                .setNumPartitions(1)
                                .setReplicationFactor((short) 1))));
        connection.raw.receive(ApiKey.SASL_HANDSHAKE, 1, 0);
    }

    @Test
    void aClientWithoutSaslIsDisconnectedAndTheLogNamesTheCause() throws IOException {
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY);
                SaslConnection connection = connect()) {
            connection.call(ApiKey.API_VERSIONS, 0, new ApiVersionsRequest());
            assertThat(connection.isServed()).isFalse();
            assertThat(audit.messages()).anyMatch(line -> line.contains("security.protocol=SASL_PLAINTEXT"));
        }
    }

    @Test
    void requestsOutOfOrderEndTheConnection() throws IOException {
        try (SaslConnection early = connect();
                SaslConnection twice = connect();
                SaslConnection halfway = connect();
                SaslConnection unknown = connect()) {
            assertThat(early.authenticate("\0alice\0" + password("alice")).errorCode())
                    .isEqualTo(ILLEGAL_STATE);
            twice.handshake(1, "PLAIN");
            assertThat(twice.handshake(1, "PLAIN").errorCode()).isEqualTo(ILLEGAL_STATE);
            halfway.handshake(1, "SCRAM-SHA-256");
            halfway.authenticate("n,,n=alice,r=abc");
            var rejected = unknown.handshake(1, "OAUTHBEARER");
            assertThat(rejected.errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code());
            assertThat(rejected.mechanisms()).containsExactly("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");
            assertThat(List.of(early, twice, halfway, unknown)).noneMatch(SaslConnection::isServed);
        }
    }

    @Test
    void aListenerWithoutSaslRejectsTheSaslApis() throws IOException {
        try (SaslConnection connection = new SaslConnection(broker.plaintextPort())) {
            assertThat(connection.handshake(1, "PLAIN").errorCode()).isEqualTo(ILLEGAL_STATE);
            assertThat(connection.authenticate("any").errorMessage()).contains("does not use SASL");
        }
    }

    @Test
    void framesAreSmallOnlyBeforeAuthentication() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), broker.port())) {
            socket.setSoTimeout(60_000);
            new DataOutputStream(socket.getOutputStream()).writeInt((64 << 10) + 1);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        try (SaslConnection connection = connect()) {
            connection.login("PLAIN", "alice");
            var topic = new MetadataRequest.MetadataRequestTopic().setName("t".repeat(30_000));
            MetadataResponse response = (MetadataResponse) connection.call(
                    ApiKey.METADATA,
                    SaslConnection.METADATA_VERSION,
                    new MetadataRequest().setTopics(List.of(topic, topic, topic)));
            assertThat(response.brokers()).hasSize(1);
        }
    }

    @Test
    void reauthenticationKeepsThePrincipalAndTheMechanism() throws IOException {
        try (SaslConnection user = connect();
                SaslConnection mechanism = connect()) {
            user.login("SCRAM-SHA-256", "alice");
            assertThat(user.login("SCRAM-SHA-256", "alice").errorCode()).isZero();
            assertThat(user.isServed()).isTrue();
            assertThat(user.login("SCRAM-SHA-256", "bob").errorMessage()).contains("cannot change the principal");
            mechanism.login("PLAIN", "alice");
            assertThat(mechanism.handshake(1, "SCRAM-SHA-256").errorCode()).isEqualTo(ILLEGAL_STATE);
            assertThat(List.of(user, mechanism)).noneMatch(SaslConnection::isServed);
        }
    }

    @Test
    void aSessionEndsAfterItsLifetime(@TempDir Path data) throws Exception {
        Map<String, String> settings = Map.of("connections.max.reauth.ms", "200");
        try (SaslBroker brief = new SaslBroker(data, SaslBroker.PASSWORD_MECHANISMS, settings, "alice");
                SaslConnection idle = new SaslConnection(brief.port());
                SaslConnection busy = new SaslConnection(brief.port())) {
            idle.login("PLAIN", "alice");
            assertThat(busy.login("PLAIN", "alice").sessionLifetimeMs()).isEqualTo(200);
            Wait.until("the session has ended", () -> !busy.isServed());
            assertThat(idle.login("PLAIN", "alice").errorCode()).isZero();
        }
    }

    @Test
    void aSilentConnectionIsClosedAtTheDeadline(@TempDir Path data) throws Exception {
        Map<String, String> settings = Map.of("connection.authentication.timeout.ms", "50");
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY);
                SaslBroker strict = new SaslBroker(data, SaslBroker.PASSWORD_MECHANISMS, settings);
                SaslConnection connection = new SaslConnection(strict.port())) {
            assertThat(connection.raw.isClosedByPeer()).isTrue();
            assertThat(audit.messages()).anyMatch(line -> line.contains("did not complete within 50 ms"));
        }
    }

    @Test
    void theReadinessProbePassesWithoutALogin() {
        long before = broker.logins("none", "failure");
        assertThat(Wait.result(broker.running().health().unresponsiveListener()))
                .isNull();
        assertThat(broker.logins("none", "failure")).isEqualTo(before);
    }
}
