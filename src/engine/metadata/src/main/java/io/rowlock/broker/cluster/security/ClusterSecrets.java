package io.rowlock.broker.cluster.security;

import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataEntries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's secret, and the second one that nodes accept during a rotation. Two nodes whose versions are at most one
 * {@linkplain #next step} apart accept each other's current secret. Immutable.
 *
 * @param current the secret with which a node proves itself
 * @param other the new secret before the switch, the old one after it, and null outside a rotation
 */
public record ClusterSecrets(
        ClusterSecret current, @Nullable ClusterSecret other, Version version) {

    /** The steps of a rotation, in their order. The names are stored. */
    public enum Stage {
        /** Nodes use the old secret, and accept both. */
        PREPARED,
        /** Nodes use the new secret, and accept both. */
        SWITCHED,
        /** Nodes know only one secret. */
        COMPLETE
    }

    /**
     * Orders the states of the secrets, also across restores of the store.
     *
     * @param rotatedAtMillis the start of the latest rotation, or 0 if there was none
     */
    public record Version(long rotatedAtMillis, Stage stage) {
        private static final Version INITIAL = new Version(0, Stage.COMPLETE);

        public boolean isBefore(Version that) {
            return rotatedAtMillis == that.rotatedAtMillis
                    ? stage.compareTo(that.stage) < 0
                    : rotatedAtMillis < that.rotatedAtMillis;
        }
    }

    private static final List<String> CURRENT = List.of("current");
    private static final List<String> OTHER = List.of("other");
    private static final List<String> VERSION = List.of("version");

    private static final Layout<ClusterSecret> SECRET_VALUE =
            Layout.of("secret", new FieldType<>(ClusterSecret::decode, ClusterSecret::encode));

    private static final Layout<Version> VERSION_VALUE = Layout.of(f -> new Version(
            f.field("rotatedAt", LONG, Version::rotatedAtMillis),
            f.field("stage", FieldType.name(Stage.class), Version::stage)));

    public static final EntryKind<Optional<ClusterSecrets>> STORED =
            new EntryKind<>("cluster-secret", ClusterSecrets::decode);

    private static Optional<ClusterSecrets> decode(Map<List<String>, List<String>> rows) {
        return SECRET_VALUE
                .find(rows, CURRENT)
                .map(current -> new ClusterSecrets(
                        current,
                        SECRET_VALUE.find(rows, OTHER).orElse(null),
                        VERSION_VALUE.find(rows, VERSION).orElse(Version.INITIAL)));
    }

    /** Makes {@code secret} the cluster's secret, unless it has one. */
    public static void storeIfAbsent(EntryEditor entries, ClusterSecret secret) {
        if (entries.get(STORED).isEmpty()) {
            entries.update(STORED, Map.of(CURRENT, SECRET_VALUE.encode(secret)), Set.of());
        }
    }

    /** Whether {@code entries} has secrets that are newer than those in {@code other}, or {@code other} has none. */
    public static boolean areNewer(MetadataEntries entries, MetadataEntries other) {
        Optional<ClusterSecrets> compared = other.get(STORED);
        return entries.get(STORED)
                .filter(secrets -> compared.isEmpty() || compared.get().version.isBefore(secrets.version))
                .isPresent();
    }

    /** The secrets with which a peer may prove itself. */
    public List<ClusterSecret> accepted() {
        return other == null ? List.of(current) : List.of(current, other);
    }

    /** Returns the state after one more step. After a complete rotation, that step starts the next one. */
    public ClusterSecrets next(Supplier<ClusterSecret> generator, long nowMillis) {
        long rotatedAt = version.rotatedAtMillis;
        return switch (version.stage) {
            case COMPLETE ->
                new ClusterSecrets(
                        current, generator.get(), new Version(Math.max(nowMillis, rotatedAt + 1), Stage.PREPARED));
            case PREPARED ->
                new ClusterSecrets(Objects.requireNonNull(other), current, new Version(rotatedAt, Stage.SWITCHED));
            case SWITCHED -> new ClusterSecrets(current, null, new Version(rotatedAt, Stage.COMPLETE));
        };
    }

    /** Stores this state if the stored one is still {@code expected}, and returns whether it was. */
    public boolean replace(EntryEditor entries, ClusterSecrets expected) {
        if (!entries.get(STORED).equals(Optional.of(expected))) {
            return false;
        }
        Map<List<String>, List<String>> rows = new HashMap<>();
        rows.put(CURRENT, SECRET_VALUE.encode(current));
        rows.put(VERSION, VERSION_VALUE.encode(version));
        if (other != null) {
            rows.put(OTHER, SECRET_VALUE.encode(other));
        }
        entries.update(STORED, rows, other == null ? Set.of(OTHER) : Set.of());
        return true;
    }
}
