package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.coordinator.slot.SlotSelector;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.group.FaultyGroupStore.Line;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.broker.group.offsets.OffsetDeleteResult;
import io.rowlock.broker.group.offsets.OffsetFetchResult;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests how slots and their groups move between 3 coordinators. */
class CoordinatorSlotMoveTest {

    private static final Duration SOON = Duration.ofSeconds(1);

    private final List<CoordinatorFixture> nodes = CoordinatorFixture.cluster(3, new SimRandom(5));
    private final CoordinatorFixture one = nodes.get(0);
    private final CoordinatorFixture two = nodes.get(1);
    private final CoordinatorFixture three = nodes.get(2);

    /** Starts the nodes one by one, and lets the others see each. */
    private void start(CoordinatorFixture... starting) {
        for (CoordinatorFixture node : starting) {
            node.begin();
            pass(SOON);
        }
    }

    /** Advances the clock while all running nodes renew their leases and refresh their metadata. */
    private void pass(Duration time) {
        for (long left = time.toMillis(); left > 0; left -= 500) {
            for (CoordinatorFixture node : nodes) {
                if (!node.paused && node.hasBegun()) {
                    node.renewLease();
                    node.hear();
                }
            }
            one.elapse(Duration.ofMillis(500));
        }
    }

    private List<Long> shares() {
        List<Integer> holders = one.holders();
        return List.of(1, 2, 3).stream()
                .map(node -> holders.stream().filter(node::equals).count())
                .toList();
    }

    /** A group whose slot that node has. */
    private static String groupOf(CoordinatorFixture node) {
        for (int i = 0; ; i++) {
            String group = "g" + i;
            if (node.holders().get(CoordinatorSlots.of(group)) == node.nodeId) {
                return group;
            }
        }
    }

    private CoordinatorFixture holder(String group) {
        int holder = one.holders().get(CoordinatorSlots.of(group));
        return nodes.get(holder - 1);
    }

    @Test
    void slotsAreSpreadEvenlyAndNoMoreMoveThanThatTakes() {
        start(one);
        assertThat(shares()).containsExactly(64L, 0L, 0L);
        start(two);
        assertThat(shares()).containsExactly(32L, 32L, 0L);
        List<Integer> before = one.holders();
        start(three);
        assertThat(shares()).containsExactly(22L, 21L, 21L);
        List<Integer> after = one.holders();
        int moved = 0;
        for (int slot = 0; slot < CoordinatorSlots.COUNT; slot++) {
            moved += before.get(slot).equals(after.get(slot)) ? 0 : 1;
        }
        assertThat(moved).isEqualTo(21);
        List<Long> epochs = one.epochs();
        pass(Duration.ofMinutes(1));
        assertThat(one.epochs()).as("nothing moves any more").isEqualTo(epochs);
    }

    @Test
    void nodesThatComeAtOnceDoNotWantTheSameSlots() {
        start(one);
        two.begin();
        three.begin();
        one.hear();
        two.hear();
        List<Long> before = one.epochs();
        pass(SOON);
        assertThat(shares()).containsExactly(22L, 21L, 21L);
        List<Long> after = one.epochs();
        for (int slot = 0; slot < CoordinatorSlots.COUNT; slot++) {
            long taken = after.get(slot) == before.get(slot).longValue() ? 0 : 1;
            assertThat(taken).isEqualTo(one.holders().get(slot) == 1 ? 0 : 1);
        }
    }

    @Test
    void everyNodeSendsClientsToTheOneThatHasTheGroup() {
        start(one, two, three);
        for (CoordinatorFixture holder : nodes) {
            String group = groupOf(holder);
            for (CoordinatorFixture asked : nodes) {
                assertThat(asked.coordinator().coordinatorNodeId(group)).isEqualTo(holder.nodeId);
            }
        }
    }

    @Test
    void aNonCoordinatorRejectsEveryRequest() {
        start(one, two, three);
        String group = groupOf(two);
        MemberClaim member = two.member(group);
        Reply<ErrorCode> commit = one.commit(group, member, 5);
        Reply<OffsetFetchResult> fetch = one.fetch(group);
        Reply<JoinResult> join = one.join(group, member);
        Reply<SyncResult> sync = one.sync(group, member);
        Reply<ErrorCode> beat = one.heartbeat(group, member);
        Reply<ErrorCode> deleted = one.deleteGroup(group);
        Reply<OffsetDeleteResult> offsets = one.deleteOffsets(group);
        Reply<DescribeGroupResult> described = one.describe(group);
        one.run();
        assertThat(List.of(
                        commit.get(),
                        fetch.get().error(),
                        join.get().error(),
                        sync.get().error(),
                        beat.get(),
                        deleted.get(),
                        offsets.get().error(),
                        described.get().error()))
                .containsOnly(ErrorCode.NOT_COORDINATOR);
        assertThat(one.list()).isEqualTo(new GroupListResult(ErrorCode.NONE, List.of()));
        assertThat(two.list().groups())
                .extracting(GroupListResult.Entry::groupId)
                .containsExactly(group);
    }

