package io.rowlock.broker.gateway;

import io.rowlock.broker.access.Principal;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The running throttle times of one gateway's callers. Thread-safe. */
public final class CallerThrottles {

    private final Clock clock;
    private final Scheduler scheduler;
    private final Map<Principal, Long> endNanos = new ConcurrentHashMap<>();

    public CallerThrottles(Clock clock, Scheduler scheduler) {
        this.clock = clock;
        this.scheduler = scheduler;
    }

    /** Starts a throttle time, unless a running one ends later. */
    void add(Principal principal, Duration time) {
        long end = clock.monotonicNanos() + time.toNanos();
        if (!time.isZero() && endNanos.merge(principal, end, (old, next) -> old - next > 0 ? old : next) == end) {
            scheduler.schedule(time, () -> endNanos.remove(principal, end));
        }
    }

    Duration remaining(Principal principal) {
        Long end = endNanos.get(principal);
        return end == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, end - clock.monotonicNanos()));
    }
}
