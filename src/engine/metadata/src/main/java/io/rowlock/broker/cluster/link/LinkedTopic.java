package io.rowlock.broker.cluster.link;

import io.rowlock.broker.config.DeletionProtection;
import io.rowlock.broker.config.TieringConfigs;
import io.rowlock.broker.config.TopicConfigs;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a topic that a link copies, or has copied. It is stored among the topic's configs, where clients can neither see nor
 * change it. A topic is therefore read-only from the transaction that creates it, and a restore never separates it from this state.
 *
 * @param copyId random, and repeated by the promotion boundary in each log. It tells that boundary from the copied ones of earlier
 *     promotions
 * @param sourceTopicId zero if the source has no topic ids
 * @param copiedEnds the offset at which copying ended, by partition index. Empty until the topic {@linkplain State#isFinal is final}
 * @param boundaries the offset of each boundary. Abort markers precede it if it is above the copied end
 */
public record LinkedTopic(
        String link, UUID copyId, UUID sourceTopicId, State state, List<Long> copiedEnds, List<Long> boundaries) {

    /** The settings that a link does not copy. Kafka's flush settings would turn off this cluster's syncs, and a paused upload would turn off its backup. */
    public static final Set<String> LOCAL_SETTINGS = Set.of(
            DeletionProtection.NAME,
            TopicConfigs.FLUSH_MESSAGES.name(),
            TopicConfigs.FLUSH_MS.name(),
            TopicConfigs.PREALLOCATE.name(),
            TieringConfigs.COPY_DISABLE.name(),
            TieringConfigs.OUTAGE_POLICY.name(),
            TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE.name(),
            TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
            TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());

    private static final String PREFIX = TopicConfigs.LINK_STATE_PREFIX;
    private static final String LINK = PREFIX + "name";
    private static final String COPY_ID = PREFIX + "copy.id";
    private static final String SOURCE_TOPIC_ID = PREFIX + "source.topic.id";
    private static final String STATE = PREFIX + "state";
    private static final String COPIED_ENDS = PREFIX + "copied.ends";
    private static final String BOUNDARIES = PREFIX + "boundaries";
    private static final String FAILBACK_AT = PREFIX + "failback.ms";
    private static final String FAILOVER_AT = PREFIX + "failover.ms";
    private static final String SEALED = PREFIX + "sealed";

    /** A topic only moves forward: from copying, through a state in which leaders write the boundary, to a final state. */
    public enum State {
        COPYING,
        PROMOTING,
        FAILING_OVER,
        PROMOTED,
        FAILED_OVER;

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Whether every partition has committed its boundary. */
        public boolean isFinal() {
            return this == PROMOTED || this == FAILED_OVER;
        }
    }

    public LinkedTopic {
        copiedEnds = List.copyOf(copiedEnds);
        boundaries = List.copyOf(boundaries);
    }

    public static LinkedTopic copying(String link, UUID copyId, UUID sourceTopicId) {
        return new LinkedTopic(link, copyId, sourceTopicId, State.COPYING, List.of(), List.of());
    }

    /** Null for a topic that was never linked. */
    public static @Nullable LinkedTopic of(Map<String, String> configs) {
        String link = configs.get(LINK);
        return link == null
                ? null
                : new LinkedTopic(
                        link,
                        UUID.fromString(configs.get(COPY_ID)),
                        UUID.fromString(configs.get(SOURCE_TOPIC_ID)),
                        State.valueOf(Objects.requireNonNull(configs.get(STATE))
                                .toUpperCase(Locale.ROOT)
                                .replace('-', '_')),
                        offsets(configs.get(COPIED_ENDS)),
                        offsets(configs.get(BOUNDARIES)));
    }

    private static List<Long> offsets(@Nullable String list) {
        return list == null
                ? List.of()
                : Arrays.stream(list.split(",")).map(Long::valueOf).toList();
    }

    public LinkedTopic with(State next) {
        return new LinkedTopic(link, copyId, sourceTopicId, next, copiedEnds, boundaries);
    }

    /**
     * Whether a replica's log must have the boundary before it accepts writes. One that starts above the boundary never saw it. One
     * that was elected uncleanly may lack it, and end on either side of it.
     */
    public boolean needsBoundary(int index, long logStart) {
        return !state.isFinal() || (index < boundaries.size() && logStart <= boundaries.get(index));
    }

    /** Returns {@code configs} with this state, and without a seal. */
    public Map<String, String> addTo(Map<String, String> configs) {
        Map<String, String> next = new TreeMap<>(configs);
        next.keySet().removeAll(Set.of(SEALED, COPIED_ENDS, BOUNDARIES));
        next.put(LINK, link);
        next.put(COPY_ID, copyId.toString());
        next.put(SOURCE_TOPIC_ID, sourceTopicId.toString());
        next.put(STATE, state.label());
        if (!boundaries.isEmpty()) {
            next.put(COPIED_ENDS, copiedEnds.stream().map(String::valueOf).collect(Collectors.joining(",")));
            next.put(BOUNDARIES, boundaries.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        return next;
    }

    /** Like {@link #addTo}, for a topic that already has records and committed offsets. */
    public Map<String, String> addForFailback(Map<String, String> configs, long nowMillis) {
        Map<String, String> next = addTo(configs);
        next.put(FAILBACK_AT, Long.toString(nowMillis));
        next.remove(FAILOVER_AT);
        return next;
    }

    /** Returns {@code configs} with the start of a failover, before which no client has written to the topic. */
    public Map<String, String> addFailover(Map<String, String> configs, long nowMillis) {
        Map<String, String> next = with(State.FAILING_OVER).addTo(configs);
        next.put(FAILOVER_AT, Long.toString(nowMillis));
        return next;
    }

    /** When the topic's failover began, or -1. */
    public static long failoverMillis(Map<String, String> configs) {
        return Long.parseLong(configs.getOrDefault(FAILOVER_AT, "-1"));
    }

    /** When a link last took over the existing topic, or -1. The link may replace the offsets that were committed before. */
    public static long failbackMillis(Map<String, String> configs) {
        return Long.parseLong(configs.getOrDefault(FAILBACK_AT, "-1"));
    }

    /** Whether {@link #of} would find a state. */
    public static boolean wasLinked(Map<String, String> configs) {
        return configs.containsKey(LINK);
    }

    /** Whether the topic is linked, and its promotion is not complete. */
    public static boolean isLinked(Map<String, String> configs) {
        String state = configs.get(STATE);
        return state != null && !state.equals(State.PROMOTED.label()) && !state.equals(State.FAILED_OVER.label());
    }

    /** Whether an operator has stopped the writes to the topic, so that another cluster can promote its copy. */
    public static boolean isSealed(Map<String, String> configs) {
        return configs.containsKey(SEALED);
    }

    public static Map<String, String> withSeal(Map<String, String> configs, boolean sealed) {
        Map<String, String> next = new TreeMap<>(configs);
        next.compute(SEALED, (name, before) -> sealed ? "true" : null);
        return next;
    }

    public static Map<String, String> withLinkName(Map<String, String> configs, String name) {
        Map<String, String> next = new TreeMap<>(configs);
        next.put(LINK, name);
        return next;
    }

    /** A modifiable copy of the configs that are Kafka's topic settings. */
    public static Map<String, String> settingsOf(Map<String, String> configs) {
        Map<String, String> settings = new TreeMap<>(configs);
        settings.keySet().removeIf(name -> name.startsWith(PREFIX));
        return settings;
    }

    /** Returns {@code configs} with other topic settings, and with its link state and seal unchanged. */
    public static Map<String, String> withSettings(Map<String, String> configs, Map<String, String> settings) {
        Map<String, String> next = new TreeMap<>(configs);
        next.keySet().removeIf(name -> !name.startsWith(PREFIX));
        next.putAll(settings);
        return next;
    }

    /** Whether {@code settings} would change one that a link maintains. Compaction could then remove records that the source keeps. */
    public static boolean changesCopiedSettings(Map<String, String> configs, Map<String, String> settings) {
        Map<String, String> before = settingsOf(configs);
        Map<String, String> after = settingsOf(settings);
        before.keySet().removeAll(LOCAL_SETTINGS);
        after.keySet().removeAll(LOCAL_SETTINGS);
        return isLinked(configs) && !before.equals(after);
    }
}
