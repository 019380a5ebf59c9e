package io.rowlock.broker.transaction.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.config.broker.TransactionSettings;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.broker.transaction.state.TransactionCommand.Abort;
import io.rowlock.broker.transaction.state.TransactionCommand.Add;
import io.rowlock.broker.transaction.state.TransactionCommand.End;
import io.rowlock.broker.transaction.state.TransactionCommand.Init;
import io.rowlock.broker.transaction.state.TransactionCommand.Verify;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TransactionMachineTest {

    private static final TransactionSettings SETTINGS = new TransactionSettings(1_000, 1, Duration.ofHours(1), 1, 1);
    private static final List<PartitionId> FIRST = List.of(new PartitionId(new UUID(1, 1), 0));
    private static final List<PartitionId> SECOND = List.of(new PartitionId(new UUID(1, 1), 1));
    private static final short LAST = Short.MAX_VALUE - 1;
    private static final short E0 = 0;
    private static final short E1 = 1;
    private static final Init NEW_PRODUCER = new Init(1_000, -1, (short) -1);

    private TransactionSnapshot state = empty(E0);

    private static TransactionSnapshot empty(short epoch) {
        return new TransactionSnapshot(
                "t",
                5,
                new ProducerEpochs(7, epoch, 7, (short) -1),
                1_000,
                TransactionState.EMPTY,
                0,
                false,
                Set.of(),
                -1,
                0);
    }

    /** Producer id 8 is the next unused one. */
    private ErrorCode apply(TransactionCommand command) {
        Transition next = new TransactionMachine(SETTINGS, 0, 5, -1).apply("t", state, command);
        if (next.action() == Transition.Action.ALLOCATE_PRODUCER_ID) {
            next = new TransactionMachine(SETTINGS, 0, 5, 8).apply("t", state, command);
        }
        state = Objects.requireNonNull(next.state());
        return next.error();
    }

    private void accepts(TransactionCommand command) {
        assertThat(apply(command)).isEqualTo(ErrorCode.NONE);
    }

    private void rejects(TransactionCommand command, ErrorCode error) {
        TransactionSnapshot before = state;
        assertThat(apply(command)).isEqualTo(error);
        assertThat(state).isSameAs(before);
    }

    private void complete() {
        state = TransactionMachine.complete(state, 0);
    }

    @Test
    void version1KeepsTheEpochAndNumbersItsTransactions() {
        rejects(new End(7, E0, false, false), ErrorCode.INVALID_TXN_STATE);
        accepts(new Add(7, E0, FIRST));
        rejects(new Verify(7, E0, SECOND), ErrorCode.TRANSACTION_ABORTABLE);
        rejects(new Add(7, E0, SECOND), ErrorCode.POLICY_VIOLATION);
        rejects(new Add(9, E0, FIRST), ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        accepts(new End(7, E0, true, false));
        accepts(new End(7, E0, true, false));
        rejects(new End(7, E0, false, false), ErrorCode.INVALID_TXN_STATE);
        rejects(new Add(7, E0, FIRST), ErrorCode.CONCURRENT_TRANSACTIONS);
        complete();
        accepts(new Add(7, E0, SECOND));
        assertThat(state.number()).isEqualTo(2);
        rejects(new Abort(1), ErrorCode.INVALID_TXN_STATE);
    }

    @Test
    void version2AcceptsARetryOnlyUntilTheNextTransaction() {
        rejects(new End(7, E0, true, true), ErrorCode.INVALID_TXN_STATE);
        accepts(new End(7, E0, false, true));
        complete();
        accepts(new End(7, E0, false, true));
        rejects(new End(7, E0, true, true), ErrorCode.PRODUCER_FENCED);
        accepts(new Add(7, E1, FIRST));
        rejects(new End(7, E0, false, true), ErrorCode.PRODUCER_FENCED);
        rejects(new Init(1_000, 7, E0), ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void aNewProducerAbortsAndFencesTheOldOne() {
        accepts(new Add(7, E0, FIRST));
        assertThat(apply(NEW_PRODUCER)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(state.state()).isEqualTo(TransactionState.PREPARE_ABORT);
        rejects(new End(7, E0, false, true), ErrorCode.PRODUCER_FENCED);
        complete();
        accepts(NEW_PRODUCER);
        assertThat(state.producer().epoch()).isEqualTo((short) 2);
    }

    /**
     * After a restore or an expiry, the id is unknown. As in Kafka, the row does not record the producer id in the request.
     * The client chooses it, and could name another user's producer.
     */
    @Test
    void aRepeatedRequestThatCreatedTheIdAgainIsFenced() {
        state = state.finished(TransactionState.DEAD, 0);
        accepts(new Init(1_000, 7, E0));
        assertThat(state.producer()).isEqualTo(ProducerEpochs.first(8));
        rejects(new Init(1_000, 7, E0), ErrorCode.PRODUCER_FENCED);
        accepts(NEW_PRODUCER);
    }

    @Test
    void aProducerBumpsItsOwnEpochOnceAndRecoversFromATimeout() {
        rejects(new Init(1_001, 7, E0), ErrorCode.INVALID_TRANSACTION_TIMEOUT);
        accepts(new Init(1_000, 7, E0));
        accepts(new Init(1_000, 7, E0));
        accepts(new Add(7, E1, FIRST));
        accepts(new Abort(1));
        complete();
        rejects(new End(7, E1, true, false), ErrorCode.PRODUCER_FENCED);
        accepts(new Init(1_000, 7, E1));
        assertThat(state.producer().epoch()).isEqualTo((short) 2);
    }

    @Test
    void anExhaustedEpochEndsUnderTheOldProducerId() {
        state = empty(LAST);
        accepts(new Add(7, LAST, FIRST));
        accepts(new End(7, LAST, true, true));
        assertThat(state.markerProducerId()).isEqualTo(7);
        assertThat(state.markerEpoch()).isEqualTo(Short.MAX_VALUE);
        complete();
        accepts(new End(7, LAST, true, true));
        accepts(new Add(8, E0, FIRST));
        assertThat(state.markerProducerId()).isEqualTo(8);
    }

    @Test
    void aCommitAfterATimeoutIsFencedButAnAbortSucceeds() {
        accepts(new Add(7, E0, FIRST));
        accepts(new Abort(1));
        rejects(new End(7, E0, true, true), ErrorCode.PRODUCER_FENCED);
        complete();
        rejects(new End(7, E0, true, true), ErrorCode.PRODUCER_FENCED);
        accepts(new End(7, E0, false, true));
    }

    @Test
    void aTimeoutInTheLastEpochFencesLikeAnyOther() {
        state = empty(LAST);
        accepts(new Add(7, LAST, FIRST));
        accepts(new Abort(1));
        rejects(new Add(7, LAST, FIRST), ErrorCode.PRODUCER_FENCED);
        rejects(new End(7, LAST, true, false), ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void theCoordinatorEpochNeverOverflows() {
        assertThat(state.coordinatorEpoch(8)).isEqualTo(3);
        assertThat(state.coordinatorEpoch(1L << 40)).isEqualTo(Integer.MAX_VALUE);
    }
}
