package io.rowlock.broker.group;

import java.util.HashMap;
import java.util.Map;

/**
 * How many answers of a shard wait until groups are kept. A group counts for its share at most: one whose rows somebody has
 * locked leaves the others their room. Confined to the owner.
 */
final class DeferredResponseQuota {

    /** With so many of them no group meets anything more that may wait. */
    static final int SHARD_MAX = 10_000;

    /** With so many of its own a group does not, beyond one for each member: a late one must not start the rest again. */
    static final int GROUP_MAX = 1_000;

    private final Map<String, Integer> byGroup = new HashMap<>();
    private int counted;

    /** @param change how many more wait, or, below 0, how many fewer */
    void change(String groupId, int change) {
        int before = byGroup.getOrDefault(groupId, 0);
        int after = before + change;
        if (after == 0) {
            byGroup.remove(groupId);
        } else {
            byGroup.put(groupId, after);
        }
        counted += Math.min(after, GROUP_MAX) - Math.min(before, GROUP_MAX);
    }

    /** @param members how many the group has */
    boolean hasRoomFor(String groupId, int members) {
        return counted < SHARD_MAX && byGroup.getOrDefault(groupId, 0) < GROUP_MAX + members;
    }
}
