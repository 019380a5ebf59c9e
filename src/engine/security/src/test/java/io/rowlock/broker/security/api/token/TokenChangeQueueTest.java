package io.rowlock.broker.security.api.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class TokenChangeQueueTest {
    private final TokenChangeQueue queue = new TokenChangeQueue(Runnable::run);
    private final List<CompletableFuture<String>> started = new ArrayList<>();

    private CompletionStage<String> start() {
        CompletableFuture<String> transaction = new CompletableFuture<>();
        started.add(transaction);
        return transaction;
    }

    @Test
    void runsOneAtATimeAlsoAfterAFailureAndBoundsTheRest() {
        List<CompletionStage<String>> results = new ArrayList<>();
        for (int i = 0; i < TokenChangeQueue.WAITING_MAX; i++) {
            results.add(queue.submit(this::start));
        }
        assertThat(results).doesNotContainNull();
        assertThat(queue.submit(this::start)).isNull();
        assertThat(started).hasSize(1);

        started.get(0).completeExceptionally(new IllegalStateException("down"));
        started.get(1).complete("done");

        assertThat(results.get(0)).isCompletedExceptionally();
        assertThat(results.get(1)).isCompletedWithValue("done");
        assertThat(started).hasSize(3);
        assertThat(queue.submit(this::start)).isNotNull();
    }
}
