package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.group.FaultyGroupStore.Line;
import io.rowlock.broker.group.classic.ClassicGroupFixture;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.classic.JoinCommand;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.classic.LeaveResult;
import io.rowlock.broker.group.classic.MemberClaim;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.classic.TestMember;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which answers wait until a group is kept, and how many. */
class CoordinatorResponsesTest {

    private static final MemberClaim RETURNING = new MemberClaim("", "instance", -1);

    private final CoordinatorFixture bench = new CoordinatorFixture().start();

    @Test
    void whoeverIsTurnedDownDoesNotWaitForTheStore() {
        bench.store.line = Line.CUT;
        Reply<JoinResult> joined = bench.join("g", CoordinatorFixture.STRANGER);
        bench.elapse(Duration.ofMillis(10));
        MemberClaim nobody = new MemberClaim("nobody", null, 1);
        Reply<SyncResult> synced = bench.sync("g", nobody);
        Reply<JoinResult> rejoined = bench.join("g", nobody);
        Reply<LeaveResult> left = bench.leave("g", nobody);
        bench.run();
        assertThat(synced.get().error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(rejoined.get().error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(left.get().members())
                .extracting(LeaveResult.MemberResult::error)
                .containsOnly(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(joined.waits()).isTrue();
    }

    @Test
    void whoeverIsInvitedDoesNotWaitForTheStore() {
        bench.store.locked = "g"::equals;
        bench.join("g", CoordinatorFixture.STRANGER);
        bench.elapse(Duration.ofMillis(10));
        assertThat(invite("g").error()).isEqualTo(ErrorCode.MEMBER_ID_REQUIRED);
    }

    private JoinResult invite(String group) {
        Reply<JoinResult> reply = new Reply<>();
        JoinCommand command = new TestMember(new ClassicGroupFixture())
                .knownMemberIdRequired()
                .command();
        bench.coordinator().onGroup(group, true, Runnable::run, (met, now) -> met.join(command, now, reply), error -> {
            throw new AssertionError(error);
        });
        bench.run();
        return reply.get();
    }

    @Test
    void whoeverAsksAgainTakesThePlaceOfItsOlderRequest() {
        Reply<JoinResult> joined = bench.join("g", CoordinatorFixture.STRANGER);
        bench.elapse(Duration.ofMillis(1));
        MemberClaim member = CoordinatorFixture.claim(joined.get());
        bench.store.line = Line.HELD;
        Reply<SyncResult> synced = bench.sync("g", member);
        for (int i = 0; i < DeferredResponseQuota.GROUP_MAX; i++) {
            Reply<SyncResult> older = synced;
            synced = bench.sync("g", member);
            bench.run();
            assertThat(older.get().error()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        }
        Reply<JoinResult> rejoined = bench.join("g", member);
        for (int i = 0; i < DeferredResponseQuota.GROUP_MAX; i++) {
            Reply<JoinResult> older = rejoined;
            rejoined = bench.join("g", member);
            bench.run();
            assertThat(older.get().error()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        }
        assertThat(synced.waits()).isTrue();
        assertThat(rejoined.waits()).isTrue();
        bench.store.line = Line.WHOLE;
        bench.store.letGo();
        bench.run();
        assertThat(synced.get().error()).isEqualTo(ErrorCode.NONE);
        assertThat(rejoined.get().error()).isEqualTo(ErrorCode.NONE);
    }

    /** A static member that has lost its member id asks as another one each time. */
    private List<Reply<JoinResult>> fillShare(String group) {
        List<Reply<JoinResult>> waiting = new ArrayList<>();
        for (int i = 0; i < DeferredResponseQuota.GROUP_MAX; i++) {
            waiting.add(bench.join(group, RETURNING));
        }
        bench.elapse(Duration.ofMillis(1));
        assertThat(waiting).allMatch(Reply::waits);
        return waiting;
    }

    @Test
    void aGroupThatSomebodyHasLockedLeavesTheOthersTheirRoom() {
        bench.store.locked = "g"::equals;
        List<Reply<JoinResult>> waiting = new ArrayList<>();
        for (int i = 0; i < DeferredResponseQuota.SHARD_MAX; i++) {
            waiting.add(bench.join("g", CoordinatorFixture.STRANGER));
        }
        bench.elapse(Duration.ofMillis(1));
        bench.member("another");
        assertThat(waiting).allMatch(Reply::waits);
    }

    @Test
    void aGroupMayHaveItsShareAndOneAnswerForEachMember() {
        bench.store.locked = "g"::equals;
        fillShare("g");
        Reply<JoinResult> ofTheMember = bench.join("g", RETURNING);
        Reply<JoinResult> tooMuch = bench.join("g", RETURNING);
        bench.run();
        assertThat(ofTheMember.waits()).isTrue();
        assertThat(tooMuch.get().error()).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }

    /** Java clients that are turned down here join again, and with them everybody has to. */
    @Test
    void theLastMemberOfALargeGroupWaitsWithTheOthers() {
        List<Reply<JoinResult>> joined = new ArrayList<>();
        for (int i = 0; i <= DeferredResponseQuota.GROUP_MAX; i++) {
            joined.add(bench.join("g", CoordinatorFixture.STRANGER));
        }
        bench.elapse(Duration.ofMillis(1));
        List<MemberClaim> members = joined.stream()
                .map(each -> CoordinatorFixture.claim(each.get()))
                .toList();
        bench.store.line = Line.HELD;
        List<Reply<SyncResult>> synced = new ArrayList<>();
        for (MemberClaim member : members.subList(0, DeferredResponseQuota.GROUP_MAX)) {
            synced.add(bench.sync("g", member));
        }
        bench.run();
        synced.add(bench.sync("g", members.get(DeferredResponseQuota.GROUP_MAX)));
        bench.run();
        assertThat(synced).allMatch(Reply::waits);
        bench.store.line = Line.WHOLE;
        bench.store.letGo();
        bench.run();
        assertThat(synced).extracting(each -> each.get().error()).containsOnly(ErrorCode.NONE);
    }

    @Test
    void soManyAnswersWaitAndNoMore() {
        MemberClaim member = bench.member("before");
        bench.store.line = Line.HELD;
        List<Reply<JoinResult>> waiting = new ArrayList<>();
        for (int i = 0; i < DeferredResponseQuota.SHARD_MAX / DeferredResponseQuota.GROUP_MAX; i++) {
            waiting.addAll(fillShare("g" + i));
        }
        Reply<JoinResult> tooMuch = bench.join("another", CoordinatorFixture.STRANGER);
        Reply<ErrorCode> beat = bench.heartbeat("before", member);
        bench.run();
        assertThat(tooMuch.get().error()).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(beat.get()).isEqualTo(ErrorCode.NONE);
        bench.store.line = Line.WHOLE;
        bench.store.letGo();
        bench.run();
        assertThat(waiting).noneMatch(Reply::waits);
        bench.member("another");
    }

    @Test
    void answersThatAreRefusedWaitNoLonger() {
        bench.store.line = Line.HELD;
        List<Reply<JoinResult>> waiting = fillShare("g");
        bench.store.failHeld(new IllegalStateException("defect"));
        bench.store.line = Line.WHOLE;
        bench.elapse(Duration.ofSeconds(3));
        assertThat(waiting).noneMatch(Reply::waits);
        bench.member("g");
    }

    @Test
    void aGroupWhoseRuleIsBrokenWhenSomethingIsDueIsCalledAgain() {
        bench.member("g");
        bench.clockBroken = true;
        bench.elapse(Duration.ofSeconds(20));
        assertThat(bench.kept()).extracting(GroupSnapshot::phase).containsExactly(ClassicGroupState.STABLE);
        bench.clockBroken = false;
        bench.elapse(Duration.ofSeconds(3));
        assertThat(bench.kept()).extracting(GroupSnapshot::phase).containsExactly(ClassicGroupState.EMPTY);
    }
}
