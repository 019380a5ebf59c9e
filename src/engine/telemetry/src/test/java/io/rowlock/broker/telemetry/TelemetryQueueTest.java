package io.rowlock.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.SimClock;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TelemetryQueueTest {
    private final Queue<Runnable> workers = new ArrayDeque<>();
    private final SimClock clock = new SimClock();
    private final TelemetryQueue queue = new TelemetryQueue(workers::add, clock);

    private CompletableFuture<String> submit(int bytes) {
        return queue.submit(bytes, () -> "done", "full").toCompletableFuture();
    }

    @Test
    void aRequestThatHasWaitedLongBehindOthersIsRejected() {
        CompletableFuture<String> first = submit(0);
        CompletableFuture<String> second = submit(0);
        clock.advance(TelemetryQueue.MAX_WAIT.plusMillis(1));
        workers.remove().run();
        workers.remove().run();

        assertThat(first).isCompletedWithValue("done");
        assertThat(second).isCompletedWithValue("full");
    }

    @Test
    void requestsRunOneAtATimeAndAreBounded() {
        CompletableFuture<String> failing = queue.<String>submit(
                        TelemetryQueue.MAX_BYTES - TelemetryQueue.MIN_REQUEST_BYTES,
                        () -> {
                            throw new IllegalStateException("a bug");
                        },
                        "full")
                .toCompletableFuture();
        CompletableFuture<String> last = submit(0);
        assertThat(submit(0)).isCompletedWithValue("full");
        assertThat(workers).hasSize(1);

        workers.remove().run();
        workers.remove().run();
        assertThat(failing).isCompletedExceptionally();
        assertThat(last).isCompletedWithValue("done");
        assertThat(submit(TelemetryQueue.MAX_BYTES)).isNotDone();
    }
}
