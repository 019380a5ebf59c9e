package io.rowlock.http.api.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Topics;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.HttpProblem;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the cases of an idempotent produce that a test cannot cause on a running node. */
@SafetyTier
class ProducerLimitsTest {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private long nextId;

    private CompletionStage<InitProducerIdResponse> allocate() {
        return CompletableFuture.completedFuture(new InitProducerIdResponse().setProducerId(nextId++));
    }

    @Test
    void aWriteGoesOnWithoutAnIdThatIsLateAndTheNextOneUsesIt() {
        ProducerPool pool = new ProducerPool();
        CompletableFuture<InitProducerIdResponse> late = new CompletableFuture<>();
        try (ProducerPool.Loan loan = pool.borrow(() -> late)) {
            assertThat(loan.next()).isEqualTo(BatchProducer.NONE);
        }
        late.complete(new InitProducerIdResponse().setProducerId(7));
        try (ProducerPool.Loan first = pool.borrow(this::allocate);
                ProducerPool.Loan second = pool.borrow(this::allocate)) {
            assertThat(List.of(first.next(), second.next()))
                    .containsExactly(new BatchProducer(7, (short) 0), new BatchProducer(0, (short) 0));
        }
    }

    @Test
    void thePoolReplacesAnIdWhoseEpochsAreUsedUp() {
        ProducerPool pool = new ProducerPool();
        for (int write = 0; write < 32_769; write++) {
            try (ProducerPool.Loan loan = pool.borrow(this::allocate)) {
                assertThat(loan.next()).isEqualTo(new BatchProducer(write / 32_767, (short) (write % 32_767)));
            }
        }
    }

    @Test
    void concurrentWritesHaveDifferentIds() {
        ProducerPool pool = new ProducerPool();
        for (short epoch = 0; epoch < 2; epoch++) {
            try (ProducerPool.Loan first = pool.borrow(this::allocate);
                    ProducerPool.Loan second = pool.borrow(this::allocate)) {
                assertThat(List.of(first.next(), second.next()))
                        .containsExactlyInAnyOrder(new BatchProducer(0, epoch), new BatchProducer(1, epoch));
            }
        }
    }

    @Test
    void aTokenExpires() {
        List<Topics.Partition> topic =
                List.of(new Topics.Partition(PARTITION, UUID.randomUUID(), 1, List.of(1), List.of(1), List.of()));
        ProducerToken.parse(ProducerToken.of(5, topic).text()).check(topic);

        assertThatThrownBy(() -> new ProducerToken(5, topic.get(0).topicId(), 1, 0).check(topic))
                .isInstanceOfSatisfying(
                        HttpProblem.class,
                        problem -> assertThat(problem.detail()).contains("expired at 1970"));
    }

    /** Returns a write of six batches, whose first one is sent. */
    private static PartitionWrite sending(BatchProducer producer) {
        PartitionWrite write = new PartitionWrite(PARTITION, producer, () -> producer, PartitionWrite.Rejection.STOP);
        for (int i = 0; i < 6; i++) {
            write.add(OutgoingRecord.of("t", null, new byte[300_000]));
        }
        write.encodeBatch().release();
        return write;
    }

    private static PartitionProduceResponse response(ErrorCode error) {
        return new PartitionProduceResponse().setErrorCode(error.code()).setBaseOffset(8);
    }

    @ParameterizedTest
    @EnumSource(names = {"DUPLICATE_SEQUENCE_NUMBER", "OUT_OF_ORDER_SEQUENCE_NUMBER"})
    void fiveLaterBatchesConfirmOneThatTheLeaderHasForgotten(ErrorCode error) {
        PartitionWrite write = sending(new BatchProducer(1, (short) 0));

        write.onResponse(response(error));
        for (int i = 0; i < 5; i++) {
            assertThat(write.result(0).failure()).as("after %s batches", i).isNotNull();
            write.onResponse(response(ErrorCode.NONE));
        }

        assertThat(List.of(write.result(0), write.result(1)))
                .containsExactly(new PartitionWrite.Result(0, null, null), new PartitionWrite.Result(0, 8L, null));
    }

    @Test
    void aBatchWithoutAProducerIdIsNotRetriedAfterAnUnknownOutcome() {
        PartitionWrite write = sending(BatchProducer.NONE);

        assertThat(write.onResponse(response(ErrorCode.NOT_LEADER_OR_FOLLOWER))).isNull();

        assertThat(write.isDone()).isTrue();
        assertThat(write.result(1).failure()).isNotNull();
    }

    @Test
    void aBatchThatMayBeWrittenIsNotSplitWhenItsRetryIsInvalid() {
        BatchProducer producer = new BatchProducer(1, (short) 0);
        PartitionWrite write = new PartitionWrite(PARTITION, producer, () -> producer, PartitionWrite.Rejection.SKIP);
        write.add(OutgoingRecord.of("t", null, new byte[1]));
        write.add(OutgoingRecord.of("t", null, new byte[1]));

        CommandException unknown = write.onResponse(response(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        write.onResponse(response(ErrorCode.INVALID_TIMESTAMP));

        assertThat(write.isDone()).isTrue();
        assertThat(write.result(1).failure()).isNotNull().isSameAs(unknown);
    }

    @Test
    void aLaterFailureDoesNotHideThatTheBatchWasAppended() {
        PartitionWrite write = sending(new BatchProducer(1, (short) 0));

        CommandException appended = write.onResponse(response(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND));
        write.abandon(AdminErrors.failure(ErrorCode.NOT_ENOUGH_REPLICAS, "Too few replicas."));

        assertThat(write.result(0).failure()).isNotNull().isSameAs(appended);
    }
}
