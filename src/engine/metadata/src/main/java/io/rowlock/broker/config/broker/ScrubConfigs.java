package io.rowlock.broker.config.broker;

import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.ValueRule.between;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;

/** The broker settings of the scrub. Kafka does not have them. Both can change at run time. */
public final class ScrubConfigs {
    public static final Setting INTERVAL_MS = Setting.named("log.scrub.interval.ms", LONG, "604800000")
            .validatedBy(between(0, 31_536_000_000L))
            .documented(
                    "How often a node verifies all its replicas, in milliseconds. With 0, only a command starts a scrub.");
    public static final Setting BYTES_PER_SECOND = Setting.named("log.scrub.bytes.per.second", LONG, "8388608")
            .validatedBy(between(16_384, 10_000_000_000L))
            .documented("The most that the scrub of a node reads, in bytes per second.");
    static final List<Setting> ALL = List.of(INTERVAL_MS, BYTES_PER_SECOND);

    private ScrubConfigs() {}

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }
}
