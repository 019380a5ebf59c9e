package io.rowlock.broker.config.topic;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.ValueRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The consumers that a topic's retention waits for.
 *
 * @param names each is a consumer's name, or a prefix with {@code *}
 * @param maxMillis the longest delay
 * @param allDelayRecords whether {@code retention.ms} also waits for every other consumer, except temporary groups
 * @param allDelayTombstones the same for {@code delete.retention.ms}
 */
public record RetentionConsumers(
        List<String> names, long maxMillis, boolean allDelayRecords, boolean allDelayTombstones) {

    public static final String NAMES = "retention.consumers";
    public static final String MAX_MS = "retention.consumers.max.ms";
    public static final String BROKER_MAX_MS = "log." + MAX_MS;

    private static final int NAMES_MAX = 100;
    private static final int NAME_LENGTH_MAX = 255;
    private static final long DEFAULT_MAX_MILLIS = Duration.ofDays(30).toMillis();

    public static final List<Setting> ALL = List.of(
            Setting.named(NAMES, SettingType.LIST, "")
                    .validatedBy(RetentionConsumers::violation)
                    .documented(
                            "The consumers that retention.ms and delete.retention.ms wait for even if the topic sets them:"
                                    + " names, or prefixes that end with *."),
            Setting.named(MAX_MS, SettingType.LONG, Long.toString(DEFAULT_MAX_MILLIS))
                    .validatedBy(ValueRule.atLeast(0))
                    .brokerName(BROKER_MAX_MS)
                    .documented(
                            "The longest time for which consumers delay the deletion of a record, in milliseconds. With 0, nothing waits for them."));

    private static @Nullable String violation(String value) {
        List<String> names = split(value);
        return names.size() <= NAMES_MAX && names.stream().allMatch(RetentionConsumers::isValid)
                ? null
                : "at most " + NAMES_MAX + " names of 1 to " + NAME_LENGTH_MAX
                        + " characters, separated by commas. Only the last character of a name may be *";
    }

    private static boolean isValid(String name) {
        return !name.isEmpty()
                && name.length() <= NAME_LENGTH_MAX
                && name.lastIndexOf('*', name.length() - 2) < 0
                && name.chars().noneMatch(Character::isISOControl);
    }

    private static List<String> split(String value) {
        return value.isEmpty() ? List.of() : List.of(value.split(",", -1));
    }

    /** Returns only the named consumers. {@code TopicSettings} knows whether the others count. */
    public static RetentionConsumers of(Map<String, String> configs) {
        String max = configs.get(MAX_MS);
        return new RetentionConsumers(
                split(configs.getOrDefault(NAMES, "")),
                max == null ? DEFAULT_MAX_MILLIS : Long.parseLong(max),
                false,
                false);
    }

    /** Lets the inherited limits wait for all consumers. A topic's own value may be a legal limit. */
    public RetentionConsumers withAll(boolean inheritsRetention, boolean inheritsTombstoneRetention) {
        return new RetentionConsumers(
                names, maxMillis, maxMillis > 0 && inheritsRetention, maxMillis > 0 && inheritsTombstoneRetention);
    }

    /** Whether records or tombstones wait for consumers that are not named. */
    public boolean includesAll() {
        return allDelayRecords || allDelayTombstones;
    }

    public static boolean isSetting(String name) {
        return name.equals(NAMES) || name.equals(MAX_MS);
    }

    public static boolean isPrefix(String name) {
        return name.endsWith("*");
    }

    /** @param name one of {@link #names} */
    public static boolean matches(String name, String consumer) {
        return isPrefix(name) ? consumer.startsWith(name.substring(0, name.length() - 1)) : consumer.equals(name);
    }

    public boolean includes(String consumer) {
        return names.stream().anyMatch(name -> matches(name, consumer));
    }

    /** The settings whose change to {@code next} can end a delay. */
    public List<String> shortenedIn(RetentionConsumers next) {
        List<String> settings = new ArrayList<>();
        if (!names.stream().allMatch(next::includes)) {
            settings.add(NAMES);
        }
        if ((!names.isEmpty() || includesAll()) && next.maxMillis < maxMillis) {
            settings.add(MAX_MS);
        }
        return settings;
    }
}
