package io.rowlock.broker.config;

import io.rowlock.broker.config.SettingValue.Candidate;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.Setting.BrokerName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Looks up broker settings in their sources: this node's overrides, the cluster's overrides, static values and defaults. */
public final class SettingLayers {

    /** The longest duration that fits into nanoseconds: 292 years. */
    public static final long DURATION_MS_MAX = Long.MAX_VALUE / 1_000_000;

    /** The values from one source, in canonical form. */
    private record Layer(SettingSource source, Map<String, String> values) {}

    /** The first layer with a value wins. */
    private final List<Layer> layers;

    SettingLayers(Map<String, String> staticValues, Map<String, String> allNodes, Map<String, String> thisNode) {
        this.layers = List.of(
                new Layer(SettingSource.DYNAMIC_BROKER_CONFIG, thisNode),
                new Layer(SettingSource.DYNAMIC_DEFAULT_BROKER_CONFIG, allNodes),
                new Layer(SettingSource.STATIC_BROKER_CONFIG, staticValues));
    }

    /** Returns the static values with these overrides. */
    public SettingLayers with(BrokerOverrides overrides, int thisNode) {
        return new SettingLayers(
                valuesOf(SettingSource.STATIC_BROKER_CONFIG), overrides.allNodes(), overrides.ofNode(thisNode));
    }

    Map<String, String> valuesOf(SettingSource source) {
        return layers.stream()
                .filter(layer -> layer.source() == source)
                .findFirst()
                .orElseThrow()
                .values();
    }

    /**
     * The broker-level synonyms of a topic setting. As in Kafka, they are those of its finest broker setting, so the
     * list is empty if only a coarser one has a value.
     */
    List<Candidate> topicCandidates(Setting topicSetting) {
        List<BrokerName> names = topicSetting.brokerNames();
        return names.isEmpty() ? List.of() : candidates(names.get(0).name());
    }

    /**
     * The values of a broker setting in order of precedence, with the default last. The list starts at the setting's
     * own name. A value under a finer synonym, such as {@code log.retention.ms} for {@code log.retention.hours}, is
     * omitted even if it wins.
     */
    public List<Candidate> candidates(String name) {
        return allCandidates(BrokerConfigs.synonyms(name)).stream()
                .dropWhile(candidate -> !candidate.name().equals(name))
                .toList();
    }

    List<Candidate> allCandidates(List<String> names) {
        List<Candidate> candidates = new ArrayList<>();
        for (Layer layer : layers) {
            for (String name : names) {
                String value = layer.values().get(name);
                if (value != null) {
                    candidates.add(new Candidate(name, value, layer.source()));
                }
            }
        }
        for (String name : names) {
            Setting setting = BrokerConfigs.find(name);
            if (setting != null && setting.defaultValue() != null) {
                candidates.add(new Candidate(name, setting.defaultValue(), SettingSource.DEFAULT_CONFIG));
            }
        }
        return candidates;
    }

    /**
     * The broker's default for a topic setting. The source counts before the unit: any dynamic synonym wins over any
     * static one.
     */
    public String topicDefault(Setting topicSetting) {
        for (Layer layer : layers) {
            for (BrokerName name : topicSetting.brokerNames()) {
                String value = layer.values().get(name.name());
                if (value != null) {
                    return inTopicUnits(value, name.unit());
                }
            }
        }
        if (topicSetting.defaultValue() == null) {
            throw new IllegalStateException("topic setting " + topicSetting.name() + " has no default");
        }
        return topicSetting.defaultValue();
    }

    private static String inTopicUnits(String value, long unit) {
        if (unit == 1 || value.startsWith("-")) {
            return value;
        }
        return Long.toString(Math.multiplyExact(Long.parseLong(value), unit));
    }

    @Nullable
    public String valueOrNull(Setting setting) {
        for (Layer layer : layers) {
            String value = layer.values().get(setting.name());
            if (value != null) {
                return value;
            }
        }
        return setting.defaultValue();
    }

    /** Whether any source has a value under this name. */
    public boolean isSet(String name) {
        return layers.stream().anyMatch(layer -> layer.values().containsKey(name));
    }

    public String value(Setting setting) {
        String value = valueOrNull(setting);
        if (value == null) {
            throw new IllegalStateException("broker setting " + setting.name() + " has no value");
        }
        return value;
    }

    public Duration durationOf(Setting millis) {
        return Duration.ofMillis(Math.min(DURATION_MS_MAX, longOf(millis)));
    }

    public boolean booleanOf(Setting setting) {
        return Boolean.parseBoolean(value(setting));
    }

    public long longOf(Setting setting) {
        return Long.parseLong(value(setting));
    }

    public int intOf(Setting setting) {
        return Integer.parseInt(value(setting));
    }
}
