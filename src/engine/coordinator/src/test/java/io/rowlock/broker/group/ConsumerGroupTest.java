package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupState;
import io.rowlock.broker.coordinator.store.group.EpochGroupWrite;
import io.rowlock.broker.group.FaultyGroupStore.Line;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.consumer.ConsumerGroup;
import io.rowlock.broker.group.consumer.HeartbeatResult;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer group on a coordinator with simulated time. */
class ConsumerGroupTest {

    private static final String GROUP = "g";
    private static final String TOPIC = "orders";
    private static final int REBALANCE_TIMEOUT_MS = 20_000;
    private static final Duration ASSIGNMENT_INTERVAL = Duration.ofSeconds(1);

    private final CoordinatorFixture node = new CoordinatorFixture();
    private final List<EpochGroupWrite> writes = new ArrayList<>();

    /** A member that owns what its last response assigned. */
    private final class Member {
        final String id;
        int epoch;
        Set<AssignedPartition> owned = Set.of();

        @Nullable
        HeartbeatResult last;

        Member(String id) {
            this.id = id;
        }

        /** Sends a heartbeat. Its response becomes {@link #last}, and is not applied. */
        void send() {
            last = null;
            node.heartbeat(
                    GROUP,
                    SimulatedConsumer.command(id, null, epoch, REBALANCE_TIMEOUT_MS, Set.of(TOPIC), owned),
                    result -> last = result);
        }

        HeartbeatResult exchange() {
            send();
            node.run();
            return Objects.requireNonNull(last);
        }

        /** Omits the unchanged fields, as librdkafka does even after a lost response. */
        HeartbeatResult exchangeUnchanged() {
            last = null;
            node.heartbeat(GROUP, SimulatedConsumer.command(id, null, epoch, -1, null, null), result -> last = result);
            node.run();
            return Objects.requireNonNull(last);
        }

        Member beat() {
            exchange();
            return apply();
        }

        Member apply() {
            HeartbeatResult result = Objects.requireNonNull(last);
            assertThat(result.error()).isEqualTo(ErrorCode.NONE);
            epoch = result.epoch();
            owned = Objects.requireNonNull(result.assignment());
            return this;
        }

        ErrorCode commit(int atEpoch, int partition) {
            Reply<ErrorCode> reply = node.commit(GROUP, new MemberClaim(id, null, atEpoch), partition, 1);
            node.run();
            return reply.get();
        }
    }

    ConsumerGroupTest() {
        node.image = TestTopics.with(MetadataImage.EMPTY, TOPIC, 2);
        node.store.onWritten = all -> all.forEach(write -> writes.add((EpochGroupWrite) write));
        node.start();
    }

    private EpochGroupSnapshot stored() {
        return (EpochGroupSnapshot) Objects.requireNonNull(node.stored(GROUP));
    }

    private void setPartitions(int partitions) {
        node.image = TestTopics.with(node.image, TOPIC, partitions);
        node.coordinator().onTopicsChanged();
        node.elapse(ASSIGNMENT_INTERVAL);
    }

    private Member joinLater(String id) {
        node.elapse(ASSIGNMENT_INTERVAL);
        return new Member(id).beat();
    }

