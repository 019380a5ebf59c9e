package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HungNodeMonitorTest {
    private static final Duration LONG_ENOUGH = HungNodeMonitor.HUNG_AFTER.multipliedBy(2);

    private final QuietLog quiet = new QuietLog("io.rowlock");
    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final List<Runnable> waiting = new ArrayList<>();
    private final List<Boolean> rejecting = new ArrayList<>();
    private boolean hangs;
    private boolean replaced;

    @BeforeEach
    void start() {
        Executor loop = task -> {
            if (hangs) {
                waiting.add(task);
            } else {
                task.run();
            }
        };
        ThreadWatchdog threads = new ThreadWatchdog(clock, scheduler, List.of(loop), List.of());
        threads.start();
        new HungNodeMonitor(threads, () -> replaced, rejecting::add, scheduler).start();
    }

    @AfterEach
    void close() {
        quiet.close();
    }

    @Test
    void aHungThreadAloneRejectsNoClient() {
        hangs = true;
        scheduler.advance(LONG_ENOUGH);
        assertThat(rejecting).isEmpty();
    }

    @Test
    void aReplacedNodeRejectsClientsOnlyWhileAThreadHangs() {
        replaced = true;
        scheduler.advance(LONG_ENOUGH);
        hangs = true;
        scheduler.advance(HungNodeMonitor.HUNG_AFTER);
        assertThat(rejecting).isEmpty();

        scheduler.advance(LONG_ENOUGH);
        assertThat(rejecting).containsExactly(true);

        hangs = false;
        waiting.forEach(Runnable::run);
        scheduler.advance(HungNodeMonitor.INTERVAL);
        assertThat(rejecting).containsExactly(true, false);
    }
}
