package io.rowlock.store.group.model;

import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Claims, releases and splits slots, and provides the epochs under which the other calls write. */
final class SlotCalls {

    /** A stale caller has missed fewer claims than this. */
    private static final int CLAIMS_MISSED_MAX = 4;

    private final StorePair stores;
    private final Choices choices;
    private final ClusterCalls cluster;

    /** The latest grant of each used slot after each claim, newest first. */
    private final List<Map<Integer, Long>> grants = new ArrayList<>();

    /** The holders of all slots before each claim, newest first. */
    private final List<Map<Integer, SlotHolder>> sightings = new ArrayList<>();

    SlotCalls(StorePair stores, Choices choices, ClusterCalls cluster) {
        this.stores = stores;
        this.choices = choices;
        this.cluster = cluster;
    }

    /** Returns the slots for a write to these ids. Sometimes their epochs are stale, or a slot is missing. */
    Map<Integer, Long> held(Collection<String> ids) {
        Map<Integer, Long> held = new TreeMap<>(choices.oneIn(7) ? recent(grants) : grants.get(0));
        Set<Integer> needed =
                choices.oneIn(40) ? Set.of() : Choices.slotsOf(ids, CoordinatorSlots.countOf(held.keySet()));
        for (int slot : List.copyOf(held.keySet())) {
            if (!needed.contains(slot) && held.size() > 1 && choices.oneIn(2)) {
                held.remove(slot);
            }
        }
        return held;
    }

    /** Returns some of the slots that the ids have now. */
    Set<Integer> someSlots() {
        return Choices.slotsOf(
                choices.some(3, () -> choices.any(Choices.IDS)),
                stores.memory().holders().size());
    }

    /** Whether a write under the latest grants would lose a slot. */
    boolean anyLost() {
        Map<Integer, SlotHolder> holders = stores.memory().holders();
        return !epochs(holders, usedSlots(holders)).equals(grants.get(0));
    }

    /** A node with a valid registration takes all used slots. */
    void takeAll() {
        int node = choices.any(ClusterCalls.NODES);
        Map<Integer, SlotHolder> holders = sight();
        Map<Integer, Long> seen = epochs(holders, usedSlots(holders));
        if (!take(node, cluster.brokerEpoch(node), seen)) {
            cluster.register(node);
            take(node, cluster.brokerEpoch(node), seen);
        }
    }

    /** Any process of a node takes slots, possibly at epochs that it saw earlier. */
    void takeSome() {
        int node = choices.any(ClusterCalls.NODES);
        Map<Integer, SlotHolder> now = sight();
        Map<Integer, SlotHolder> holders = choices.oneIn(2) ? recent(sightings) : now;
        // The slot of "c" is rarely claimed, so it often has its first epoch.
        List<String> ids = choices.some(2, () -> choices.oneIn(4) ? "c" : choices.any(Choices.IDS));
        take(node, anyBrokerEpoch(node), epochs(holders, Choices.slotsOf(ids, holders.size())));
    }

    void acquire() {
        int node = choices.any(ClusterCalls.NODES);
        long brokerEpoch = anyBrokerEpoch(node);
        claim(
                "acquireSlots by node " + node + " at " + brokerEpoch,
                store -> store.groups().acquireSlots(node, store.brokerEpochs().epoch(node, brokerEpoch)));
    }

    void release() {
        Map<Integer, Long> held = held(List.of());
        stores.write("releaseSlots " + held, store -> Wait.result(store.groups().releaseSlots(store.epochs(held))))
                .ifPresent(released -> stores.countIf(!released.isEmpty(), "slots released"));
    }

    void split() {
        int count = CoordinatorSlots.countFor(choices.any(List.of(1, 100, 100)));
        stores.countIf(count > stores.memory().holders().size(), "slots split");
        stores.run("splitSlots " + count, store -> Wait.result(store.groups().splitSlots(count)));
    }

    private boolean take(int node, long brokerEpoch, Map<Integer, Long> seen) {
        boolean waitForLocks = choices.oneIn(2);
        return claim(
                "takeSlots " + seen + " by node " + node + " at " + brokerEpoch,
                store -> store.groups()
                        .takeSlots(
                                node, store.brokerEpochs().epoch(node, brokerEpoch), store.epochs(seen), waitForLocks));
    }

    private boolean claim(String description, Function<ComparedStore, CompletionStage<Map<Integer, SlotGrant>>> call) {
        Map<Integer, SlotGrant> granted = stores.write(description, store -> store.grants(call.apply(store)))
                .orElseThrow();
        stores.count(granted.isEmpty() ? "claim got no slot" : "claim got slots");
        stores.countIf(
                granted.values().stream().anyMatch(grant -> grant.since() != grant.epoch()), "claim continued a hold");
        Map<Integer, Long> latest = new TreeMap<>(grants.isEmpty() ? Map.of() : grants.get(0));
        latest.putAll(SlotGrant.epochs(granted));
        latest.keySet().retainAll(usedSlots(stores.memory().holders()));
        if (!granted.isEmpty() && !latest.isEmpty()) {
            grants.add(0, latest);
        }
        return !granted.isEmpty();
    }

    private long anyBrokerEpoch(int node) {
        return cluster.brokerEpoch(node) - (choices.oneIn(6) ? 1 : 0);
    }

    private Map<Integer, SlotHolder> sight() {
        sightings.add(0, stores.memory().holders());
        return sightings.get(0);
    }

    private <T> T recent(List<T> newestFirst) {
        return newestFirst.get(choices.below(Math.min(newestFirst.size(), CLAIMS_MISSED_MAX)));
    }

    private static Set<Integer> usedSlots(Map<Integer, SlotHolder> holders) {
        return Choices.slotsOf(Choices.IDS, holders.size());
    }

    private static Map<Integer, Long> epochs(Map<Integer, SlotHolder> holders, Set<Integer> slots) {
        Map<Integer, Long> epochs = new TreeMap<>();
        slots.forEach(slot ->
                epochs.put(slot, Objects.requireNonNull(holders.get(slot)).epoch()));
        return epochs;
    }
}
