package io.rowlock.broker.admin.configs;

import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigChange.Decision;
import io.rowlock.broker.cluster.store.ConfigChange.Decision.Reject;
import io.rowlock.broker.cluster.store.ConfigChange.Decision.Replace;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.group.GroupConfigs;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.config.topic.InactiveTopicConfigs;
import io.rowlock.broker.config.topic.TieringRules;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.protocol.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies alter-config operations to the current settings, with Kafka's errors and messages. */
final class ConfigEdits {

    /** The static settings, with which dynamic ones must be consistent. */
    private final BrokerSettings staticSettings;

    private final int self;

    /** @param staticSettings this node's static settings */
    ConfigEdits(BrokerSettings staticSettings, int self) {
        this.staticSettings = staticSettings;
        this.self = self;
    }

    /** Validates the topic's whole configuration, including settings that the request does not change. */
    ConfigChange.Edit ofTopic(ConfigAlteration alteration) {
        return (current, overrides) -> {
            BrokerSettings broker = staticSettings.withUsable(overrides, self, unusable -> {});
            Map<String, String> next =
                    alteration.replacesAll() ? OmittedSettings.keptOfTopic(current) : HiddenConfig.settingsOf(current);
            inheritPolicy(alteration, TopicConfigs.CLEANUP_POLICY.name(), broker, next);
            Reject rejection = applyAll(alteration, TopicConfigs::find, next);
            if (rejection != null) {
                return rejection;
            }
            try {
                next.replaceAll(TopicConfigs::accept);
                if (LinkedTopic.changesCopiedSettings(current, next)) {
                    return new Reject(
                            ErrorCode.POLICY_VIOLATION,
                            "A link copies this topic and its settings. Change them in its source.");
                }
                if (DeletionProtection.isOn(next)) {
                    DeletionProtection.pinRetention(next, ofEachNode(overrides));
                }
                List<String> violations = DeletionProtection.violations(current, next, broker);
                if (!violations.isEmpty()) {
                    return new Reject(
                            ErrorCode.POLICY_VIOLATION,
                            "The topic is protected, and this change of " + String.join(" and ", violations)
                                    + " can delete records. " + DeletionProtection.REMEDY);
                }
                TopicSettings.checkConsistency(next, broker);
                TieringRules.check(current, next, broker);
                InactiveTopicConfigs.warnOfIgnored(next);
                return new Replace(DeletionProtection.withoutStaleMarks(
                        HiddenConfig.withSettings(current, next), name -> sets(alteration, name)));
            } catch (InvalidSettingException e) {
                return new Reject(ErrorCode.INVALID_CONFIG, String.valueOf(e.getMessage()));
            }
        };
    }

    /** A tool that replaces all settings repeats the values that it has read, so that is no choice. */
    private static boolean sets(ConfigAlteration alteration, String name) {
        return !alteration.replacesAll()
                && alteration.ops().stream()
                        .anyMatch(op ->
                                op.operation() == ConfigOp.SET && op.name().equals(name));
    }

    /**
     * Makes a change of an unset cleanup policy start from the inherited one. Kafka starts from {@code delete}, so appending
     * {@code compact} to an inherited {@code compact} would turn retention on.
     */
    private static void inheritPolicy(
            ConfigAlteration alteration, String name, BrokerSettings inherited, Map<String, String> next) {
        if (alteration.ops().stream().anyMatch(op -> isListOp(op) && op.name().equals(name))) {
            next.putIfAbsent(name, inherited.layers().topicDefault(TopicConfigs.CLEANUP_POLICY));
        }
    }

    /** The id -1 stands for the nodes without values of their own. */
    private List<BrokerSettings> ofEachNode(BrokerOverrides overrides) {
        return Stream.concat(
                        Stream.of(self, -1),
                        overrides.byNode().keySet().stream().sorted())
                .map(node -> staticSettings.withUsable(overrides, node, unusable -> {}))
                .toList();
    }

    /** Validates the group's whole configuration. Its bounds are static broker settings. */
    Decision ofGroup(ConfigAlteration alteration, Map<String, String> current) {
        Map<String, String> next =
                alteration.replacesAll() ? OmittedSettings.keptOfGroup(current) : new TreeMap<>(current);
        Reject rejection = applyAll(alteration, GroupConfigs::find, next);
        try {
            return rejection != null
                    ? rejection
                    : new Replace(staticSettings.groupDefaults().accept(next));
        } catch (InvalidSettingException e) {
            return new Reject(ErrorCode.INVALID_CONFIG, String.valueOf(e.getMessage()));
        }
    }

