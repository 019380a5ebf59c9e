package io.rowlock.ports.async;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatcherTest {

    private final SimScheduler scheduler = new SimScheduler(new SimClock());
    private final List<List<String>> batches = new ArrayList<>();
    /** An item's key is its first letter. */
    private final Batcher<String> batcher = new Batcher<>(2, item -> item.charAt(0), Runnable::run, batches::add);

    @Test
    void itemsThatArriveDuringABatchFormTheNextBatches() {
        List.of("a1", "b1", "c1", "d1", "b2").forEach(batcher::add);
        assertThat(batches).containsExactly(List.of("a1"));
        batcher.next();
        batcher.next();
        batcher.next();
        batcher.add("e1");
        assertThat(batches).containsExactly(List.of("a1"), List.of("b2", "c1"), List.of("d1"), List.of("e1"));
    }

    @Test
    void aRetryDoesNotReplaceANewerItem() {
        batcher.add("a1");
        batcher.add("a2");
        batcher.retry(List.of("a1"), scheduler);
        batcher.add("b1");
        assertThat(batches).hasSize(1);
        scheduler.advance(Duration.ofMillis(50));
        assertThat(batches).containsExactly(List.of("a1"), List.of("a2", "b1"));
    }

    @Test
    void theBackoffDoublesUpToTwoSecondsUntilItIsReset() {
        batcher.add("a1");
        List.of(50, 100, 200, 400, 800, 1600, 2000, 2000).forEach(this::assertRetriesAfterMillis);
        batcher.resetBackoff();
        assertRetriesAfterMillis(50);
    }

    private void assertRetriesAfterMillis(int millis) {
        batches.clear();
        batcher.retry(List.of("a1"), scheduler);
        scheduler.advance(Duration.ofMillis(millis - 1));
        assertThat(batches).isEmpty();
        scheduler.advance(Duration.ofMillis(1));
        assertThat(batches).containsExactly(List.of("a1"));
    }
}
