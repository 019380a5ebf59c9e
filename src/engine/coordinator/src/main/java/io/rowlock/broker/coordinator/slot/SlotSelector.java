package io.rowlock.broker.coordinator.slot;

import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** Selects the slots that this node should take, from successive polls of the slot holders. Confined to the owner. */
public final class SlotSelector {

    /**
     * Any node takes a slot that has been free for this long, because the node that should take it may not be ready.
     */
    public static final Duration ORPHAN_TIMEOUT = Duration.ofSeconds(1);

    private record Free(long epoch, long sinceNanos) {}

    private final int self;
    private final Clock clock;
    private final Map<Integer, Free> freeSlots = new HashMap<>();

    SlotSelector(int self, Clock clock) {
        this.self = self;
        this.clock = clock;
    }

    /**
     * The slots to take, with the epochs that were seen.
     *
     * @param seen the holders of all slots
     */
    Map<Integer, Long> slotsToTake(CoordinatorCluster cluster, List<SlotHolder> seen) {
        Set<Integer> active = cluster.activeNodes();
        boolean steady = cluster.mayTakeExpiredSlots();
        IntPredicate free = slot -> isFree(cluster, steady, seen.get(slot));
        Set<Integer> slots = new HashSet<>(SlotBalancer.slotsToTake(self, active, seen, free));
        Set<Integer> orphaned = orphaned(seen, free);
        if (active.contains(self)) {
            slots.addAll(orphaned);
        }
        Map<Integer, Long> wanted = new HashMap<>();
        slots.forEach(slot -> wanted.put(
                CoordinatorSlots.first(seen.size()) + slot, seen.get(slot).epoch()));
        return wanted;
    }

    /** Whether the active nodes outnumber the slots, and this node is the one that splits them. */
    boolean shouldSplit(CoordinatorCluster cluster, List<SlotHolder> seen) {
        Set<Integer> active = cluster.activeNodes();
        return CoordinatorSlots.countFor(active.size()) > seen.size() && Collections.min(active) == self;
    }

    /** Whether time alone can give this node nothing to do. Call it after {@link #slotsToTake}. */
    boolean isSettled(CoordinatorCluster cluster, List<SlotHolder> seen) {
        return freeSlots.isEmpty() && seen.stream().noneMatch(SlotHolder::leaseExpired) && !shouldSplit(cluster, seen);
    }

    private boolean isFree(CoordinatorCluster cluster, boolean steady, SlotHolder holder) {
        return holder.nodeId() != self
                && (holder.nodeId() == SlotHolder.NO_NODE
                        || cluster.hasLeft(holder.nodeId(), holder.brokerEpoch())
                        || (holder.leaseExpired() && steady));
    }

    private Set<Integer> orphaned(List<SlotHolder> seen, IntPredicate free) {
        long now = clock.monotonicNanos();
        freeSlots.keySet().removeIf(slot -> slot >= seen.size());
        Set<Integer> orphaned = new HashSet<>();
        for (int slot = 0; slot < seen.size(); slot++) {
            long epoch = seen.get(slot).epoch();
            Free known = freeSlots.get(slot);
            if (!free.test(slot)) {
                freeSlots.remove(slot);
            } else if (known == null || known.epoch() != epoch) {
                freeSlots.put(slot, new Free(epoch, now));
            } else if (now - known.sinceNanos() >= ORPHAN_TIMEOUT.toNanos()) {
                orphaned.add(slot);
            }
        }
        return orphaned;
    }
}
