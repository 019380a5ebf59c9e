package io.rowlock.broker.coordinator.slot;

import java.util.Set;

/** This node's current view of the cluster, as the group coordinator needs it. Called on an owner. */
public interface CoordinatorCluster {

    /** Returns the epoch of this process's latest registration. */
    long brokerEpoch();

    /** Whether this node is fenced or replaced by a newer registration. It then holds no slots. */
    boolean isFenced();

    /**
     * Whether only this node cannot reach the store, so that other nodes may have taken its slots. False if no node can
     * reach the store, because no slot moves then. Thread-safe.
     */
    boolean isIsolated();

    /**
     * Whether this node may take slots from nodes with an expired lease. It may once it has reached PostgreSQL for a
     * whole lease period.
     */
    boolean mayTakeExpiredSlots();

    /** Returns the nodes that share the slots, including this node while it is active. */
    Set<Integer> activeNodes();

    /** Whether a node was shut down or fenced, under {@code brokerEpoch} or a newer registration. */
    boolean hasLeft(int nodeId, long brokerEpoch);

    /** Whether a slot may have changed, or its holder's lease may have expired, since the previous call. */
    default boolean slotsMayHaveChanged() {
        return true;
    }
}
