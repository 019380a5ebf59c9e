package io.rowlock.broker.config.replication;

import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.ValueRule.between;

import io.rowlock.broker.config.SettingLayers;
import io.rowlock.broker.config.definition.Setting;
import java.time.Duration;
import java.util.List;

/**
 * The broker settings for sick nodes. Kafka does not have them. All can change at run time.
 *
 * @param diskLatency zero if disks are not probed
 * @param restarts 0 if restarts are not counted
 */
public record DemotionSettings(Duration diskLatency, int restarts, Duration probation) {
    private static final Setting DISK_LATENCY_MS = Setting.named("demotion.disk.latency.ms", INT, "200")
            .validatedBy(between(0, 600_000))
            .documented(
                    "The time for a small synced write from which a disk counts as slow, in milliseconds. 0 turns the check off.");
    private static final Setting RESTARTS = Setting.named("demotion.restarts", INT, "5")
            .validatedBy(between(0, 100))
            .documented(
                    "The number of crashes and fencings within 15 min that demotes a node, up to 100. 0 turns the check off.");
    private static final Setting PROBATION_MS = Setting.named("demotion.probation.ms", INT, "30000")
            .validatedBy(between(1_000, 3_600_000))
            .documented("How long a demoted node has to be healthy before it returns, in milliseconds."
                    + " Each relapse doubles the time, up to 32 times this value.");

    public static final List<Setting> ALL = List.of(DISK_LATENCY_MS, RESTARTS, PROBATION_MS);

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }

    public static DemotionSettings read(SettingLayers layers) {
        return new DemotionSettings(
                layers.durationOf(DISK_LATENCY_MS), layers.intOf(RESTARTS), layers.durationOf(PROBATION_MS));
    }
}
