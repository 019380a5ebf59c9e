package io.rowlock.broker.cluster.store;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Tells periodic tasks whether their query could find anything, so that an idle node sends only lease renewals. The hints come from the
 * latest renewal and from notifications. Without them, every task polls. A wrong hint can only delay a task. Thread-safe.
 */
public final class PollHints {

    /** A node id or metadata version that matches no real one. */
    public static final int NONE = -1;

    /**
     * The store's state at a lease renewal.
     *
     * @param metadataVersion the store's version, or {@link #NONE} if this node must check the store for a restore
     * @param leaseOverdue whether one of the next 3 nodes in the ring of node ids has less than half a lease left
     * @param relayNode the node that relays the cluster's outbox and renews its claim in time, or {@link #NONE}
     */
    public record Renewal(long metadataVersion, boolean leaseOverdue, int relayNode) {}

    private static final Renewal UNKNOWN = new Renewal(NONE, true, NONE);

    private final AtomicBoolean slotsChanged = new AtomicBoolean();
    private volatile Renewal renewal = UNKNOWN;
    private volatile boolean notificationsActive;
    private volatile Runnable outboxListener = () -> {};

    /** @param latest null if the renewal failed or brought no hints */
    public void onRenewal(@Nullable Renewal latest) {
        renewal = latest == null ? UNKNOWN : latest;
    }

    public void onSlotNotification() {
        slotsChanged.set(true);
    }

    /** Sets what runs when an application announces a commit to the cluster's outbox. It must not block. */
    public void setOutboxListener(Runnable listener) {
        outboxListener = listener;
    }

    public void onOutboxNotification() {
        outboxListener.run();
    }

    /** Sets whether every change causes a notification. Changes before this call may have been missed. */
    public void setNotificationsActive(boolean active) {
        slotsChanged.set(true);
        notificationsActive = active;
    }

    /** Whether the store may have another metadata version than this one. */
    public boolean mayDifferFrom(long metadataVersion) {
        return !notificationsActive || renewal.metadataVersion() != metadataVersion;
    }

    /** Whether this node should check for expired leases. */
    public boolean mayHaveOverdueLease() {
        return renewal.leaseOverdue();
    }

    /** See {@link Renewal#relayNode}. */
    public int relayNode() {
        return renewal.relayNode();
    }

    /** Whether the coordinator slots may have changed since the previous call, or a holder's lease may have expired. */
    public boolean takeSlotChange() {
        return slotsChanged.getAndSet(false) || !notificationsActive || mayHaveOverdueLease();
    }
}
