package io.rowlock.broker.simulation.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The results and the lock of {@code rowlock.consume}. It runs against the SQL function, and against its model in the simulations. */
public interface ConsumeCallContract {

    /** The result of a call. */
    enum Outcome {
        NEW,
        ALREADY_PROCESSED,
        ERROR
    }

    /** A transaction that has begun with a call. */
    record Call(CompletableFuture<Outcome> outcome, DatabaseFixture.OpenTransaction transaction) {}

    /** Returns once the call has its result, or waits for a lock. */
    Call consume(long offset, long expected);

    private Outcome consumeAndEnd(long offset, long expected) {
        Call call = consume(offset, expected);
        Outcome outcome = call.outcome().join();
        call.transaction().end(outcome == Outcome.NEW);
        return outcome;
    }

    @Test
    default void aRecordIsNewOnceAndOnlyAGapOfTheLogIsSkipped() {
        assertThat(consumeAndEnd(1, 1)).isEqualTo(Outcome.ERROR);
        assertThat(consumeAndEnd(0, 0)).isEqualTo(Outcome.NEW);
        assertThat(consumeAndEnd(0, 0)).isEqualTo(Outcome.ALREADY_PROCESSED);
        assertThat(consumeAndEnd(5, 2)).isEqualTo(Outcome.ERROR);
        assertThat(consumeAndEnd(5, 1)).isEqualTo(Outcome.NEW);
        assertThat(consumeAndEnd(3, 1)).isEqualTo(Outcome.ALREADY_PROCESSED);
        assertThat(consumeAndEnd(8, 1)).isEqualTo(Outcome.NEW);
    }

    @Test
    default void aSecondConsumerWaitsForTheFirstOnesCommit() {
        assertThat(outcomeAfterTheFirstConsumerEnds(true)).isEqualTo(Outcome.ALREADY_PROCESSED);
    }

    @Test
    default void aSecondConsumerTakesTheRecordAfterARollback() {
        assertThat(outcomeAfterTheFirstConsumerEnds(false)).isEqualTo(Outcome.NEW);
    }

    private Outcome outcomeAfterTheFirstConsumerEnds(boolean commit) {
        Call first = consume(0, 0);
        Call second = consume(0, 0);
        assertThat(first.outcome()).isCompletedWithValue(Outcome.NEW);
        assertThat(second.outcome()).isNotDone();
        first.transaction().end(commit);
        return second.outcome().join();
    }
}
