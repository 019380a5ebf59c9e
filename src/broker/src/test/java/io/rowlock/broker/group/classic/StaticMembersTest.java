package io.rowlock.broker.group.classic;

import static io.rowlock.broker.group.classic.TestMember.share;
import static io.rowlock.broker.group.store.ClassicGroupState.COMPLETING_REBALANCE;
import static io.rowlock.broker.group.store.ClassicGroupState.EMPTY;
import static io.rowlock.broker.group.store.ClassicGroupState.PREPARING_REBALANCE;
import static io.rowlock.broker.group.store.ClassicGroupState.STABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.store.MemberSnapshot;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Static members (KIP-345): who leads, who follows, and their processes after a restart, which know no member id. */
class StaticMembersTest {

    private final ClassicGroupFixture bench = new ClassicGroupFixture();
    private final TestMember leader = new TestMember(bench, "a").protocols("range", "sticky");
    private final TestMember follower = new TestMember(bench, "b").protocols("sticky", "range");
    private final TestMember leaderAgain = new TestMember(bench, "a").protocols("range", "sticky");
    private final TestMember followerAgain = new TestMember(bench, "b").protocols("sticky", "range");

    @BeforeEach
    void stabilize() {
        TestMember.stabilize(bench, leader, follower);
    }

    @Test
    void theirIdsBeginWithThatOfTheInstance() {
        assertThat(leader.id()).startsWith("a-").hasSize("a-".length() + 36);
    }

    @Test
    void aFollowerComesBackUnnoticed() {
        int writes = bench.writes();
        JoinResult answer = followerAgain.knownMemberIdRequired().take(followerAgain.join());
        assertThat(bench.group().phase()).isEqualTo(STABLE);
        assertThat(answer.generation()).isEqualTo(1);
        assertThat(answer.memberId()).startsWith("b-").isNotEqualTo(follower.id());
        assertThat(answer.leader()).isEqualTo(leader.id());
        assertThat(answer.skipAssignment()).isFalse();
        assertThat(answer.members()).isEmpty();
        assertThat(followerAgain.sync().get().assignment()).isEqualTo(share(follower.id()));
        assertThat(leader.heartbeat()).isEqualTo(ErrorCode.NONE);
        assertThat(bench.writes()).isEqualTo(writes + 1);
        assertThat(bench.kept().members())
                .extracting(MemberSnapshot::memberId)
                .containsExactly(leader.id(), followerAgain.id());
    }

