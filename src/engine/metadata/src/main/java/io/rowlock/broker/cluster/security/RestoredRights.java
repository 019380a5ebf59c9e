package io.rowlock.broker.cluster.security;

import static io.rowlock.broker.cluster.image.FieldType.BOOLEAN;
import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataEntries;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The trust in the stored users and ACLs after the store's latest restore. The first 3 versions belong to the lost timeline.
 *
 * @param seenVersion the highest version that any node has seen
 * @param verifiedVersion no change up to this version is missing, according to a node's image or an operator
 * @param sourceVersion the version from which the stored rights were taken
 * @param baseVersion the new timeline's versions and broker epochs are above this
 * @param enforced whether any known state of the cluster enforced authorization
 * @param digest of the rights as they were taken, to detect later changes; empty if no image may replace them
 */
public record RestoredRights(
        long seenVersion, long verifiedVersion, long sourceVersion, long baseVersion, boolean enforced, String digest) {

    /** The state of a store that was never restored. */
    public static final RestoredRights NONE = new RestoredRights(0, 0, 0, 0, false, "");

    private static final List<String> KEY = List.of("latest");

    /** The function {@code rowlock.confirm_access_rights} reads and writes it too. */
    private static final Layout<RestoredRights> VALUE = Layout.of(f -> new RestoredRights(
            f.field("seenVersion", LONG, RestoredRights::seenVersion),
            f.field("verifiedVersion", LONG, RestoredRights::verifiedVersion),
            f.field("sourceVersion", LONG, RestoredRights::sourceVersion),
            f.field("baseVersion", LONG, RestoredRights::baseVersion),
            f.field("enforced", BOOLEAN, RestoredRights::enforced),
            f.field("digest", TEXT, RestoredRights::digest)));

    public static final EntryKind<RestoredRights> STORED = new EntryKind<>(
            "restored-rights",
            rows -> rows.isEmpty()
                    ? NONE
                    : VALUE.decode(rows.values().iterator().next()));

    /** Whether a revocation may be missing. Nodes then serve only super users. */
    public static boolean areInDoubt(MetadataEntries entries) {
        RestoredRights state = entries.get(STORED);
        return state.enforced && state.seenVersion > state.verifiedVersion;
    }

    /** Returns {@code entries} with this state. */
    public MetadataEntries addTo(MetadataEntries entries) {
        return entries.update(STORED.name(), Map.of(KEY, VALUE.encode(this)), Set.of());
    }
}
