package io.rowlock.broker.group.classic;

import static io.rowlock.broker.coordinator.store.group.ClassicGroupState.COMPLETING_REBALANCE;
import static io.rowlock.broker.coordinator.store.group.ClassicGroupState.EMPTY;
import static io.rowlock.broker.coordinator.store.group.ClassicGroupState.PREPARING_REBALANCE;
import static io.rowlock.broker.coordinator.store.group.ClassicGroupState.STABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JoinProcessorTest {

    private final ClassicGroupFixture fixture = new ClassicGroupFixture();
    private final TestMember first = new TestMember(fixture);
    private final TestMember second = new TestMember(fixture);
    private final TestMember third = new TestMember(fixture);

    @Test
    void theFirstRebalanceWaitsForItsDelay() {
        Reply<JoinResult> join = first.join();
        fixture.elapse(ClassicGroupFixture.INITIAL_DELAY.minusNanos(1));
        assertThat(join.waits()).isTrue();
        fixture.elapse(Duration.ofNanos(1));
        JoinResult answer = first.take(join);
        assertThat(answer.generation()).isEqualTo(1);
        assertThat(answer.memberId()).startsWith("client-").hasSize("client-".length() + 36);
        assertThat(answer.leader()).isEqualTo(answer.memberId());
        assertThat(answer.protocolType()).isEqualTo("consumer");
        assertThat(answer.protocol()).isEqualTo("range");
        assertThat(answer.skipAssignment()).isFalse();
        assertThat(answer.members())
                .containsExactly(
                        new JoinResult.JoinedMember(answer.memberId(), null, TestMember.subscription("orders")));
    }

    @Test
    void theDelayGrowsWhileMembersCome() {
        Reply<JoinResult> join = first.join();
        fixture.elapseSeconds(1);
        second.join();
        fixture.elapse(Duration.ofMillis(4_999));
        assertThat(join.waits()).isTrue();
        fixture.elapse(Duration.ofMillis(1));
        assertThat(first.take(join).members()).hasSize(2);
    }

    @Test
    void theDelayDoesNotOutgrowTheRebalanceTimeout() {
        first.rebalanceSeconds(7);
        Reply<JoinResult> join = first.join();
        for (int second = 1; second < 7; second++) {
            fixture.elapseSeconds(1);
            new TestMember(fixture).join();
            assertThat(join.waits()).isTrue();
        }
        fixture.elapseSeconds(1);
        assertThat(first.take(join).members()).hasSize(7);
    }

    @Test
    void onlyTheLeaderLearnsWhoTheMembersAre() {
        Reply<JoinResult> leads = first.join();
        Reply<JoinResult> follows = second.join();
        fixture.elapseSeconds(6);
        assertThat(first.take(leads).members()).hasSize(2);
        assertThat(second.take(follows).members()).isEmpty();
        assertThat(follows.get().leader()).isEqualTo(first.id());
        assertThat(follows.get().generation()).isEqualTo(1);
    }

    @Test
    void aDynamicMemberHasToComeBackWithTheIdItWasGiven() {
        first.knownMemberIdRequired();
        JoinResult invitation = first.join().get();
        assertThat(invitation.error()).isEqualTo(ErrorCode.MEMBER_ID_REQUIRED);
        assertThat(invitation.generation()).isEqualTo(-1);
        assertThat(fixture.group().phase()).isEqualTo(EMPTY);
        Reply<JoinResult> join = first.as(invitation.memberId()).join();
        assertThat(fixture.group().phase()).isEqualTo(PREPARING_REBALANCE);
        fixture.elapseSeconds(3);
        assertThat(first.take(join).memberId()).isEqualTo(invitation.memberId());
    }

    @Test
    void aPendingMemberExpiresAfterTheSessionTimeout() {
        String early = first.knownMemberIdRequired().join().get().memberId();
        String late = second.knownMemberIdRequired().join().get().memberId();
        fixture.elapse(Duration.ofMillis(9_999));
        assertThat(first.as(early).join().waits()).isTrue();
        fixture.elapse(Duration.ofMillis(1));
        assertThat(second.as(late).join().get().error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aRebalanceWaitsForPendingMembersUntilTheyExpire() {
        TestMember.stabilize(fixture, first);
        second.knownMemberIdRequired().sessionSeconds(20);
        String invited = second.join().get().memberId();
        assertThat(fixture.group().phase()).isEqualTo(STABLE);
        Reply<JoinResult> again = first.join();
        assertThat(again.waits()).isTrue();
        fixture.elapseSeconds(20);
        assertThat(first.take(again).members()).hasSize(1);
        assertThat(second.as(invited).join().get().error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void sessionTimeoutsOutOfRangeAreRejected() {
        assertThat(first.sessionSeconds(5).join().get().error()).isEqualTo(ErrorCode.INVALID_SESSION_TIMEOUT);
        assertThat(first.sessionSeconds(1_801).join().get().error()).isEqualTo(ErrorCode.INVALID_SESSION_TIMEOUT);
        assertThat(first.sessionSeconds(6).join().waits()).isTrue();
        assertThat(second.sessionSeconds(1_800).join().waits()).isTrue();
    }

    @Test
    void unknownMembersAreRejected() {
        assertThat(first.as("nobody").join().get())
                .isEqualTo(JoinResult.failure(ErrorCode.UNKNOWN_MEMBER_ID, "nobody"));
        TestMember.stabilize(fixture, second);
        assertThat(first.join().get().error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void protocolsMustFitTogether() {
        assertThat(first.protocols().join().get().error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(first.protocols("range").protocolType("").join().get().error())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        first.protocolType("consumer").protocols("range", "sticky").join();
        assertThat(second.protocolType("connect").join().get().error())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        second.protocolType("consumer");
        assertThat(second.protocols("roundrobin").join().get().error())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(second.protocols("sticky").join().waits()).isTrue();
        assertThat(third.protocols("range").join().get().error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }

    @Test
    void aGroupThatIsEmptyAgainTakesAnyKind() {
        TestMember.stabilize(fixture, first);
        fixture.leave(first.id(), null);
        assertThat(fixture.group().phase()).isEqualTo(EMPTY);
        Reply<JoinResult> join =
                second.protocolType("connect").protocols("sessioned").join();
        fixture.elapseSeconds(3);
        assertThat(second.take(join).protocolType()).isEqualTo("connect");
        assertThat(join.get().generation()).isEqualTo(3);
    }

    @Test
    void mostVotesChooseTheProtocol() {
        Reply<JoinResult> join = first.protocols("range", "sticky").join();
        second.protocols("sticky", "range").join();
        third.protocols("sticky", "roundrobin", "range").join();
        fixture.elapseSeconds(6);
        assertThat(first.take(join).protocol()).isEqualTo("sticky");
    }

    @Test
    void aProtocolThatSomeDoNotKnowIsNotChosen() {
        Reply<JoinResult> join = first.protocols("range", "sticky").join();
        second.protocols("roundrobin", "range").join();
        third.protocols("roundrobin", "range").join();
        fixture.elapseSeconds(6);
        assertThat(first.take(join).protocol()).isEqualTo("range");
    }

    @Test
    void aFollowerWithNothingNewGetsTheCurrentGeneration() {
        TestMember.stabilize(fixture, first, second);
        int writes = fixture.writes();
        JoinResult answer = second.join().get();
        assertThat(answer.error()).isEqualTo(ErrorCode.NONE);
        assertThat(answer.generation()).isEqualTo(1);
        assertThat(answer.leader()).isEqualTo(first.id());
        assertThat(answer.members()).isEmpty();
        assertThat(fixture.group().phase()).isEqualTo(STABLE);
        assertThat(fixture.writes())
                .as("it proves that the node still is the coordinator")
                .isEqualTo(writes + 1);
    }

    @Test
    void aFollowerWithSomethingNewBringsARebalance() {
        TestMember.stabilize(fixture, first, second);
        assertThat(second.topics("payments").join().waits()).isTrue();
        assertThat(fixture.group().phase()).isEqualTo(PREPARING_REBALANCE);
        assertThat(first.heartbeat()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(first.take(first.join()).generation()).isEqualTo(2);
    }

    @Test
    void theLeaderBringsARebalanceByJoiningAgain() {
        TestMember.stabilize(fixture, first, second);
        Reply<JoinResult> again = first.join();
        assertThat(again.waits()).isTrue();
        assertThat(second.join().get().generation()).isEqualTo(2);
        assertThat(first.take(again).members()).hasSize(2);
    }

    @Test
    void aMemberThatMissedTheResponseGetsItAgain() {
        Reply<JoinResult> lost = first.join();
        Reply<JoinResult> follows = second.join();
        fixture.elapseSeconds(6);
        second.take(follows);
        first.as(lost.get().memberId());
        assertThat(fixture.group().phase()).isEqualTo(COMPLETING_REBALANCE);
        JoinResult again = first.join().get();
        assertThat(again).isEqualTo(lost.get());
        assertThat(again.members())
                .as("many may wait for the store, each with all members")
                .isSameAs(lost.get().members());
        assertThat(second.join().get()).isEqualTo(follows.get());
    }

    @Test
    void aChangeWhileTheLeaderAssignsBringsARebalance() {
        Reply<JoinResult> leads = first.join();
        Reply<JoinResult> follows = second.join();
        fixture.elapseSeconds(6);
        first.take(leads);
        second.take(follows);
        Reply<SyncResult> waits = second.sync();
        assertThat(waits.waits()).isTrue();
        assertThat(third.join().waits()).isTrue();
        assertThat(waits.get()).isEqualTo(SyncResult.failure(ErrorCode.REBALANCE_IN_PROGRESS));
        assertThat(first.assign(first, second).get().error()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(fixture.group().snapshot().members())
                .allMatch(member -> member.assignment().isEmpty());
    }

    @Test
    void aSecondJoinReplacesTheFirst() {
        TestMember.stabilize(fixture, first, second);
        Reply<JoinResult> older = first.join();
        Reply<JoinResult> newer = first.join();
        assertThat(older.get()).isEqualTo(JoinResult.failure(ErrorCode.REBALANCE_IN_PROGRESS, first.id()));
        second.join();
        assertThat(first.take(newer).members()).hasSize(2);
    }

    @Test
    void aFullGroupRejectsNewMembers() {
        ClassicGroupFixture small = new ClassicGroupFixture(new ClassicGroupSettings(
                ClassicGroupFixture.INITIAL_DELAY, Duration.ofSeconds(6), Duration.ofMinutes(30), 2));
        TestMember one = new TestMember(small);
        TestMember two = new TestMember(small, "static");
        TestMember three = new TestMember(small);
        List<Reply<JoinResult>> joins = List.of(one.join(), two.join());
        assertThat(three.join().get()).isEqualTo(JoinResult.failure(ErrorCode.GROUP_MAX_SIZE_REACHED, ""));
        small.elapseSeconds(6);
        assertThat(three.join().get().error()).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        TestMember.settle(joins, one, two);
        assertThat(three.join().get().error()).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(small.group().phase()).isEqualTo(STABLE);
        assertThat(new TestMember(small, "static").join().get().error())
                .as("one that takes the place of another")
                .isEqualTo(ErrorCode.NONE);
    }

    @Test
    void pendingMembersCountTowardsTheGroupSize() {
        ClassicGroupFixture small = new ClassicGroupFixture(new ClassicGroupSettings(
                ClassicGroupFixture.INITIAL_DELAY, Duration.ofSeconds(6), Duration.ofMinutes(30), 3));
        List<String> invited = new ArrayList<>();
        TestMember one = new TestMember(small);
        TestMember.stabilize(small, one);
        for (int i = 0; i < 2; i++) {
            invited.add(invite(small, ErrorCode.MEMBER_ID_REQUIRED));
        }
        assertThat(invite(small, OperationQueue.TRY_AGAIN)).isEmpty();
        TestMember two = new TestMember(small).knownMemberIdRequired().as(invited.get(0));
        two.join();
        assertThat(small.group().phase()).isEqualTo(PREPARING_REBALANCE);
        one.join();
        assertThat(invite(small, OperationQueue.TRY_AGAIN)).isEmpty();
        small.elapseSeconds(10);
        assertThat(invite(small, ErrorCode.MEMBER_ID_REQUIRED))
                .as("when one has not come")
                .isNotEmpty();
    }

    private static String invite(ClassicGroupFixture fixture, ErrorCode expected) {
        JoinResult answer =
                new TestMember(fixture).knownMemberIdRequired().join().get();
        assertThat(answer.error()).isEqualTo(expected);
        return answer.memberId();
    }

    @Test
    void pendingMembersAreLimited() {
        List<String> invited = new ArrayList<>();
        for (int i = 0; i < PendingMembers.SIZE_MAX; i++) {
            invited.add(invite(fixture, ErrorCode.MEMBER_ID_REQUIRED));
        }
        assertThat(invite(fixture, OperationQueue.TRY_AGAIN)).isEmpty();
        fixture.leave(invited.get(0), null);
        assertThat(invite(fixture, ErrorCode.MEMBER_ID_REQUIRED)).isNotEmpty();
        assertThat(invite(fixture, OperationQueue.TRY_AGAIN)).isEmpty();
        fixture.elapseSeconds(10);
        assertThat(fixture.group().nextDueNanos()).as("all are forgotten").isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void oversizedMemberMetadataIsRejected() {
        int room = ClassicMember.METADATA_BYTES_MAX - "range".length() - "sticky".length();
        JoinProtocol sticky = new JoinProtocol("sticky", Bytes.EMPTY);
        first.protocolType("connect");
        first.protocols(List.of(new JoinProtocol("range", Bytes.of(new byte[room + 1])), sticky));
        assertThat(first.join().get().error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        first.protocols(List.of(new JoinProtocol("range", Bytes.of(new byte[room])), sticky));
        TestMember.stabilize(fixture, first);
    }

    @Test
    void tooManyProtocolsAreRejected() {
        first.protocols(protocols(ClassicMember.PROTOCOLS_MAX + 1));
        assertThat(first.join().get().error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        TestMember.stabilize(fixture, first.protocols(protocols(ClassicMember.PROTOCOLS_MAX)));
        first.protocols(protocols(ClassicMember.PROTOCOLS_MAX + 1));
        assertThat(first.join().get().error())
                .as("one that joins again")
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(fixture.group().phase()).isEqualTo(STABLE);
    }

    private static List<JoinProtocol> protocols(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new JoinProtocol("p" + i, TestMember.subscription("orders")))
                .toList();
    }

    @Test
    void theTotalMemberMetadataIsLimited() {
        long each = ClassicMember.bytes(List.of(said(1 << 20)));
        int large = (int) ((ClassicGroupMetadata.BYTES_MAX - 1) / each);
        TestMember[] members = IntStream.range(0, large)
                .mapToObj(i -> new TestMember(fixture).protocolType("connect").protocols(List.of(said(1 << 20))))
                .toArray(TestMember[]::new);
        TestMember.stabilize(fixture, members);
        int left = (int) (ClassicGroupMetadata.BYTES_MAX - large * each - ClassicMember.bytes(List.of(said(0))));
        first.protocolType("connect").protocols(List.of(said(left + 1)));
        assertThat(first.join().get().error()).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        first.protocols(List.of(said(left)));
        List<Reply<JoinResult>> joins = new ArrayList<>();
        joins.add(first.join());
        second.protocolType("connect").protocols(List.of(said(0)));
        assertThat(second.join().get().error()).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        for (TestMember member : members) {
            joins.add(member.join());
        }
        assertThat(joins)
                .as("what they said before does not count twice")
                .allMatch(reply -> reply.get().error() == ErrorCode.NONE);
    }

    /** Returns a protocol of the given size, capped at a member's limit. */
    private static JoinProtocol said(int bytes) {
        return new JoinProtocol(
                "range", Bytes.of(new byte[Math.max(0, Math.min(bytes, ClassicMember.METADATA_BYTES_MAX - 5))]));
    }

    @Test
    void anOversizedGroupRetainsTheFirstToRejoin() {
        TestMember.stabilize(fixture, first, second, third);
        ClassicGroupSettings smaller = new ClassicGroupSettings(
                ClassicGroupFixture.INITIAL_DELAY, Duration.ofSeconds(6), Duration.ofMinutes(30), 2);
        ClassicGroup group = ClassicGroup.restore(fixture.kept(), smaller, new SimRandom(1), fixture.nowNanos());
        Reply<JoinResult> a = new Reply<>();
        Reply<JoinResult> b = new Reply<>();
        Reply<JoinResult> c = new Reply<>();
        group.join(first.command(), fixture.nowNanos(), a);
        group.join(third.command(), fixture.nowNanos(), b);
        Effects effects = group.join(second.command(), fixture.nowNanos(), c);
        effects.responses().forEach(answer -> answer.send(fixture.nowNanos()));
        assertThat(c.get().error()).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(a.get().members()).hasSize(2);
        assertThat(b.get().error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aNewMemberThatWaitsTooLongIsRemoved() {
        TestMember.stabilize(fixture, first.rebalanceSeconds(1_000));
        Reply<JoinResult> forgotten = second.rebalanceSeconds(1_000).join();
        TestMember.live(fixture, Duration.ofSeconds(299), first);
        assertThat(forgotten.waits()).isTrue();
        fixture.elapseSeconds(1);
        assertThat(forgotten.get()).isEqualTo(JoinResult.failure(ErrorCode.UNKNOWN_MEMBER_ID, ""));
        assertThat(first.take(first.join()).members()).hasSize(1);
    }
}
