package io.rowlock.broker.partition;

import static io.rowlock.broker.partition.SimulatedPartitions.ALL;
import static io.rowlock.broker.partition.SimulatedPartitions.NODE;
import static io.rowlock.broker.partition.SimulatedPartitions.batch;
import static io.rowlock.broker.partition.SimulatedPartitions.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.image.EligibleLeaderReplicas;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.SimulatedPartitions.Append;
import io.rowlock.broker.partition.fetch.FetchPosition;
import io.rowlock.broker.partition.fetch.FollowResult;
import io.rowlock.broker.partition.fetch.LeaderOffsets;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.broker.partition.isr.LeaseMonitor;
import io.rowlock.broker.partition.maintenance.IsrShrinkTask;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.testkit.DiskFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Replication of one partition, step by step, from the leader's and the follower's side. */
class PartitionReplicasTest {

    private final SimulatedPartitions sim = new SimulatedPartitions();

    @BeforeEach
    void start() throws IOException {
        sim.start();
    }

    private static PartitionInfo led(int by, int leaderEpoch, int partitionEpoch, Integer... inSync) {
        return new PartitionInfo(0, by, leaderEpoch, partitionEpoch, List.of(NODE, 2, 3), List.of(inSync));
    }

    private Partition assign(PartitionInfo info) {
        Partition partition = sim.assign(topic("t", 1, info));
        sim.syncAll();
        return partition;
    }

    private FollowerSession fetched(Partition leader, int follower, long brokerEpoch, int leaderEpoch, long offset) {
        return fetched(leader, follower, brokerEpoch, leaderEpoch, offset, 0);
    }

    private FollowerSession fetched(
            Partition leader, int follower, long brokerEpoch, int leaderEpoch, long offset, long logStart) {
        FollowerSession session = new FollowerSession(follower, brokerEpoch, sim.clock.monotonicNanos());
        leader.owner()
                .onFollowerFetch(
                        session,
                        List.of(new PartitionOwner.FollowerFetch(leader, leaderEpoch, offset, logStart)),
                        sim.clock.monotonicNanos(),
                        Runnable::run);
        sim.owner.runAll();
        return session;
    }

    private static ErrorCode error(Append append) {
        return Objects.requireNonNull(append.outcome).error();
    }

    private <T> T get(CompletionStage<T> stage) {
        sim.owner.runAll();
        sim.syncAll();
        assertThat(stage.toCompletableFuture()).isCompleted();
        return stage.toCompletableFuture().join();
    }

    private static FollowResult at(int leaderEpoch, long offset, int lastEpoch) {
        return new FollowResult.Continue(new FetchPosition(leaderEpoch, offset, lastEpoch, 0));
    }

    private static ByteBuf sent(long baseOffset, int epoch, int records) {
        ByteBuf bytes = batch(records);
        RecordBatch header = new RecordBatch(bytes);
        header.setBaseOffset(baseOffset);
        header.setPartitionLeaderEpoch(epoch);
        return bytes;
    }