    @Test
    void whoeverWasReplacedIsFenced() {
        followerAgain.take(followerAgain.join());
        assertThat(follower.heartbeat()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(follower.sync().get().error()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(follower.join().get().error()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(bench.leave(follower.id(), "b").members())
                .containsExactly(new LeaveResult.MemberResult(follower.id(), "b", ErrorCode.FENCED_INSTANCE_ID));
        assertThat(bench.group().checkCommit(follower.claim(), bench.nowNanos()))
                .isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
    }

    @Test
    void theLeaderComesBackAndIsToldNotToAssign() {
        JoinResult answer = leaderAgain.take(leaderAgain.join());
        assertThat(answer.leader()).isEqualTo(leaderAgain.id());
        assertThat(answer.skipAssignment()).isTrue();
        assertThat(answer.members())
                .extracting(JoinResult.JoinedMember::memberId)
                .containsExactlyInAnyOrder(leaderAgain.id(), follower.id());
        assertThat(leaderAgain.sync().get().assignment()).isEqualTo(share(leader.id()));
    }

    @Test
    void aLeaderThatCannotBeToldSoBelievesToFollow() {
        JoinResult answer = leaderAgain.cannotSkipAssignment().take(leaderAgain.join());
        assertThat(answer.leader()).isEqualTo(leader.id());
        assertThat(answer.skipAssignment()).isFalse();
        assertThat(answer.members()).isEmpty();
        assertThat(bench.group().snapshot().leader()).isEqualTo(leaderAgain.id());
    }

    @Test
    void aChangeThatMakesAnotherProtocolWinBringsARebalance() {
        String chosen = bench.group().snapshot().protocol();
        assertThat(chosen).isEqualTo("range");
        Reply<JoinResult> join = followerAgain.protocols("sticky").join();
        assertThat(join.waits()).isTrue();
        assertThat(bench.group().phase()).isEqualTo(PREPARING_REBALANCE);
        assertThat(leader.take(leader.join()).protocol()).isEqualTo("sticky");
        assertThat(followerAgain.take(join).generation()).isEqualTo(2);
    }

    @Test
    void whatItSubscribesToNowIsKnown() {
        assertThat(bench.group().isSubscribedTo("payments")).isFalse();
        followerAgain.topics("payments").take(followerAgain.join());
        assertThat(bench.group().phase()).isEqualTo(STABLE);
        assertThat(bench.group().isSubscribedTo("payments")).isTrue();
        assertThat(bench.group().isSubscribedTo("orders")).isTrue();
    }

    @Test
    void comingBackWhileTheLeaderAssignsBringsARebalance() {
        Reply<JoinResult> join = leader.join();
        follower.take(follower.join());
        leader.take(join);
        Reply<SyncResult> sync = follower.sync();
        assertThat(bench.group().phase()).isEqualTo(COMPLETING_REBALANCE);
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
    void whoIsAwayStaysAMemberForAsLongAsItsSession() {
        Reply<JoinResult> join = leader.rebalanceSeconds(8).join();
        bench.elapseSeconds(5);
        assertThat(join.waits()).isTrue();
        leader.as(leader.id());
        bench.elapseSeconds(5);
        assertThat(leader.take(join).members()).hasSize(1);
    }

    @Test
    void aRebalanceThatEndsWithoutWhoIsAwayKeepsItsPlace() {
        TestMember patient = new TestMember(bench, "c").sessionSeconds(600).rebalanceSeconds(60);
        Reply<JoinResult> third = patient.protocols("range").join();
        List<Reply<JoinResult>> joins = List.of(leader.join(), follower.join(), third);
        TestMember.settle(joins, leader, follower, patient);
        Reply<JoinResult> join = leader.join();
        follower.join();
        bench.elapseSeconds(60);
        JoinResult answer = leader.take(join);
        assertThat(answer.members())
                .extracting(JoinResult.JoinedMember::instanceId)
                .containsExactly("a", "b", "c");
        leader.assign(leader, follower, patient);
        TestMember back = new TestMember(bench, "c").sessionSeconds(600).protocols("range");
        back.take(back.join());
        assertThat(back.sync().get().assignment()).isEqualTo(share(patient.id()));
    }

    @Test
    void ifTheLeaderIsAwayAnotherLeads() {
        TestMember patient = new TestMember(bench, "c").sessionSeconds(600).protocols("range");
        Reply<JoinResult> third = patient.join();
        TestMember.settle(
                List.of(leader.sessionSeconds(600).join(), follower.join(), third), leader, follower, patient);
        Reply<JoinResult> join = patient.topics("payments").join();
        follower.join();
        bench.elapseSeconds(60);
        JoinResult answer = patient.take(join);
        assertThat(answer.leader()).isIn(follower.id(), patient.id());
        assertThat(bench.group().snapshot().members())
                .extracting(MemberSnapshot::memberId)
                .contains(leader.id());
    }

    @Test
    void ifNobodyComesBackTheSessionsEndTheGroup() {
        bench.elapse(Duration.ofMillis(9_999));
        assertThat(bench.group().snapshot().members()).hasSize(2);
        bench.elapse(Duration.ofMillis(1));
        assertThat(bench.group().phase()).isEqualTo(EMPTY);
        assertThat(bench.kept().generation()).isEqualTo(2);
        assertThat(bench.kept().leader()).isNull();
    }

    @Test
    void anOperatorRemovesOneByItsInstanceId() {
        assertThat(bench.leave("", "b").members())
                .containsExactly(new LeaveResult.MemberResult("", "b", ErrorCode.NONE));
        assertThat(bench.leave("", "b").members())
                .containsExactly(new LeaveResult.MemberResult("", "b", ErrorCode.UNKNOWN_MEMBER_ID));
        assertThat(follower.heartbeat()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(leader.heartbeat()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
    }

    @Test
    void anUnknownInstanceIsNoMember() {
        TestMember stranger = new TestMember(bench, "z").as(follower.id());
        assertThat(stranger.join().get().error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(stranger.heartbeat()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }
}
