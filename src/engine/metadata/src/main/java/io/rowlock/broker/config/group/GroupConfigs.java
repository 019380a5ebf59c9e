package io.rowlock.broker.config.group;

import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.SettingType.LIST;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.SettingType.STRING;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;
import static io.rowlock.broker.config.definition.ValueRule.oneOf;
import static java.lang.Integer.MAX_VALUE;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.ValueRule;
import io.rowlock.ports.DidYouMean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Every group setting of Kafka 4.4, and the broker settings of consumer, share and streams groups. */
public final class GroupConfigs {

    /** Every node holds all groups' settings in memory. */
    private static final int MAX_VALUE_LENGTH = 1_000;

    private static final Pattern TOPIC_NAME_PART = Pattern.compile("[a-zA-Z0-9._-]{0,249}");

    // Consumer groups

    static final Setting CONSUMER_ASSIGNORS = assignors("consumer", "uniform", "range");

    static final Setting MIGRATION_POLICY = Setting.named("group.consumer.migration.policy", STRING, "bidirectional")
            .validatedBy(value -> oneOf("bidirectional", "upgrade", "downgrade", "disabled")
                    .violation(value.toLowerCase(Locale.ROOT)))
            .documented("Whether a group with members may convert from the classic to the consumer protocol"
                    + " (upgrade), back (downgrade), both ways (bidirectional), or not at all (disabled).");

    // Share groups

    static final GroupSetting RECORD_LOCK_DURATION = GroupSetting.number(
                    "share.record.lock.duration.ms",
                    30_000,
                    1_000,
                    3_600_000,
                    "How long a member holds an acquired record before it is delivered again, in milliseconds.")
            .withMin(15_000, 1_000, 30_000)
            .withMax(60_000, 30_000, 3_600_000);

    static final GroupSetting DELIVERY_COUNT_LIMIT = GroupSetting.number(
                    "share.delivery.count.limit", 20, 2, 25, "The maximum number of delivery attempts for a record.")
            .withMin(2, 2, 5)
            .withMax(25, 5, 25);

    static final GroupSetting MAX_RECORD_LOCKS = GroupSetting.number(
                    "share.partition.max.record.locks",
                    2_000,
                    100,
                    10_000,
                    "The maximum number of records that a group's members have locked in one partition.")
            .withMin(100, 100, 2_000)
            .withMax(4_000, 2_000, 10_000);

    static final GroupSetting AUTO_OFFSET_RESET =
            GroupSetting.of(Setting.named("share.auto.offset.reset", STRING, "earliest")
                    .validatedBy(OffsetReset::violation)
                    .documented("Where the group starts in a partition that it has not read yet: earliest, latest, or"
                            + " by_duration:PnDTnHnMnS for the records of that recent period."));

    static final GroupSetting ISOLATION_LEVEL =
            GroupSetting.of(Setting.named("share.isolation.level", STRING, "read_committed")
                    .validatedBy(oneOf("read_committed", "read_uncommitted"))
                    .documented("With read_committed, members receive no records of open or aborted transactions."));

    static final GroupSetting RENEW_ENABLE =
            GroupSetting.of(Setting.named("share.renew.acknowledge.enable", BOOLEAN, "true")
                    .documented("Whether members may renew the locks of their records."));

    /** Kafka lacks this setting, so only groups that set it describe it. */
    static final GroupSetting RETRY_BACKOFF = GroupSetting.of(
                    Setting.named("share.retry.backoff.ms", INT, null)
                            .validatedBy(ValueRule.between(0, RetryBackoff.CHOSEN_MAX_MS))
                            .documented(
                                    "How long a released record waits for its next delivery, in milliseconds. The time doubles with each attempt, up to 60000."
                                            + " Without a value, the first retry is immediate, and the later ones wait from 2 s up to 5 minutes."))
            .asInternal();

    static final GroupSetting DEAD_LETTER_TOPIC = GroupSetting.of(Setting.named(
                    "errors.deadletterqueue.topic.name", STRING, null)
            .validatedBy(value ->
                    value.startsWith("__") ? "a topic name that does not start with __" : topicNameViolation(value))
            .documented("The topic that receives a share group's rejected records, and those that reach the"
                    + " delivery limit. Without a value, it is dlq.GROUP. Empty means none."));

    static final GroupSetting DEAD_LETTER_COPY = GroupSetting.of(Setting.named(
                    "errors.deadletterqueue.copy.record.enable", BOOLEAN, "true")
            .documented("Whether a dead-letter record has the original key, value and headers, and not only headers"
                    + " that locate the original."));

    static final Setting DEAD_LETTER_PREFIX = Setting.named("errors.deadletterqueue.topic.name.prefix", STRING, "dlq.")
            .validatedBy(GroupConfigs::topicNameViolation)
            .documented("The prefix that the name of a dead-letter topic must have. Empty allows any name.");

    static final Setting DEAD_LETTER_AUTO_CREATE = Setting.named(
                    "errors.deadletterqueue.auto.create.topics.enable", BOOLEAN, "true")
            .documented("Whether a share group's dead-letter topic is created if it does not exist.");

    static final Setting MAX_SHARE_SESSIONS = Setting.named("group.share.max.share.sessions", INT, "2000")
            .validatedBy(atLeast(1))
            .documented("The maximum number of share sessions on a node.");

    // Streams groups

    static final GroupSetting STANDBY_REPLICAS = GroupSetting.number(
                    "streams.num.standby.replicas", 0, 0, MAX_VALUE, "The number of standby replicas of each task.")
            .withMax(2, 0, MAX_VALUE);

