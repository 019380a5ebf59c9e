package io.rowlock.node.boot;

import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats a warning while the lease is lapsed. The node stays ready meanwhile, so the log must not go quiet. */
final class LeaseReminderStep implements Step {

    private static final System.Logger LOG = System.getLogger(LeaseReminderStep.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final Scheduler scheduler;
    private final Supplier<@Nullable String> lapse;
    private final Consumer<String> log;
    private volatile boolean stopped;

    LeaseReminderStep(Scheduler scheduler, Membership membership) {
        this(scheduler, membership::describeExpiry, warning -> LOG.log(System.Logger.Level.WARNING, warning));
    }

    LeaseReminderStep(Scheduler scheduler, Supplier<@Nullable String> lapse, Consumer<String> log) {
        this.scheduler = scheduler;
        this.lapse = lapse;
        this.log = log;
    }

    @Override
    public String name() {
        return "lease reminder";
    }

    @Override
    public void start() {
        if (stopped) {
            return;
        }
        scheduler.scheduleAligned(INTERVAL, this::start);
        String warning = lapse.get();
        if (warning != null) {
            log.accept(warning);
        }
    }

    @Override
    public void stop() {
        stopped = true;
    }
}
