package io.rowlock.broker.partition;

import static io.rowlock.broker.partition.SimulatedPartitions.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.partition.fetch.LeaderOffsets;
import io.rowlock.broker.partition.storage.GroupCommitDelay;
import io.rowlock.broker.partition.transaction.OpenTransaction;
import io.rowlock.broker.partition.transaction.TransactionMarker;
import io.rowlock.broker.partition.transaction.TransactionVerifier;
import io.rowlock.broker.partition.transaction.TransactionalWrite;
import io.rowlock.log.ReadResult;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader's verification of transactional batches, its markers and its last stable offset, step by step. */
class PartitionTransactionsTest {

    private static final long PRODUCER = 7;
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final SimulatedPartitions sim = new SimulatedPartitions();
    private final Deque<CompletableFuture<TransactionVerifier.Result>> verifications = new ArrayDeque<>();
    private final List<ByteBuf> buffers = new ArrayList<>();
    private final Object connection = new Object();
    private boolean bumpsEpoch;
    private Partition partition;

    @BeforeEach
    void start() throws IOException {
        sim.start();
        partition = sim.assign(topic("t", 1, 0));
        settle();
    }

    @AfterEach
    void nothingLeaks() {
        assertThat(buffers).allMatch(buffer -> buffer.refCnt() == 0);
    }

    @Test
    void verifiesOnlyTheFirstBatchAndPreservesTheConnectionsOrder() {
        CompletableFuture<AppendOutcome> first = produce(0, 0);
        CompletableFuture<AppendOutcome> plain = send(SimulatedPartitions.batch(1), null);
        CompletableFuture<AppendOutcome> second = produce(0, 1);
        assertThat(partition.view().endOffset()).isZero();
        respond(ErrorCode.NONE, 1);
        assertThat(List.of(first, plain, second, produce(0, 2)))
                .map(each -> done(each).baseOffset())
                .containsExactly(0L, 1L, 2L, 3L);
        assertThat(verifications).isEmpty();
        assertThat(partition.view().highWatermark()).isEqualTo(4);
        assertThat(partition.view().lastStableOffset()).isZero();
    }

    @Test
    void theLastStableOffsetMovesWhenTheMarkerIsDurable() throws IOException {
        begin(0, 0, 1);
        List<Long> notified = new ArrayList<>();
        partition.subscribe(changed -> notified.add(changed.view().lastStableOffset()));
        CompletableFuture<ErrorCode> written =
                partition.transactions().writeMarker(abort(0, 1), -1, LIMIT).toCompletableFuture();
        sim.owner.runAll();
        assertThat(written).isNotDone();
        assertThat(partition.view().lastStableOffset()).isZero();
        settle();
        assertThat(written).isCompletedWithValue(ErrorCode.NONE);
        assertThat(notified).containsExactly(2L);
        ReadResult.FetchSlice slice =
                (ReadResult.FetchSlice) partition.view().leaderLog().readCommitted(0, 2, 1000, true);
        slice.records().release();
        assertThat(slice.aborted()).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
    }

    @Test
    void aFailedVerificationRejectsTheProducersLaterBatchesToo() {
        List<CompletableFuture<AppendOutcome>> sent =
                List.of(produce(0, 0), produce(0, 1), send(SimulatedPartitions.batch(1), null));
        respond(ErrorCode.INVALID_TXN_STATE, -1);
        assertThat(sent)
                .map(each -> done(each).error())
                .containsExactly(ErrorCode.INVALID_TXN_STATE, ErrorCode.INVALID_TXN_STATE, ErrorCode.NONE);
        assertThat(open()).isEmpty();
    }

    @Test
    void aMarkerVoidsARunningVerification() {
        CompletableFuture<AppendOutcome> late = produce(0, 0);
        assertThat(write(abort(0, 1))).isEqualTo(ErrorCode.NONE);
        respond(ErrorCode.NONE, 1);
        assertThat(late).isNotDone();
        respond(ErrorCode.INVALID_TXN_STATE, -1);
        assertThat(done(late).error()).isEqualTo(ErrorCode.INVALID_TXN_STATE);
        assertThat(open()).isEmpty();
    }

