package io.rowlock.broker.config.broker;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.ValueRule;
import java.util.List;

/** The broker settings that decide where consumers continue after a change of their topic. Kafka does not have them. Both can change at run time. */
public final class ContinuationConfigs {

    public static final Setting ADDED_PARTITIONS = Setting.named(
                    "added.partitions.initialize.offsets", SettingType.BOOLEAN, "true")
            .documented(
                    "Whether each group with offsets in a topic gets the first offset of an added partition. Otherwise it starts there as auto.offset.reset says.");
    public static final Setting RECREATED_TOPICS = Setting.named(
                    "recreated.topics.continue.offsets", SettingType.BOOLEAN, "true")
            .documented(
                    "Whether a re-created topic continues the offsets of the deleted one, instead of starting at 0. The value at its deletion counts.");
    public static final Setting STALL_TIMEOUT = Setting.named("consumer.stall.timeout.ms", SettingType.LONG, "300000")
            .validatedBy(ValueRule.atLeast(0))
            .documented(
                    "How long a running consumer may leave a partition's next record uncommitted before rowlock doctor lists it. 0 turns the check off.");

    static final List<Setting> ALL = List.of(ADDED_PARTITIONS, RECREATED_TOPICS, STALL_TIMEOUT);

    private ContinuationConfigs() {}

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }
}
