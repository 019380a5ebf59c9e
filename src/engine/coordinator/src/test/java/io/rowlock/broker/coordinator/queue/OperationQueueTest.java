package io.rowlock.broker.coordinator.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimOwner;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationQueueTest implements OperationQueue.Shard {
    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final SimOwner owner = new SimOwner();
    private final OperationQueue queue = new OperationQueue(
            new InMemoryCoordinatorStore(new InMemoryMetadataStore(clock, new SimRandom(1)), clock),
            owner,
            clock,
            scheduler,
            this,
            OperationQueue.Limits.DEFAULT);
    private final List<String> statements = new ArrayList<>();
    private CompletableFuture<Set<Integer>> running = new CompletableFuture<>();

    @Test
    void consumersThatTakeTurnsComeToShareAStatement() {
        commit("a");
        commit("b");
        finishStatement();
        commit("a");

        assertThat(statements).containsExactly("a", "ba");
    }

    @Test
    void aCommitWaitsOnlyBrieflyForOneThatNeverArrives() {
        commit("a");
        commit("b");
        finishStatement();
        scheduler.advance(Duration.ofMillis(2));
        owner.runAll();

        assertThat(statements).containsExactly("a", "b");
    }

    @Test
    void aLoneConsumerNeverWaits() {
        commit("a");
        finishStatement();
        commit("a");

        assertThat(statements).containsExactly("a", "a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTimeoutIsAProblemUntilItsGroupCommitsOrGivesUp(boolean commits) {
        commit("a");
        running.completeExceptionally(new StatementTimedOutException("lock timeout", new SQLException()));
        owner.runAll();
        scheduler.advance(Duration.ofSeconds(61));
        commit("b");
        finishStatement();
        assertThat(problems()).singleElement().asString().endsWith("lock timeout");

        if (commits) {
            commit("a");
            finishStatement();
        } else {
            scheduler.advance(Duration.ofMinutes(1));
        }
        assertThat(problems()).isEmpty();
    }

    private List<String> problems() {
        List<String> messages = new ArrayList<>();
        queue.report((kind, topic, message, details) -> messages.add(message));
        return messages;
    }

    private void finishStatement() {
        scheduler.advance(Duration.ofMillis(50));
        running.complete(Set.of());
        owner.runAll();
    }

    private void commit(String group) {
        owner.execute(() -> queue.add(new Commit(group)));
        owner.runAll();
    }

    @Override
    public int slotOf(String key) {
        return 0;
    }

    @Override
    public Long epoch(int slot) {
        return 1L;
    }

    @Override
    public void onSlotsLost(Set<Integer> slots) {
        throw new AssertionError(slots);
    }

    @Override
    public void onStoreFailure(Throwable failure) {
        throw new AssertionError(failure);
    }

    private final class Commit extends StoreOperation {
        Commit(String group) {
            super(group, 0, NO_DEADLINE);
        }

        @Override
        protected boolean isRepeatedAtOnce() {
            return true;
        }

        @Override
        protected CompletionStage<Set<Integer>> send(
                CoordinatorStore store, Map<Integer, Long> held, List<StoreOperation> batch) {
            statements.add(batch.stream().map(StoreOperation::key).collect(Collectors.joining()));
            running = new CompletableFuture<>();
            return running;
        }

        @Override
        public void complete(long nowNanos) {}

        @Override
        public void fail(ErrorCode error) {
            assertThat(error).isEqualTo(OperationQueue.TRY_AGAIN);
        }
    }
}
