package io.rowlock.broker.backup.format;

import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names the object of a deleted topic. Two nodes may each write one for the same deletion.
 *
 * @param manifest the collector spares the topic's chunks as long as it keeps a manifest up to this number
 * @param nameHash spares a search by name the reading of other topics' objects
 */
public record DeletionKey(long manifest, long atMillis, UUID topicId, int nameHash, long nonce) {
    private static final Pattern TEXT = Pattern.compile(
            "(\\d{1,18})-(\\d{1,18})-([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-([0-9a-f]{1,8})-([0-9a-f]{1,16})");

    /** Returns null unless the text is that of {@link #toString}. */
    public static @Nullable DeletionKey parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? new DeletionKey(
                        Long.parseLong(parts.group(1)),
                        Long.parseLong(parts.group(2)),
                        UUID.fromString(parts.group(3)),
                        Integer.parseUnsignedInt(parts.group(4), 16),
                        Long.parseUnsignedLong(parts.group(5), 16))
                : null;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%d-%d-%s-%x-%x", manifest, atMillis, topicId, nameHash, nonce);
    }
}
