package io.rowlock.broker.coordinator.store;

import static io.rowlock.broker.coordinator.store.GroupStoreFixture.acquire;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.assertDefect;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.commit;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.committed;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.emptied;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.idOutsideOf;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.lost;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.member;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.slots;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.store.LastSeenInMemory;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.testkit.wait.Wait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Taking, splitting and releasing coordinator slots, and the fencing of former holders. */
public interface SlotContract extends GroupStoreFixture {

    @Test
    default void aSplitRetainsGroupsOffsetsAndHoldersAndFencesOlderWrites() {
        long brokerEpoch = registered(1);
        Map<Integer, Long> before = SlotGrant.epochs(acquire(groups(), 1, brokerEpoch, true));
        UUID topic = topic("t");
        List<String> ids = List.of("billing", "with\0nul", "\ud83d\ude00", "polygenelubricants");
        for (String id : ids) {
            Wait.result(groups().writeGroups(before, List.of(stable(id, Set.of("t"), member("m", null)))));
            Wait.result(groups().commitOffsets(before, List.of(commit(id, topic, 0, 7))));
        }

        for (int count : List.of(256, 1_024)) {
            Wait.result(groups().splitSlots(count));
            Wait.result(secondGroups().splitSlots(256));
            assertThat(Wait.result(groups().slotHolders())).hasSize(count).allMatch(holder -> holder.nodeId() == 1);
            assertThat(lost(groups().commitOffsets(before, List.of(commit("billing", topic, 0, 99)))))
                    .contains(CoordinatorSlots.of("billing", before.keySet()));
            Map<Integer, SlotGrant> grants = Wait.result(groups().acquireSlots(1, brokerEpoch));
            for (String id : ids) {
                int slot = CoordinatorSlots.of(id, count);
                assertThat(Objects.requireNonNull(grants.get(slot)).since())
                        .isGreaterThan(before.get(CoordinatorSlots.of(id, before.keySet())));
                assertThat(Wait.result(groups().loadGroups(Set.of(slot))))
                        .contains(stable(id, Set.of("t"), member("m", null)));
                assertThat(offsetsOf(id)).containsExactly(committed(topic, 0, 7));
            }
            before = SlotGrant.epochs(grants);
        }

        List<OffsetCommit> later = List.of(commit("billing", topic, 0, 8), commit("new", topic, 0, 9));
        assertThat(lost(groups().commitOffsets(before, later))).isEmpty();
        assertThat(offsetsOf("billing")).containsExactly(committed(topic, 0, 8));
        assertThat(Wait.result(groups().loadGroups(Set.of(CoordinatorSlots.of("new", 1_024)))))
                .extracting(StoredGroup::groupId)
                .containsExactly("new");
    }

    @Test
    default void aNewTimelineRaisesTheEpochsOfSlotsThatWereNeverTaken() {
        List<SlotHolder> before = Wait.result(groups().slotHolders());
        GroupStoreFixture.startTimeline(seenBy(new LastSeenInMemory()));
        assertThat(Wait.result(groups().slotHolders()))
                .zipSatisfy(before, (now, earlier) -> assertThat(now.epoch()).isGreaterThan(earlier.epoch()));
    }

    @Test
    default void theOnlyNodeTakesEverySlot() {
        assertThat(held().keySet()).isEqualTo(slots(0, CoordinatorSlots.COUNT));
    }

    @Test
    default void takingSlotsAgainGivesThemNewEpochs() {
        long brokerEpoch = registered(1);
        Map<Integer, Long> first = SlotGrant.epochs(acquire(groups(), 1, brokerEpoch, true));
        Map<Integer, Long> second = SlotGrant.epochs(acquire(groups(), 1, brokerEpoch, true));
        assertThat(second.keySet()).isEqualTo(first.keySet());
        assertThat(second).allSatisfy((slot, epoch) -> assertThat(epoch).isGreaterThan(first.get(slot)));
        assertThat(lost(groups().commitOffsets(first, List.of()))).isEqualTo(first.keySet());
        assertThat(lost(groups().commitOffsets(second, List.of()))).isEmpty();
    }

    @Test
    default void aRestartedNodeTakesItsSlotsBackAtOnce() {
        Map<Integer, Long> before = held();
        Map<Integer, Long> after = held();
        assertThat(after.keySet()).isEqualTo(before.keySet());
        assertThat(Wait.result(groups().writeGroups(before, List.of(GroupSnapshot.empty("g")))))
                .isEqualTo(before.keySet());
        assertThat(allGroups()).isEmpty();
    }

