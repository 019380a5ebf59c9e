package io.rowlock.broker.cluster.demotion;

import static io.rowlock.broker.cluster.image.FieldType.BOOLEAN;
import static io.rowlock.broker.cluster.image.FieldType.INT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeIds;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionInfo;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The latest demotion of a node. A demoted node leads, and is in an ISR, only where a partition cannot do without it.
 *
 * @param count the number of recent demotions, which determines the probation
 * @param active false once the node has returned
 */
public record Demotion(Cause cause, int count, boolean active) {
    private static final Layout<Demotion> VALUE = Layout.of(f -> new Demotion(
            f.field("cause", FieldType.name(Cause.class), Demotion::cause),
            f.field("count", INT, Demotion::count),
            f.field("active", BOOLEAN, Demotion::active)));

    /** By node id. */
    public static final EntryKind<SortedMap<Integer, Demotion>> STORED =
            new EntryKind<>("demotion", rows -> VALUE.decodeSorted(NodeInfo.KEY, rows));

    private static final int COPIES_MIN = 2;
    private static final int DOUBLINGS_MAX = 5;
    private static final Duration FULL_DISK_LAG_MAX = Duration.ofSeconds(2);

    /** The names are stored. A cause replaces an earlier one of this list. */
    public enum Cause {
        SLOW_DISK("its disk was far slower than those of its peers"),
        FULL_DISK("its disk was full"),
        HUNG_DISK("its disk stopped responding"),
        RESTARTS("it kept restarting");

        private final String text;

        Cause(String text) {
            this.text = text;
        }

        /** Follows "because" in a sentence about the node. */
        public String text() {
            return text;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The nodes that are demoted now, in the order of their ids. */
    public static Map<Integer, Cause> causes(Map<Integer, Demotion> stored) {
        Map<Integer, Cause> causes = new TreeMap<>();
        stored.forEach((node, demotion) -> {
            if (demotion.active) {
                causes.put(node, demotion.cause);
            }
        });
        return causes;
    }

    /** Null unless the node is demoted. */
    public static @Nullable Cause causeOf(MetadataImage image, int node) {
        Demotion demotion = image.entries().get(STORED).get(node);
        return demotion != null && demotion.active ? demotion.cause : null;
    }

    public static boolean isDemoted(MetadataImage image, int node) {
        return causeOf(image, node) != null;
    }

    /** Whether the node is active and not demoted. */
    public static boolean isHealthy(MetadataImage image, int node) {
        NodeInfo info = image.node(node);
        return info != null && info.isActive() && !isDemoted(image, node);
    }

    /** How long a leader waits for a follower. One with a full disk will not catch up. */
    public static long lagNanosMax(@Nullable Cause cause, long configuredNanos) {
        return cause == Cause.FULL_DISK ? Math.min(configuredNanos, FULL_DISK_LAG_MAX.toNanos()) : configuredNanos;
    }

    /** The ISR size below which a partition needs its demoted replicas. */
    public static int isrFloor(int minIsr) {
        return Math.max(COPIES_MIN, minIsr);
    }

    /**
     * Takes the leadership from a demoted node if a healthy replica can lead, and removes it from the ISR if enough of them stay.
     *
     * @return {@code p} if nothing changes
     */
    public static PartitionInfo relieve(PartitionInfo p, int node, IntPredicate healthy) {
        List<Integer> before = p.inSyncReplicas();
        if (p.leader() == PartitionInfo.NO_LEADER || !before.contains(node)) {
            return p;
        }
        List<Integer> others =
                NodeIds.filter(p.replicas(), id -> id != node && before.contains(id) && healthy.test(id));
        boolean spare = others.size() >= isrFloor(p.elr().minIsr());
        List<Integer> isr = spare ? NodeIds.without(before, node) : before;
        if (p.leader() == node && !others.isEmpty()) {
            return p.withLeader(others.get(0), isr);
        }
        return spare ? p.withIsr(isr) : p;
    }

    /** Whether a demoted node may join the ISR to complete a reassignment. It is relieved again afterwards. */
    public static boolean completesReassignment(PartitionInfo p, int node, IntPredicate inSync) {
        return p.isReassigning()
                && p.targetReplicas().contains(node)
                && p.targetReplicas().stream().allMatch(inSync::test);
    }

    /** The number of partitions in whose ISR the node has to stay even if it is demoted. */
    public static long partitionsNeeding(MetadataImage image, int node) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(p -> relieve(p, node, id -> isHealthy(image, id))
                        .inSyncReplicas()
                        .contains(node))
                .count();
    }

    /** How long the node has to be healthy before it returns. */
    public Duration probation(Duration first) {
        return first.multipliedBy(1L << Math.min(count - 1, DOUBLINGS_MAX));
    }

    public void store(EntryEditor entries, int node) {
        entries.update(STORED, Map.of(NodeInfo.KEY.encode(node), VALUE.encode(this)), Set.of());
    }

    public static void forget(EntryEditor entries, int node) {
        entries.update(STORED, Map.of(), Set.of(NodeInfo.KEY.encode(node)));
    }
}
