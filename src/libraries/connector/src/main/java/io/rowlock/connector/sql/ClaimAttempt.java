package io.rowlock.connector.sql;

import io.rowlock.positions.SqlSession;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** The attempt of one transaction to consume the records of a message. Unless it commits, the channel delivers them again. */
public interface ClaimAttempt {

    /** Whether the message is from an exactly-once channel. The message of an inbox has its attempt as metadata. */
    static boolean isNeeded(@Nullable Message<?> message) {
        return message != null
                && (!PositionAttempt.claims(message).isEmpty()
                        || message.getMetadata(ClaimAttempt.class).isPresent());
    }

    /** Returns null unless the message is from an exactly-once channel. */
    static @Nullable ClaimAttempt begin(@Nullable Message<?> message) {
        if (message == null) {
            return null;
        }
        List<RecordClaim> claims = PositionAttempt.claims(message);
        return claims.isEmpty() ? message.getMetadata(ClaimAttempt.class).orElse(null) : new PositionAttempt(claims);
    }

    /** False if a partition was rewound or revoked. The records must then not be processed. */
    boolean isCurrent();

    Database database();

    /** Returns false if all records were already processed, and fails if only some were. */
    CompletionStage<Boolean> advance(SqlSession session);

    void committed();

    /** Returns the claims of the records that join this attempt's single record. */
    RecordGroup.Claims followers();

    /** Notes a failure of the method's body, which an outer interceptor may hide from the channel. */
    void failed(Throwable failure);

    /** Notes a failure before the method's body. The records are not at fault, so the failure strategy must not see it. */
    void failedEarly(Throwable problem);
}