    @Test
    void anIsolatedCoordinatorServesNoGroupsUntilTheStoreIsBack() {
        start(one, two, three);
        String group = groupOf(two);
        MemberClaim member = two.member(group);
        two.store.line = FaultyGroupStore.Line.CUT;
        two.store.control = FaultyGroupStore.Line.CUT;
        pass(SOON);
        Reply<ErrorCode> before = two.heartbeat(group, member);
        two.run();
        assertThat(before.get()).isEqualTo(ErrorCode.NONE);
        two.isolated = true;
        pass(SOON);
        Reply<ErrorCode> during = two.heartbeat(group, member);
        two.run();
        assertThat(during.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(two.coordinator().coordinatorNodeId(group)).isEqualTo(SlotHolder.NO_NODE);
        two.store.line = FaultyGroupStore.Line.WHOLE;
        two.store.control = FaultyGroupStore.Line.WHOLE;
        two.isolated = false;
        pass(Duration.ofSeconds(5));
        CoordinatorFixture holder = holder(group);
        Reply<ErrorCode> after = holder.heartbeat(group, member);
        holder.run();
        assertThat(after.get()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aSingleCoordinatorReacquiresItsGroupsAfterIsolation() {
        start(one);
        MemberClaim member = one.member("g");
        one.store.cut();
        one.isolated = true;
        pass(SOON);
        Reply<ErrorCode> during = one.heartbeat("g", member);
        one.run();
        assertThat(during.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        one.store.heal();
        one.isolated = false;
        pass(Duration.ofSeconds(5));
        Reply<ErrorCode> after = one.heartbeat("g", member);
        one.run();
        assertThat(after.get()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void membersContinueWhenTheirCoordinatorIsFenced() {
        start(one, two, three);
        String group = groupOf(two);
        MemberClaim member = two.member(group);
        Reply<ErrorCode> before = two.commit(group, member, 5);
        two.run();
        assertThat(before.get()).isEqualTo(ErrorCode.NONE);
        two.paused = true;
        two.fence();
        pass(SOON);
        CoordinatorFixture next = holder(group);
        assertThat(next).isNotSameAs(two);
        assertThat(shares()).containsExactly(32L, 0L, 32L);
        Reply<ErrorCode> beat = next.heartbeat(group, member);
        Reply<ErrorCode> commit = next.commit(group, member, 6);
        next.run();
        assertThat(beat.get()).isEqualTo(ErrorCode.NONE);
        assertThat(commit.get()).isEqualTo(ErrorCode.NONE);
        assertThat(one.kept()).extracting(GroupSnapshot::generation).containsExactly(member.generation());
    }

    @Test
    void aFencedCoordinatorWritesNothingAndRegainsItsShareOnReturn() {
        start(one, two, three);
        String group = groupOf(two);
        MemberClaim member = two.member(group);
        two.store.line = Line.HELD;
        Reply<ErrorCode> underWay = two.commit(group, member, 7);
        two.run();
        two.paused = true;
        Reply<ErrorCode> queued = two.commit(group, member, 8);
        two.fence();
        pass(SOON);
        CoordinatorFixture next = holder(group);
        Reply<ErrorCode> commit = next.commit(group, member, 9);
        next.run();
        assertThat(commit.get()).isEqualTo(ErrorCode.NONE);
        two.paused = false;
        two.store.line = Line.WHOLE;
        two.store.letGo();
        two.run();
        assertThat(underWay.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(queued.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        Reply<ErrorCode> beat = two.heartbeat(group, member);
        two.run();
        assertThat(beat.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(one.storedOffset(group, 0)).isEqualTo(9);
        two.registerAgain();
        pass(SOON);
        assertThat(shares()).containsExactly(22L, 21L, 21L);
        assertThat(one.storedOffset(group, 0)).isEqualTo(9);
    }

    @Test
    void aFormerCoordinatorDoesNotRepeatItsGeneration() {
        start(one);
        Reply<JoinResult> joined = one.join("g", CoordinatorFixture.STRANGER);
        one.elapse(Duration.ofSeconds(7));
        assertThat(one.takeOver(2)).isNotEmpty();

        Reply<JoinResult> again = one.join("g", CoordinatorFixture.claim(joined.get()));
        one.run();

        assertThat(again.get().error()).isEqualTo(ErrorCode.NOT_COORDINATOR);
    }

    @Test
    void aFencedNodeUnloadsItsGroupsBeforeTheyAreTaken() {
        start(one, two, three);
        String group = groupOf(three);
        MemberClaim member = three.member(group);
        List<Long> epochs = one.epochs();
        three.fence();
        three.hear();
        three.run();
        assertThat(one.epochs()).isEqualTo(epochs);
        Reply<ErrorCode> beat = three.heartbeat(group, member);
        three.run();
        assertThat(beat.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(three.coordinator().coordinatorNodeId(group)).isEqualTo(SlotHolder.NO_NODE);
        three.registerAgain();
        pass(SOON);
        Reply<ErrorCode> again = three.heartbeat(group, member);
        three.run();
        assertThat(again.get()).as("taken anew and loaded").isEqualTo(ErrorCode.NONE);
        assertThat(one.epochs().get(CoordinatorSlots.of(group))).isGreaterThan(epochs.get(CoordinatorSlots.of(group)));
    }

    @Test
    void aControlledShutdownReleasesSlotsAndFailsWaitingRequests() {
        start(one, two, three);
        String group = groupOf(two);
        MemberClaim member = two.member(group);
        Reply<JoinResult> waiting = two.join(group, CoordinatorFixture.STRANGER);
        two.elapse(Duration.ofMillis(1));
        assertThat(waiting.waits()).isTrue();
        CompletionStage<Void> stopped = two.stop();
        two.run();
        assertThat(waiting.get().error()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(stopped).isCompleted();
        assertThat(one.holders()).doesNotContain(2);
        Reply<ErrorCode> late = two.heartbeat(group, member);
        two.run();
        assertThat(late.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        pass(SOON);
        assertThat(shares()).containsExactly(32L, 0L, 32L);
        assertThat(two.coordinator().coordinatorNodeId(group))
                .as("as long as it answers")
                .isEqualTo(holder(group).nodeId);
        Reply<ErrorCode> beat = holder(group).heartbeat(group, member);
        two.run();
        assertThat(beat.get()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        two.coordinator().close();
    }

    @Test
    void theLastNodeKeepsItsSlotsForItsNextStart() {
        start(one);
        List<Long> epochs = one.epochs();
        CompletionStage<Void> stopped = one.stop();
        one.run();
        assertThat(stopped).isCompleted();
        assertThat(one.epochs()).isEqualTo(epochs);
        assertThat(shares()).containsExactly(64L, 0L, 0L);
    }

    @Test
    void aRestartWithinTheLeaseMovesNoSlots() {
        start(one, two, three);
        List<Integer> holders = one.holders();
        List<Long> epochs = one.epochs();
        start(two);
        assertThat(one.holders()).isEqualTo(holders);
        List<Long> after = one.epochs();
        for (int slot = 0; slot < CoordinatorSlots.COUNT; slot++) {
            assertThat(after.get(slot) > epochs.get(slot)).isEqualTo(holders.get(slot) == 2);
        }
    }

    @Test
    void slotsThatAreLeftByANodeThatIsNotReadyYetAreTakenByTheOthers() {
        start(one, two);
        three.registerAgain();
        two.paused = true;
        two.fence();
        pass(Duration.ofMillis(500));
        assertThat(shares()).containsExactly(32L, 32L, 0L);
        pass(SlotSelector.ORPHAN_TIMEOUT.plus(SOON));
        assertThat(shares()).containsExactly(64L, 0L, 0L);
        start(three);
        assertThat(shares()).containsExactly(32L, 0L, 32L);
    }

    @Test
    void anExpiredLeaseCountsOnlyForNodesWithAStableConnection() {
        start(one, two, three);
        two.paused = true;
        one.mayFence = false;
        three.mayFence = false;
        pass(CoordinatorFixture.TTL.plus(SOON));
        assertThat(shares()).containsExactly(22L, 21L, 21L);
        three.mayFence = true;
        pass(SlotSelector.ORPHAN_TIMEOUT.plus(SOON));
        assertThat(one.holders()).doesNotContain(2);
    }

    @Test
    void aLockedSlotIsWaitedForOnTheNextAttempt() {
        start(one);
        List<Boolean> patience = new ArrayList<>();
        two.store.onTake = patience::add;
        two.store.takesNothing = true;
        two.begin();
        pass(SOON);
        assertThat(patience).startsWith(false, true, false);
        two.store.takesNothing = false;
        pass(SOON);
        assertThat(shares()).containsExactly(32L, 32L, 0L);
    }
}
