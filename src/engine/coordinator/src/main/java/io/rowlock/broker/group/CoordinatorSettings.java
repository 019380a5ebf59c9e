package io.rowlock.broker.group;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.broker.GroupValues;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.config.group.GroupDefaults;
import io.rowlock.broker.group.classic.ClassicGroupSettings;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The settings of the group coordinator.
 *
 * @param groups the settings that apply to each classic group
 * @param defaults supplies the settings of the other group types, of which some change at run time
 * @param commitTimeout {@code offsets.commit.timeout.ms}: how long a commit, fetch or deletion waits for the store
 * @param offsetsRetention {@code offsets.retention.minutes}: how long the offsets of an empty group are retained
 * @param retentionCheckInterval {@code offsets.retention.check.interval.ms}: the interval of offset expiry
 * @param memoryBytes the limit on the memory of all groups
 */
public record CoordinatorSettings(
        ClassicGroupSettings groups,
        Supplier<GroupDefaults> defaults,
        Duration commitTimeout,
        Supplier<OffsetRetention> offsetsRetention,
        Duration retentionCheckInterval,
        long memoryBytes) {

    private static final int HEAP_DIVISOR = 4;

    /** Reads the settings from the broker configuration. */
    public static CoordinatorSettings of(Supplier<BrokerSettings> settings) {
        GroupValues values = settings.get().groups();
        return new CoordinatorSettings(
                new ClassicGroupSettings(
                        Duration.ofMillis(Math.max(0, values.initialRebalanceDelayMs())),
                        Duration.ofMillis(values.sessionTimeoutMinMs()),
                        Duration.ofMillis(values.sessionTimeoutMaxMs()),
                        values.sizeMax()),
                () -> settings.get().groupDefaults(),
                Duration.ofMillis(values.commitTimeoutMs()),
                () -> settings.get().groups().offsetsRetention(),
                Duration.ofMillis(values.retentionCheckIntervalMs()),
                Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }
}
