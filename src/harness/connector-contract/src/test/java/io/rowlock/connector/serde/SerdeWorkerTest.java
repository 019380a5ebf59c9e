package io.rowlock.connector.serde;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.SerializationException;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class SerdeWorkerTest {

    /** Blocks until it is released or interrupted. */
    public static final class Blocking implements AutoCloseable {

        private final CountDownLatch entered = new CountDownLatch(1);
        private final CountDownLatch released = new CountDownLatch(1);
        private volatile boolean isClosed;

        String call() {
            entered.countDown();
            try {
                released.await();
                return isClosed ? "closed" : "done";
            } catch (InterruptedException e) {
                return "interrupted";
            }
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private final SerdeWorker worker = new SerdeWorker("test");
    private final Blocking serde = (Blocking) worker.instantiate(Blocking.class.getName());

    private CompletableFuture<String> submit() {
        return worker.<String>run(() -> {
                    worker.checkOpen();
                    return Uni.createFrom().item(serde.call());
                })
                .subscribeAsCompletionStage();
    }

    @Test
    void closeLetsQueuedTasksFinishFirst() {
        CompletableFuture<String> first = submit();
        CompletableFuture<String> second = submit();
        CompletableFuture<Void> closed = worker.close(Wait.TIMEOUT).subscribeAsCompletionStage();
        serde.released.countDown();
        Wait.result(closed);
        assertThat(first).isCompletedWithValue("done");
        assertThat(second).isCompletedWithValue("done");
        assertThat(serde.isClosed).isTrue();
    }

    @Test
    void closeInterruptsABlockedSerdeAndFailsQueuedTasks() throws InterruptedException {
        CompletableFuture<String> first = submit();
        CompletableFuture<String> second = submit();
        serde.entered.await();
        Wait.result(worker.close(Duration.ZERO).subscribeAsCompletionStage());
        assertThat(Wait.result(first)).isEqualTo("interrupted");
        assertThat(second)
                .failsWithin(Wait.TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(SerializationException.class);
        Wait.until("the serde is closed", () -> serde.isClosed);
    }
}
