package io.rowlock.store.group.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Numbers the epochs of each key in the order of their appearance. Two stores choose different epochs, but must change
 * them in the same calls. Their aliases are therefore equal.
 */
final class EpochAliases<K> {

    private final Map<K, List<Long>> epochs = new HashMap<>();

    long alias(K key, long epoch) {
        List<Long> known = epochs.computeIfAbsent(key, absent -> new ArrayList<>());
        if (!known.contains(epoch)) {
            known.add(epoch);
        }
        return known.indexOf(epoch);
    }

    /** Like {@link #alias}, and asserts that a new epoch is higher than the earlier ones. */
    long aliasOfRising(K key, long epoch) {
        long alias = alias(key, epoch);
        if (alias > 0 && epoch < epoch(key, alias - 1)) {
            throw new AssertionError("The epoch of " + key + " fell from " + epoch(key, alias - 1) + " to " + epoch);
        }
        return alias;
    }

    /** Reverses {@link #alias}. Returns -1, which no store uses, for an unknown alias. */
    long epoch(K key, long alias) {
        List<Long> known = epochs.getOrDefault(key, List.of());
        return alias >= 0 && alias < known.size() ? known.get((int) alias) : -1;
    }
}
