package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CallingThreadTest {

    private final List<Thread> threads = new ArrayList<>();

    private void step() {
        threads.add(Thread.currentThread());
    }

    @Test
    void stepsReturnToTheCallingThread() throws Exception {
        CallingThread.run(steps -> CompletableFuture.runAsync(() -> {}).thenRunAsync(this::step, steps));

        assertThat(threads).containsExactly(Thread.currentThread());
    }

    @Test
    void throwsTheFailureOfAStepUnwrapped() {
        IOException failure = new IOException("the port is taken");

        assertThatThrownBy(() -> CallingThread.run(steps -> Stages.run(steps, () -> {
                            throw failure;
                        })
                        .thenRunAsync(this::step, steps)))
                .isSameAs(failure);
        assertThat(threads).isEmpty();
    }

    @Test
    void noStepRunsAfterAnInterrupt() {
        assertThatThrownBy(() -> CallingThread.run(steps ->
                        Stages.run(steps, Thread.currentThread()::interrupt).thenRunAsync(this::step, steps)))
                .isInstanceOf(InterruptedException.class);
        assertThat(threads).isEmpty();
    }
}
