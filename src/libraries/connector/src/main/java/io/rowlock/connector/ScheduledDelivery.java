package io.rowlock.connector;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Metadata that delays the record of an outgoing message until a due time. Immutable.
 *
 * <p>An outbox channel calls {@code rowlock.schedule} in the sender's transaction. Any other channel writes to the topic's intake,
 * {@code <topic>.scheduled}, which {@code rowlock.open_intake} must open. Consumers of the topic never receive the record early.
 */
public final class ScheduledDelivery {
    private final Instant due;
    private final @Nullable String id;

    private ScheduledDelivery(Instant due, @Nullable String id) {
        this.due = Objects.requireNonNull(due, "due");
        this.id = id;
    }

    /**
     * Returns a delivery at this time, by the database's clock.
     *
     * @throws IllegalArgumentException unless the time is in the years 1970 to 9999
     */
    public static ScheduledDelivery at(Instant due) {
        if (due.isBefore(Instant.EPOCH) || due.isAfter(Instant.parse("9999-12-31T23:59:59.999Z"))) {
            throw new IllegalArgumentException(
                    "The due time " + due + " is invalid: pass one in the years 1970 to 9999");
        }
        return new ScheduledDelivery(due, null);
    }

    /**
     * Returns the same delivery with an id, by which {@link ScheduledRecords} can cancel it.
     *
     * @throws IllegalArgumentException unless the id has 1 to 250 bytes in UTF-8, and no NUL
     */
    public ScheduledDelivery withId(String newId) {
        int bytes = newId.getBytes(UTF_8).length;
        if (bytes < 1 || bytes > 250 || newId.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "The id of " + bytes + " bytes is invalid: use 1 to 250 bytes, and no NUL");
        }
        return new ScheduledDelivery(due, newId);
    }

    public Instant getDue() {
        return due;
    }

    /** Returns the id, or null if the record gets a random one. */
    public @Nullable String getId() {
        return id;
    }
}
