package io.rowlock.store.group.model;

import io.rowlock.broker.coordinator.store.EpochGroups;
import io.rowlock.broker.coordinator.store.GroupStoreFixture;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupState;
import io.rowlock.broker.coordinator.store.group.EpochGroupWrite;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.GroupWrite;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes, loads and deletes groups of all types. */
final class GroupCalls {

    private static final List<ClassicGroupState> CLASSIC_STATES = List.of(
            ClassicGroupState.EMPTY,
            ClassicGroupState.STABLE,
            ClassicGroupState.PREPARING_REBALANCE,
            ClassicGroupState.COMPLETING_REBALANCE);
    private static final List<EpochGroupState> STATES_WITH_MEMBERS = List.of(
            EpochGroupState.STABLE, EpochGroupState.RECONCILING, EpochGroupState.ASSIGNING, EpochGroupState.NOT_READY);
    private static final List<GroupType> EPOCH_TYPES = List.of(GroupType.CONSUMER, GroupType.SHARE, GroupType.STREAMS);
    private static final int MEMBERS_MAX = 3;

    private final StorePair stores;
    private final Choices choices;
    private final SlotCalls slots;

    GroupCalls(StorePair stores, Choices choices, SlotCalls slots) {
        this.stores = stores;
        this.choices = choices;
        this.slots = slots;
    }

    void write() {
        Set<String> ids = choices.distinct(3, () -> choices.any(Choices.IDS));
        List<GroupWrite> writes = ids.stream().map(this::nextWrite).toList();
        boolean written = stores.writeHolding(
                slots.held(ids),
                "writeGroups " + writes,
                (store, held) -> store.groups().writeGroups(held, writes));
        stores.countIf(
                written && writes.stream().anyMatch(write -> write instanceof EpochGroupWrite each && !each.complete()),
                "group written in part");
    }

    void delete() {
        Set<String> ids = choices.distinct(2, () -> choices.any(Choices.IDS));
        int pending = stores.contents().pending().size();
        stores.writeHolding(
                slots.held(ids),
                "deleteGroups " + ids,
                (store, held) -> store.groups().deleteGroups(held, ids));
        stores.countIf(stores.contents().pending().size() < pending, "group deleted with pending offsets");
    }

    void load() {
        Set<Integer> wanted = slots.someSlots();
        stores.read(
                "loadGroups " + wanted,
                store -> StorePair.unordered(Wait.result(store.groups().loadGroups(wanted))));
    }

    private GroupWrite nextWrite(String id) {
        StoredGroup before = stored(id);
        boolean epochBased = before instanceof EpochGroupSnapshot ? !choices.oneIn(4) : choices.oneIn(3);
        return epochBased ? epochWrite(id, before) : classic(id);
    }

    private @Nullable StoredGroup stored(String id) {
        Set<Integer> slot =
                Choices.slotsOf(List.of(id), stores.memory().holders().size());
        return Wait.result(stores.memory().groups().loadGroups(slot)).stream()
                .filter(group -> group.groupId().equals(id))
                .findAny()
                .orElse(null);
    }

    private GroupSnapshot classic(String id) {
        ClassicGroupState state = choices.skewed(CLASSIC_STATES);
        if (state == ClassicGroupState.EMPTY) {
            return choices.oneIn(4) ? GroupSnapshot.empty(id) : GroupStoreFixture.emptied(id);
        }
        List<MemberSnapshot> members = choices.distinct(MEMBERS_MAX, choices::text).stream()
                .map(member -> GroupStoreFixture.member(member, choices.oneIn(2) ? null : choices.text()))
                .toList();
        return new GroupSnapshot(
                id,
                state,
                choices.oneIn(4) ? choices.text() : GroupSnapshot.CONSUMER_PROTOCOL_TYPE,
                choices.below(100),
                choices.oneIn(4) ? null : choices.text(),
                members.get(0).memberId(),
                choices.oneIn(4) ? null : subscription(),
                members);
    }

    /** Like a coordinator, it writes only the changed members of a stored group. */
    private EpochGroupWrite epochWrite(String id, @Nullable StoredGroup before) {
        Map<Integer, EpochMemberSnapshot> members = new TreeMap<>();
        if (before instanceof EpochGroupSnapshot base) {
            base.members().forEach(member -> members.put(member.number(), member));
        }
        for (int number : choices.distinct(MEMBERS_MAX, () -> choices.below(MEMBERS_MAX))) {
            if (choices.oneIn(3)) {
                members.remove(number);
            } else {
                members.put(number, EpochGroups.member(number, choices.text()));
            }
        }
        if (choices.oneIn(4)) {
            members.clear();
        }
        EpochGroupSnapshot after = new EpochGroupSnapshot(
                id,
                choices.any(EPOCH_TYPES),
                members.isEmpty() ? EpochGroupState.EMPTY : choices.skewed(STATES_WITH_MEMBERS),
                choices.below(3),
                choices.below(3),
                choices.oneIn(2) ? null : choices.text(),
                subscription(),
                choices.below(3),
                choices.below(3),
                GroupStoreFixture.bytes(choices.text()),
                List.copyOf(members.values()));
        return choices.oneIn(4) ? EpochGroupWrite.of(after) : EpochGroupWrite.between(before, after, null);
    }

    private Set<String> subscription() {
        return ClusterCalls.TOPIC_NAMES.stream()
                .filter(name -> choices.oneIn(2))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
