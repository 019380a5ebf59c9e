package io.rowlock.client;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Where to read on when there is no committed offset, or the log does not have it any more: Kafka's {@code auto.offset.reset}. */
public enum OffsetReset {
    EARLIEST,
    LATEST,
    /** Nowhere: the records end with a {@link NoOffsetException}. */
    NONE;

    /**
     * @param name as in Kafka's configuration
     * @throws IllegalArgumentException for any other
     */
    public static OffsetReset of(String name) {
        try {
            return valueOf(name.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "auto.offset.reset must be earliest, latest or none, not '" + name + "'", e);
        }
    }

    /** Null for nowhere. */
    public @Nullable StartOffset start() {
        return switch (this) {
            case EARLIEST -> StartOffset.earliest();
            case LATEST -> StartOffset.latest();
            case NONE -> null;
        };
    }
}