    private void settle(List<Member> members) {
        for (int round = 0; round < 3; round++) {
            node.elapse(ASSIGNMENT_INTERVAL);
            members.forEach(Member::send);
            node.run();
            members.forEach(Member::apply);
        }
        assertThat(stored().state()).isEqualTo(EpochGroupState.STABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rejoins", "missed a response", "has revoked them"})
    void aFormerCoordinatorGivesNoPartitionsToAMemberThat(String situation) {
        Member a = new Member("a").beat();
        int first = a.epoch;
        setPartitions(3);
        a.beat().beat();
        node.elapse(Duration.ofSeconds(7));
        assertThat(node.takeOver(2)).isNotEmpty();
        assertThat(a.exchange().error()).as("it has not noticed the takeover").isEqualTo(ErrorCode.NONE);

        switch (situation) {
            case "rejoins" -> a.epoch = 0;
            case "missed a response" -> a.epoch = first;
            default -> a.owned = Set.of();
        }

        HeartbeatResult result = a.exchange();
        assertThat(result.error()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(result.assignment()).isNull();
    }

    @Test
    void aPartitionMovesOnlyAfterItsOwnerHasRevokedIt() {
        Member a = new Member("a").beat();
        Member b = joinLater("b");
        assertThat(b.owned).isEmpty();
        assertThat(b.exchange().intervalMs()).isEqualTo(ConsumerGroup.WAITING_INTERVAL_MS);

        int before = a.epoch;
        assertThat(a.beat().owned).hasSize(1);
        assertThat(a.epoch).isEqualTo(before);
        assertThat(b.beat().owned).isEmpty();
        assertThat(a.commit(before, 1)).as("a partition that is being revoked").isEqualTo(ErrorCode.NONE);

        assertThat(a.beat().epoch).isEqualTo(before + 1);
        assertThat(b.beat().owned).hasSize(1).doesNotContainAnyElementsOf(a.owned);
        assertThat(b.exchange().intervalMs()).isEqualTo(5_000);
        assertThat(a.commit(before, 0))
                .as("a retained partition at the old epoch")
                .isEqualTo(ErrorCode.NONE);
        assertThat(a.commit(before, 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatHasNotReportedItsFirstAssignmentMustStillRevokeIt(boolean failsOver) {
        Member a = new Member("a").beat();
        Set<AssignedPartition> first = a.owned;
        Member b = joinLater("b");
        if (failsOver) {
            node.start();
        }

        a.owned = Set.of();
        for (int round = 0; round < 2; round++) {
            assertThat(a.exchange().assignment()).isEqualTo(first);
            assertThat(b.beat().owned).isEmpty();
        }

        a.owned = first;
        a.beat();
        assertThat(b.beat().owned).isEmpty();
        a.beat();
        assertThat(b.beat().owned).hasSize(1).doesNotContainAnyElementsOf(a.owned);
    }

    @Test
    void aMemberThatNeverTakesItsFirstAssignmentReleasesItAfterASessionTimeout() {
        Member a = new Member("a").beat();
        Member b = joinLater("b");
        a.owned = Set.of();

        node.elapse(Duration.ofSeconds(30));
        a.exchange();
        assertThat(b.beat().owned).isEmpty();
        node.elapse(Duration.ofSeconds(15));
        a.exchange();

        assertThat(b.beat().owned).hasSize(1);
    }

    @Test
    void aMemberThatDoesNotRevokeInTimeIsRemovedAlsoAfterAFailover() {
        Member a = new Member("a").beat();
        Member b = joinLater("b");
        a.exchange();
        node.start();
        // The timeout counts from the new coordinator's first response, because the old one's may have been lost.
        a.exchange();
        node.elapse(Duration.ofMillis(REBALANCE_TIMEOUT_MS - 1));
        assertThat(a.exchange().error()).isEqualTo(ErrorCode.NONE);
        assertThat(b.beat().owned).isEmpty();
        node.elapse(Duration.ofMillis(1));
        assertThat(a.exchange().error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(b.beat().owned).hasSize(2);
    }

    @Test
    void aSilentMemberIsRemovedAfterItsSessionTimeout() {
        new Member("a").beat();
        node.elapse(Duration.ofMillis(44_999));
        assertThat(stored().members()).hasSize(1);
        node.elapse(Duration.ofMillis(1));
        assertThat(stored().state()).isEqualTo(EpochGroupState.EMPTY);
    }

    @Test
    void aDisconnectedMemberIsRemovedShortlyAfterItsHeartbeatWasDue() {
        Member a = new Member("a").beat();
        Member b = joinLater("b");
        settle(List.of(a, b));
        node.coordinator().onDisconnected(GROUP, "a", Runnable::run);
        node.elapse(Duration.ofMillis(7_999));
        assertThat(b.exchange().intervalMs()).isEqualTo(ConsumerGroup.WAITING_INTERVAL_MS);
        assertThat(stored().members()).hasSize(2);

        node.elapse(Duration.ofMillis(1));

        assertThat(b.beat().owned).hasSize(2);
    }

    @Test
    void aMemberThatReconnectsKeepsItsWholeSession() {
        Member a = new Member("a").beat();
        node.coordinator().onDisconnected(GROUP, "a", Runnable::run);
        node.elapse(Duration.ofSeconds(7));
        a.beat();

        node.elapse(Duration.ofSeconds(44));

        assertThat(a.beat().owned).hasSize(2);
    }

    @Test
    void aMemberThatMissesSeveralResponsesKeepsItsPartitions() {
        Member a = new Member("a").beat();
        for (int partitions = 3; partitions < 6; partitions++) {
            setPartitions(partitions);
            assertThat(a.exchange().epoch()).isEqualTo(a.epoch + 1);
        }
        assertThat(a.apply().beat().owned).hasSize(5);
    }

    @Test
    void aMemberThatMissesANewEpochIsNotFencedForOmittingItsPartitions() {
        Member a = new Member("a").beat().beat();
        setPartitions(3);
        HeartbeatResult lost = a.exchangeUnchanged();
        assertThat(lost.epoch()).isEqualTo(a.epoch + 1);

        assertThat(a.exchangeUnchanged().epoch()).isEqualTo(lost.epoch());
        assertThat(a.apply().owned).hasSize(3);
    }

    @Test
    void anAssignmentWithinOneEpochIsRepeatedUntilTheMemberConfirmsIt() {
        Member a = new Member("a").beat().beat();
        Member b = joinLater("b");
        for (Member member : List.of(a, b)) {
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThat(member.exchangeUnchanged().assignment()).hasSize(1);
            }
            member.apply().beat();
            assertThat(member.exchangeUnchanged().assignment()).isNull();
        }
    }

    @Test
    void thePreviousEpochIsFencedIfTheMemberOwnsARevokedPartition() {
        Member a = new Member("a").beat();
        Set<AssignedPartition> both = a.owned;
        settle(List.of(a, joinLater("b")));
        a.epoch--;
        a.owned = both;
        assertThat(a.exchange().error()).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
    }

    @Test
    void settledMembersCauseNoStatementAndSurviveAFailoverToANodeWithOlderMetadata() {
        List<Member> members = List.of(new Member("a").beat(), joinLater("b"));
        settle(members);
        EpochGroupSnapshot before = stored();
        node.store.asked.clear();
        settle(members);
        assertThat(node.store.asked).isEmpty();

        node.image = MetadataImage.EMPTY;
        node.start();
        settle(members);
        assertThat(stored()).isEqualTo(before);
        assertThat(members).allMatch(member -> member.owned.size() == 1);
    }

    @Test
    void aNewCoordinatorNoticesATopicChangeThatTheOldOneMissed() {
        Member a = new Member("a").beat();
        node.image = TestTopics.with(TestTopics.with(node.image, TOPIC, 0), TOPIC, 2);
        node.start();
        settle(List.of(a));
        assertThat(a.owned).containsExactlyElementsOf(TestTopics.partitions(node.image, List.of(TOPIC)));
    }

    @Test
    void duringAnOutageOnlyChangedMembersWaitAndTheirSessionsDoNotExpire() {
        Member a = new Member("a").beat();
        node.store.line = Line.HELD;
        Member b = new Member("b");
        b.send();
        node.elapse(ASSIGNMENT_INTERVAL);
        for (int i = 0; i < 4; i++) {
            assertThat(b.last).isNull();
            a.send();
            node.elapse(Duration.ofSeconds(15));
        }
        node.store.heal();
        node.store.letGo();
        node.run();
        settle(List.of(a.apply(), b.apply()));
    }

    @Test
    void aSettledMemberGetsItsResponseWhileAnotherMembersWriteIsPending() {
        Member a = new Member("a").beat();
        node.store.line = Line.HELD;
        Member b = new Member("b");
        b.send();
        assertThat(a.beat().owned).hasSize(2);
        assertThat(b.last).isNull();
    }

    @Test
    void aThousandJoinsTakeTwoAssignmentsAndWriteEachRowAFewTimes() {
        List<Runnable> offloaded = new ArrayList<>();
        node.workers = offloaded::add;
        setPartitions(10_000);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            members.add(new Member("m" + i).beat());
        }
        assertThat(writes).allMatch(write -> write.changed().members().size() == 1);
        offloaded.remove(0).run();
        node.elapse(ASSIGNMENT_INTERVAL);
        offloaded.remove(0).run();
        settle(members);

        assertThat(offloaded).isEmpty();
        assertThat(members).allMatch(member -> member.owned.size() == 10);
        assertThat(writes.stream()
                        .mapToInt(write -> write.changed().members().size())
                        .sum())
                .isLessThan(3_010);
    }
}
