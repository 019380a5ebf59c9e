package io.rowlock.node.boot;

import io.rowlock.broker.cluster.membership.LeaseState;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where the node is between its start and its end. Written by the start and the stop, read by any thread. */
@Singleton
public class NodeStatus {

    private volatile @Nullable Membership membership;
    private volatile @Nullable String notServingReason = "the node is starting";
    private volatile Duration stuckAfter = Duration.ofHours(1);
    private volatile boolean started;

    /** The start has come to that step. */
    void onStep(Step step) {
        notServingReason = "the node is starting, and has come to this: " + step.name();
    }

    /**
     * The start is over.
     *
     * @param hangMax for how long a thread that others wait for may hang
     */
    void onServing(Membership member, Duration hangMax) {
        membership = member;
        stuckAfter = hangMax;
        started = true;
        notServingReason = null;
    }

    /** The stop has begun. */
    void onStopping() {
        notServingReason = "the node is stopping";
    }

    /** Whether the start is over, also after the stop has begun. */
    public boolean hasStarted() {
        return started;
    }

    /** Why no client is to be sent here, whatever else holds; null between the start and the stop. */
    public @Nullable String notServingReason() {
        return notServingReason;
    }

    /** For how long a thread that others wait for may hang before only a restart helps. */
    public Duration stuckAfter() {
        return stuckAfter;
    }

    /** How the registration ended, until there is a new one; null while it holds. */
    public @Nullable LeaseRenewal fencedReason() {
        Membership current = membership;
        return current != null && current.lease() instanceof LeaseState.Ended deposed ? deposed.reason() : null;
    }

    /** This node in its cluster; fails before it serves. */
    public Membership membership() {
        return Objects.requireNonNull(membership, "the node has not started");
    }

    /** Since when and why the lease has lapsed; null if it has not. */
    public @Nullable String lapse() {
        Membership current = membership;
        return current == null ? null : current.describeExpiry();
    }

    /** How the lease stands, in a word. */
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