    @Test
    void aDuplicateAfterTheMarkerGetsItsOriginalOffset() {
        begin(0, 0, 1);
        write(abort(0, 1));
        assertThat(done(produce(0, 0)).baseOffset()).isZero();
        assertThat(open()).isEmpty();
    }

    @Test
    void aDelayedMarkerDoesNotEndTheNextTransaction() {
        begin(0, 0, 1);
        write(abort(0, 1));
        sim.pass(Duration.ofSeconds(1));
        long since = sim.clock.monotonicNanos();
        begin(0, 1, 2);
        assertThat(write(abort(0, 1))).isEqualTo(ErrorCode.NONE);
        assertThat(open()).containsExactly(new OpenTransaction(PRODUCER, (short) 0, 2, 1, since));

        sim.assign(topic("t", 1, 1));
        assertThat(done(partition.transactions().writeMarker(abort(0, 1), 0, LIMIT)))
                .isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        assertThat(open()).hasSize(1);
    }

    @Test
    void aMarkerWithABumpedEpochIsIdempotentAndFencesTheOldEpoch() {
        bumpsEpoch = true;
        begin(0, 0, 1);
        TransactionMarker marker = new TransactionMarker(PRODUCER, (short) 1, true, 5, true, -1, -1);
        assertThat(write(marker)).isEqualTo(ErrorCode.NONE);
        assertThat(write(marker)).isEqualTo(ErrorCode.NONE);
        assertThat(done(produce(0, 1)).error()).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
        begin(1, 0, 2);
        assertThat(write(marker)).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
        assertThat(write(new TransactionMarker(PRODUCER, (short) 2, true, 4, true, -1, -1)))
                .isEqualTo(ErrorCode.TRANSACTION_COORDINATOR_FENCED);
        assertThat(open()).hasSize(1);
    }

