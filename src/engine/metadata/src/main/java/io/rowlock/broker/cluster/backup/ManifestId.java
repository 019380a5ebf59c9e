package io.rowlock.broker.cluster.backup;

import io.rowlock.broker.cluster.image.FieldType;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Names one manifest. Two coordinators may write manifests with the same number, and the metadata decides between them.
 *
 * @param startedAtMillis when the coordinator began to collect it
 */
public record ManifestId(long number, long startedAtMillis, long nonce) implements Comparable<ManifestId> {

    public static final ManifestId NONE = new ManifestId(0, 0, 0);

    static final FieldType<ManifestId> TYPE =
            new FieldType<>(text -> Objects.requireNonNull(parse(text)), ManifestId::toString);

    /** Returns null unless the text is that of {@link #toString}. */
    public static @Nullable ManifestId parse(String text) {
        if (!text.matches("\\d{12}-\\d{1,18}-[0-9a-f]{1,16}")) {
            return null;
        }
        String[] parts = text.split("-");
        return new ManifestId(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseUnsignedLong(parts[2], 16));
    }

    @Override
    public int compareTo(ManifestId other) {
        return toString().compareTo(other.toString());
    }

    /** Sorts by number. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%012d-%d-%x", number, startedAtMillis, nonce);
    }
}
