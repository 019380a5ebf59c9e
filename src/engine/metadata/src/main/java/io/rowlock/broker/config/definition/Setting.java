package io.rowlock.broker.config.definition;

import io.rowlock.broker.config.InvalidSettingException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one topic or broker setting, under Kafka's name and with Kafka's default.
 *
 * @param defaultValue in canonical form; null where the value then comes from a coarser setting, as
 *     {@code log.retention.ms} from {@code log.retention.hours}
 * @param sensitive whether its value is never shown
 * @param effective whether it does anything in this version
 * @param supportedValues the only supported values, in canonical form; empty if all are supported
 * @param limitation why it has no effect or supports only some values; empty otherwise
 * @param brokerNames for a topic setting, the broker settings that provide its default, in order
 * @param documentation one or two sentences
 */
public record Setting(
        String name,
        SettingType type,
        @Nullable String defaultValue,
        ValueRule rule,
        Importance importance,
        boolean sensitive,
        boolean effective,
        Set<String> supportedValues,
        String limitation,
        List<BrokerName> brokerNames,
        String documentation) {

    /**
     * A broker setting that is the default of a topic setting.
     *
     * @param unit this setting's unit, in units of the topic setting; 1 for non-numeric values
     */
    public record BrokerName(String name, long unit) {

        /** Kafka ends the name of a setting with its unit, if that is not milliseconds. */
        private String unitName() {
            return unit == 1 ? "milliseconds" : name.substring(name.lastIndexOf('.') + 1);
        }
    }

    /**
     * Validates a value, and returns it in canonical form.
     *
     * @throws InvalidSettingException if it is not of the type, out of bounds, or not supported by this version
     */
    public String accept(String raw) {
        String value = type.canonical(raw);
        String instead = value == null ? type.expected() : rule.violation(value);
        if (value == null || instead != null) {
            throw new InvalidSettingException(
                    name, "Invalid value " + raw + " for configuration " + name + ": write " + instead);
        }
        if (!supportedValues.isEmpty() && !supportedValues.contains(value)) {
            throw new InvalidSettingException(
                    name,
                    name + (sensitive ? "" : "=" + raw) + " is not supported by this version: " + limitation + "; "
                            + remedy());
        }
        return value;
    }

    /** Whether a value in canonical form has this setting's type and follows its rule. */
    public boolean isValid(String value) {
        return type.canonical(value) != null && rule.violation(value) == null;
    }

    /** The documentation, including any limitation. */
    public String fullDocumentation() {
        if (limitation.isEmpty()) {
            return documentation;
        }
        return documentation + (effective ? " Limited in this version: " : " Has no effect in this version: ")
                + limitation + ".";
    }

    private String remedy() {
        List<String> words = supportedValues.stream()
                .filter(value -> !value.isEmpty())
                .sorted()
                .toList();
        return words.isEmpty() ? "leave it out" : "leave it out, or write " + String.join(" or ", words);
    }

    public static Builder named(String name, SettingType type, @Nullable String defaultValue) {
        return new Builder(name, type, defaultValue);
    }

    /**
     * The broker setting that gives this topic setting its default.
     *
     * @param brokerName one of {@link #brokerNames()}
     */
    public Setting brokerSynonym(BrokerName brokerName, SettingType brokerType, @Nullable String brokerDefault) {
        return new Setting(
                brokerName.name(),
                brokerType,
                brokerDefault,
                rule,
                importance,
                sensitive,
                effective,
                supportedValues.stream()
                        .map(value -> inUnits(value, brokerName.unit()))
                        .collect(Collectors.toSet()),
                limitation,
                List.of(),
                "The default of the topic setting " + name + ". "
                        + documentation.replace("milliseconds", brokerName.unitName()));
    }

    /**
     * Converts a topic setting's value to a broker setting's unit. Negative numbers are special values and stay
     * unchanged.
     */
    public static String inUnits(String value, long unit) {
        return unit == 1 || value.startsWith("-") ? value : Long.toString(Long.parseLong(value) / unit);
    }

    /** Builds a definition. By default, a setting is effective and accepts any value of its type. */
    public static final class Builder {
        private final String name;
        private final SettingType type;
        private final @Nullable String defaultValue;
        private ValueRule rule = ValueRule.ANY;
        private Importance importance = Importance.MEDIUM;
        private boolean effective = true;
        private Set<String> supportedValues = Set.of();
        private String limitation = "";
        private List<BrokerName> brokerNames = List.of();

        private Builder(String name, SettingType type, @Nullable String defaultValue) {
            this.name = name;
            this.type = type;
            this.defaultValue = defaultValue;
        }

        public Builder validatedBy(ValueRule valueRule) {
            this.rule = valueRule;
            return this;
        }

        public Builder importance(Importance value) {
            this.importance = value;
            return this;
        }

        /**
         * Marks the setting as having no effect. It accepts only the {@code harmless} values, or any if none are given.
         */
        public Builder notEffective(String reason, String... harmless) {
            this.effective = false;
            return supportedOnly(reason, harmless);
        }

        /** Restricts the setting to these values. */
        public Builder supportedOnly(String reason, String... values) {
            this.supportedValues = Set.copyOf(List.of(values));
            this.limitation = reason;
            return this;
        }

        public Builder brokerName(String brokerName) {
            this.brokerNames = List.of(new BrokerName(brokerName, 1));
            return this;
        }

        public Builder brokerNames(BrokerName... names) {
            this.brokerNames = List.of(names);
            return this;
        }

        public Setting documented(String documentation) {
            return new Setting(
                    name,
                    type,
                    defaultValue,
                    rule,
                    importance,
                    type == SettingType.PASSWORD,
                    effective,
                    supportedValues,
                    limitation,
                    brokerNames,
                    documentation);
        }
    }
}
