package io.rowlock.broker.config.group;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.SettingSource;
import io.rowlock.broker.config.SettingValue;
import io.rowlock.broker.config.SettingValue.Candidate;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node's defaults and bounds for group settings. Validates, resolves and describes a group's own values. Immutable. */
public final class GroupDefaults {

    private final Function<Setting, List<Candidate>> brokerValues;
    private final GroupSettings settings;

    /** @param brokerValues returns the values of a broker setting in order of precedence, with its default last */
    public GroupDefaults(Function<Setting, List<Candidate>> brokerValues) {
        this.brokerValues = brokerValues;
        this.settings = resolve(Map.of());
    }

    /** The settings of a group without own values. */
    public GroupSettings settings() {
        return settings;
    }

    /**
     * Checks that the broker's defaults are within its bounds.
     *
     * @throws InvalidSettingException if they are not
     */
    public void checkConsistency() {
        for (GroupSetting setting : GroupConfigs.definitions()) {
            Setting brokerDefault = setting.brokerDefault();
            if (brokerDefault != null && !yieldsToBounds(setting, brokerDefault)) {
                checkBounds(setting, brokerDefault.name(), broker(brokerDefault));
            }
        }
        checkHeartbeats(Map.of(), "group.");
    }

    /** The default delivery limit is above Kafka's upper bound, which a broker's settings may name. */
    private boolean yieldsToBounds(GroupSetting setting, Setting brokerDefault) {
        return setting.equals(GroupConfigs.DELIVERY_COUNT_LIMIT)
                && brokerValues.apply(brokerDefault).get(0).source() == SettingSource.DEFAULT_CONFIG;
    }

    /**
     * Validates all of a group's own values, and returns them in canonical form.
     *
     * @throws InvalidSettingException if a setting is unknown, invalid or out of bounds
     */
    public Map<String, String> accept(Map<String, String> own) {
        Map<String, String> accepted = new TreeMap<>(own);
        accepted.replaceAll(GroupConfigs::accept);
        for (GroupSetting setting : GroupConfigs.definitions()) {
            String value = accepted.get(setting.name());
            if (value != null) {
                checkBounds(setting, setting.name(), value);
            }
        }
        checkHeartbeats(accepted, "");
        return accepted;
    }

    /**
     * The effective settings of a group. A stored value that is outside this node's bounds counts as the nearest bound.
     *
     * @param own as returned by {@link #accept}, on any node
     */
    public GroupSettings resolve(Map<String, String> own) {
        String policy = broker(GroupConfigs.MIGRATION_POLICY).toLowerCase(Locale.ROOT);
        String backoff = valueOrNull(GroupConfigs.RETRY_BACKOFF, own);
        return new GroupSettings(
                new GroupSettings.Consumer(
                        membership(MembershipConfigs.CONSUMER, own),
                        GroupConfigs.items(broker(GroupConfigs.CONSUMER_ASSIGNORS)),
                        policy.equals("bidirectional") || policy.equals("upgrade"),
                        policy.equals("bidirectional") || policy.equals("downgrade")),
                new GroupSettings.Share(
                        membership(MembershipConfigs.SHARE, own),
                        number(GroupConfigs.RECORD_LOCK_DURATION, own),
                        number(GroupConfigs.DELIVERY_COUNT_LIMIT, own),
                        number(GroupConfigs.MAX_RECORD_LOCKS, own),
                        OffsetReset.parse(value(GroupConfigs.AUTO_OFFSET_RESET, own)),
                        value(GroupConfigs.ISOLATION_LEVEL, own).equals("read_committed"),
                        Boolean.parseBoolean(value(GroupConfigs.RENEW_ENABLE, own)),
                        new GroupSettings.DeadLetters(
                                valueOrNull(GroupConfigs.DEAD_LETTER_TOPIC, own),
                                Boolean.parseBoolean(value(GroupConfigs.DEAD_LETTER_COPY, own)),
                                broker(GroupConfigs.DEAD_LETTER_PREFIX),
                                Boolean.parseBoolean(broker(GroupConfigs.DEAD_LETTER_AUTO_CREATE))),
                        Integer.parseInt(broker(GroupConfigs.MAX_SHARE_SESSIONS)),
                        backoff == null ? RetryBackoff.DEFAULT : RetryBackoff.of(Integer.parseInt(backoff))),
                new GroupSettings.Streams(
                        membership(MembershipConfigs.STREAMS, own),
                        number(GroupConfigs.STANDBY_REPLICAS, own),
                        number(GroupConfigs.WARMUP_REPLICAS, own),
                        number(GroupConfigs.INITIAL_REBALANCE_DELAY, own),
                        number(GroupConfigs.TASK_OFFSET_INTERVAL, own),
                        Long.parseLong(value(GroupConfigs.ACCEPTABLE_RECOVERY_LAG, own)),
                        GroupConfigs.items(value(GroupConfigs.RACK_AWARE_TAGS, own))));
    }

