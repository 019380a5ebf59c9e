package io.rowlock.broker.config.group;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.ValueRule;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A setting of one group, and the broker settings that give its default and its bounds.
 *
 * @param internal whether Kafka describes it only for groups that set it
 */
record GroupSetting(
        Setting own,
        @Nullable Setting brokerDefault,
        @Nullable Setting min,
        @Nullable Setting max,
        boolean internal) {

    /** A setting without a broker-wide default. */
    static GroupSetting of(Setting own) {
        return new GroupSetting(own, null, null, null, false);
    }

    /** A setting whose default is the broker setting {@code group.<name>}. */
    static GroupSetting inherited(Setting own, ValueRule brokerRule) {
        Setting brokerDefault = Setting.named("group." + own.name(), own.type(), own.defaultValue())
                .validatedBy(brokerRule)
                .documented("The default of the group setting " + own.name() + ". " + own.documentation());
        return new GroupSetting(own, brokerDefault, null, null, false);
    }

    /** An inherited integer from {@code lowest} to {@code highest}. A group's own value is limited by {@link #max} instead. */
    static GroupSetting number(String name, int defaultValue, int lowest, int highest, String documentation) {
        Setting own = Setting.named(name, SettingType.INT, Integer.toString(defaultValue))
                .validatedBy(ValueRule.atLeast(lowest))
                .documented(documentation);
        return inherited(own, range(lowest, highest));
    }

    /** Adds the lower bound {@code group.<type>.min.<rest of the name>}, which takes values from {@code lowest} to {@code highest}. */
    GroupSetting withMin(int defaultValue, int lowest, int highest) {
        return new GroupSetting(
                own, brokerDefault, bound("min", "lowest", defaultValue, range(lowest, highest)), max, internal);
    }

    /** Adds the upper bound, like {@link #withMin}. */
    GroupSetting withMax(int defaultValue, int lowest, int highest) {
        return new GroupSetting(
                own, brokerDefault, min, bound("max", "highest", defaultValue, range(lowest, highest)), internal);
    }

    GroupSetting asInternal() {
        return new GroupSetting(own, brokerDefault, min, max, true);
    }

    String name() {
        return own.name();
    }

    List<Setting> brokerSettings() {
        return Stream.of(brokerDefault, min, max).filter(Objects::nonNull).toList();
    }

    /** Kafka drops "num" from the name of a bound. */
    private Setting bound(String word, String adjective, int defaultValue, ValueRule rule) {
        String name = "group." + name().replaceFirst("\\.(num\\.)?", "." + word + ".");
        return Setting.named(name, SettingType.INT, Integer.toString(defaultValue))
                .validatedBy(rule)
                .documented("The " + adjective + " " + name() + " that a group may have.");
    }

    private static ValueRule range(int lowest, int highest) {
        return highest == Integer.MAX_VALUE ? ValueRule.atLeast(lowest) : ValueRule.between(lowest, highest);
    }
}