    @Test
    default void anEarlierProcessTakesNothing() {
        long old = registered(1);
        Map<Integer, Long> held = held();
        assertThat(acquire(groups(), 1, old, true)).isEmpty();
        assertThat(lost(groups().commitOffsets(held, List.of()))).isEmpty();
    }

    @Test
    default void anUnknownNodeTakesNothing() {
        assertThat(acquire(groups(), 5, 1, true)).isEmpty();
        assertThat(held()).hasSize(CoordinatorSlots.COUNT);
    }

    @Test
    default void anotherNodeTakesNoSlotOfALivingOne() {
        Map<Integer, Long> held = held();
        assertThat(acquire(secondGroups(), 2, registered(2), true)).isEmpty();
        assertThat(lost(groups().commitOffsets(held, List.of()))).isEmpty();
    }

    @Test
    default void anotherNodeTakesTheSlotsOfOneWhoseLeaseExpired() {
        Map<Integer, Long> held = held();
        elapse(TTL);
        long brokerEpoch = registered(2);
        Map<Integer, SlotGrant> taken = acquire(secondGroups(), 2, brokerEpoch, true);
        assertThat(taken.keySet()).isEqualTo(held.keySet());
        assertThat(lost(groups().commitOffsets(held, List.of()))).isEqualTo(held.keySet());
        // Back again, the first one finds them taken.
        assertThat(acquire(groups(), 1, registered(1), true)).isEmpty();
        assertThat(acquire(secondGroups(), 2, brokerEpoch, true)).hasSize(CoordinatorSlots.COUNT);
    }

    @Test
    default void aNodeThatMayNotFenceTakesOnlyItsOwnOrFreeSlots() {
        long first = registered(1);
        assertThat(acquire(groups(), 1, first, false)).hasSize(CoordinatorSlots.COUNT);
        elapse(TTL);
        long second = registered(2);
        assertThat(acquire(secondGroups(), 2, second, false)).isEmpty();
        assertThat(acquire(groups(), 1, first, false)).hasSize(CoordinatorSlots.COUNT);
        assertThat(acquire(secondGroups(), 2, second, true)).hasSize(CoordinatorSlots.COUNT);
    }

    @Test
    default void anotherNodeTakesTheSlotsAfterAControlledShutdown() {
        long brokerEpoch = registered(1);
        acquire(groups(), 1, brokerEpoch, true);
        Wait.result(metadata().releaseLease(1, brokerEpoch));
        assertThat(acquire(secondGroups(), 2, registered(2), true)).hasSize(CoordinatorSlots.COUNT);
    }

    @Test
    default void reacquiredSlotsAreReportedAsHeldContinuously() {
        long brokerEpoch = registered(1);
        Map<Integer, SlotGrant> first = acquire(groups(), 1, brokerEpoch, true);
        acquire(groups(), 1, brokerEpoch, true);
        Map<Integer, SlotGrant> third = acquire(groups(), 1, brokerEpoch, true);
        assertThat(first).allSatisfy((slot, grant) -> assertThat(grant.since()).isEqualTo(grant.epoch()));
        assertThat(third).hasSize(CoordinatorSlots.COUNT).allSatisfy((slot, grant) -> {
            assertThat(grant.since()).isEqualTo(epoch(first, slot));
            assertThat(grant.continues(epoch(first, slot))).isTrue();
        });
    }

    @Test
    default void slotsTakenBackAreAlwaysReportedAsInterrupted() {
        long brokerEpoch = registered(1);
        Map<Integer, SlotGrant> before = acquire(groups(), 1, brokerEpoch, true);
        elapse(TTL);
        long other = registered(2);
        assertThat(acquire(secondGroups(), 2, other, true)).hasSize(CoordinatorSlots.COUNT);
        Wait.result(metadata().releaseLease(2, other));
        Map<Integer, SlotGrant> back = acquire(groups(), 1, brokerEpoch, true);
        Map<Integer, SlotGrant> again = acquire(groups(), 1, brokerEpoch, true);
        assertThat(back).hasSize(CoordinatorSlots.COUNT);
        assertThat(again).hasSize(CoordinatorSlots.COUNT).allSatisfy((slot, grant) -> {
            assertThat(grant.continues(epoch(before, slot))).isFalse();
            assertThat(grant.continues(epoch(back, slot) - 1)).isFalse();
            assertThat(grant.continues(epoch(back, slot))).isTrue();
        });
    }

