package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;

/** The holders of the coordinator slots of an {@link InMemoryCoordinatorStore}, whose lock guards them. */
final class InMemorySlots {

    private record Slot(int nodeId, long brokerEpoch, SlotGrant grant) {}

    private final InMemoryMetadataStore metadata;
    private final Map<Integer, Slot> slots = new HashMap<>();
    private int count = CoordinatorSlots.COUNT;
    private long lastEpoch;

    InMemorySlots(InMemoryMetadataStore metadata) {
        this.metadata = metadata;
    }

    void copyFrom(InMemorySlots other) {
        slots.clear();
        slots.putAll(other.slots);
        count = other.count;
        lastEpoch = other.lastEpoch;
    }

    long lastEpoch() {
        return lastEpoch;
    }

    void continueAfter(long epoch) {
        lastEpoch = epoch;
    }

    void onTimelineStarted() {
        lastEpoch += RollbackCheck.MARGIN;
        CoordinatorSlots.all(count).forEach(this::free);
    }

    private void free(int number) {
        slots.put(number, new Slot(SlotHolder.NO_NODE, 0, new SlotGrant(lastEpoch, lastEpoch)));
    }

    List<SlotHolder> holders() {
        return CoordinatorSlots.all(count).mapToObj(this::holder).toList();
    }

    private SlotHolder holder(int number) {
        Slot slot = slots.get(number);
        if (slot == null) {
            return new SlotHolder(SlotHolder.NO_NODE, 0, 0, false);
        }
        boolean leaseExpired = slot.nodeId() != SlotHolder.NO_NODE && !metadata.isAlive(slot.nodeId());
        return new SlotHolder(slot.nodeId(), slot.brokerEpoch(), slot.grant().epoch(), leaseExpired);
    }

    /** Returns false if there are that many slots already. */
    boolean split(int newCount) {
        if (newCount <= count) {
            return false;
        }
        List<SlotHolder> before = holders();
        lastEpoch++;
        slots.clear();
        count = newCount;
        CoordinatorSlots.all(count).forEach(number -> {
            SlotHolder parent = before.get(number % before.size());
            slots.put(number, new Slot(parent.nodeId(), parent.brokerEpoch(), new SlotGrant(lastEpoch, lastEpoch)));
        });
        return true;
    }

    Map<Integer, SlotGrant> acquire(int nodeId, long brokerEpoch) {
        return take(nodeId, brokerEpoch, number -> holder(number).nodeId() == nodeId);
    }

    Map<Integer, SlotGrant> takeSeen(int nodeId, long brokerEpoch, Map<Integer, Long> seen) {
        return take(
                nodeId,
                brokerEpoch,
                number -> Objects.equals(seen.get(number), holder(number).epoch()));
    }

    private Map<Integer, SlotGrant> take(int nodeId, long brokerEpoch, IntPredicate wanted) {
        Map<Integer, SlotGrant> taken = new HashMap<>();
        if (!metadata.isCurrent(nodeId, brokerEpoch)) {
            return taken;
        }
        for (int number : CoordinatorSlots.all(count).toArray()) {
            if (wanted.test(number)) {
                Slot slot = slots.get(number);
                lastEpoch++;
                long since = slot != null && slot.nodeId() == nodeId && slot.brokerEpoch() == brokerEpoch
                        ? slot.grant().since()
                        : lastEpoch;
                SlotGrant grant = new SlotGrant(lastEpoch, since);
                slots.put(number, new Slot(nodeId, brokerEpoch, grant));
                taken.put(number, grant);
            }
        }
        return taken;
    }

    Set<Integer> release(Map<Integer, Long> held) {
        Set<Integer> released = new HashSet<>(held.keySet());
        released.removeAll(lost(held));
        for (int number : released) {
            lastEpoch++;
            free(number);
        }
        return released;
    }

    Set<Integer> lost(Map<Integer, Long> held) {
        Set<Integer> lost = new HashSet<>();
        held.forEach((number, epoch) -> {
            Slot slot = slots.get(number);
            if (slot == null || slot.grant().epoch() != epoch) {
                lost.add(number);
            }
        });
        return lost;
    }
}
