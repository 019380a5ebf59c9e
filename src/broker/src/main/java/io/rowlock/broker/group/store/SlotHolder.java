package io.rowlock.broker.group.store;

/**
 * Who has a slot, as the store shows it.
 *
 * @param nodeId {@link #NO_NODE} for none
 * @param brokerEpoch of the registration under which that node took it; 0 for none
 * @param epoch of the slot: it grows whenever the slot is taken or given back, so whoever knows it knows whether that happened
 * @param leaseExpired whether the lease of the node that has it has run out
 */
public record SlotHolder(int nodeId, long brokerEpoch, long epoch, boolean leaseExpired) {

    /** No node's id. */
    public static final int NO_NODE = -1;
}
