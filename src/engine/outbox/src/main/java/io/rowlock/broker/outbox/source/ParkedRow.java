package io.rowlock.broker.outbox.source;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A parked row, without its content.
 *
 * @param keyHash the result of {@link #hash}
 * @param reason the name of a {@link ParkReason}, or of none for the rows beyond {@link ParkedStore#LISTED_MAX}
 * @param isOrdered false if a relay that lets later rows overtake has parked it, until the relay has checked it
 */
public record ParkedRow(
        long id,
        String topic,
        @Nullable Integer partition,
        @Nullable String keyHash,
        String reason,
        String message,
        boolean isOrdered) {

    /** The reason of the entry that stands for a topic's rows beyond the limit of a list. */
    public static final String UNLISTED = "UNLISTED";

    /** Ends the message of a row that the relay does not retry, because its key may have a newer value already. */
    public static final String OVERTAKEN = ". Later rows may have overtaken it, so retry or discard it yourself";

    /** Whether the cause concerns each row of a topic. */
    public static boolean concernsTopic(String reason) {
        return reason.equals(ParkReason.DENIED.name())
                || reason.equals(ParkReason.UNKNOWN_TOPIC.name())
                || reason.equals(ParkReason.TOPIC_EXPIRES.name());
    }

    /** The key's SHA-256 in hexadecimal digits. */
    public static @Nullable String hash(byte @Nullable [] key) {
        try {
            return key == null
                    ? null
                    : HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(key));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    /** The row that results if a relay which keeps the order parks this one. */
    public static ParkedRow of(OutboxRow row, ParkReason reason, String message) {
        return new ParkedRow(row.id(), row.topic(), row.partition(), hash(row.key()), reason.name(), message, true);
    }

    public boolean isRetriedByRelay() {
        return isOrdered && !reason.equals(ParkReason.OUTCOME_UNKNOWN.name()) && !message.endsWith(OVERTAKEN);
    }

    /** Whether all later rows of its topic wait for it. */
    public boolean holdsTopic() {
        return reason.equals(UNLISTED) || (concernsTopic(reason) && isRetriedByRelay());
    }

    /** Whether later rows of its key wait for it. Without a key, these are the rows that name the same partition and have no key. */
    public boolean holdsKey() {
        return keyHash != null || partition != null;
    }
}
