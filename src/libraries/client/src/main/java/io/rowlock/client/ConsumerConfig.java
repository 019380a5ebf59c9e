package io.rowlock.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link Consumer}.
 *
 * @param autoOffsetReset where to start when there is no committed offset, or the offset is out of range
 * @param isolationLevel which transactional records are delivered
 * @param fetch the sizes and wait time of fetches
 * @param group the group that assigns partitions and stores committed offsets; null for none
 * @param commitsResets whether an offset chosen by {@code autoOffsetReset} is committed before the first record is
 *     delivered. Otherwise a consumer that stops before its first commit resets again, and with
 *     {@link OffsetReset#LATEST} skips the records written in between
 * @param apiTimeout the timeout of operations such as {@link Consumer#commit}, including retries
 */
public record ConsumerConfig(
        OffsetReset autoOffsetReset,
        IsolationLevel isolationLevel,
        FetchConfig fetch,
        @Nullable GroupConfig group,
        boolean commitsResets,
        Duration apiTimeout) {

    public ConsumerConfig {
        if (apiTimeout.isNegative() || apiTimeout.isZero()) {
            throw new IllegalArgumentException("apiTimeout must be positive, not " + apiTimeout);
        }
    }

    /** Returns the defaults, without a group. The consumer skips no record, and reads only those of committed transactions. */
    public static ConsumerConfig defaults() {
        return new ConsumerConfig(
                OffsetReset.AUTO,
                IsolationLevel.READ_COMMITTED,
                FetchConfig.defaults(),
                null,
                true,
                Duration.ofMinutes(1));
    }

    /** Returns the defaults for a member of a group. See {@link GroupConfig#of}. */
    public static ConsumerConfig inGroup(String groupId) {
        return defaults().withGroup(GroupConfig.of(groupId));
    }

    public ConsumerConfig withGroup(@Nullable GroupConfig config) {
        return new ConsumerConfig(autoOffsetReset, isolationLevel, fetch, config, commitsResets, apiTimeout);
    }

    public ConsumerConfig withAutoOffsetReset(OffsetReset reset) {
        return new ConsumerConfig(reset, isolationLevel, fetch, group, commitsResets, apiTimeout);
    }

    public ConsumerConfig withIsolationLevel(IsolationLevel level) {
        return new ConsumerConfig(autoOffsetReset, level, fetch, group, commitsResets, apiTimeout);
    }

    public ConsumerConfig withFetch(FetchConfig config) {
        return new ConsumerConfig(autoOffsetReset, isolationLevel, config, group, commitsResets, apiTimeout);
    }

    public ConsumerConfig withCommitsResets(boolean on) {
        return new ConsumerConfig(autoOffsetReset, isolationLevel, fetch, group, on, apiTimeout);
    }

    public ConsumerConfig withApiTimeout(Duration timeout) {
        return new ConsumerConfig(autoOffsetReset, isolationLevel, fetch, group, commitsResets, timeout);
    }
}
