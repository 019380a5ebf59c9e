package io.rowlock.store.group.model;

import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Stored;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One of the two compared stores. A history contains only {@linkplain EpochAliases aliases} of epochs, and this class
 * translates them.
 *
 * @param seenBy returns the metadata store for a node that detects restores
 * @param elapse lets time pass for leases, groups and offsets
 */
record ComparedStore(
        MetadataStore metadata,
        CoordinatorStore groups,
        Function<LastSeenMetadata, MetadataStore> seenBy,
        Consumer<Duration> elapse,
        EpochAliases<Integer> brokerEpochs,
        EpochAliases<Integer> slotEpochs,
        EpochAliases<SharePartitionKey> stateEpochs) {

    ComparedStore(
            MetadataStore metadata,
            CoordinatorStore groups,
            Function<LastSeenMetadata, MetadataStore> seenBy,
            Consumer<Duration> elapse) {
        this(metadata, groups, seenBy, elapse, new EpochAliases<>(), new EpochAliases<>(), new EpochAliases<>());
    }

    TransactionStore transactions() {
        return groups.transactions();
    }

    ShareStateStore shares() {
        return groups.shares();
    }

    /** Returns this store's epochs for slots with aliases. */
    Map<Integer, Long> epochs(Map<Integer, Long> aliases) {
        Map<Integer, Long> epochs = new TreeMap<>();
        aliases.forEach((slot, alias) -> epochs.put(slot, slotEpochs.epoch(slot, alias)));
        return epochs;
    }

    Map<Integer, SlotGrant> grants(CompletionStage<Map<Integer, SlotGrant>> call) {
        Map<Integer, SlotGrant> aliased = new TreeMap<>();
        Wait.result(call)
                .forEach((slot, grant) -> aliased.put(
                        slot,
                        new SlotGrant(
                                slotEpochs.aliasOfRising(slot, grant.epoch()), slotEpochs.alias(slot, grant.since()))));
        return aliased;
    }

    /** Returns the holder of each slot, by the slot's number. */
    Map<Integer, SlotHolder> holders() {
        List<SlotHolder> holders = Wait.result(groups.slotHolders());
        Map<Integer, SlotHolder> aliased = new TreeMap<>();
        for (SlotHolder holder : holders) {
            int slot = CoordinatorSlots.first(holders.size()) + aliased.size();
            aliased.put(
                    slot,
                    new SlotHolder(
                            holder.nodeId(),
                            brokerEpochs.alias(holder.nodeId(), holder.brokerEpoch()),
                            slotEpochs.aliasOfRising(slot, holder.epoch()),
                            holder.leaseExpired()));
        }
        return aliased;
    }

    List<Stored> sharePartitions(CompletionStage<List<Stored>> call) {
        return Wait.result(call).stream()
                .map(each -> new Stored(
                        each.key(), each.leaderEpoch(), stateEpochs.alias(each.key(), each.stateEpoch()), each.state()))
                .toList();
    }

    /** Returns everything that can be read about the {@link Choices#IDS}, in any order. */
    List<Object> state() {
        Map<Integer, SlotHolder> holders = holders();
        Set<Integer> slots = Choices.slotsOf(Choices.IDS, holders.size());
        List<Object> state = new ArrayList<>(holders.entrySet());
        state.addAll(Wait.result(groups.loadGroups(slots)));
        List<List<CommittedOffset>> offsets = Wait.result(groups.fetchOffsets(Choices.IDS.stream()
                .map(id -> new CommittedOffsetQuery(id, null).includingPending())
                .toList()));
        for (int i = 0; i < offsets.size(); i++) {
            String id = Choices.IDS.get(i);
            offsets.get(i).forEach(offset -> state.add(Map.entry(id, offset)));
        }
        // The equality of snapshots ignores the order of their partitions.
        Wait.result(transactions().load(slots))
                .forEach(each -> state.add(Map.entry(each, List.copyOf(each.partitions()))));
        state.addAll(sharePartitions(shares().readGroups(Set.copyOf(Choices.IDS))));
        return state;
    }
}
