package io.rowlock.client.share;

import io.rowlock.client.FetchConfig;
import io.rowlock.client.IsolationLevel;
import io.rowlock.client.OffsetReset;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The settings of a {@link ShareConsumer}.
 *
 * <p>The start offset and the isolation level are settings of the group: {@code share.auto.offset.reset} and {@code
 * share.isolation.level}. If the broker's default differs from the consumer's value, the consumer stores that before it fetches, unless the
 * group has its own value. That needs the group's ACLs {@code DescribeConfigs} and, the first time, {@code AlterConfigs}. {@code EARLIEST} and
 * {@code READ_COMMITTED} are Rowlock's defaults, and need no such rights there.
 *
 * @param groupId must not be the id of a consumer group
 * @param autoOffsetReset where the group starts in a partition that it has never read. {@code AUTO} is {@code EARLIEST}
 * @param isolationLevel whether the group receives the records of open and aborted transactions
 * @param fetch its {@code partitionMaxBytes} does not apply. {@code bufferBytes} limits the decoded size of the records that are not acknowledged
 * @param acquiredMax the limit on acquired records that are not acknowledged. Each further leader may add 1 record
 * @param renewalLimit how long the consumer renews a record's lock automatically; zero for never
 */
public record ShareConsumerConfig(
        String groupId,
        OffsetReset autoOffsetReset,
        IsolationLevel isolationLevel,
        FetchConfig fetch,
        int acquiredMax,
        Duration renewalLimit) {

    private static final int ACQUIRED_MAX = 500;

    public ShareConsumerConfig {
        if (groupId.isEmpty()) {
            throw new IllegalArgumentException("a share group needs an id");
        }
        if (autoOffsetReset == OffsetReset.NONE) {
            throw new IllegalArgumentException(
                    "a share group always has a start offset: use earliest or latest instead of none");
        }
        if (acquiredMax < 1 || renewalLimit.isNegative()) {
            throw new IllegalArgumentException("acquiredMax must be positive, and renewalLimit must not be negative: "
                    + acquiredMax + ", " + renewalLimit);
        }
    }

    /** Returns the defaults: all committed records from the earliest on, up to 500 acquired records, and renewal without a limit. */
    public static ShareConsumerConfig inGroup(String groupId) {
        return new ShareConsumerConfig(
                groupId,
                OffsetReset.EARLIEST,
                IsolationLevel.READ_COMMITTED,
                FetchConfig.defaults(),
                ACQUIRED_MAX,
                ChronoUnit.FOREVER.getDuration());
    }

    public ShareConsumerConfig withAutoOffsetReset(OffsetReset reset) {
        return new ShareConsumerConfig(groupId, reset, isolationLevel, fetch, acquiredMax, renewalLimit);
    }

    public ShareConsumerConfig withIsolationLevel(IsolationLevel level) {
        return new ShareConsumerConfig(groupId, autoOffsetReset, level, fetch, acquiredMax, renewalLimit);
    }

    public ShareConsumerConfig withFetch(FetchConfig config) {
        return new ShareConsumerConfig(groupId, autoOffsetReset, isolationLevel, config, acquiredMax, renewalLimit);
    }

    public ShareConsumerConfig withAcquiredMax(int records) {
        return new ShareConsumerConfig(groupId, autoOffsetReset, isolationLevel, fetch, records, renewalLimit);
    }

    public ShareConsumerConfig withRenewalLimit(Duration limit) {
        return new ShareConsumerConfig(groupId, autoOffsetReset, isolationLevel, fetch, acquiredMax, limit);
    }
}