    static @Nullable Reject applyAll(
            ConfigAlteration alteration, Function<String, @Nullable Setting> definitions, Map<String, String> next) {
        for (ConfigOp op : alteration.ops()) {
            Setting setting = definitions.apply(op.name());
            if (isListOp(op) && !isList(setting)) {
                return new Reject(
                        ErrorCode.INVALID_CONFIG,
                        "Can't " + op.operationName() + " to key " + op.name() + " because its type is not LIST.");
            }
            apply(op, setting, next);
            if (isTooLong(next.get(op.name()))) {
                return tooLong(op);
            }
        }
        return null;
    }

    /** Validates only the changed settings. Other stored ones may come from another Rowlock version. */
    ConfigChange.Edit ofBroker(ConfigResource resource, ConfigAlteration alteration) {
        return (current, overrides) -> {
            Map<String, String> next =
                    alteration.replacesAll() ? OmittedSettings.keptOfBroker(current) : new TreeMap<>(current);
            inheritPolicy(
                    alteration, "log.cleanup.policy", staticSettings.withUsable(overrides, -1, unusable -> {}), next);
            for (ConfigOp op : alteration.ops()) {
                Setting setting = BrokerConfigs.find(op.name());
                if (isListOp(op) && !isList(setting)) {
                    return new Reject(
                            ErrorCode.INVALID_CONFIG,
                            "Config value " + (op.operation() == ConfigOp.APPEND ? "append" : "subtract")
                                    + " is not allowed for config key: " + op.name());
                }
                apply(op, setting, next);
                if (isTooLong(next.get(op.name()))) {
                    return tooLong(op);
                }
            }
            try {
                return brokerDecision(resource, current, next, overrides);
            } catch (InvalidSettingException e) {
                return new Reject(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
            }
        };
    }

    private Decision brokerDecision(
            ConfigResource resource, Map<String, String> current, Map<String, String> next, BrokerOverrides overrides) {
        List<String> readOnly = next.keySet().stream()
                .filter(name -> BrokerConfigs.find(name) != null && !BrokerConfigs.isDynamic(name))
                .filter(name -> !current.containsKey(name))
                .toList();
        if (!readOnly.isEmpty()) {
            return new Reject(ErrorCode.INVALID_REQUEST, "Cannot update these configs dynamically: " + readOnly);
        }
        for (Map.Entry<String, String> entry : next.entrySet()) {
            if (!entry.getValue().equals(current.get(entry.getKey()))) {
                entry.setValue(BrokerConfigs.accept(entry.getKey(), entry.getValue()));
            }
        }
        BrokerOverrides after = ConfigResource.withBrokerConfigs(resource, overrides, next);
        staticSettings.with(after.supported(unusable -> {}), self);
        return new Replace(next);
    }

    private static boolean isListOp(ConfigOp op) {
        return op.operation() == ConfigOp.APPEND || op.operation() == ConfigOp.SUBTRACT;
    }

    private static boolean isList(@Nullable Setting setting) {
        return setting != null && setting.type() == SettingType.LIST;
    }

    /**
     * A response cannot carry such a value. A single request cannot either, but repeated appends to a list can build
     * one.
     */
    private static boolean isTooLong(@Nullable String value) {
        return value != null && value.getBytes(StandardCharsets.UTF_8).length > Short.MAX_VALUE;
    }

    private static Reject tooLong(ConfigOp op) {
        return new Reject(
                ErrorCode.INVALID_CONFIG,
                "The value of " + op.name() + " would be longer than " + Short.MAX_VALUE + " bytes.");
    }

    private static void apply(ConfigOp op, @Nullable Setting setting, Map<String, String> configs) {
        String value = op.value() == null ? "" : op.value();
        switch (op.operation()) {
            case ConfigOp.SET -> configs.put(op.name(), value);
            case ConfigOp.DELETE -> configs.remove(op.name());
            default -> {
                // An unset list starts from Kafka's default.
                String before = configs.getOrDefault(
                        op.name(), setting == null || setting.defaultValue() == null ? "" : setting.defaultValue());
                List<String> words = new ArrayList<>(words(before));
                if (op.operation() == ConfigOp.APPEND) {
                    words(value).stream().filter(word -> !words.contains(word)).forEach(words::add);
                } else {
                    words.removeAll(words(value));
                }
                configs.put(op.name(), String.join(",", words));
            }
        }
    }

    private static List<String> words(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::trim)
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
