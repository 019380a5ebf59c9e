package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.security.sasl.LoginStep.Failure;
import io.rowlock.broker.security.sasl.LoginStep.Success;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** PLAIN (RFC 4616), checked against the user's SCRAM credentials. Every failure derives one key for each SCRAM mechanism. */
record PlainLogin(Supplier<MetadataImage> image, LoginPool pool) implements Login {

    @Override
    public CompletionStage<LoginStep> evaluate(byte[] token) {
        String[] parts = new String(token, UTF_8).split("\0", 4);
        if (parts.length != 3 || parts[1].isEmpty() || parts[2].isEmpty()) {
            return completedFuture(Failure.of(null, "the PLAIN message must have a username and a password"));
        }
        String user = parts[1];
        if (!parts[0].isEmpty() && !parts[0].equals(user)) {
            return completedFuture(Failure.of(user, "the authorization id differs from the username"));
        }
        return pool.submit(token.length, () -> verify(user, parts[2].getBytes(UTF_8)));
    }

    private LoginStep verify(String user, byte[] password) {
        MetadataImage current = image.get();
        for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
            ScramCredential credential = ScramUsers.credentialOrDecoy(current, user, algorithm);
            if (credential.matchesPassword(password)) {
                return Success.withPassword(user, credential, new byte[0], image);
            }
        }
        return Failure.invalidCredentials(user, ScramUsers.in(current).names().contains(user));
    }
}
