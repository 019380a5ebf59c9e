package io.rowlock.broker.group.classic;

import static io.rowlock.broker.coordinator.store.group.ClassicGroupState.COMPLETING_REBALANCE;
import static io.rowlock.broker.coordinator.store.group.ClassicGroupState.EMPTY;
import static io.rowlock.broker.coordinator.store.group.ClassicGroupState.PREPARING_REBALANCE;
import static io.rowlock.broker.coordinator.store.group.ClassicGroupState.STABLE;
import static io.rowlock.broker.group.classic.TestMember.share;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests static members (KIP-345), as leader and follower, and after a restart that loses the member id. */
class StaticMembersTest {

    private final ClassicGroupFixture fixture = new ClassicGroupFixture();
    private final TestMember leader = new TestMember(fixture, "a").protocols("range", "sticky");
    private final TestMember follower = new TestMember(fixture, "b").protocols("sticky", "range");
    private final TestMember leaderAgain = new TestMember(fixture, "a").protocols("range", "sticky");
    private final TestMember followerAgain = new TestMember(fixture, "b").protocols("sticky", "range");

    @BeforeEach
    void stabilize() {
        TestMember.stabilize(fixture, leader, follower);
    }

    @Test
    void theirIdsBeginWithThatOfTheInstance() {
        assertThat(leader.id()).startsWith("a-").hasSize("a-".length() + 36);
    }

    @Test
    void aFollowerComesBackUnnoticed() {
        int writes = fixture.writes();
        JoinResult answer = followerAgain.knownMemberIdRequired().take(followerAgain.join());
        assertThat(fixture.group().phase()).isEqualTo(STABLE);
        assertThat(answer.generation()).isEqualTo(1);
        assertThat(answer.memberId()).startsWith("b-").isNotEqualTo(follower.id());
        assertThat(answer.leader()).isEqualTo(leader.id());
        assertThat(answer.skipAssignment()).isFalse();
        assertThat(answer.members()).isEmpty();
        assertThat(followerAgain.sync().get().assignment()).isEqualTo(share(follower.id()));
        assertThat(leader.heartbeat()).isEqualTo(ErrorCode.NONE);
        assertThat(fixture.writes()).isEqualTo(writes + 1);
        assertThat(fixture.kept().members())
                .extracting(MemberSnapshot::memberId)
                .containsExactly(leader.id(), followerAgain.id());
    }

