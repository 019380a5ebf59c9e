package io.rowlock.broker.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.outbox.RelaySession.Activity;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimScheduler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class PollTimerTest {
    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final List<Long> roundMillis = new ArrayList<>();

    /** When the source receives a notification, or -1 if it does not listen. */
    private long notifiedMillis = -1;

    private final OutboxSource source = (OutboxSource) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {OutboxSource.class},
            (proxy, method, arguments) ->
                    method.getName().equals("isListening") ? notifiedMillis >= 0 : listen((Duration) arguments[0]));

    private final PollTimer timer = new PollTimer(clock, scheduler, thread::add, source, () -> roundMillis.add(now()));

    private long now() {
        return clock.monotonicNanos() / 1_000_000;
    }

    private boolean listen(Duration limit) {
        scheduler.advance(Duration.ofMillis(Math.min(limit.toMillis(), notifiedMillis - now())));
        return now() == notifiedMillis;
    }

    private void round(Activity activity, Runnable during) {
        timer.onRoundBegan();
        during.run();
        timer.pause(timer.pauseAfter(activity, null), true);
    }

    private void runUntil(long millis) {
        do {
            scheduler.runDue();
            while (!thread.isEmpty()) {
                thread.remove().run();
                scheduler.runDue();
            }
            clock.advance(Duration.ofMillis(1));
        } while (now() < millis);
    }

    @Test
    void anIdleRelayPollsEverySecondAndABusyOneSooner() {
        round(Activity.NONE, () -> {});
        runUntil(2_000);
        round(Activity.ROWS, () -> {});
        runUntil(3_000);
        round(Activity.NONE, () -> {});
        runUntil(4_000);

        assertThat(roundMillis).containsExactly(1_000L, 2_008L, 3_020L);
    }

    @Test
    void wakeUpsEndAPauseOnce() {
        round(Activity.NONE, () -> {});
        runUntil(300);
        timer.wakeUp();
        timer.wakeUp();
        runUntil(2_000);

        assertThat(roundMillis).containsExactly(300L);
    }

    /** The round's poll may have run before the commit. */
    @Test
    void aWakeUpDuringARoundIsNotLost() {
        round(Activity.NONE, timer::wakeUp);
        runUntil(2_000);

        assertThat(roundMillis).containsExactly(8L);
    }

    @Test
    void aNotificationOfTheSourceEndsAPause() {
        notifiedMillis = 650;
        round(Activity.NONE, () -> {});
        runUntil(2_000);

        assertThat(roundMillis).containsExactly(650L);
    }

    @Test
    void listeningDoesNotDelayThePoll() {
        notifiedMillis = 5_000;
        round(Activity.NONE, () -> {});
        runUntil(2_000);

        assertThat(roundMillis).containsExactly(1_000L);
    }
}
