package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.security.sasl.LoginStep.Challenge;
import io.rowlock.broker.security.sasl.LoginStep.Failure;
import io.rowlock.broker.security.sasl.LoginStep.Success;
import io.rowlock.ports.SecureBytes;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * SCRAM (RFC 5802) without channel binding. The client derives the key, so the server's few hashes run on the calling thread.
 * Only for a delegation token does the server derive the key too.
 */
final class ScramLogin implements Login {

    private static final int MAX_MESSAGE_BYTES = 8192;
    private static final int NONCE_BYTES = 16;
    private static final String PROOF = ",p=";
    private static final String TOKEN_EXTENSION = "tokenauth=true";

    /** The state after the first round. */
    private record Started(
            Gs2Message clientFirst,
            String user,
            String clientNonce,
            String nonce,
            String serverFirst,
            boolean delegated) {}

    private final ScramAlgorithm algorithm;
    private final Supplier<MetadataImage> image;
    private final DelegationTokenLogins tokens;
    private final LoginPool pool;
    private @Nullable Started started;

    ScramLogin(ScramAlgorithm algorithm, Supplier<MetadataImage> image, DelegationTokenLogins tokens, LoginPool pool) {
        this.algorithm = algorithm;
        this.image = image;
        this.tokens = tokens;
        this.pool = pool;
    }

    @Override
    public CompletionStage<LoginStep> evaluate(byte[] token) {
        if (token.length > MAX_MESSAGE_BYTES) {
            return fail(null, "the SCRAM message is longer than " + MAX_MESSAGE_BYTES + " bytes");
        }
        return started == null ? start(token) : finish(started, token);
    }

    private CompletionStage<LoginStep> start(byte[] token) {
        Gs2Message first = Gs2Message.parse(token);
        if (first == null) {
            return fail(null, "the first SCRAM message is malformed or requires channel binding");
        }
        String[] attributes = first.body.split(",", 3);
        String user = attributes[0].startsWith("n=") ? Gs2Message.decodeName(attributes[0].substring(2)) : null;
        if (user == null || user.isEmpty() || attributes.length < 2 || !isNonce(attributes[1])) {
            return fail(user, "the first SCRAM message must have a username and a nonce");
        }
        if (first.impersonates(user)) {
            return fail(user, "the authorization id differs from the username");
        }
        boolean delegated = attributes.length > 2
                && Stream.of(attributes[2].split(",")).anyMatch(TOKEN_EXTENSION::equalsIgnoreCase);
        ScramCredential credential = ScramUsers.credentialOrDecoy(image.get(), user, algorithm);
        byte[] salt = delegated ? DelegationTokenLogins.salt(user) : credential.salt();
        int iterations = delegated ? DelegationTokenLogins.ITERATIONS : credential.iterations();
        String clientNonce = attributes[1].substring(2);
        String nonce = clientNonce + HexFormat.of().formatHex(SecureBytes.next(NONCE_BYTES));
        String serverFirst = "r=" + nonce + ",s=" + base64(salt) + ",i=" + iterations;
        started = new Started(first, user, clientNonce, nonce, serverFirst, delegated);
        LoginStep challenge = new Challenge(serverFirst.getBytes(UTF_8));
        return delegated ? tokens.start(user, challenge) : CompletableFuture.completedFuture(challenge);
    }

    private static CompletionStage<LoginStep> fail(@Nullable String user, String reason) {
        return CompletableFuture.completedFuture(Failure.of(user, reason));
    }

    private static boolean isNonce(String attribute) {
        return attribute.startsWith("r=") && attribute.length() > 2;
    }

    private CompletionStage<LoginStep> finish(Started state, byte[] token) {
        String user = state.user();
        String message = new String(token, UTF_8);
        int proofAt = message.lastIndexOf(PROOF);
        byte[] proof = proofAt < 0 ? null : decodeBase64(message.substring(proofAt + PROOF.length()));
        if (proof == null) {
            return fail(user, "the final SCRAM message has no valid proof");
        }
        String withoutProof = message.substring(0, proofAt);
        if (!continues(state, withoutProof.split(",", 3))) {
            return fail(user, "the final SCRAM message has the wrong nonce or channel binding");
        }
        byte[] authMessage =
                (state.clientFirst().body + "," + state.serverFirst() + "," + withoutProof).getBytes(UTF_8);
        return state.delegated()
                ? pool.submit(authMessage.length, () -> tokens.finish(algorithm, user, authMessage, proof))
                : CompletableFuture.completedFuture(verify(user, authMessage, proof));
    }

    private LoginStep verify(String user, byte[] authMessage, byte[] proof) {
        // Read again, so that a credential that was deleted during the login does not count.
        MetadataImage current = image.get();
        ScramCredential credential = ScramUsers.credentialOrDecoy(current, user, algorithm);
        if (!credential.matchesProof(authMessage, proof)) {
            return Failure.invalidCredentials(
                    user, ScramUsers.in(current).credentials(user).containsKey(algorithm));
        }
        return Success.withPassword(user, credential, serverFinal(credential, authMessage), image);
    }

    static byte[] serverFinal(ScramCredential credential, byte[] authMessage) {
        return ("v=" + base64(credential.serverSignature(authMessage))).getBytes(UTF_8);
    }

    /** Older versions of librdkafka send their nonce twice. That is harmless, because the proof covers the server's nonce. */
    private static boolean continues(Started state, String[] attributes) {
        return attributes.length >= 2
                && attributes[0].equals("c=" + base64(state.clientFirst().header.getBytes(UTF_8)))
                && (attributes[1].equals("r=" + state.nonce())
                        || attributes[1].equals("r=" + state.clientNonce() + state.nonce()));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte @Nullable [] decodeBase64(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }
}
