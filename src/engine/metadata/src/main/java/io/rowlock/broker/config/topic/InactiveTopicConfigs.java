package io.rowlock.broker.config.topic;

import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Kafka's topic configs for features that Rowlock does not have. MirrorMaker 2 and other tools copy them between topics, so they are
 * accepted unless they turn the feature on.
 */
public final class InactiveTopicConfigs {

    private static final System.Logger LOG = System.getLogger(InactiveTopicConfigs.class.getName());
    private static final String NO_LAG = "records are uploaded at each backup interval";

    static final List<Setting> ALL = List.of(
            tiered("remote.copy.lag.ms", 0, -1, "How old a segment must be before it is copied to remote storage."),
            tiered(
                    "remote.copy.lag.bytes",
                    -1,
                    -1,
                    "How many bytes must follow a segment before it is copied to remote storage."),
            Setting.named("max.decompressed.message.bytes", INT, "2147483639")
                    .notEffective("the limit is fixed at 256 MiB", "2147483639")
                    .brokerName("max.decompressed.message.bytes")
                    .documented("The largest decompressed size of a record batch."));

    /** The settings that this process has warned of. One request can set them on thousands of topics. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private InactiveTopicConfigs() {}

    /** These only delay uploads in Kafka, so any valid value is accepted. */
    private static Setting tiered(String name, long defaultValue, long min, String documentation) {
        return Setting.named(name, LONG, Long.toString(defaultValue))
                .validatedBy(atLeast(min))
                .notEffective(NO_LAG)
                .brokerName("log." + name)
                .documented(documentation);
    }

    /**
     * Logs a warning for the first value of each inactive config that differs from its default.
     *
     * @param accepted in canonical form
     */
    public static void warnOfIgnored(Map<String, String> accepted) {
        for (Setting setting : ALL) {
            String value = accepted.get(setting.name());
            if (value != null && !value.equals(setting.defaultValue()) && WARNED.add(setting.name())) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Topic config {0}={1} has no effect: {2}",
                        setting.name(),
                        value,
                        setting.limitation());
            }
        }
    }
}