    @Test
    default void anEarlierProcessOfTheSameNodeCountsAsAnotherHolder() {
        Map<Integer, Long> before = held();
        Map<Integer, SlotGrant> after = acquire(groups(), 1, registered(1), true);
        assertThat(after)
                .hasSize(CoordinatorSlots.COUNT)
                .allSatisfy((slot, grant) -> assertThat(grant.continues(before.getOrDefault(slot, Long.MAX_VALUE)))
                        .isFalse());
    }

    @Test
    default void aSlotIsTakenOnlyAsItWasSeen() {
        long first = registered(1);
        long second = registered(2);
        Map<Integer, Long> held = SlotGrant.epochs(acquire(groups(), 1, first, true));
        Map<Integer, Long> outdated = Map.of(3, epochOf(held, 3) - 1, 4, epochOf(held, 4));
        assertThat(Wait.result(secondGroups().takeSlots(2, second, outdated, true)))
                .containsOnlyKeys(4);
        assertThat(Wait.result(secondGroups().takeSlots(2, second, outdated, false)))
                .isEmpty();
        assertThat(lost(groups().commitOffsets(held, List.of()))).containsExactly(4);
        List<SlotHolder> holders = Wait.result(groups().slotHolders());
        assertThat(holders).hasSize(CoordinatorSlots.COUNT);
        assertThat(holders.get(3)).isEqualTo(new SlotHolder(1, first, epochOf(held, 3), false));
        assertThat(holders.get(4).nodeId()).isEqualTo(2);
    }

    @Test
    default void aStaleRegistrationTakesNoSlots() {
        Map<Integer, Long> held = held();
        long old = registered(2);
        registered(2);
        assertThat(Wait.result(secondGroups().takeSlots(2, old, held, true))).isEmpty();
        assertThat(lost(groups().commitOffsets(held, List.of()))).isEmpty();
    }

    @Test
    default void aStoppedNodeTakesNoSlots() {
        Map<Integer, Long> held = held();
        long stopped = registered(2);
        Wait.result(metadata().releaseLease(2, stopped));
        assertThat(Wait.result(secondGroups().takeSlots(2, stopped, held, true)))
                .isEmpty();
        assertThat(Wait.result(secondGroups().acquireSlots(2, stopped))).isEmpty();
        assertThat(lost(groups().commitOffsets(held, List.of()))).isEmpty();
    }

    @Test
    default void aFencedNodeTakesNoSlotsUntilItRegistersAgain() {
        long fenced = registered(1);
        Map<Integer, Long> held = SlotGrant.epochs(acquire(groups(), 1, fenced, true));
        LeadershipStore elections = (LeadershipStore) metadata();
        // The first node reports again, because its report expires if the machine stalls in between.
        for (int witness : List.of(2, 3, 2)) {
            Wait.result(elections.reportConnectionRefused(witness, registered(witness), 1, fenced));
        }
        assertThat(Wait.result(groups().acquireSlots(1, fenced))).isEmpty();
        assertThat(Wait.result(groups().takeSlots(1, fenced, held, true))).isEmpty();
        // It still holds the slots that no other node took.
        assertThat(lost(groups().commitOffsets(held, List.of()))).isEmpty();
        assertThat(Wait.result(groups().acquireSlots(1, registered(1)))).hasSize(CoordinatorSlots.COUNT);
    }

    @Test
    default void aNodeInControlledShutdownStillServes() {
        long stopping = registered(1);
        Map<Integer, Long> held = SlotGrant.epochs(acquire(groups(), 1, stopping, true));
        Wait.result(((LeadershipStore) metadata()).beginControlledShutdown(1, stopping));
        assertThat(Wait.result(groups().acquireSlots(1, stopping))).containsOnlyKeys(held.keySet());
    }