    static final GroupSetting WARMUP_REPLICAS = GroupSetting.number(
                    "streams.num.warmup.replicas",
                    2,
                    0,
                    MAX_VALUE,
                    "The maximum number of warm-up tasks in a group. It has no effect, because the assignor creates none.")
            .withMax(20, 0, MAX_VALUE)
            .asInternal();

    static final GroupSetting INITIAL_REBALANCE_DELAY = GroupSetting.number(
            "streams.initial.rebalance.delay.ms",
            3_000,
            0,
            MAX_VALUE,
            "How long a new group waits for more members before its first assignment, in milliseconds.");

    static final GroupSetting TASK_OFFSET_INTERVAL = GroupSetting.number(
                    "streams.task.offset.interval.ms",
                    60_000,
                    1,
                    MAX_VALUE,
                    "The interval at which members report their changelog offsets, in milliseconds.")
            .withMin(15_000, 1, MAX_VALUE)
            .asInternal();

    static final GroupSetting ACCEPTABLE_RECOVERY_LAG = GroupSetting.inherited(
                    Setting.named("streams.acceptable.recovery.lag", LONG, "10000")
                            .validatedBy(atLeast(0))
                            .documented("The changelog lag, in records, up to which a member counts as caught up."),
                    atLeast(0))
            .asInternal();

    static final GroupSetting RACK_AWARE_TAGS = GroupSetting.inherited(
            Setting.named("streams.rack.aware.assignment.tags", LIST, "")
                    .validatedBy(GroupConfigs::tagsViolation)
                    .documented(
                            "The client tags for spreading standby replicas. They have no effect, because the assignor ignores them."),
            GroupConfigs::tagsViolation);

    /** There is one assignor, so the broker's list always contains it. */
    static final GroupSetting STREAMS_ASSIGNOR = GroupSetting.of(Setting.named("streams.assignor.name", STRING, null)
            .validatedBy(oneOf("sticky"))
            .documented("The group's task assignor. The default is the first of group.streams.assignors."));

    private static final Map<String, GroupSetting> ALL = byName(List.of(
            RECORD_LOCK_DURATION,
            DELIVERY_COUNT_LIMIT,
            MAX_RECORD_LOCKS,
            AUTO_OFFSET_RESET,
            ISOLATION_LEVEL,
            RENEW_ENABLE,
            RETRY_BACKOFF,
            DEAD_LETTER_TOPIC,
            DEAD_LETTER_COPY,
            STANDBY_REPLICAS,
            WARMUP_REPLICAS,
            INITIAL_REBALANCE_DELAY,
            TASK_OFFSET_INTERVAL,
            ACCEPTABLE_RECOVERY_LAG,
            RACK_AWARE_TAGS,
            STREAMS_ASSIGNOR));

    private GroupConfigs() {}

    /** The settings of a group, ordered by name. */
    public static List<Setting> all() {
        return ALL.values().stream().map(GroupSetting::own).toList();
    }

    public static @Nullable Setting find(String name) {
        GroupSetting setting = ALL.get(name);
        return setting == null ? null : setting.own();
    }

    /** The broker settings of these groups. */
    public static List<Setting> brokerSettings() {
        List<Setting> settings = new ArrayList<>(List.of(
                CONSUMER_ASSIGNORS,
                assignors("share", "simple"),
                assignors("streams", "sticky"),
                MIGRATION_POLICY,
                DEAD_LETTER_PREFIX,
                DEAD_LETTER_AUTO_CREATE,
                MAX_SHARE_SESSIONS));
        MembershipConfigs.ALL.forEach(type -> settings.add(type.maxSize()));
        ALL.values().forEach(setting -> settings.addAll(setting.brokerSettings()));
        return settings;
    }

    static Collection<GroupSetting> definitions() {
        return ALL.values();
    }

    /**
     * Validates a group setting without the broker's bounds, and returns its value in canonical form.
     *
     * @throws InvalidSettingException if the setting is unknown or the value is invalid
     */
    static String accept(String name, String value) {
        Setting setting = find(name);
        if (setting == null) {
            throw new InvalidSettingException(
                    name, "Unknown group config name: " + name + DidYouMean.hint(name, ALL.keySet()));
        }
        if (value.length() > MAX_VALUE_LENGTH) {
            throw new InvalidSettingException(
                    name, "The value of " + name + " is longer than " + MAX_VALUE_LENGTH + " characters");
        }
        return setting.accept(value);
    }

    private static Setting assignors(String type, String... builtIn) {
        ValueRule known = ValueRule.someOf(builtIn);
        return Setting.named("group." + type + ".assignors", LIST, String.join(",", builtIn))
                .validatedBy(value -> value.isEmpty() ? "at least one assignor" : known.violation(value))
                .documented("The assignors of " + type + " groups. The first is the default."
                        + " Only the built-in ones exist.");
    }

    private static @Nullable String topicNameViolation(String value) {
        return TOPIC_NAME_PART.matcher(value).matches() ? null : "at most 249 ASCII letters, digits, '.', '_' and '-'";
    }

    private static @Nullable String tagsViolation(String value) {
        List<String> tags = items(value);
        return Set.copyOf(tags).size() == tags.size() && !tags.contains("") && value.indexOf('\0') < 0
                ? null
                : "distinct tag names, separated by commas";
    }

    static List<String> items(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
    }

    private static Map<String, GroupSetting> byName(List<GroupSetting> specific) {
        List<GroupSetting> all = new ArrayList<>(specific);
        MembershipConfigs.ALL.forEach(type -> all.addAll(type.groupSettings()));
        Map<String, GroupSetting> byName = new TreeMap<>();
        all.forEach(setting -> byName.put(setting.name(), setting));
        return Collections.unmodifiableMap(byName);
    }
}
