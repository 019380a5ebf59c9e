package io.rowlock.testkit;

import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * One process of a simulation. Its scheduled and submitted tasks run in the test's thread as time advances. They do not
 * run while it is paused (SIGSTOP) or once it is dead (kill -9). As with a stopped process, time passes during a pause,
 * and overdue tasks run immediately when it resumes. Not thread-safe.
 */
public final class SimProcess implements Scheduler, Executor {
    private static final long MILLION = 1_000_000;

    private final SimScheduler world;
    /** How much its clock gains on the world's. */
    private final int driftPerMillion;

    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private boolean paused;
    private boolean dead;

    public SimProcess(SimScheduler world) {
        this(world, 0);
    }

    /** @param driftPerMillion how much faster than the world's its clock goes, and its timers with it; negative for slower */
    public SimProcess(SimScheduler world, int driftPerMillion) {
        this.world = world;
        this.driftPerMillion = driftPerMillion;
    }

    /** The time as this process has it. */
    public Clock clock() {
        Clock right = world.clock();
        return new Clock() {
            @Override
            public long wallMillis() {
                return right.wallMillis();
            }

            @Override
            public long monotonicNanos() {
                long nanos = right.monotonicNanos();
                return nanos + nanos * driftPerMillion / MILLION;
            }
        };
    }

    /** How long the world takes until so much time has passed here. Never too short, or a timer would be early. */
    private Duration inTheWorld(Duration delay) {
        if (driftPerMillion == 0) {
            return delay;
        }
        double rate = (double) MILLION / (MILLION + driftPerMillion);
        return Duration.ofNanos((long) Math.ceil((delay.toNanos() + 1) * rate) + 1);
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        boolean[] over = new boolean[1];
        Timer timer = world.schedule(
                inTheWorld(delay),
                () -> enter(() -> {
                    if (!over[0]) {
                        over[0] = true;
                        task.run();
                    }
                }));
        return () -> {
            boolean cancelled = !over[0];
            over[0] = true;
            timer.cancel();
            return cancelled;
        };
    }

    /** Runs {@code task} as soon as the process can, never before this returns. */
    @Override
    public void execute(Runnable task) {
        world.schedule(Duration.ZERO, () -> enter(task));
    }

    /** Runs {@code task} now, or when the process resumes; not at all if it is dead. */
    public void enter(Runnable task) {
        if (paused && !dead) {
            held.add(task);
        } else if (!dead) {
            task.run();
        }
    }

    /** Stops the process where it is, as SIGSTOP does. */
    public void pause() {
        paused = true;
    }

    /** Resumes the process. Delayed tasks run first, in arrival order. */
    public void resume() {
        paused = false;
        while (!held.isEmpty() && !paused && !dead) {
            held.poll().run();
        }
    }

    /** Ends the process at once: nothing of it runs any more. */
    public void kill() {
        dead = true;
        held.clear();
    }

    public boolean isPaused() {
        return paused && !dead;
    }

    public boolean isDead() {
        return dead;
    }
}