    @Test
    void anUnknownProducerThatBumpsEpochsMustBeginWithSequenceZero() {
        bumpsEpoch = true;
        CompletableFuture<AppendOutcome> append = produce(0, 3);
        respond(ErrorCode.NONE, 1);
        assertThat(done(append).error()).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void aRepairMarkerAppliesOnlyToItsFirstOffset() {
        begin(0, 0, 1);
        assertThat(write(new TransactionMarker(PRODUCER, (short) 0, false, 0, false, -1, 9)))
                .isEqualTo(ErrorCode.NONE);
        assertThat(open()).hasSize(1);
        assertThat(write(new TransactionMarker(PRODUCER, (short) 0, false, 0, false, -1, 0)))
                .isEqualTo(ErrorCode.NONE);
        assertThat(open()).isEmpty();
    }

    @Test
    void aRepairMarkerSparesLaterBatchesAndFencesNoCoordinator() {
        write(new TransactionMarker(PRODUCER, (short) 0, false, 5, false, -1, -1));
        begin(0, 0, 1);
        TransactionMarker outdated = TransactionMarker.abortOf(open().get(0), 0);
        done(produce(0, 1));
        write(outdated);
        assertThat(open()).hasSize(1);
        assertThat(write(TransactionMarker.abortOf(open().get(0), 1))).isEqualTo(ErrorCode.NONE);
        assertThat(open()).isEmpty();
        assertThat(done(partition.activeProducers()).get(0).coordinatorEpoch()).isEqualTo(5);
    }

    @Test
    void aFencedCoordinatorCannotReopenATransaction() {
        write(new TransactionMarker(PRODUCER, (short) 0, false, 5, false, 1, -1));
        CompletableFuture<AppendOutcome> late = produce(0, 0);
        verifications.remove().complete(new TransactionVerifier.Result(ErrorCode.NONE, 1, 4));
        assertThat(done(late).error()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(open()).isEmpty();
    }

    @Test
    void theNextEpochDoesNotCommitAHangingBatch() throws IOException {
        begin(0, 0, 1);
        begin(1, 0, 2);
        write(new TransactionMarker(PRODUCER, (short) 2, true, 0, true, 2, -1));
        ReadResult.FetchSlice slice =
                (ReadResult.FetchSlice) partition.view().leaderLog().readCommitted(0, 4, 1000, true);
        slice.records().release();
        assertThat(slice.aborted()).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
        assertThat(partition.view().lastStableOffset()).isEqualTo(4);
    }

    @Test
    void aProducerInATransactionMayNotWriteOutsideIt() {
        begin(0, 0, 1);
        assertThat(done(send(SimulatedPartitions.batch(PRODUCER, 1), null)).error())
                .isEqualTo(ErrorCode.INVALID_TXN_STATE);
    }

    @Test
    void heldBatchesAreBoundedAndEndWithTheLeaderEpoch() {
        List<CompletableFuture<AppendOutcome>> held = new ArrayList<>();
        for (int i = 0; i < PendingVerifications.HELD_BATCHES_MAX; i++) {
            held.add(produce(0, i));
        }
        assertThat(done(produce(0, held.size())).error()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        sim.assign(topic("t", 1, 1));
        respond(ErrorCode.NONE, 1);
        assertThat(held).allMatch(each -> done(each).error() == ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(partition.view().endOffset()).isZero();
    }

    @Test
    void aFollowerHoldsItsLastStableOffsetUntilTheMarkerIsCommitted() {
        begin(0, 0, 1);
        sim.assign(topic("t", 1, new PartitionInfo(0, 2, 1, 1, List.of(1, 2), List.of(1, 2))));
        ByteBuf marker = new EndTransactionMarker(true, 0).toBatch(PRODUCER, (short) 0, 1);
        new RecordBatch(marker).setBaseOffset(1);
        new RecordBatch(marker).setPartitionLeaderEpoch(1);
        done(partition
                .followerLog()
                .appendFromLeader(1, marker, new LeaderOffsets(1, 0, ArrivalTimes.NONE), Runnable::run));
        assertThat(partition.view().lastStableOffset()).isZero();
        done(partition
                .followerLog()
                .appendFromLeader(1, Unpooled.EMPTY_BUFFER, new LeaderOffsets(2, 0, ArrivalTimes.NONE), Runnable::run));
        assertThat(partition.view().lastStableOffset()).isEqualTo(2);
        assertThat(write(abort(0, 1))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    private static TransactionMarker abort(int epoch, long number) {
        return new TransactionMarker(PRODUCER, (short) epoch, false, 0, false, number, -1);
    }

    private ErrorCode write(TransactionMarker marker) {
        return done(partition.transactions().writeMarker(marker, -1, LIMIT));
    }

    private List<OpenTransaction> open() {
        return done(partition.transactions().open());
    }

    private void begin(int epoch, int sequence, long number) {
        CompletableFuture<AppendOutcome> append = produce(epoch, sequence);
        respond(ErrorCode.NONE, number);
        assertThat(done(append).error()).isEqualTo(ErrorCode.NONE);
    }

    private void respond(ErrorCode error, long number) {
        assertThat(verifications).hasSize(1);
        verifications.remove().complete(new TransactionVerifier.Result(error, number));
        settle();
    }

    private CompletableFuture<AppendOutcome> produce(int epoch, int sequence) {
        ByteBuf batch = new RecordBatchBuilder(CompressionType.NONE)
                .producer(PRODUCER, (short) epoch, sequence)
                .transactional()
                .add(1, null, null)
                .build();
        return send(batch, new TransactionalWrite() {
            @Override
            public boolean bumpsEpoch() {
                return bumpsEpoch;
            }

            @Override
            public CompletionStage<TransactionVerifier.Result> verify(
                    long producerId, short producerEpoch, PartitionId id) {
                CompletableFuture<TransactionVerifier.Result> result = new CompletableFuture<>();
                verifications.add(result);
                return result;
            }
        });
    }

    private CompletableFuture<AppendOutcome> send(ByteBuf batch, @Nullable TransactionalWrite transaction) {
        buffers.add(batch);
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        PartitionAppend append = new PartitionAppend(
                partition,
                batch,
                PartitionAppend.ACKS_ALL,
                sim.clock.monotonicNanos() + LIMIT.toNanos(),
                outcome::complete);
        append.setSource(connection, transaction);
        partition.owner().append(List.of(append), Runnable::run);
        sim.owner.runAll();
        return outcome;
    }

    private <T> T done(CompletionStage<T> stage) {
        settle();
        assertThat(stage).isDone();
        return stage.toCompletableFuture().join();
    }

    private void settle() {
        sim.owner.runAll();
        sim.pass(Duration.ofNanos(GroupCommitDelay.WAIT_NANOS_MAX));
        sim.syncAll();
    }
}
