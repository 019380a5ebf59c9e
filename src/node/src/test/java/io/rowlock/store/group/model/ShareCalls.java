package io.rowlock.store.group.model;

import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.coordinator.store.share.ShareState.Range;
import io.rowlock.broker.coordinator.store.share.ShareState.RecordState;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Stored;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Write;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Changes share-partitions as a coordinator and as their leaders. */
final class ShareCalls {

    private static final int LEADER_EPOCHS = 4;
    private static final List<RecordState> STORED_STATES =
            List.of(RecordState.AVAILABLE, RecordState.ACKNOWLEDGED, RecordState.ARCHIVING, RecordState.ARCHIVED);

    private final StorePair stores;
    private final Choices choices;
    private final ClusterCalls cluster;
    private final SlotCalls slots;

    ShareCalls(StorePair stores, Choices choices, ClusterCalls cluster, SlotCalls slots) {
        this.stores = stores;
        this.choices = choices;
        this.cluster = cluster;
        this.slots = slots;
    }

    void initializeOrReset() {
        Map<SharePartitionKey, Long> offsets = new LinkedHashMap<>();
        choices.some(4, this::key).forEach(key -> offsets.put(key, choices.below(100) - 1L));
        Map<Integer, Long> aliases = slots.held(
                offsets.keySet().stream().map(SharePartitionKey::groupId).toList());
        if (choices.oneIn(3)) {
            stores.writeHolding(
                    aliases,
                    "setStartOffsets " + offsets,
                    (store, held) -> store.shares().setStartOffsets(held, offsets));
        } else {
            stores.writeHolding(
                    aliases,
                    "initialize " + offsets,
                    (store, held) -> store.shares().initialize(held, offsets));
        }
    }

    void delete() {
        int before = all().size();
        if (choices.oneIn(2)) {
            String id = choices.id();
            Set<UUID> topics = choices.distinct(2, cluster::topic);
            stores.writeHolding(
                    slots.held(List.of(id)),
                    "deleteTopics " + topics + " of share group " + id,
                    (store, held) -> store.shares().deleteTopics(held, id, topics));
        } else {
            Set<String> ids = choices.distinct(2, choices::id);
            stores.writeHolding(
                    slots.held(ids),
                    "deleteGroups of shares " + ids,
                    (store, held) -> store.shares().deleteGroups(held, ids));
        }
        stores.countIf(all().size() < before, "share-partition deleted");
    }

    void takeOver() {
        Map<SharePartitionKey, Integer> epochs = new LinkedHashMap<>();
        choices.some(4, this::key).forEach(key -> epochs.put(key, choices.below(LEADER_EPOCHS)));
        Map<Stored, Long> found = stores.write(
                        "takeOver " + epochs,
                        store -> StorePair.unordered(
                                store.sharePartitions(store.shares().takeOver(epochs))))
                .orElseThrow();
        for (Stored each : found.keySet()) {
            boolean fenced = each.leaderEpoch() > epochs.getOrDefault(each.key(), -1);
            stores.count(fenced ? "share takeover fenced" : "share-partition taken over");
        }
    }

    void write() {
        List<Stored> existing = all();
        Map<SharePartitionKey, Write> writes = new LinkedHashMap<>();
        for (Stored target :
                choices.some(3, () -> existing.isEmpty() || choices.oneIn(8) ? guess() : choices.skewed(existing))) {
            writes.put(
                    target.key(),
                    new Write(
                            target.key(),
                            target.leaderEpoch() - (choices.oneIn(8) ? 1 : 0),
                            target.stateEpoch() - (choices.oneIn(8) ? 1 : 0),
                            choices.below(4),
                            state()));
        }
        stores.write(
                        "write " + writes.values(),
                        store -> Wait.result(store.shares()
                                .write(writes.values().stream()
                                        .map(each -> withEpochOf(store, each))
                                        .toList())))
                .orElseThrow()
                .forEach(outcome -> stores.count("share write " + outcome));
    }

    void read() {
        Set<SharePartitionKey> keys = choices.distinct(4, this::key);
        Set<String> ids = choices.distinct(2, choices::id);
        stores.read(
                "read " + keys,
                store ->
                        StorePair.unordered(store.sharePartitions(store.shares().read(keys))));
        stores.read(
                "readGroups " + ids,
                store ->
                        StorePair.unordered(store.sharePartitions(store.shares().readGroups(ids))));
    }

    private static Write withEpochOf(ComparedStore store, Write write) {
        long stateEpoch = store.stateEpochs().epoch(write.key(), write.stateEpoch());
        return new Write(write.key(), write.leaderEpoch(), stateEpoch, write.number(), write.state());
    }

    private List<Stored> all() {
        return stores.memory().sharePartitions(stores.memory().shares().readGroups(Set.copyOf(Choices.IDS)));
    }

    /** Returns what a leader may remember of a share-partition that was since changed or deleted. */
    private Stored guess() {
        return new Stored(key(), choices.below(LEADER_EPOCHS), choices.below(3), ShareState.startingAt(0));
    }

    private SharePartitionKey key() {
        return new SharePartitionKey(choices.id(), cluster.topic(), choices.partition());
    }

    private ShareState state() {
        long start = choices.below(100);
        List<Range> ranges = new ArrayList<>();
        long next = start;
        for (int left = choices.below(3); left > 0; left--) {
            long last = next + choices.below(5);
            ranges.add(new Range(next, last, choices.any(STORED_STATES), choices.below(5)));
            next = last + 1 + choices.below(2);
        }
        return new ShareState(start, choices.below(LEADER_EPOCHS), ranges);
    }
}