    @Test
    void aReplacedMemberIsFenced() {
        followerAgain.take(followerAgain.join());
        assertThat(follower.heartbeat()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(follower.sync().get().error()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(follower.join().get().error()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(fixture.leave(follower.id(), "b").members())
                .containsExactly(new LeaveResult.MemberResult(follower.id(), "b", ErrorCode.FENCED_INSTANCE_ID));
        assertThat(fixture.group().checkCommit(follower.claim(), List.of(), fixture.nowNanos()))
                .isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
    }

    @Test
    void aReturningLeaderSkipsTheAssignment() {
        JoinResult answer = leaderAgain.take(leaderAgain.join());
        assertThat(answer.leader()).isEqualTo(leaderAgain.id());
        assertThat(answer.skipAssignment()).isTrue();
        assertThat(answer.members())
                .extracting(JoinResult.JoinedMember::memberId)
                .containsExactlyInAnyOrder(leaderAgain.id(), follower.id());
        assertThat(leaderAgain.sync().get().assignment()).isEqualTo(share(leader.id()));
    }

    @Test
    void aReturningLeaderWithoutKip814ActsAsAFollower() {
        JoinResult answer = leaderAgain.cannotSkipAssignment().take(leaderAgain.join());
        assertThat(answer.leader()).isEqualTo(leader.id());
        assertThat(answer.skipAssignment()).isFalse();
        assertThat(answer.members()).isEmpty();
        assertThat(fixture.group().snapshot().leader()).isEqualTo(leaderAgain.id());
    }

    @Test
    void aChangeThatMakesAnotherProtocolWinBringsARebalance() {
        String chosen = fixture.group().snapshot().protocol();
        assertThat(chosen).isEqualTo("range");
        Reply<JoinResult> join = followerAgain.protocols("sticky").join();
        assertThat(join.waits()).isTrue();
        assertThat(fixture.group().phase()).isEqualTo(PREPARING_REBALANCE);
        assertThat(leader.take(leader.join()).protocol()).isEqualTo("sticky");
        assertThat(followerAgain.take(join).generation()).isEqualTo(2);
    }

    @Test
    void aMemberThatReturnsWithOtherTopicsBringsARebalance() {
        assertThat(fixture.group().isSubscribedTo("payments")).isFalse();
        Reply<JoinResult> join = followerAgain.topics("orders", "payments").join();
        assertThat(leader.heartbeat()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(leader.take(leader.join()).skipAssignment()).isFalse();
        assertThat(followerAgain.take(join).generation()).isEqualTo(2);
        assertThat(fixture.group().isSubscribedTo("payments")).isTrue();
    }

    @Test
    void otherMetadataWithTheSameTopicsBringsNoRebalance() {
        followerAgain.protocols(List.of(new JoinProtocol("range", TestMember.subscription((short) 1, "orders"))));
        assertThat(followerAgain.take(followerAgain.join()).generation()).isEqualTo(1);
        assertThat(fixture.group().phase()).isEqualTo(STABLE);
    }

    @Test
    void comingBackWhileTheLeaderAssignsBringsARebalance() {
        Reply<JoinResult> join = leader.join();
        follower.take(follower.join());
        leader.take(join);
        Reply<SyncResult> sync = follower.sync();
        assertThat(fixture.group().phase()).isEqualTo(COMPLETING_REBALANCE);
        Reply<JoinResult> again = followerAgain.join();
        assertThat(again.waits()).isTrue();
        assertThat(sync.get().error()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(leader.assign(leader, follower).get().error()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(leader.take(leader.join()).generation()).isEqualTo(3);
    }

    @Test
    void comingBackWhileJoiningFencesTheJoinThatWaits() {
        Reply<JoinResult> first = follower.topics("payments").join();
        Reply<JoinResult> second = followerAgain.join();
        assertThat(first.get()).isEqualTo(JoinResult.failure(ErrorCode.FENCED_INSTANCE_ID, follower.id()));
        assertThat(second.waits()).isTrue();
        leader.join();
        assertThat(followerAgain.take(second).generation()).isEqualTo(2);
    }

    @Test
    void anAbsentMemberStaysUntilItsSessionExpires() {
        Reply<JoinResult> join = leader.rebalanceSeconds(8).join();
        fixture.elapseSeconds(5);
        assertThat(join.waits()).isTrue();
        leader.as(leader.id());
        fixture.elapseSeconds(5);
        assertThat(leader.take(join).members()).hasSize(1);
    }

    @Test
    void aRebalanceRetainsAnAbsentMember() {
        TestMember patient = new TestMember(fixture, "c").sessionSeconds(600).rebalanceSeconds(60);
        Reply<JoinResult> third = patient.protocols("range").join();
        List<Reply<JoinResult>> joins = List.of(leader.join(), follower.join(), third);
        TestMember.settle(joins, leader, follower, patient);
        Reply<JoinResult> join = leader.join();
        follower.join();
        fixture.elapseSeconds(60);
        JoinResult answer = leader.take(join);
        assertThat(answer.members())
                .extracting(JoinResult.JoinedMember::instanceId)
                .containsExactly("a", "b", "c");
        leader.assign(leader, follower, patient);
        TestMember back = new TestMember(fixture, "c").sessionSeconds(600).protocols("range");
        back.take(back.join());
        assertThat(back.sync().get().assignment()).isEqualTo(share(patient.id()));
    }

    @Test
    void anAbsentLeaderIsReplaced() {
        TestMember patient = new TestMember(fixture, "c").sessionSeconds(600).protocols("range");
        Reply<JoinResult> third = patient.join();
        TestMember.settle(
                List.of(leader.sessionSeconds(600).join(), follower.join(), third), leader, follower, patient);
        Reply<JoinResult> join = patient.topics("payments").join();
        follower.join();
        fixture.elapseSeconds(60);
        JoinResult answer = patient.take(join);
        assertThat(answer.leader()).isIn(follower.id(), patient.id());
        assertThat(fixture.group().snapshot().members())
                .extracting(MemberSnapshot::memberId)
                .contains(leader.id());
    }

    @Test
    void theGroupEmptiesIfNoMemberReturns() {
        fixture.elapse(Duration.ofMillis(9_999));
        assertThat(fixture.group().snapshot().members()).hasSize(2);
        fixture.elapse(Duration.ofMillis(1));
        assertThat(fixture.group().phase()).isEqualTo(EMPTY);
        assertThat(fixture.kept().generation()).isEqualTo(2);
        assertThat(fixture.kept().leader()).isNull();
    }

    @Test
    void anOperatorRemovesOneByItsInstanceId() {
        assertThat(fixture.leave("", "b").members())
                .containsExactly(new LeaveResult.MemberResult("", "b", ErrorCode.NONE));
        assertThat(fixture.leave("", "b").members())
                .containsExactly(new LeaveResult.MemberResult("", "b", ErrorCode.UNKNOWN_MEMBER_ID));
        assertThat(follower.heartbeat()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(leader.heartbeat()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
    }

    @Test
    void anUnknownInstanceIsNoMember() {
        TestMember stranger = new TestMember(fixture, "z").as(follower.id());
        assertThat(stranger.join().get().error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(stranger.heartbeat()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }
}
