package io.rowlock.broker.security.sasl;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.security.Credential;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The outcome of one SASL token. */
@SuppressWarnings("ArrayRecordComponent") // Tokens are only passed on, never compared.
public sealed interface LoginStep {

    /** The mechanism needs another token from the client. */
    record Challenge(byte[] token) implements LoginStep {}

    /**
     * @param validForMillis the remaining lifetime of the credential, or {@link #NO_EXPIRY}
     * @param delegated whether the credential is a delegation token
     */
    record Success(Principal principal, byte[] token, long validForMillis, boolean delegated, Credential credential)
            implements LoginStep {

        public static final long NO_EXPIRY = Long.MAX_VALUE;

        /** For a login with the stored password {@code matched}, which lasts until that is changed or deleted. */
        static Success withPassword(String user, ScramCredential matched, byte[] token, Supplier<MetadataImage> image) {
            return new Success(
                    Principal.user(user),
                    token,
                    NO_EXPIRY,
                    false,
                    () -> matched.isSameAs(
                            ScramUsers.in(image.get()).credentials(user).get(matched.algorithm())));
        }
    }

    /**
     * @param user the name that the client gave, if any
     * @param message for the client; never reveals whether a user exists
     * @param reason for the audit log
     */
    record Failure(@Nullable String user, String message, String reason) implements LoginStep {

        /** A failure whose reason the client may know. */
        public static Failure of(@Nullable String user, String reason) {
            return new Failure(user, "Authentication failed: " + reason, reason);
        }

        static Failure invalidCredentials(String user, boolean hasCredential) {
            return new Failure(
                    user,
                    "Authentication failed: Invalid username or password",
                    hasCredential ? "wrong password" : "the user has no credential for this mechanism");
        }
    }
}
