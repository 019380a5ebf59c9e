package io.rowlock.broker.config.broker;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.ValueRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The broker settings that guard consumers and records when a topic grows or is deleted. Kafka does not have them. All can change at run time. */
public final class ContinuationConfigs {

    public static final Setting ADDED_PARTITIONS = Setting.named(
                    "added.partitions.initialize.offsets", SettingType.BOOLEAN, "true")
            .documented(
                    "Whether each group with offsets in a topic gets the first offset of an added partition. Otherwise it starts there as auto.offset.reset says.");
    public static final Setting COMPACTED_GROWTH = Setting.named(
                    "added.partitions.compacted.topics", SettingType.LIST, "")
            .validatedBy(ContinuationConfigs::topicListViolation)
            .documented(
                    "The compacted topics that may get more partitions although they have records, or * for all. Their keys move, and old values stay in the former partitions.");
    public static final Setting RECREATED_TOPICS = Setting.named(
                    "recreated.topics.continue.offsets", SettingType.BOOLEAN, "true")
            .documented(
                    "Whether a re-created topic continues the offsets of the deleted one, instead of starting at 0. The value at its deletion counts.");
    public static final Setting FORCED_DELETIONS = Setting.named("delete.topic.force", SettingType.LIST, "")
            .validatedBy(ContinuationConfigs::topicListViolation)
            .documented(
                    "The topics that are deleted even if their last records cannot be uploaded to the bucket, or * for all. The deletion of any other topic waits for the upload.");
    public static final Setting STALL_TIMEOUT = Setting.named("consumer.stall.timeout.ms", SettingType.LONG, "300000")
            .validatedBy(ValueRule.atLeast(0))
            .documented(
                    "How long a running consumer may leave a partition's next record uncommitted before rowlock doctor lists it. 0 turns the check off.");

    static final List<Setting> ALL =
            List.of(ADDED_PARTITIONS, COMPACTED_GROWTH, RECREATED_TOPICS, FORCED_DELETIONS, STALL_TIMEOUT);

    private ContinuationConfigs() {}

    private static @Nullable String topicListViolation(String value) {
        return value.matches("\\*|[A-Za-z0-9._,-]*") ? null : "topic names, separated by commas, or *";
    }

    /** Whether the value of a setting that lists topics includes this one. */
    public static boolean lists(String value, String topic) {
        return value.equals("*") || List.of(value.split(",", -1)).contains(topic);
    }

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }
}
