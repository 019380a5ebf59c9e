package io.rowlock.registry.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The difference between a node's image and a store that was restored to an older state.
 *
 * @param entries to write back, with the highest schema id first. Of two entries with one key, the later stamp wins
 * @param reassignedIds ids that the store has given to other schemas meanwhile. The store's schemas win
 * @param moves versions that lost their number to another schema. The entries include their replacements
 */
record LostEntries(List<RegistryEntry> entries, Set<Integer> reassignedIds, List<Move> moves) {

    /** A version, and the soft-deleted one that replaces it. */
    record Move(VersionEntry from, VersionEntry to) {}

    static LostEntries between(RegistryImage known, RegistryImage stored) {
        List<RegistryEntry> lost = new ArrayList<>();
        Set<Integer> reassigned = new TreeSet<>();
        List<VersionEntry> displaced = new ArrayList<>();
        known.entries().forEach(entry -> {
            RegistryEntry other = stored.counterpart(entry);
            if (entry instanceof SchemaEntry mine
                    && other instanceof SchemaEntry theirs
                    && !mine.fingerprint().equals(theirs.fingerprint())) {
                if (theirs.isSkipped()) {
                    lost.add(mine.stamped(Math.max(mine.stamp(), theirs.stamp() + 1)));
                } else if (!mine.isSkipped()) {
                    reassigned.add(mine.id());
                }
            } else if (other == null || other.stamp() < entry.stamp()) {
                lost.add(entry);
            } else if (entry instanceof SchemaEntry mine
                    && other instanceof SchemaEntry theirs
                    && mine.importedGuid() != null
                    && theirs.importedGuid() == null
                    && mine.stamp() == theirs.stamp()) {
                // A node of a release without GUIDs wrote the entry back first. The later stamp replaces its row.
                lost.add(mine.stamped(mine.stamp() + 1));
            }
            // All schemas precede the versions, so the reassigned ids are complete here.
            if (entry instanceof VersionEntry mine
                    && other instanceof VersionEntry theirs
                    && mine.schemaId() != theirs.schemaId()
                    && !reassigned.contains(mine.schemaId())) {
                displaced.add(theirs.stamp() < mine.stamp() ? theirs : mine);
            }
        });
        lost.removeIf(entry -> entry instanceof VersionEntry version && reassigned.contains(version.schemaId()));
        List<RegistryEntry> entries = withoutDanglingVersions(lost, stored);
        List<Move> moves = displaced.isEmpty() ? List.of() : renumber(displaced, stored.with(entries));
        moves.forEach(move -> entries.add(move.to()));
        return new LostEntries(entries, reassigned, moves);
    }

    /**
     * Gives a free number to each version whose schema would have no version left, and could not be read. An ordinary reuse of
     * a number follows a permanent deletion, which leaves no such schema. The stamp stays, so that all nodes make the same move.
     */
    private static List<Move> renumber(List<VersionEntry> displaced, RegistryImage merged) {
        List<Move> moves = new ArrayList<>();
        Map<String, Integer> lastNumbers = new HashMap<>();
        for (VersionEntry from : displaced) {
            if (!from.isTombstone()
                    && merged.definition(from.schemaId()) != null
                    && merged.uses(from.schemaId()).isEmpty()) {
                int number = lastNumbers.getOrDefault(from.subject(), from.version());
                VersionEntry to;
                do {
                    number = number % Integer.MAX_VALUE + 1;
                    to = new VersionEntry(
                            from.subject(), number, from.schemaId(), VersionEntry.State.DELETED, from.stamp());
                } while (merged.counterpart(to) != null);
                lastNumbers.put(from.subject(), number);
                moves.add(new Move(from, to));
            }
        }
        return moves;
    }

    /** One side may have purged a schema that the other side has used again. Every version must retain its schema. */
    private static List<RegistryEntry> withoutDanglingVersions(List<RegistryEntry> lost, RegistryImage stored) {
        RegistryImage merged = stored.with(lost);
        Set<Integer> stillUsed = new HashSet<>();
        List<RegistryEntry> entries = new ArrayList<>();
        for (RegistryEntry entry : lost) {
            if (entry instanceof SchemaEntry schema
                    && schema.definition() == null
                    && stored.definition(schema.id()) != null
                    && !merged.uses(schema.id()).isEmpty()) {
                stillUsed.add(schema.id());
            } else if (!(entry instanceof VersionEntry version)
                    || version.state() == VersionEntry.State.PURGED
                    || merged.definition(version.schemaId()) != null
                    || stillUsed.contains(version.schemaId())) {
                entries.add(entry);
            }
        }
        return entries;
    }
}
