package io.rowlock.broker.share.records;

import io.rowlock.broker.config.group.GroupSettings;
import java.util.concurrent.TimeUnit;

/**
 * The group settings that govern record states.
 *
 * @param maxInFlight the limit on the distance from the start offset to the last acquired offset
 * @param deadLetters whether rejected records, and those at the delivery limit, need a dead letter
 */
public record DeliveryRules(
        long lockNanos,
        int deliveryLimit,
        int maxInFlight,
        boolean renewEnabled,
        boolean deadLetters,
        int retryBackoffMs) {

    /** The wait after that many deliveries. */
    long backoffNanos(int deliveryCount) {
        return TimeUnit.MILLISECONDS.toNanos((long) Math.min(
                GroupSettings.Share.RETRY_BACKOFF_MS_MAX, Math.scalb((double) retryBackoffMs, deliveryCount - 1)));
    }
}
