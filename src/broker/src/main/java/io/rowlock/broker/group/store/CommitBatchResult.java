package io.rowlock.broker.group.store;

import java.util.Set;
import java.util.UUID;

/**
 * What became of commits that a store was given.
 *
 * @param lostSlots slots that are no longer held: nothing was kept there
 * @param missingTopics ids of topics that do not exist, or no longer: their offsets were left out, all others kept
 */
public record CommitBatchResult(Set<Integer> lostSlots, Set<UUID> missingTopics) {}
