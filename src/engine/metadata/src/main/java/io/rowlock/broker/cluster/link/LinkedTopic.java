package io.rowlock.broker.cluster.link;

import static io.rowlock.broker.config.HiddenConfig.BOUNDARIES;
import static io.rowlock.broker.config.HiddenConfig.COPIED_ENDS;
import static io.rowlock.broker.config.HiddenConfig.COPY_ID;
import static io.rowlock.broker.config.HiddenConfig.FAILBACK_AT;
import static io.rowlock.broker.config.HiddenConfig.FAILOVER_AT;
import static io.rowlock.broker.config.HiddenConfig.LINK_NAME;
import static io.rowlock.broker.config.HiddenConfig.LINK_STATE;
import static io.rowlock.broker.config.HiddenConfig.SEALED;
import static io.rowlock.broker.config.HiddenConfig.SOURCE_TOPIC_ID;

import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a topic that a link copies, or has copied. It is stored in {@linkplain HiddenConfig hidden configs}.
 * A topic is therefore read-only from the transaction that creates it, and a restore never separates it from this state.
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

    private static final FieldType<State> STATE = FieldType.label(State.class);
    private static final FieldType<List<Long>> OFFSETS = FieldType.LONG.list();

    /** A topic only moves forward: from copying, through a state in which leaders write the boundary, to a final state. */
    public enum State {
        COPYING,
        PROMOTING,
        FAILING_OVER,
        PROMOTED,
        FAILED_OVER;

        public String label() {
            return FieldType.labelOf(this);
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
        String link = LINK_NAME.get(configs);
        return link == null
                ? null
                : new LinkedTopic(
                        link,
                        UUID.fromString(COPY_ID.get(configs)),
                        UUID.fromString(SOURCE_TOPIC_ID.get(configs)),
                        STATE.parse(Objects.requireNonNull(LINK_STATE.get(configs))),
                        offsets(COPIED_ENDS.get(configs)),
                        offsets(BOUNDARIES.get(configs)));
    }

    private static List<Long> offsets(@Nullable String list) {
        return list == null ? List.of() : OFFSETS.parse(list);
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
        next.keySet().removeAll(Set.of(SEALED.key(), COPIED_ENDS.key(), BOUNDARIES.key()));
        next.put(LINK_NAME.key(), link);
        next.put(COPY_ID.key(), copyId.toString());
        next.put(SOURCE_TOPIC_ID.key(), sourceTopicId.toString());
        next.put(LINK_STATE.key(), state.label());
        if (!boundaries.isEmpty()) {
            next.put(COPIED_ENDS.key(), OFFSETS.format(copiedEnds));
            next.put(BOUNDARIES.key(), OFFSETS.format(boundaries));
        }
        return next;
    }

    /** Like {@link #addTo}, for a topic that already has records and committed offsets. */
    public Map<String, String> addForFailback(Map<String, String> configs, long nowMillis) {
        Map<String, String> next = addTo(configs);
        next.put(FAILBACK_AT.key(), Long.toString(nowMillis));
        next.remove(FAILOVER_AT.key());
        return next;
    }

    /** Returns {@code configs} with the start of a failover, before which no client has written to the topic. */
    public Map<String, String> addFailover(Map<String, String> configs, long nowMillis) {
        return FAILOVER_AT.with(with(State.FAILING_OVER).addTo(configs), Long.toString(nowMillis));
    }

    /** When the topic's failover began, or -1. */
    public static long failoverMillis(Map<String, String> configs) {
        return Long.parseLong(configs.getOrDefault(FAILOVER_AT.key(), "-1"));
    }

    /** When a link last took over the existing topic, or -1. The link may replace the offsets that were committed before. */
    public static long failbackMillis(Map<String, String> configs) {
        return Long.parseLong(configs.getOrDefault(FAILBACK_AT.key(), "-1"));
    }

    /** Whether {@link #of} would find a state. */
    public static boolean wasLinked(Map<String, String> configs) {
        return LINK_NAME.isIn(configs);
    }

    /** Whether the topic is linked, and its promotion is not complete. */
    public static boolean isLinked(Map<String, String> configs) {
        String state = LINK_STATE.get(configs);
        return state != null && !state.equals(State.PROMOTED.label()) && !state.equals(State.FAILED_OVER.label());
    }

    /** Whether an operator has stopped the writes to the topic, so that another cluster can promote its copy. */
    public static boolean isSealed(Map<String, String> configs) {
        return SEALED.isIn(configs);
    }

    public static Map<String, String> withSeal(Map<String, String> configs, boolean sealed) {
        return SEALED.with(configs, sealed ? "true" : null);
    }

    public static Map<String, String> withLinkName(Map<String, String> configs, String name) {
        return LINK_NAME.with(configs, name);
    }

    /** Whether {@code settings} would change one that a link maintains. Compaction could then remove records that the source keeps. */
    public static boolean changesCopiedSettings(Map<String, String> configs, Map<String, String> settings) {
        Map<String, String> before = HiddenConfig.settingsOf(configs);
        Map<String, String> after = HiddenConfig.settingsOf(settings);
        before.keySet().removeAll(LOCAL_SETTINGS);
        after.keySet().removeAll(LOCAL_SETTINGS);
        return isLinked(configs) && !before.equals(after);
    }
}
