package io.rowlock.broker.assembly;

import io.rowlock.broker.cluster.membership.Membership;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * This node's registration and lease. Both functions are thread-safe and do not block.
 *
 * @param brokerEpoch the epoch of the latest registration
 * @param leaseHeld whether the lease for the given broker epoch is currently confirmed
 */
public record BrokerLease(LongSupplier brokerEpoch, LongPredicate leaseHeld) {

    public static BrokerLease of(Membership membership) {
        return new BrokerLease(membership::brokerEpoch, membership::isHeldUnder);
    }
}
