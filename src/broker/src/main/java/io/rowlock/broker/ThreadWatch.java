package io.rowlock.broker;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Durations;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks every thread that others wait for to do nothing, once a second, and measures when it comes to it: that is how long it keeps
 * everybody waiting. Thread-safe.
 */
final class ThreadWatch {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Clock clock;
    private final Scheduler scheduler;
    private final Durations loopDelays = new Durations();
    private final Durations ownerDelays = new Durations();
    private final List<Watched> watched;
    private volatile long lookedAtNanos;
    private volatile boolean stopped;

    /**
     * @param loops event loops
     * @param owners of partitions
     */
    ThreadWatch(Clock clock, Scheduler scheduler, List<? extends Executor> loops, List<? extends Executor> owners) {
        this.clock = clock;
        this.scheduler = scheduler;
        this.watched = Stream.concat(
                        named("event loop ", loops, loopDelays), named("owner of partitions ", owners, ownerDelays))
                .toList();
    }

    private Stream<Watched> named(String kind, List<? extends Executor> threads, Durations delays) {
        return IntStream.range(0, threads.size()).mapToObj(i -> new Watched(kind + i, threads.get(i), delays));
    }

    void start() {
        look();
    }

    void stop() {
        stopped = true;
    }

    private void look() {
        if (!stopped) {
            lookedAtNanos = clock.monotonicNanos();
            watched.forEach(Watched::ask);
            scheduler.onNextBeat(INTERVAL, this::look);
        }
    }

    /** Which thread has done nothing for longer than {@code limit} of what it was asked to, in one sentence; null if none. */
    @Nullable
    String stuck(Duration limit) {
        if (stopped) {
            return null;
        }
        long now = clock.monotonicNanos();
        if (now - lookedAtNanos > limit.plus(INTERVAL).toNanos()) {
            return sentence("the scheduler", now - lookedAtNanos);
        }
        for (Watched each : watched) {
            long waits = each.waitsNanos(now);
            if (waits > limit.toNanos()) {
                return sentence(each.name, waits);
            }
        }
        return null;
    }

    private static String sentence(String thread, long nanos) {
        return thread + " has hung for " + Duration.ofNanos(nanos).toSeconds()
                + " s; a thread dump (jstack) tells where";
    }

    void read(MetricSink sink) {
        sink.times(BrokerMetrics.EVENT_LOOP_DELAYS, loopDelays);
        sink.times(BrokerMetrics.OWNER_DELAYS, ownerDelays);
    }

    /** One thread, asked again only when it has done what it was asked. */
    private final class Watched {
        private final String name;
        private final Executor thread;
        private final Durations delays;
        private volatile long askedAtNanos;
        private volatile boolean waiting;

        Watched(String name, Executor thread, Durations delays) {
            this.name = name;
            this.thread = thread;
            this.delays = delays;
        }

        void ask() {
            if (waiting) {
                return;
            }
            askedAtNanos = clock.monotonicNanos();
            waiting = true;
            try {
                thread.execute(this::came);
            } catch (RejectedExecutionException stopping) {
                waiting = false;
            }
        }

        private void came() {
            delays.add(clock.monotonicNanos() - askedAtNanos);
            waiting = false;
        }

        long waitsNanos(long now) {
            return waiting ? now - askedAtNanos : 0;
        }
    }
}
