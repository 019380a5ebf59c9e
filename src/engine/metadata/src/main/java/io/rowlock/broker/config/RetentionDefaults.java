package io.rowlock.broker.config;

import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares the static broker settings by which a node deletes records and offsets. Each value has its setting's finest name. */
public final class RetentionDefaults {

    private static final List<Setting> OF_TOPICS = List.of(
            TopicConfigs.CLEANUP_POLICY,
            TopicConfigs.RETENTION_MS,
            TopicConfigs.RETENTION_BYTES,
            TopicConfigs.DELETE_RETENTION_MS,
            TopicConfigs.MIN_COMPACTION_LAG_MS,
            Objects.requireNonNull(TopicConfigs.find(RetentionConsumers.MAX_MS)));

    private RetentionDefaults() {}

    /** The values that these static settings give explicitly. */
    public static Map<String, String> setIn(BrokerSettings settings) {
        Map<String, String> values = effectiveIn(settings);
        values.keySet().removeIf(name -> BrokerConfigs.synonyms(name).stream().noneMatch(settings.layers()::isSet));
        return values;
    }

    /**
     * The values that must replace those of {@code own}, so that it deletes nothing that another node retains.
     *
     * @param others what {@link #setIn} has returned on each of them
     */
    public static Map<String, String> saferThan(BrokerSettings own, Collection<Map<String, String>> others) {
        Map<String, String> safer = new TreeMap<>();
        effectiveIn(own).forEach((name, value) -> {
            String safest = others.stream()
                    .map(other -> other.getOrDefault(name, value))
                    .reduce(value, (first, second) -> safer(name, first, second));
            if (!safest.equals(value)) {
                safer.put(name, safest);
            }
        });
        return safer;
    }

    private static Map<String, String> effectiveIn(BrokerSettings settings) {
        SettingLayers layers = settings.layers();
        Map<String, String> values = new TreeMap<>();
        OF_TOPICS.forEach(setting -> values.put(nameOf(setting), layers.topicDefault(setting)));
        values.put(
                BrokerConfigs.OFFSETS_RETENTION_MINUTES.name(), layers.value(BrokerConfigs.OFFSETS_RETENTION_MINUTES));
        return values;
    }

    private static String nameOf(Setting ofTopic) {
        return ofTopic.brokerNames().get(0).name();
    }

    /** Each cleanup policy deletes records that the other retains, so only those of both lists are safe. */
    private static String safer(String name, String first, String second) {
        if (name.equals(nameOf(TopicConfigs.CLEANUP_POLICY))) {
            return Arrays.stream(first.split(",", -1))
                    .filter(Arrays.asList(second.split(",", -1))::contains)
                    .collect(Collectors.joining(","));
        }
        // Without its sign, the -1 for no limit is the largest value.
        return Long.compareUnsigned(Long.parseLong(second), Long.parseLong(first)) > 0 ? second : first;
    }
}
