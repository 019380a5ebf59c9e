package io.rowlock.broker.config.broker;

import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.ValueRule.between;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;

/** The broker settings of the topic {@code __consumer_offsets}. Kafka does not have them. Both can change at run time. */
public final class OffsetsTopicConfigs {

    public static final Setting ENABLE = Setting.named("consumer.offsets.topic.enable", BOOLEAN, "false")
            .documented(
                    "Whether the committed offsets are also published in the topic __consumer_offsets, for lag monitors.");
    public static final Setting INTERVAL_MS = Setting.named("consumer.offsets.topic.interval.ms", LONG, "5000")
            .validatedBy(between(100, 600_000))
            .documented("The shortest pause between two updates of the topic __consumer_offsets, in milliseconds.");

    static final List<Setting> ALL = List.of(ENABLE, INTERVAL_MS);

    private OffsetsTopicConfigs() {}

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }
}
