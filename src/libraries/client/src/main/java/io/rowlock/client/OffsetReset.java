package io.rowlock.client;

import java.util.Locale;

/**
 * Selects where a consumer starts when there is no committed offset, or the offset is out of range: Kafka's
 * {@code auto.offset.reset}.
 */
public enum OffsetReset {
    EARLIEST,
    LATEST,
    /** Does not reset. The record stream fails with a {@link NoOffsetException}. */
    NONE,
    /**
     * The default. It starts at the first record like {@link #EARLIEST}, with two exceptions that start at the records written since the
     * consumer was created:
     *
     * <ul>
     *   <li>A group whose id contains a UUID is temporary, and would read the whole topic at each start.
     *   <li>A group that another client has used in this topic has already left out the history of the partitions without an offset.
     * </ul>
     */
    AUTO;

    /**
     * Returns the policy with the given name, ignoring case.
     *
     * @param name a value of Kafka's {@code auto.offset.reset}
     * @throws IllegalArgumentException if the name is unknown
     */
    public static OffsetReset of(String name) {
        return switch (name.strip().toLowerCase(Locale.ROOT)) {
            case "earliest" -> EARLIEST;
            case "latest" -> LATEST;
            case "none" -> NONE;
            default ->
                throw new IllegalArgumentException(
                        "auto.offset.reset must be earliest, latest or none, not '" + name + "'");
        };
    }
}
