package io.rowlock.node.boot;

import io.rowlock.broker.cluster.membership.LeaseState;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The node's lifecycle state. Startup and shutdown write it, and any thread may read it. */
@Singleton
public class NodeStatus {

    private volatile @Nullable Membership membership;
    private volatile @Nullable String notServingReason = "the node is starting";
    private volatile Duration stuckAfter = Duration.ofHours(1);
    private volatile boolean started;
    private volatile @Nullable Step latestStep;

    /** Records the current startup step. */
    void onStep(Step step) {
        latestStep = step;
        notServingReason = "the node is starting; current step: " + step.name();
    }

    /**
     * Records that startup is complete.
     *
     * @param hangMax how long a critical thread may hang
     */
    void onServing(Membership member, Duration hangMax) {
        membership = member;
        stuckAfter = hangMax;
        started = true;
        notServingReason = null;
    }

    /** Records that shutdown has begun. */
    void onStopping() {
        notServingReason = "the node is stopping";
    }

    /** Whether startup has completed. Stays true during shutdown. */
    public boolean hasStarted() {
        return started;
    }

    /** The reason why the node is not serving, during startup and shutdown; otherwise null. */
    public @Nullable String notServingReason() {
        String reason = notServingReason;
        Step step = latestStep;
        String wait = step == null ? null : step.waitReason();
        return reason == null || wait == null ? reason : reason + ". " + wait;
    }

    /** How long a critical thread may hang before the liveness check fails. */
    public Duration stuckAfter() {
        return stuckAfter;
    }

    /** Why the registration ended, until the node registers again; null while it is valid. */
    public @Nullable LeaseRenewal fencedReason() {
        Membership current = membership;
        return current != null && current.lease() instanceof LeaseState.Ended fenced ? fenced.reason() : null;
    }

    /** The node's membership. Fails before startup is complete. */
    public Membership membership() {
        return Objects.requireNonNull(membership, "the node has not started");
    }

    /** Since when and why the lease has lapsed; null if it has not. */
    public @Nullable String lapse() {
        Membership current = membership;
        return current == null ? null : current.describeExpiry();
    }

    /** The lease's state, in one word. */
    public String lease() {
        Membership current = membership;
        if (current == null) {
            return "none";
        }
        LeaseRenewal over = fencedReason();
        if (over != null) {
            return over == LeaseRenewal.REPLACED ? "replaced" : "fenced";
        }
        return current.isHeld() ? "held" : "lapsed";
    }
}
