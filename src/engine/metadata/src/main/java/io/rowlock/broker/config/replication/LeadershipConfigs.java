package io.rowlock.broker.config.replication;

import static io.rowlock.broker.config.definition.Importance.HIGH;
import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;

/** The broker settings for preferred leader elections and controlled shutdown. */
public final class LeadershipConfigs {

    static final Setting AUTO_LEADER_REBALANCE_ENABLE = Setting.named("auto.leader.rebalance.enable", BOOLEAN, "true")
            .importance(HIGH)
            .documented(
                    "Whether leadership returns to a partition's preferred leader once that replica is in the ISR again.");

    static final Setting LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS = Setting.named(
                    "leader.imbalance.check.interval.seconds", LONG, "300")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented(
                    "The interval between checks for partitions that their preferred leader does not lead, in seconds.");

    /** Rowlock's own. */
    public static final Setting CONTROLLED_SHUTDOWN_MIN_ISR_WAIT_MS = Setting.named(
                    "controlled.shutdown.min.isr.wait.ms", LONG, "0")
            .validatedBy(atLeast(0))
            .documented(
                    "How long a controlled shutdown waits while it would leave a partition below min.insync.replicas, in milliseconds. The node keeps serving meanwhile. 0 does not wait.");

    public static final List<Setting> ALL = List.of(
            CONTROLLED_SHUTDOWN_MIN_ISR_WAIT_MS, AUTO_LEADER_REBALANCE_ENABLE, LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS);

    private LeadershipConfigs() {}
}
