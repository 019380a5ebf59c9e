package io.rowlock.broker.config.topic;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of the topic setting {@code deletion.protection}. A protected topic has its retention among its own settings, because no
 * request could reject a shorter default in a node's configuration file.
 */
public final class DeletionProtection {

    public static final String NAME = "deletion.protection";
    public static final String REMEDY = "Set deletion.protection=false first, in a separate change.";

    private static final List<Setting> RETENTION =
            List.of(TopicConfigs.CLEANUP_POLICY, TopicConfigs.RETENTION_MS, TopicConfigs.RETENTION_BYTES);
    private static final List<Setting> COMPACTION =
            List.of(TopicConfigs.MIN_COMPACTION_LAG_MS, TopicConfigs.DELETE_RETENTION_MS);

    private static final Map<String, HiddenConfig> INHERITED = Map.of(
            TopicConfigs.RETENTION_MS.name(), HiddenConfig.INHERITED_RETENTION,
            TopicConfigs.DELETE_RETENTION_MS.name(), HiddenConfig.INHERITED_DELETE_RETENTION);

    private DeletionProtection() {}

    public static boolean isOn(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.get(NAME));
    }

    /** Adds the retention that a protected topic inherits to its configs. If the nodes' defaults differ, it takes the longest. */
    public static void pinRetention(Map<String, String> configs, List<BrokerSettings> nodes) {
        if (isOn(configs)) {
            RETENTION.forEach(setting -> pin(setting, configs, nodes));
            if (TopicSettings.resolve(configs, nodes.get(0)).cleanupCompact()) {
                COMPACTION.forEach(setting -> pin(setting, configs, nodes));
            }
        }
    }

    /** Whether a user has set this limit for the topic. One that the protection has copied from the broker still waits for consumers. */
    public static boolean isChosen(Setting setting, Map<String, String> configs) {
        String value = configs.get(setting.name());
        HiddenConfig inherited = INHERITED.get(setting.name());
        return value != null && (inherited == null || !value.equals(inherited.get(configs)));
    }

    /** Forgets that a limit was inherited once it has another value, or a user has set it. */
    public static Map<String, String> withoutStaleMarks(Map<String, String> configs, Predicate<String> wasSet) {
        Map<String, String> next = new TreeMap<>(configs);
        INHERITED.forEach((name, mark) -> {
            if (wasSet.test(name) || !Objects.equals(configs.get(name), mark.get(configs))) {
                next.remove(mark.key());
            }
        });
        return next;
    }

    private static void pin(Setting setting, Map<String, String> configs, List<BrokerSettings> nodes) {
        HiddenConfig inherited = configs.containsKey(setting.name()) ? null : INHERITED.get(setting.name());
        nodes.stream()
                .map(node -> value(setting, configs, node))
                .reduce((one, other) -> deletesSooner(setting, other, one) ? other : one)
                .ifPresent(longest -> configs.put(setting.name(), TopicConfigs.accept(setting.name(), longest)));
        if (inherited != null) {
            configs.put(inherited.key(), configs.get(setting.name()));
        }
    }

    /** The names of the settings whose change the protection in {@code before} forbids. */
    public static List<String> violations(
            Map<String, String> before, Map<String, String> after, BrokerSettings broker) {
        if (!isOn(before)) {
            return List.of();
        }
        TopicSettings old = TopicSettings.resolve(before, broker);
        TieringSettings tiering = TopicSettings.resolve(after, broker).tiering();
        List<String> names = Stream.concat(
                        RETENTION.stream(), old.cleanupCompact() ? COMPACTION.stream() : Stream.empty())
                .filter(each -> deletesSooner(each, value(each, before, broker), value(each, after, broker)))
                .map(Setting::name)
                .collect(Collectors.toCollection(ArrayList::new));
        names.addAll(old.retentionConsumers()
                .shortenedIn(TopicSettings.resolve(after, broker).retentionConsumers()));
        if (old.tiering().enabled() && !tiering.enabled()) {
            names.add(TieringConfigs.ENABLE.name());
        }
        if (dropsInOutage(tiering) && !dropsInOutage(old.tiering())) {
            names.add((old.tiering().enabled() ? TieringConfigs.OUTAGE_POLICY : TieringConfigs.ENABLE).name());
        }
        return names;
    }

    /** Returns {@code after} without its {@link #violations}. */
    public static Map<String, String> permitted(
            Map<String, String> before, Map<String, String> after, BrokerSettings broker) {
        Map<String, String> next = new TreeMap<>(after);
        violations(before, after, broker).forEach(name -> next.compute(name, (any, rejected) -> before.get(name)));
        if (isOn(before)
                && !TieringConfigs.isEnabled(before)
                && TopicSettings.resolve(next, broker).cleanupCompact()) {
            // Tiering and the policy that it keeps would make every later change invalid.
            next.remove(TieringConfigs.ENABLE.name(), "true");
        }
        pinRetention(next, List.of(broker));
        return next;
    }

    private static boolean dropsInOutage(TieringSettings tiering) {
        return tiering.enabled() && tiering.continuesInOutage();
    }

    private static String value(Setting setting, Map<String, String> configs, BrokerSettings broker) {
        return configs.getOrDefault(setting.name(), broker.layers().topicDefault(setting));
    }

    private static boolean deletesSooner(Setting setting, String before, String after) {
        return setting.type() == SettingType.LIST
                ? !Stream.of(after.split(",", -1)).allMatch(before::contains)
                : isShorter(Long.parseLong(after), Long.parseLong(before));
    }

    /** Compares two limits, of which a negative one is no limit. */
    public static boolean isShorter(long limit, long other) {
        return limit >= 0 && (other < 0 || limit < other);
    }
}