    @Test
    void acksAllWaitsForEveryInSyncReplica() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2, 3));
        Append all = sim.append(leader, ALL);
        sim.syncAll();
        fetched(leader, 2, 20, 1, 1);
        assertThat(all.outcome).isNull();
        fetched(leader, 3, 30, 1, 0);
        assertThat(all.outcome).isNull();
        AtomicInteger seen = new AtomicInteger();
        leader.subscribe(changed -> seen.incrementAndGet());
        fetched(leader, 3, 30, 1, 1);
        assertThat(error(all)).isEqualTo(ErrorCode.NONE);
        assertThat(leader.view().highWatermark()).isEqualTo(1);
        assertThat(seen).hasValue(1);
    }

    @Test
    void aFetchUnderAnotherEpochOrOfAnEarlierProcessConfirmsNothing() {
        Partition leader = assign(led(NODE, 3, 1, NODE, 2));
        sim.append(leader, 1);
        sim.syncAll();
        fetched(leader, 2, 20, 2, 1);
        fetched(leader, 2, 20, 4, 1);
        fetched(leader, 9, 20, 3, 1);
        fetched(leader, 2, 20, 3, 2);
        assertThat(leader.view().highWatermark()).isZero();
        fetched(leader, 2, 21, 3, 0);
        fetched(leader, 2, 20, 3, 1);
        assertThat(leader.view().highWatermark()).isZero();
        fetched(leader, 2, 21, 3, 1);
        assertThat(leader.view().highWatermark()).isEqualTo(1);
    }

    @Test
    void aCaughtUpFollowerJoinsTheIsrAndCountsAtOnce() {
        Partition leader = assign(led(NODE, 1, 1, NODE));
        sim.append(leader, ALL);
        sim.syncAll();
        assertThat(leader.view().highWatermark()).isEqualTo(1);
        fetched(leader, 2, 20, 1, 0);
        assertThat(sim.proposed).isEmpty();
        fetched(leader, 2, 20, 1, 1);
        IsrChange change = new IsrChange(
                leader.key().id(),
                1,
                1,
                List.of(new IsrChange.Member(NODE, IsrChange.Member.UNCHECKED), new IsrChange.Member(2, 20)));
        assertThat(sim.proposed).containsExactly(change);
        Append all = sim.append(leader, ALL);
        sim.syncAll();
        assertThat(all.outcome).as("while the addition is in flight").isNull();
        sim.owner.execute(
                () -> leader.onIsrChangeResult(change, new IsrChangeResult.Altered(led(NODE, 1, 2, NODE, 2)), false));
        sim.owner.runAll();
        assertThat(all.outcome).isNull();
        fetched(leader, 2, 20, 1, 2);
        assertThat(error(all)).isEqualTo(ErrorCode.NONE);
    }

    /** The store rejects a whole change for one replica, so a dead follower could keep a live one out of the ISR. */
    @Test
    void followersThatWereRejectedTogetherAreProposedAlone() {
        PartitionInfo alone = led(NODE, 1, 1, NODE);
        Partition leader = assign(alone);
        fetched(leader, 2, 20, 1, 0);
        fetched(leader, 3, 30, 1, 0);
        IsrChangeResult rejection = new IsrChangeResult.Rejected(IsrChangeResult.Reason.INELIGIBLE, alone);

        int rejected = 0;
        for (int step = 0; step < 40; step++) {
            while (rejected < sim.proposed.size()) {
                IsrChange change = sim.proposed.get(rejected++);
                sim.owner.execute(() -> leader.onIsrChangeResult(change, rejection, false));
                sim.owner.runAll();
            }
            sim.pass(Duration.ofMillis(100));
        }

        assertThat(sim.proposed)
                .map(change ->
                        change.members().stream().map(IsrChange.Member::nodeId).toList())
                .containsSubsequence(List.of(NODE, 2, 3), List.of(NODE, 2), List.of(NODE, 3));
    }

    @Test
    void aLeaderKnowsTheLogStartOffsetsOfItsIsr() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        assertThat(leader.inSyncFollowers()).isEmpty();
        sim.append(leader, 1);
        sim.append(leader, 1);
        sim.syncAll();
        fetched(leader, 2, 20, 1, 2, 0);
        fetched(leader, 3, 30, 1, 1, 1);
        assertThat(leader.inSyncFollowers()).isEqualTo(Map.of(2, 0L));
        fetched(leader, 2, 20, 1, 2, 1);
        assertThat(leader.inSyncFollowers()).isEqualTo(Map.of(2, 1L));
        assign(led(NODE, 1, 2, NODE, 2, 3));
        assertThat(leader.inSyncFollowers()).isEqualTo(Map.of(2, 1L, 3, 1L));
        assign(led(NODE, 1, 3, NODE, 3));
        assertThat(leader.inSyncFollowers()).isEqualTo(Map.of(3, 1L));
        assign(led(3, 2, 4, NODE, 3));
        assertThat(leader.inSyncFollowers()).isEmpty();
    }

    @Test
    void aFetchFromAFollowerIsCheckedAgainstItsLeaderEpoch() {
        Partition follower = assign(led(2, 3, 1, NODE, 2));
        assertThat(follower.view().checkLeader(3)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(follower.view().checkReplica(-1)).isEqualTo(ErrorCode.NONE);
        assertThat(follower.view().checkReplica(2)).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        assertThat(follower.view().checkReplica(3)).isEqualTo(ErrorCode.NONE);
        assertThat(follower.view().checkReplica(4)).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
    }

    @Test
    void aLowerMinIsrAppliesOnlyOnceItIsCommitted() {
        sim.minInSyncReplicas = 2;
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        assertThat(sim.proposed).singleElement().satisfies(change -> {
            assertThat(change.minIsr()).isEqualTo(2);
            assertThat(change.members()).extracting(IsrChange.Member::nodeId).containsExactly(NODE, 2);
        });
        // Node 2 left, and may lead next, for the leader has promised to stand still.
        assign(promised(2, List.of(2)));
        sim.append(leader, 1);
        sim.syncAll();
        sim.minInSyncReplicas = 1;
        assign(promised(2, List.of(2)));
        assertThat(leader.view().highWatermark()).isZero();
        assertThat(sim.proposed.get(sim.proposed.size() - 1).minIsr()).isEqualTo(1);
        PartitionInfo alone = led(NODE, 1, 3, NODE);
        IsrChange asked = sim.proposed.get(sim.proposed.size() - 1);
        sim.owner.execute(() -> leader.onIsrChangeResult(asked, new IsrChangeResult.Altered(alone), false));
        sim.owner.runAll();
        assertThat(leader.view().highWatermark()).isEqualTo(1);
    }

    private static PartitionInfo promised(int minInSync, List<Integer> standby) {
        return new PartitionInfo(
                0,
                NODE,
                1,
                2,
                List.of(NODE, 2, 3),
                List.of(NODE),
                List.of(),
                List.of(),
                List.of(),
                new EligibleLeaderReplicas(minInSync, standby));
    }

    @Test
    void aLaggingFollowerLeavesTheIsrOnceThatIsCommitted() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        Append all = sim.append(leader, ALL);
        sim.pass(Duration.ofSeconds(10));
        check(leader);
        assertThat(sim.proposed).isEmpty();
        sim.pass(Duration.ofMillis(1));
        check(leader);
        assertThat(sim.proposed).hasSize(1);
        sim.syncAll();
        assertThat(all.outcome).isNull();
        assign(led(NODE, 1, 2, NODE));
        assertThat(error(all)).isEqualTo(ErrorCode.NONE);
    }

    private void check(Partition leader) {
        leader.owner().checkIsr(List.of(leader), Duration.ofSeconds(10));
        sim.owner.runAll();
    }

    @Test
    void theShrinkTaskChecksEveryLeaderAndStopsWithTheNode() {
        assign(led(NODE, 1, 1, NODE, 2));
        IsrShrinkTask rounds = new IsrShrinkTask(sim.partitions(), () -> Duration.ofSeconds(10), sim.scheduler);
        rounds.start();
        sim.pass(Duration.ofSeconds(14));
        assertThat(sim.proposed).isEmpty();
        sim.pass(Duration.ofSeconds(1));
        assertThat(sim.proposed).hasSize(1);
        int pending = sim.scheduler.pending();
        rounds.stop();
        sim.pass(Duration.ofSeconds(5));
        assertThat(sim.scheduler.pending()).isLessThan(pending);
    }

    @Test
    void aFetchingFollowerOfAnIdleLogStaysInTheIsr() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        FollowerSession session = fetched(leader, 2, 20, 1, 0);
        sim.pass(Duration.ofSeconds(60));
        session.fetched(sim.clock.monotonicNanos());
        sim.append(leader, 1);
        sim.pass(Duration.ofSeconds(10));
        check(leader);
        assertThat(sim.proposed).isEmpty();
        sim.pass(Duration.ofMillis(1));
        check(leader);
        assertThat(sim.proposed).hasSize(1);
    }

    @Test
    void aFollowerThatFetchesOnlyOtherPartitionsLeavesTheIsr() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        FollowerSession session = fetched(leader, 2, 20, 1, 0);
        leader.owner().onFollowerLeft(session, List.of(leader), Runnable::run);
        sim.pass(Duration.ofSeconds(10));
        session.fetched(sim.clock.monotonicNanos());
        check(leader);
        assertThat(sim.proposed).isEmpty();
        sim.pass(Duration.ofMillis(1));
        session.fetched(sim.clock.monotonicNanos());
        check(leader);
        assertThat(sim.proposed).hasSize(1);
        assign(led(NODE, 1, 2, NODE));
        check(leader);
        // It has everything, but is not there.
        assertThat(sim.proposed).hasSize(1);
        fetched(leader, 2, 20, 1, 0);
        assertThat(sim.proposed).hasSize(2);
    }

    @Test
    void aFollowerThatListedThePartitionOnlyInAnEarlierSessionLeavesTheIsr() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        FollowerSession earlier = fetched(leader, 2, 20, 1, 0);
        fetched(leader, 2, 20, 1, 0);
        sim.pass(Duration.ofSeconds(11));
        earlier.fetched(sim.clock.monotonicNanos());
        check(leader);
        assertThat(sim.proposed).hasSize(1);
    }

    @Test
    void withoutItsLeaseALeaderNeedsAFollowerToAcknowledge() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        Append written = sim.append(leader, 1);
        sim.leaseHeld = false;
        sim.syncAll();
        assertThat(error(written)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(error(sim.append(leader, 1))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(error(sim.append(leader, 0))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        Append all = sim.append(leader, ALL);
        sim.syncAll();
        fetched(leader, 2, 20, 1, 2);
        assertThat(error(all)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void withoutItsLeaseALeaderReturnsNoSequenceErrors() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        sim.append(leader, ALL, batch(7, 0));
        assertThat(error(sim.append(leader, ALL, batch(7, 2)))).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        // What lies between, the next leader may have by now.
        sim.leaseHeld = false;
        assertThat(error(sim.append(leader, ALL, batch(7, 2)))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void withoutItsLeaseTheOnlyIsrMemberAcknowledgesNothing() {
        Partition leader = assign(led(NODE, 1, 1, NODE));
        Append written = sim.append(leader, ALL);
        sim.leaseHeld = false;
        sim.syncAll();
        assertThat(error(written)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(leader.view().highWatermark()).isZero();
        assertThat(error(sim.append(leader, ALL))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        sim.leaseHeld = true;
        check(leader);
        assertThat(leader.view().highWatermark()).isEqualTo(1);
    }

    @Test
    void waitingWorkResumesSoonAfterTheLeaseIsBack() {
        Partition leader = assign(led(NODE, 1, 1, NODE));
        IsrShrinkTask rounds = new IsrShrinkTask(sim.partitions(), () -> Duration.ofMinutes(1), sim.scheduler);
        sim.lease = new LeaseMonitor(sim.lease, () -> sim.leaseOf, rounds::checkNow, sim.scheduler);
        sim.append(leader, ALL);
        int timers = sim.scheduler.pending();
        sim.leaseHeld = false;
        sim.syncAll();
        sim.pass(Duration.ofSeconds(5));
        assertThat(leader.view().highWatermark()).isZero();
        sim.leaseHeld = true;
        sim.pass(Duration.ofSeconds(1));
        assertThat(leader.view().highWatermark()).isEqualTo(1);
        assertThat(sim.scheduler.pending()).isLessThanOrEqualTo(timers);
    }

    @Test
    void aLeaderOfAnEarlierBrokerEpochCannotUseTheNextLease() {
        Partition leader = assign(led(NODE, 1, 1, NODE));
        Append written = sim.append(leader, ALL);
        // Deposed and registered anew, of which the image knows nothing yet.
        sim.leaseOf = 7;
        sim.syncAll();
        assertThat(error(written)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(error(sim.append(leader, 1))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(leader.view().highWatermark()).isZero();

        announceRegistration(7, led(NODE, 2, 2, NODE));
        assertThat(leader.view().highWatermark()).isEqualTo(1);
        Append again = sim.append(leader, 1);
        sim.syncAll();
        assertThat(error(again)).isEqualTo(ErrorCode.NONE);
    }

    private void announceRegistration(long brokerEpoch, PartitionInfo info) {
        NodeInfo self = new NodeInfo(NODE, brokerEpoch, new UUID(1, 1), null, Map.of(), NodeState.ACTIVE);
        sim.apply(new MetadataDelta(
                sim.image().version() + 1, false, "c", List.of(self), List.of(topic("t", 1, info)), Set.of()));
        sim.owner.runAll();
        sim.syncAll();
    }

    @Test
    void theOnlyReplicaNeedsNoLease() {
        Partition only = sim.assign(topic("t", 1, 0));
        sim.syncAll();
        sim.leaseHeld = false;
        Append append = sim.append(only, 1);
        sim.syncAll();
        assertThat(error(append)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aDuplicateWaitsForTheReplicasThatTheOriginalDidNotWaitFor() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        Append original = sim.append(leader, 1, batch(7, 0));
        sim.syncAll();
        assertThat(error(original)).isEqualTo(ErrorCode.NONE);
        Append duplicate = sim.append(leader, ALL, batch(7, 0));
        assertThat(duplicate.outcome).isNull();
        fetched(leader, 2, 20, 1, 1);
        assertThat(error(duplicate)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aFollowerReturnsItsNextPositionAfterTheSync() {
        Partition follower = assign(led(2, 4, 1, NODE, 2));
        assertThat(get(follower.followerLog().position(4))).isEqualTo(at(4, 0, -1));
        ByteBuf records = Unpooled.copiedBuffer(sent(0, 3, 2), sent(2, 4, 1), sent(9, 4, 1));
        CompletionStage<FollowResult> appended = fromLeader(follower, 4, records, 3, 0);
        sim.owner.runAll();
        assertThat(appended.toCompletableFuture()).as("not synced").isNotDone();
        assertThat(get(appended)).isEqualTo(at(4, 10, 4));
        assertThat(follower.view().highWatermark()).isEqualTo(3);
        assertThat(records.refCnt()).isZero();
        assertThat(get(fromLeader(follower, 4, Unpooled.EMPTY_BUFFER, 99, 0))).isEqualTo(at(4, 10, 4));
        assertThat(follower.view().highWatermark()).as("within what it has").isEqualTo(10);
        assertThat(get(fromLeader(follower, 3, sent(10, 3, 1), 99, 0))).isInstanceOf(FollowResult.NotFollowing.class);
        assertThat(get(follower.followerLog().position(5))).isInstanceOf(FollowResult.NotFollowing.class);
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aRecoveryReportSkipsTheGapBeforeTheFirstEpoch() {
        long first = 1L << 60;
        Partition follower = assign(led(2, 4, 1, NODE, 2));
        get(fromLeader(follower, 4, Unpooled.copiedBuffer(sent(first, 3, 2), sent(first + 2, 4, 1)), 0, 0));
        assign(led(-1, 5, 2, NODE, 2));
        assertThat(get(follower.followerLog().recoveryReport(5)))
                .extracting(ReplicaReport::epochEnds)
                .isEqualTo(Map.of(-1, first, 3, first + 2, 4, first + 3));
    }

    @Test
    void invalidRecordsAreDroppedAndFetchedAgain() {
        Partition follower = assign(led(2, 4, 1, NODE, 2));
        get(fromLeader(follower, 4, sent(0, 4, 3), 0, 0));
        ByteBuf damaged = sent(3, 4, 1);
        damaged.setByte(damaged.writerIndex() - 1, 99);
        ByteBuf cut = sent(3, 4, 1);
        cut.writerIndex(cut.writerIndex() - 1);
        List<ByteBuf> wrong = List.of(
                damaged,
                cut,
                sent(2, 4, 1),
                sent(3, 3, 1),
                sent(3, 5, 1),
                Unpooled.copiedBuffer(sent(3, 4, 2), sent(4, 4, 1)));
        for (ByteBuf each : wrong) {
            CompletionStage<FollowResult> answer = fromLeader(follower, 4, each, 0, 0);
            sim.owner.runAll();
            assertThat(answer.toCompletableFuture()).isNotDone();
            sim.pass(Duration.ofSeconds(1));
            assertThat(get(answer)).isEqualTo(at(4, 3, 4));
            assertThat(each.refCnt()).isZero();
        }
        assertThat(follower.view().status()).isEqualTo(Status.FOLLOWING);
    }

    @Test
    void repeatedInvalidRecordsAreLoggedOnce() {
        Partition follower = assign(led(2, 4, 1, 2, NODE));
        Logger log = Logger.getLogger(FollowerRole.class.getName());
        List<LogRecord> told = new ArrayList<>();
        Handler handler = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord line) {
                told.add(line);
            }
        };
        log.addHandler(handler);
        try {
            for (int i = 0; i < 20; i++) {
                fromLeader(follower, 4, sent(5, 4, 1).setByte(30, i), 0, 0);
                sim.pass(Duration.ofSeconds(1));
            }
            assertThat(told).hasSize(1);
            get(fromLeader(follower, 4, sent(0, 4, 1), 0, 0));
            assertThat(told).hasSize(2);
        } finally {
            log.removeHandler(handler);
        }
    }

    @Test
    void anErrorLeavesNoCallWaiting() {
        Partition follower = assign(led(2, 4, 1, 2, NODE));
        AtomicBoolean broken = new AtomicBoolean(true);
        follower.subscribeToWrites(changed -> {
            if (broken.getAndSet(false)) {
                throw new LinkageError("nothing is missing but in this test");
            }
        });
        assertThat(get(fromLeader(follower, 4, sent(0, 4, 1), 0, 0))).isEqualTo(new FollowResult.NotFollowing());
        assertThat(follower.view().status()).isEqualTo(PartitionView.Status.OFFLINE);
    }

    @Test
    void theLogIsTruncatedWhereItDivergesFromTheLeaders() {
        Partition follower = assign(led(2, 6, 1, NODE, 2));
        get(fromLeader(follower, 6, Unpooled.copiedBuffer(sent(0, 1, 1), sent(1, 3, 1), sent(2, 5, 1)), 1, 0));
        assertThat(get(follower.followerLog().truncate(6, new EpochEnd(4, 8)))).isEqualTo(at(6, 2, 3));
        assertThat(get(follower.followerLog().truncate(6, new EpochEnd(3, 1)))).isEqualTo(at(6, 1, 1));
        assertThat(get(follower.followerLog().truncateFullyAndStartAt(6, 7)))
                .isEqualTo(new FollowResult.Continue(new FetchPosition(6, 7, -1, 7)));
        assertThat(follower.view().highWatermark()).isEqualTo(7);
    }

    /** Another leader, elected without having been in sync, has the log cut while the disk is busy. */
    @Test
    void aLogStartChosenBeforeATruncationDeletesNothingAfterIt() throws IOException {
        ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        sim.diskPool = tasks::add;
        Partition follower = followerAskedToBeginAtThree();
        assertThat(tasks).hasSize(1);
        assertThat(get(follower.followerLog().truncate(4, new EpochEnd(4, 1)))).isEqualTo(at(4, 1, 4));
        tasks.remove().run();
        assertThat(get(fromLeader(follower, 4, sent(1, 4, 1), 0, 0))).isEqualTo(at(4, 2, 4));
        sim.die(false);
        sim.start();
        Partition again = assign(led(2, 4, 1, NODE, 2));
        assertThat(get(again.followerLog().position(4))).isEqualTo(at(4, 2, 4));
    }

    @Test
    void aLogStartChosenBeforeATruncationDoesNotApplyToLaterWrites() {
        ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        sim.diskPool = tasks::add;
        Partition follower = followerAskedToBeginAtThree();
        get(follower.followerLog().truncate(4, new EpochEnd(4, 1)));
        ByteBuf others = Unpooled.copiedBuffer(sent(1, 4, 1), sent(2, 4, 1), sent(3, 4, 1));
        get(fromLeader(follower, 4, others, 0, 0));
        tasks.remove().run();
        assertThat(get(follower.followerLog().position(4))).isEqualTo(at(4, 4, 4));
    }

    @Test
    void aFailedLogStartCheckpointIsRetried() {
        ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        sim.diskPool = tasks::add;
        Partition follower = followerAskedToBeginAtThree();
        sim.disk.setFaults(new DiskFaults(1000, 0));
        tasks.remove().run();
        sim.disk.setFaults(DiskFaults.NONE);
        sim.diskPool = Runnable::run;
        tasks.forEach(Runnable::run);
        sim.owner.runAll();
        assertThat(follower.view().openLog().startOffset()).isZero();
        sim.pass(Duration.ofSeconds(1));
        assertThat(follower.view().openLog().startOffset()).isEqualTo(3);
    }

    private Partition followerAskedToBeginAtThree() {
        Partition follower = assign(led(2, 4, 1, NODE, 2));
        ByteBuf records = Unpooled.copiedBuffer(sent(0, 4, 1), sent(1, 4, 1), sent(2, 4, 1), sent(3, 4, 1));
        assertThat(get(fromLeader(follower, 4, records, 4, 3))).isEqualTo(at(4, 4, 4));
        return follower;
    }

    @Test
    void aTruncationWaitsOnlyForTheRunningSync() {
        Partition follower = assign(led(2, 6, 1, NODE, 2));
        CompletionStage<FollowResult> appended = fromLeader(follower, 6, sent(0, 6, 1), 0, 0);
        sim.owner.runAll();
        CompletionStage<FollowResult> cut = follower.followerLog().truncate(6, new EpochEnd(6, 0));
        sim.owner.runAll();
        assertThat(follower.view().endOffset()).isEqualTo(1);
        assertThat(get(cut)).isEqualTo(at(6, 0, -1));
        assertThat(appended.toCompletableFuture()).isCompleted();
        assertThat(follower.view().status()).isEqualTo(Status.FOLLOWING);
    }

    @Test
    void aFullDiskDelaysAFollowerAndLosesNothing() {
        Partition follower = assign(led(2, 4, 1, NODE, 2));
        get(fromLeader(follower, 4, sent(0, 4, 1), 0, 0));
        sim.disk.setCapacity(1);
        CompletionStage<FollowResult> refused = fromLeader(follower, 4, sent(1, 4, 1), 0, 0);
        sim.pass(Duration.ofMillis(500));
        assertThat(refused.toCompletableFuture()).isNotDone();
        sim.pass(Duration.ofSeconds(5));
        assertThat(refused.toCompletableFuture())
                .as("the next fetch, which brings the log start")
                .isCompleted();
        sim.disk.setCapacity(Long.MAX_VALUE);
        sim.pass(Duration.ofSeconds(5));
        assertThat(get(refused)).isEqualTo(at(4, 1, 4));
        assertThat(get(fromLeader(follower, 4, sent(1, 4, 1), 2, 0))).isEqualTo(at(4, 2, 4));
    }

    @Test
    void theHighWatermarkSurvivesARestart() throws IOException {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        sim.append(leader, 1, batch(3));
        sim.syncAll();
        fetched(leader, 2, 20, 1, 2);
        sim.pass(SimulatedPartitions.CHECKPOINT_INTERVAL);
        sim.syncAll();
        sim.die(true);
        sim.start();
        Partition again = assign(led(NODE, 2, 2, NODE, 2));
        assertThat(again.view().highWatermark()).isEqualTo(2);
        assertThat(again.view().epochStartOffset()).isEqualTo(3);
    }

    @Test
    void theHighWatermarkIsCheckpointedAgainAfterAPartitionMovesAwayAndBack() throws IOException {
        sim.policy = SimulatedPartitions.ASYNC;
        TopicPartition name = new TopicPartition("t", 0);
        sim.append(assign(led(NODE, 1, 1, NODE)), ALL, batch(5));
        sim.pass(SimulatedPartitions.CHECKPOINT_INTERVAL);
        assertThat(sim.directory().registry().highWatermark(name)).isEqualTo(5);
        sim.announce(topic("t", 1, new PartitionInfo(0, 2, 2, 2, List.of(2, 3), List.of(2))));
        sim.owner.runAll();
        sim.append(assign(led(NODE, 3, 3, NODE)), ALL, batch(2));
        sim.pass(SimulatedPartitions.CHECKPOINT_INTERVAL);
        assertThat(sim.directory().registry().highWatermark(name)).isEqualTo(2);
    }

    @Test
    void aReassignedPartitionIsRemovedWithItsFiles() throws IOException {
        Partition partition = assign(led(NODE, 1, 1, NODE, 2));
        Append waits = sim.append(partition, ALL);
        PartitionInfo elsewhere = new PartitionInfo(0, 2, 2, 2, List.of(2, 3), List.of(2));
        sim.announce(topic("t", 1, elsewhere));
        sim.owner.runAll();
        sim.syncAll();
        assertThat(error(waits)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(partition.view().status()).isEqualTo(Status.CLOSED);
        assertThat(sim.partitions().find(partition.key().topicId(), "t", 0).error())
                .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(sim.disk.exists(SimulatedPartitions.ROOT.resolve("t-0"))).isFalse();
    }

    @Test
    void aWriteListenerIsNotifiedOfEveryWrite() {
        Partition leader = assign(led(NODE, 1, 1, NODE, 2));
        AtomicInteger clients = new AtomicInteger();
        AtomicInteger replicas = new AtomicInteger();
        PartitionListener replica = changed -> replicas.incrementAndGet();
        leader.subscribe(changed -> clients.incrementAndGet());
        leader.subscribeToWrites(replica);
        sim.append(leader, 1);
        assertThat(clients).hasValue(0);
        assertThat(replicas).hasValue(1);
        leader.unsubscribeFromWrites(replica);
        sim.append(leader, 1);
        assertThat(replicas).hasValue(1);
    }

    private static CompletionStage<FollowResult> fromLeader(
            Partition follower, int leaderEpoch, ByteBuf records, long highWatermark, long logStart) {
        return follower.followerLog()
                .appendFromLeader(
                        leaderEpoch,
                        records,
                        new LeaderOffsets(highWatermark, logStart, ArrivalTimes.NONE),
                        Runnable::run);
    }
}
