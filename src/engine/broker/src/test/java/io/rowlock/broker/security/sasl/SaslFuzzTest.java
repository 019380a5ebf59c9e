package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.SaslAuthenticateRequest;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import io.rowlock.protocol.message.SaslHandshakeRequest;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jose4j.jwk.JsonWebKeySet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends mutated tokens and random request sequences, without ever knowing a password or a signing key. No login may succeed, no
 * request may be served, and no parser may throw. {@code -Drowlock.fuzz.seed} and {@code -Drowlock.fuzz.logins} vary the run.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class SaslFuzzTest {

    private static final long SEED = Long.getLong("rowlock.fuzz.seed", 1);
    private static final int LOGINS = Integer.getInteger("rowlock.fuzz.logins", 300);
    private static final int METADATA_ID = 0x5EC2E7;
    private static final List<SaslMechanism> MECHANISMS = List.of(SaslMechanism.values());
    private static final List<String> FRAGMENTS = List.of(
            ",",
            "=",
            "\0",
            "\1",
            ".",
            "=2C",
            "=3",
            "n=",
            "r=",
            "a=",
            ",p=",
            "m=",
            "y",
            "auth=",
            "Bearer ",
            "\u00ff",
            "\n",
            "\"",
            "{",
            "[",
            "null",
            "1e999",
            "\"crit\":1,",
            "\"b64\":false,",
            "\"kid\":[],",
            "\"x5t\":{},");

    private SaslBroker broker;
    private String[] foreignJwt;

    @BeforeAll
    void start(@TempDir Path data, @TempDir Path keys) throws Exception {
        Path jwks = Files.writeString(keys.resolve("jwks"), new JsonWebKeySet(OAuthBearerTest.ecKey("k")).toJson());
        foreignJwt =
                OAuthBearerTest.token(OAuthBearerTest.ecKey("k"), any -> {}).split("\\.", -1);
        Map<String, String> settings = OAuthBearerTest.settings(jwks.toUri().toString());
        broker = new SaslBroker(data, MECHANISMS, settings, "alice");
    }

    @AfterAll
    void stop() throws Exception {
        broker.close();
    }

    @Test
    void everyMutatedTokenGetsAChallengeOrAnAuthenticationError() throws IOException {
        Random random = new Random(SEED);
        for (int i = 0; i < LOGINS; i++) {
            SaslMechanism mechanism = MECHANISMS.get(i % MECHANISMS.size());
            try (SaslConnection connection = new SaslConnection(broker.port())) {
                connection.handshake(1, mechanism.mechanismName());
                // A parser that throws closes the connection without a response, which fails the call.
                SaslAuthenticateResponse response = send(connection, firstToken(mechanism, random));
                if (response.errorCode() == 0) {
                    String nonce = new String(response.authBytes(), UTF_8).split(",", -1)[0];
                    int proofBytes = mechanism == SaslMechanism.SCRAM_SHA_256 ? 32 : 64;
                    String proof = Base64.getEncoder().encodeToString(new byte[proofBytes]);
                    response = send(connection, mutate("c=biws," + nonce + ",p=" + proof, random));
                }
                assertThat(response.errorMessage())
                        .as("seed %d, login %d", SEED, i)
                        .startsWith("Authentication failed");
            }
        }
        assertNoLoginSucceeded();
    }

    @Test
    void noSequenceOfRequestsIsServedWithoutALogin() throws IOException {
        Random random = new Random(SEED);
        try (LoggedWarnings warnings = new LoggedWarnings("io.rowlock")) {
            for (int i = 0; i < LOGINS; i++) {
                try (SaslConnection connection = new SaslConnection(broker.port())) {
                    pipeline(connection, random);
                    while (true) {
                        assertThat(ByteBuffer.wrap(connection.raw.receiveFrame())
                                        .getInt())
                                .as("seed %d, connection %d", SEED, i)
                                .isNotEqualTo(METADATA_ID);
                    }
                } catch (EOFException | SocketException closed) {
                    // The only correct end of every sequence.
                }
            }
            assertThat(warnings.messages())
                    .noneMatch(line -> line.contains("after a failure") || line.contains("could not be checked"));
        }
        assertNoLoginSucceeded();
    }

    private void pipeline(SaslConnection connection, Random random) throws IOException {
        SaslMechanism mechanism = MECHANISMS.get(random.nextInt(MECHANISMS.size()));
        for (int step = 0, steps = random.nextInt(6); step < steps; step++) {
            switch (step == 0 ? random.nextInt(3) : random.nextInt(7)) {
                case 0, 1 -> {
                    String name = random.nextInt(5) == 0 ? "GSSAPI" : mechanism.mechanismName();
                    connection.raw.send(
                            ApiKey.SASL_HANDSHAKE, random.nextInt(2), 0, new SaslHandshakeRequest().setMechanism(name));
                }
                case 2 -> connection.raw.send(ApiKey.API_VERSIONS, random.nextInt(9), 0, new ApiVersionsRequest(), 0);
                case 3, 4, 5 ->
                    connection.raw.send(
                            ApiKey.SASL_AUTHENTICATE,
                            random.nextInt(4),
                            0,
                            new SaslAuthenticateRequest().setAuthBytes(firstToken(mechanism, random)),
                            random.nextInt(3));
                default -> connection.raw.send(firstToken(mechanism, random));
            }
        }
        connection.raw.send(ApiKey.METADATA, SaslConnection.METADATA_VERSION, METADATA_ID, new MetadataRequest());
    }

    private void assertNoLoginSucceeded() {
        assertThat(MECHANISMS).allMatch(mechanism -> broker.logins(mechanism.mechanismName(), "success") == 0);
    }

    private static SaslAuthenticateResponse send(SaslConnection connection, byte[] token) throws IOException {
        return (SaslAuthenticateResponse)
                connection.call(ApiKey.SASL_AUTHENTICATE, 2, new SaslAuthenticateRequest().setAuthBytes(token));
    }

    private byte[] firstToken(SaslMechanism mechanism, Random random) {
        return switch (mechanism) {
            case PLAIN -> mutate("alice\0alice\0guess", random);
            case SCRAM_SHA_256, SCRAM_SHA_512 -> mutate("n,,n=alice,r=nonce,x=extension", random);
            case OAUTHBEARER -> {
                String header = Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(mutate("{\"kid\":\"k\",\"alg\":\"ES256\"}", random));
                yield mutate("n,,\1auth=Bearer " + header + "." + foreignJwt[1] + "." + foreignJwt[2] + "\1\1", random);
            }
        };
    }

    private static byte[] mutate(String message, Random random) {
        StringBuilder text = new StringBuilder(message);
        for (int edits = random.nextInt(3); edits > 0; edits--) {
            int at = random.nextInt(text.length() + 1);
            String fragment = FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
            switch (random.nextInt(6)) {
                case 0 -> text.setLength(at);
                case 1 -> text.delete(at, at + 1 + random.nextInt(4));
                case 2 -> text.replace(at, at + 1, Character.toString(random.nextInt(256)));
                case 3 -> text.insert(at, fragment.repeat(random.nextInt(9000 / fragment.length())));
                default -> text.insert(at, fragment);
            }
        }
        return text.toString().getBytes(ISO_8859_1);
    }
}