    @Test
    default void releasedSlotsAreFreeAndRejectWrites() {
        Map<Integer, Long> held = held();
        Map<Integer, Long> some = Map.of(0, epochOf(held, 0), 63, epochOf(held, 63), 7, epochOf(held, 7) - 1);
        assertThat(Wait.result(groups().releaseSlots(some))).containsExactlyInAnyOrder(0, 63);
        assertThat(Wait.result(groups().releaseSlots(some))).isEmpty();
        assertThat(lost(groups().commitOffsets(held, List.of()))).containsExactlyInAnyOrder(0, 63);
        List<SlotHolder> holders = Wait.result(groups().slotHolders());
        assertThat(holders.get(63).nodeId()).isEqualTo(SlotHolder.NO_NODE);
        assertThat(holders.get(63).leaseExpired()).isFalse();
        assertThat(holders.get(7).nodeId()).isEqualTo(1);
        assertThat(acquire(secondGroups(), 2, registered(2), false)).containsOnlyKeys(0, 63);
    }

    @Test
    default void theHoldersLeaseIsReported() {
        held();
        registered(2);
        assertThat(Wait.result(groups().slotHolders())).noneMatch(SlotHolder::leaseExpired);
        elapse(TTL);
        assertThat(Wait.result(groups().slotHolders())).allMatch(SlotHolder::leaseExpired);
    }

    @Test
    default void everyWriteUnderAnOldEpochChangesNothingAndSaysSo() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        String kept = "kept";
        String free = idOutsideOf(kept);
        for (String id : List.of(kept, free)) {
            Wait.result(groups().writeGroups(held, List.of(stable(id, Set.of("t"), member("m", null)))));
            Wait.result(groups().commitOffsets(held, List.of(commit(id, topic, 0, 1))));
        }
        Map<Integer, Long> stale = withoutSlotOf(kept, held);
        Set<Integer> lost = Set.of(CoordinatorSlots.of(kept));

        List<GroupSnapshot> emptied = List.of(emptied(kept), emptied(free));
        assertThat(Wait.result(groups().writeGroups(stale, emptied))).isEqualTo(lost);
        assertThat(allGroups()).containsExactlyInAnyOrder(stable(kept, Set.of("t"), member("m", null)), emptied(free));

        List<OffsetCommit> commits = List.of(commit(kept, topic, 0, 2), commit(free, topic, 0, 2));
        assertThat(lost(groups().commitOffsets(stale, commits))).isEqualTo(lost);
        assertThat(offsetsOf(kept)).containsExactly(committed(topic, 0, 1));
        assertThat(offsetsOf(free)).containsExactly(committed(topic, 0, 2));

        List<OffsetKey> keys = List.of(new OffsetKey(kept, topic, 0), new OffsetKey(free, topic, 0));
        assertThat(Wait.result(groups().deleteOffsets(stale, keys))).isEqualTo(lost);
        assertThat(offsetsOf(kept)).hasSize(1);
        assertThat(offsetsOf(free)).isEmpty();

        assertThat(Wait.result(groups().deleteGroups(stale, Set.of(kept, free))))
                .isEqualTo(lost);
        assertThat(allGroups()).extracting(StoredGroup::groupId).containsExactly(kept);

        Wait.result(groups().writeGroups(held, List.of(emptied(kept))));
        elapse(RETENTION);
        assertThat(Wait.result(groups().expireOffsets(stale, OffsetRetention.of(RETENTION))))
                .isEmpty();
        assertThat(offsetsOf(kept)).hasSize(1);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly(kept);
    }

    @Test
    default void aGroupOutsideTheHeldSlotsIsRejected() {
        UUID topic = topic("t");
        Map<Integer, Long> held = new HashMap<>(held());
        held.remove(CoordinatorSlots.of("g"));
        assertDefect(groups().writeGroups(held, List.of(GroupSnapshot.empty("g"))));
        assertDefect(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1))));
        assertDefect(groups().deleteOffsets(held, List.of(new OffsetKey("g", topic, 0))));
        assertDefect(groups().deleteGroups(held, Set.of("g")));
        assertThat(allGroups()).isEmpty();
    }

    /** The same slots, that of one group under an epoch that it does not have. */
    private static Map<Integer, Long> withoutSlotOf(String group, Map<Integer, Long> held) {
        Map<Integer, Long> changed = new HashMap<>(held);
        changed.computeIfPresent(CoordinatorSlots.of(group), (slot, epoch) -> epoch - 1);
        return changed;
    }

    private static long epoch(Map<Integer, SlotGrant> grants, int slot) {
        return Objects.requireNonNull(grants.get(slot)).epoch();
    }

    private static long epochOf(Map<Integer, Long> held, int slot) {
        return Objects.requireNonNull(held.get(slot));
    }
}
