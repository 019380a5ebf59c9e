package io.rowlock.cli.apply;

import io.rowlock.admin.TopicDefinitions;
import io.rowlock.cli.declaration.Declarations;
import io.rowlock.cli.declaration.Vocabulary;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The change of one topic setting.
 *
 * @param before the effective value, if the cluster knows the setting
 * @param declared null to remove the topic's own value
 * @param after the effective value afterwards, if it is known
 */
record SettingChange(
        String name,
        @Nullable String before,
        @Nullable String declared,
        @Nullable String after) {

    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,30}(\\.\\d{1,30})?([eE][-+]?\\d{1,2})?");

    /** The cluster describes that setting only if a topic sets it. */
    private static final long CONSUMERS_MAX_MS_DEFAULT = Duration.ofDays(30).toMillis();

    static final String PROTECTION = "deletion.protection";

    /** A lower value deletes records sooner. A negative one is no limit. */
    private static final Set<String> LIMITS =
            Set.of("retention.ms", "retention.bytes", "delete.retention.ms", "min.compaction.lag.ms");

    /**
     * Returns the changes that make a topic's own settings equal to the declared ones, in the order of their names.
     *
     * @param current with synonyms, or the value after a removal is unknown
     */
    static List<SettingChange> between(
            Map<String, DescribeConfigsResourceResult> current, Map<String, Declarations.Setting> declared) {
        List<SettingChange> changes = new ArrayList<>();
        declared.forEach((name, wanted) -> {
            DescribeConfigsResourceResult setting = current.get(name);
            String before = setting == null ? null : setting.value();
            if (setting == null || !isOwn(setting) || !isSame(name, before, wanted.value())) {
                changes.add(new SettingChange(name, before, wanted.value(), wanted.value()));
            }
        });
        current.forEach((name, setting) -> {
            // The cluster stores the retention that a protected topic inherits.
            boolean pinned = isProtected(current) && (LIMITS.contains(name) || name.equals("cleanup.policy"));
            if (isOwn(setting) && !pinned && !declared.containsKey(name) && !Vocabulary.isThrottle(name)) {
                changes.add(new SettingChange(name, setting.value(), null, inherited(setting)));
            }
        });
        changes.sort(Comparator.comparing(SettingChange::name));
        return changes;
    }

    private static boolean isProtected(Map<String, DescribeConfigsResourceResult> settings) {
        DescribeConfigsResourceResult setting = settings.get(PROTECTION);
        return setting != null && Boolean.parseBoolean(setting.value());
    }

    private static boolean isOwn(DescribeConfigsResourceResult setting) {
        return setting.configSource() == TopicDefinitions.SET_ON_THE_TOPIC;
    }

    private static @Nullable String inherited(DescribeConfigsResourceResult setting) {
        for (DescribeConfigsSynonym synonym : setting.synonyms()) {
            // A broker setting in hours or minutes has another unit. Kafka does not even list it, so the value stays
            // unknown.
            if (synonym.source() != TopicDefinitions.SET_ON_THE_TOPIC
                    && !synonym.name().matches(".*\\.(hours|minutes)")) {
                return synonym.value();
            }
        }
        return null;
    }

    private static boolean isSame(String name, @Nullable String one, @Nullable String other) {
        return one != null && other != null && canonical(name, one).equals(canonical(name, other));
    }

    /** The cluster stores its own spelling of a value. A difference in spelling alone would otherwise be written by every run. */
    private static Object canonical(String name, String value) {
        String text = value.strip();
        if (NUMBER.matcher(text).matches()) {
            BigDecimal number = new BigDecimal(text).stripTrailingZeros();
            if (name.equals("retention.bytes") && number.signum() < 0) {
                return BigDecimal.valueOf(-1);
            }
            return number.scale() > 0 ? (Object) number.doubleValue() : number;
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.valueOf(text);
        }
        return items(text);
    }

    private static Set<String> items(@Nullable String list) {
        return Stream.of(Objects.requireNonNullElse(list, "").split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Whether records may be deleted sooner, or lost. An unknown value counts as dangerous. */
    boolean mayLoseRecords() {
        if (isSame(name, before, after)) {
            return false;
        }
        if (LIMITS.contains(name)) {
            return limit(after, 0) < limit(before, Long.MAX_VALUE);
        }
        return switch (name) {
            case "cleanup.policy" -> true;
            case "retention.consumers" -> !items(after).containsAll(items(before));
            case "retention.consumers.max.ms" ->
                limit(after, CONSUMERS_MAX_MS_DEFAULT) < limit(before, CONSUMERS_MAX_MS_DEFAULT);
            case "remote.storage.enable", PROTECTION -> isSame(name, before, "true");
            case "unclean.leader.election.enable" -> !isSame(name, after, "false");
            default -> false;
        };
    }

    private static long limit(@Nullable String value, long ifUnknown) {
        if (value == null || !NUMBER.matcher(value.strip()).matches()) {
            return ifUnknown;
        }
        BigDecimal limit = new BigDecimal(value.strip());
        return limit.signum() < 0
                ? Long.MAX_VALUE
                : limit.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
    }

    @Override
    public String toString() {
        String target = declared != null ? declared : "default" + (after == null ? "" : " (" + after + ")");
        return name + ": " + Objects.requireNonNullElse(before, "unset") + " -> " + target;
    }
}
