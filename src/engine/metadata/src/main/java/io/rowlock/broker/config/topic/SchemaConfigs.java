package io.rowlock.broker.config.topic;

import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.STRING;
import static io.rowlock.broker.config.definition.ValueRule.oneOf;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The topic settings for schema validation. Apache Kafka has none of them, so DescribeConfigs lists only those that a topic sets. */
public final class SchemaConfigs {

    /** The settings for keys, or for values. */
    private record Part(Setting level, Setting confluentSwitch, Setting strategy) {
        static Part of(String part) {
            return new Part(
                    Setting.named(part + ".schema.validation", STRING, "none")
                            .validatedBy(oneOf("none", "id", "payload"))
                            .documented("What the broker checks in each " + part
                                    + ": none, id for its schema id, or payload for its content too."),
                    Setting.named("confluent." + part + ".schema.validation", BOOLEAN, "false")
                            .documented("Whether the broker checks at least the schema id of each " + part + "."),
                    Setting.named(
                                    "confluent." + part + ".subject.name.strategy",
                                    STRING,
                                    SchemaRule.Strategy.TOPIC_NAME.className())
                            .validatedBy(oneOf(Stream.of(SchemaRule.Strategy.values())
                                    .map(SchemaRule.Strategy::className)
                                    .toArray(String[]::new)))
                            .documented("The strategy that names the subjects of valid " + part + "s."));
        }

        SchemaRule rule(Function<Setting, String> values) {
            SchemaRule.Level own = SchemaRule.Level.valueOf(values.apply(level).toUpperCase(Locale.ROOT));
            return new SchemaRule(
                    own == SchemaRule.Level.NONE && Boolean.parseBoolean(values.apply(confluentSwitch))
                            ? SchemaRule.Level.ID
                            : own,
                    Stream.of(SchemaRule.Strategy.values())
                            .filter(each -> each.className().equals(values.apply(strategy)))
                            .findFirst()
                            .orElseThrow());
        }
    }

    private static final Part KEY = Part.of("key");
    private static final Part VALUE = Part.of("value");

    static final List<Setting> ALL = Stream.of(KEY, VALUE)
            .flatMap(part -> Stream.of(part.level(), part.confluentSwitch(), part.strategy()))
            .toList();

    private SchemaConfigs() {}

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }

    /** Whether a topic with these settings has its keys or its values checked. */
    public static boolean validatesAny(Map<String, String> configs) {
        Function<Setting, String> values =
                setting -> configs.getOrDefault(setting.name(), String.valueOf(setting.defaultValue()));
        return Stream.of(KEY, VALUE).anyMatch(part -> part.rule(values).level() != SchemaRule.Level.NONE);
    }

    public static SchemaRule keyRule(Function<Setting, String> values) {
        return KEY.rule(values);
    }

    public static SchemaRule valueRule(Function<Setting, String> values) {
        return VALUE.rule(values);
    }
}
