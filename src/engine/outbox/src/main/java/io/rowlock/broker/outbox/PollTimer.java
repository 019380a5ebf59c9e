package io.rowlock.broker.outbox;

import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a relay's next round begins. Rounds follow each other quickly while they find rows, and less often the longer the
 * outbox stays empty. An application's wake-up ends a pause early. Confined to the relay's thread, except for {@link #wakeUp}.
 */
final class PollTimer {

    /** The shortest time from one round to the next. It also limits what wake-ups can cost. */
    static final Duration BUSY_INTERVAL = Duration.ofMillis(8);

    static final Duration INTERVAL_MIN = Duration.ofMillis(20);
    static final Duration INTERVAL_MAX = Duration.ofSeconds(1);

    /** The interval is the idle time divided by this. */
    private static final int IDLE_DIVISOR = 100;

    /** Listening blocks the thread, so its other tasks wait at most this long. */
    private static final Duration LISTEN_SLICE = Duration.ofMillis(200);

    private final Clock clock;
    private final Scheduler scheduler;
    private final Executor thread;
    private final OutboxSource source;
    private final Runnable next;

    /** Whether a wake-up has arrived since the last round began. */
    private final AtomicBoolean woken = new AtomicBoolean();

    private Scheduler.@Nullable Timer timer;
    private boolean wakeable;
    private long dueNanos;
    private long beganNanos;
    private long activeNanos;

    /** @param next runs on the thread at the end of each pause */
    PollTimer(Clock clock, Scheduler scheduler, Executor thread, OutboxSource source, Runnable next) {
        this.clock = clock;
        this.scheduler = scheduler;
        this.thread = thread;
        this.source = source;
        this.next = next;
        this.activeNanos = clock.monotonicNanos() - INTERVAL_MAX.toNanos() * IDLE_DIVISOR;
    }

    void onRoundBegan() {
        woken.set(false);
        beganNanos = clock.monotonicNanos();
    }

    /** @param untilDue the time until the next scheduled record, counted from the round's end because the poll ran during the round */
    Duration pauseAfter(RelaySession.Activity activity, @Nullable Duration untilDue) {
        long now = clock.monotonicNanos();
        activeNanos = activity == RelaySession.Activity.NONE ? activeNanos : now;
        long idleInterval = Math.min(INTERVAL_MAX.toNanos(), (now - activeNanos) / IDLE_DIVISOR);
        long interval = Math.max(
                INTERVAL_MIN.toNanos(),
                untilDue == null ? idleInterval : Math.min(idleInterval, now - beganNanos + untilDue.toNanos()));
        return switch (activity) {
            case BACKLOG -> Duration.ZERO;
            case ROWS -> until(BUSY_INTERVAL.toNanos());
            case SOME, NONE -> until(woken.get() ? BUSY_INTERVAL.toNanos() : interval);
        };
    }

    private Duration until(long interval) {
        return Duration.ofNanos(Math.max(0, beganNanos + interval - clock.monotonicNanos()));
    }

    /** @param mayEndEarly whether a wake-up ends it */
    void pause(Duration pause, boolean mayEndEarly) {
        dueNanos = clock.monotonicNanos() + pause.toNanos();
        wakeable = mayEndEarly && dueNanos - beganNanos > BUSY_INTERVAL.toNanos() + 1_000_000;
        Scheduler.Timer started = scheduler.schedule(pause, () -> thread.execute(this::endPause));
        timer = started;
        if (wakeable && woken.get()) {
            shortenPause();
        } else if (wakeable && source.isListening()) {
            thread.execute(() -> listen(started));
        }
    }

    private void listen(Scheduler.Timer pause) {
        long left = Math.min(dueNanos - clock.monotonicNanos(), LISTEN_SLICE.toNanos());
        if (!pause.equals(timer) || left < 1_000_000 || !source.isListening()) {
            return;
        }
        if (source.awaitWakeUp(Duration.ofNanos(left))) {
            shortenPause();
        } else {
            thread.execute(() -> listen(pause));
        }
    }

    /** Reports that an application has committed rows. Any thread. */
    void wakeUp() {
        if (!woken.getAndSet(true)) {
            thread.execute(this::shortenPause);
        }
    }

    private void shortenPause() {
        if (wakeable && timer != null && timer.cancel()) {
            pause(until(BUSY_INTERVAL.toNanos()), false);
        }
    }

    /** Runs the next step now, unless one is running. */
    void endPause() {
        if (timer != null) {
            timer.cancel();
            timer = null;
            next.run();
        }
    }
}