    /** A group's settings by name, with their values and sources. */
    public List<SettingValue> describe(Map<String, String> own) {
        List<SettingValue> values = new ArrayList<>();
        for (GroupSetting setting : GroupConfigs.definitions()) {
            if (!setting.internal() || own.containsKey(setting.name())) {
                List<Candidate> candidates = candidates(setting, own);
                String value = candidates.isEmpty() ? null : candidates.get(0).value();
                values.add(new SettingValue(setting.own(), value, candidates));
            }
        }
        return values;
    }

    private List<Candidate> candidates(GroupSetting setting, Map<String, String> own) {
        List<Candidate> candidates = new ArrayList<>();
        String value = own.get(setting.name());
        // A later release may have stored a value that this one does not know.
        if (value != null && setting.own().isValid(value)) {
            candidates.add(new Candidate(setting.name(), clamp(setting, value), SettingSource.DYNAMIC_GROUP_CONFIG));
        }
        Setting brokerDefault = setting.brokerDefault();
        String ownDefault = setting.own().defaultValue();
        if (brokerDefault != null && yieldsToBounds(setting, brokerDefault)) {
            candidates.add(new Candidate(
                    brokerDefault.name(), clamp(setting, broker(brokerDefault)), SettingSource.DEFAULT_CONFIG));
        } else if (brokerDefault != null) {
            candidates.addAll(brokerValues.apply(brokerDefault));
        } else if (ownDefault != null) {
            candidates.add(new Candidate(setting.name(), ownDefault, SettingSource.DEFAULT_CONFIG));
        }
        return candidates;
    }

    private GroupSettings.Membership membership(MembershipConfigs type, Map<String, String> own) {
        return new GroupSettings.Membership(
                number(type.sessionTimeout(), own),
                number(type.heartbeatInterval(), own),
                number(type.assignmentInterval(), own),
                Integer.parseInt(broker(type.maxSize())));
    }

    private void checkBounds(GroupSetting setting, String name, String value) {
        String nearest = clamp(setting, value);
        if (!nearest.equals(value)) {
            boolean tooLow = Integer.parseInt(value) < Integer.parseInt(nearest);
            Setting bound = Objects.requireNonNull(tooLow ? setting.min() : setting.max());
            throw new InvalidSettingException(
                    name,
                    name + " must be in the range " + min(setting) + " to " + max(setting) + " inclusive, but is "
                            + value + ". To allow that value, change the broker setting " + bound.name() + ".");
        }
    }

    private void checkHeartbeats(Map<String, String> own, String prefix) {
        for (MembershipConfigs type : MembershipConfigs.ALL) {
            GroupSettings.Membership values = membership(type, own);
            if (values.sessionTimeoutMs() <= values.heartbeatIntervalMs()) {
                String name = prefix + type.sessionTimeout().name();
                throw new InvalidSettingException(
                        name,
                        name + " must be greater than " + prefix
                                + type.heartbeatInterval().name() + ", but they are " + values.sessionTimeoutMs()
                                + " and " + values.heartbeatIntervalMs() + ".");
            }
        }
    }

    private String clamp(GroupSetting setting, String value) {
        return setting.own().type() == SettingType.INT
                ? Integer.toString(Math.max(min(setting), Math.min(max(setting), Integer.parseInt(value))))
                : value;
    }

    private int min(GroupSetting setting) {
        Setting min = setting.min();
        return min == null ? 0 : Integer.parseInt(broker(min));
    }

    private int max(GroupSetting setting) {
        Setting max = setting.max();
        return max == null ? Integer.MAX_VALUE : Integer.parseInt(broker(max));
    }

    private int number(GroupSetting setting, Map<String, String> own) {
        return Integer.parseInt(value(setting, own));
    }

    private String value(GroupSetting setting, Map<String, String> own) {
        return candidates(setting, own).get(0).value();
    }

    private @Nullable String valueOrNull(GroupSetting setting, Map<String, String> own) {
        List<Candidate> candidates = candidates(setting, own);
        return candidates.isEmpty() ? null : candidates.get(0).value();
    }

    private String broker(Setting setting) {
        return brokerValues.apply(setting).get(0).value();
    }
}
