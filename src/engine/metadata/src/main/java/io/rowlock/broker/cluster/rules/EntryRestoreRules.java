package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureRules;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.security.AuthenticatingNodes;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.cluster.security.RestoredRights;
import io.rowlock.broker.cluster.state.EntryPolicy;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.store.TimelinePosition;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Restores the entries, so that a revoked right does not return with an older store. The newest image replaces the <i>rights</i>:
 * users, ACLs, quotas and the other kinds with {@link EntryPolicy#RIGHTS}.
 *
 * <p>Two sets of rights are never merged, because neither their union nor their intersection is safe with DENY rules. If no image
 * is known to be complete, the stored rights stay and are {@linkplain RestoredRights#areInDoubt in doubt}.
 */
final class EntryRestoreRules {

    private final MetadataTransaction tx;
    private final MetadataEntries stored;
    private final MetadataEntries known;
    private final long knownVersion;
    private final boolean nodeAuthenticates;
    private final boolean enforced;

    private EntryRestoreRules(MetadataTransaction tx, LastSeenMetadata node) {
        MetadataImage image = node.imageOrSnapshot();
        this.tx = tx;
        this.stored = tx.entries().all();
        this.known = image.entries();
        this.knownVersion = image.version();
        this.nodeAuthenticates = node.authenticates();
        this.enforced = nodeAuthenticates || enforces(stored) || enforces(known);
    }

    /** Applies the knowledge of the node that starts a new timeline after {@code baseVersion}. */
    static void onTimelineStarted(
            MetadataTransaction tx,
            LastSeenMetadata node,
            TimelinePosition seen,
            TimelinePosition current,
            long baseVersion) {
        new EntryRestoreRules(tx, node).start(seen, current, baseVersion);
    }

    /**
     * Applies the knowledge of a node that arrives from an ended timeline.
     *
     * @param writesBack whether its image is written back, whose version is then recorded even in a cluster without rights
     */
    static void onTimelineJoined(
            MetadataTransaction tx, LastSeenMetadata node, TimelinePosition seen, boolean writesBack) {
        RestoredRights state = tx.entries().get(RestoredRights.STORED);
        // There is no state if a node of release 0.0.1 started the timeline, at a time when no rights could exist.
        if (!state.equals(RestoredRights.NONE)) {
            new EntryRestoreRules(tx, node).join(seen, state, writesBack);
        }
    }

    /** No node that has answered knows more than the store, so its rights hold until one arrives that does. */
    static void onTimelineStartedInDoubt(
            MetadataTransaction tx, LastSeenMetadata node, long version, long baseVersion) {
        EntryRestoreRules rules = new EntryRestoreRules(tx, node);
        long verified = RestoredRights.areInDoubt(rules.stored) ? 0 : version;
        rules.write(
                new RestoredRights(version, verified, version, baseVersion, rules.enforced, digest(rules.stored)),
                rules.stored,
                false);
    }

    private void start(TimelinePosition seen, TimelinePosition current, long baseVersion) {
        // A timeline that descends from the store's state is at least a margin ahead of it.
        boolean otherBranch = !seen.timeline().equals(current.timeline())
                && seen.version() < current.version() + RollbackCheck.MARGIN;
        boolean wins = !otherBranch && knownVersion >= current.version();
        boolean bothChanged = !wins && (otherBranch || current.version() >= seen.version());
        // A node that did not notice the restore may have served changes of rights, which the image now overwrites.
        boolean usedSinceRestore = NodeFeatures.hasLaterRegistration(stored, known);
        boolean verifies = (wins && !usedSinceRestore) || (hasSameRights() && !RestoredRights.areInDoubt(stored));
        MetadataEntries next = wins ? known : stored;
        RestoredRights state = new RestoredRights(
                seen.version(),
                verifies ? verifiableVersion() : 0,
                wins ? knownVersion : current.version(),
                baseVersion,
                enforced,
                bothChanged ? "" : digest(next));
        write(state, next, true);
    }

    private void join(TimelinePosition seen, RestoredRights before, boolean writesBack) {
        if (!writesBack && !enforced && !hasSecurityState(stored) && !hasSecurityState(known)) {
            return;
        }
        boolean newer = knownVersion > before.sourceVersion();
        boolean wins = newer && digest(stored).equals(before.digest());
        Set<String> kinds = rights(stored);
        kinds.addAll(rights(known));
        MetadataEntries next = wins ? stored.replace(known.only(kinds)) : stored;
        RestoredRights state = new RestoredRights(
                Math.max(before.seenVersion(), seen.version()),
                Math.max(before.verifiedVersion(), wins || hasSameRights() ? verifiableVersion() : 0),
                wins || writesBack ? knownVersion : before.sourceVersion(),
                before.baseVersion(),
                before.enforced() || enforced,
                wins ? digest(next) : before.digest());
        write(state, writesBack ? withKnownRows(next) : next, newer || nodeAuthenticates);
    }

    /**
     * Adds what the node that started the timeline may not have known, such as trims and listed losses. The producer id floor and the
     * feature levels must never fall, so they have their own rules.
     */
    private MetadataEntries withKnownRows(MetadataEntries entries) {
        MetadataEntries merged = entries;
        for (String kind : known.kinds()) {
            if (EntryPolicy.of(kind) == EntryPolicy.RESTORED
                    && !kind.equals(ProducerIdFloor.STORED.name())
                    && !kind.equals(FeatureLevels.FINALIZED.name())) {
                merged = merged.update(kind, known.rows(kind), Set.of());
            }
        }
        return merged;
    }

    /** An image that is still in doubt from an earlier restore verifies nothing. */
    private long verifiableVersion() {
        return RestoredRights.areInDoubt(known) ? 0 : knownVersion;
    }

    /** Writes {@code next}, and keeps the newer secret, the levels and the enforcement of either side. */
    private void write(RestoredRights state, MetadataEntries next, boolean withKnownNodes) {
        TransactionEntries entries = tx.entries();
        Set<Integer> authenticating = authenticating(state.baseVersion(), withKnownNodes);
        MetadataEntries target = state.addTo(next);
        // The secret may have been rotated after the backup, or after this node stopped. The old one must not return.
        for (MetadataEntries side : List.of(stored, known)) {
            if (ClusterSecrets.areNewer(side, target)) {
                target = target.replace(side.only(Set.of(ClusterSecrets.STORED.name())));
            }
        }
        Map<List<String>, List<String>> declared = stored.rows(AuthenticatingNodes.ANY.name());
        Map<List<String>, List<String>> missingNodes = authenticating.stream()
                .map(AuthenticatingNodes::key)
                .collect(Collectors.toMap(key -> key, key -> declared.getOrDefault(key, List.of())));
        entries.replaceAll(target.update(AuthenticatingNodes.ANY.name(), missingNodes, Set.of()));
        FeatureRules.raise(entries, stored.get(FeatureLevels.FINALIZED));
        FeatureRules.raise(entries, known.get(FeatureLevels.FINALIZED));
    }

    /** A restore never turns authorization off for a registered node. Only that node's next registration does. */
    private Set<Integer> authenticating(long baseVersion, boolean withKnownNodes) {
        Nodes nodes = tx.read().nodes();
        Set<Integer> ids = new HashSet<>(AuthenticatingNodes.in(stored));
        ids.removeIf(id -> nodes.node(id) == null);
        if (withKnownNodes) {
            for (int id : AuthenticatingNodes.in(known)) {
                NodeInfo node = nodes.node(id);
                if (node == null || node.brokerEpoch() <= baseVersion) {
                    ids.add(id);
                }
            }
        }
        return ids;
    }

    private boolean hasSameRights() {
        return digest(stored).equals(digest(known));
    }

    private static boolean enforces(MetadataEntries entries) {
        return entries.get(AuthenticatingNodes.ANY) || RestoredRights.areInDoubt(entries);
    }

    private static boolean hasSecurityState(MetadataEntries entries) {
        return !rights(entries).isEmpty() || entries.get(ClusterSecrets.STORED).isPresent();
    }

    private static SortedSet<String> rights(MetadataEntries entries) {
        SortedSet<String> kinds = entries.kinds();
        kinds.removeIf(kind ->
                EntryPolicy.of(kind) != EntryPolicy.RIGHTS || entries.rows(kind).isEmpty());
        return kinds;
    }

    private static String digest(MetadataEntries entries) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String kind : rights(entries)) {
                entries.rows(kind).entrySet().stream()
                        .map(row -> encode(List.of(kind)) + encode(row.getKey()) + encode(row.getValue()))
                        .sorted()
                        .forEach(row -> digest.update(row.getBytes(StandardCharsets.UTF_8)));
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM cannot compute SHA-256", e);
        }
    }

    /** The lengths make the encoding unambiguous. */
    private static String encode(List<String> strings) {
        return strings.stream().map(text -> text.length() + ":" + text).collect(Collectors.joining("", "[", "]"));
    }
}
