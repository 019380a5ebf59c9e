package io.rowlock.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SystemSchedulerTest {

    @Test
    void runsReportsAndCancels() throws InterruptedException {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        try (SystemScheduler scheduler = new SystemScheduler("scheduler-test", seen::add)) {
            Scheduler.Timer never = scheduler.schedule(Duration.ofHours(1), () -> seen.add("never"));
            scheduler.schedule(Duration.ofMillis(-5), () -> {
                throw new IllegalStateException("thrown");
            });
            assertThat(seen.poll(30, TimeUnit.SECONDS)).isInstanceOf(IllegalStateException.class);
            Scheduler.Timer ran = scheduler.schedule(Duration.ofMillis(1), () -> seen.add("ran"));
            assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("ran");
            // The scheduler has one thread, so the earlier task has returned when a later one runs.
            scheduler.schedule(Duration.ZERO, () -> seen.add("later"));
            assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("later");
            assertThat(never.cancel()).isTrue();
            assertThat(never.cancel()).isFalse();
            assertThat(ran.cancel()).isFalse();
        }
    }

    @Test
    void aRunningTaskCannotBeCancelled() {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        try (SystemScheduler scheduler = new SystemScheduler("scheduler-test", started::completeExceptionally)) {
            Scheduler.Timer running = scheduler.schedule(Duration.ZERO, () -> {
                started.complete(null);
                mayEnd.join();
            });
            assertThat(started).succeedsWithin(Duration.ofSeconds(30));
            assertThat(running.cancel()).isFalse();
        } finally {
            mayEnd.complete(null);
        }
    }

    @Test
    void onlyTheRunningTaskMayScheduleAfterTheClose() throws InterruptedException {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        SystemScheduler scheduler = new SystemScheduler("scheduler-test", seen::add);
        scheduler.schedule(Duration.ZERO, () -> {
            scheduler.close();
            scheduler.schedule(Duration.ZERO, () -> seen.add("dropped"));
            seen.add(Thread.currentThread());
        });

        Object thread = seen.poll(30, TimeUnit.SECONDS);
        assertThat(thread).isInstanceOf(Thread.class);
        ((Thread) Objects.requireNonNull(thread)).join();
        assertThatThrownBy(() -> scheduler.schedule(Duration.ZERO, () -> seen.add("rejected")))
                .isInstanceOf(RejectedExecutionException.class);
        assertThat(seen).isEmpty();
    }

    @Test
    void alignedPeriodsThatDivideEachOtherEndTogether() {
        Duration half = Duration.ofNanos(500);
        assertThat(SystemScheduler.alignedDelay(half, 1_620)).hasNanos(380);
        assertThat(SystemScheduler.alignedDelay(half.multipliedBy(2), 1_300)).hasNanos(700);
        assertThat(SystemScheduler.alignedDelay(half, 2_000))
                .as("not the beat that it is asked for in")
                .isEqualTo(half);
        assertThat(SystemScheduler.alignedDelay(half, -120)).hasNanos(120);
    }

    @Test
    void randomIdsAreOfVersionFour() {
        SystemRandom random = new SystemRandom();
        assertThat(random.uuid().version()).isEqualTo(4);
        assertThat(random.uuid().variant()).isEqualTo(2);
        assertThat(random.uuid()).isNotEqualTo(random.uuid());
        assertThat(random.nextInt(3)).isBetween(0, 2);
    }
}
