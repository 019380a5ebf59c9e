package io.rowlock.broker.share.records;

import io.rowlock.broker.config.group.RetryBackoff;
import java.util.concurrent.TimeUnit;

/**
 * The group settings that govern record states.
 *
 * @param maxInFlight the limit on the acquired records, and on those that are due for another delivery
 * @param deadLetters whether rejected records, and those at the delivery limit, need a dead letter
 */
public record DeliveryRules(
        long lockNanos,
        int deliveryLimit,
        int maxInFlight,
        boolean renewEnabled,
        boolean deadLetters,
        RetryBackoff backoff) {

    /** The wait after that many failed attempts. */
    long backoffNanos(int attempts) {
        return TimeUnit.MILLISECONDS.toNanos(backoff.millisAfter(attempts));
    }
}
