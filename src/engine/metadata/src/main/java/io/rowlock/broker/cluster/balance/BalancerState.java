package io.rowlock.broker.cluster.balance;

import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.config.replication.BalancerValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the balancer has done and refused. Its size does not depend on the number of partitions. Immutable. */
public final class BalancerState {

    /** The ended moves that are kept, and the refusals. */
    public static final int HISTORY_MAX = 100;

    public static final BalancerState NONE = new BalancerState(0, Set.of(), List.of(), List.of());

    /** Has an entry for the status, for each {@link BalancerMove} and for each {@link Refusal}. */
    public static final EntryKind<BalancerState> STORED = new EntryKind<>("balancer", BalancerState::decode);

    /** Has an entry if the cluster was created by a release that has a balancer. */
    public static final EntryKind<Boolean> ON_BY_DEFAULT = new EntryKind<>("balancer-default", rows -> !rows.isEmpty());

    private static final List<String> STATUS = List.of("status");
    private static final Layout<String> KEY_TYPE = Layout.of("type", TEXT);
    private static final Layout<Map.Entry<Long, List<Integer>>> STATUS_VALUE =
            Layout.pair("sequence", LONG, "evenedNodes", INT.list());

    private final long sequence;
    private final Set<Integer> evenedNodes;
    private final List<BalancerMove> moves;
    private final List<Refusal> refusals;
    private final Map<PartitionId, BalancerMove> latest = new HashMap<>();

    private BalancerState(long sequence, Set<Integer> evenedNodes, List<BalancerMove> moves, List<Refusal> refusals) {
        this.sequence = sequence;
        this.evenedNodes = Collections.unmodifiableSet(new TreeSet<>(evenedNodes));
        this.moves = moves.stream()
                .sorted(Comparator.comparingLong(BalancerMove::number))
                .toList();
        this.refusals = List.copyOf(refusals);
        this.moves.forEach(move -> latest.put(move.partition(), move));
    }

    public static BalancerState in(MetadataImage image) {
        return image.entries().get(STORED);
    }

    public static void turnOnByDefault(EntryEditor entries) {
        entries.update(ON_BY_DEFAULT, Map.of(List.of("enabled"), List.of()), Set.of());
    }

    /** Whether the balancer makes other moves than those off retiring nodes. */
    public static boolean isEnabled(MetadataImage image, BalancerValues settings) {
        return Objects.requireNonNullElse(settings.enabled(), image.entries().get(ON_BY_DEFAULT));
    }

    /** Grows with each stored change. */
    public long sequence() {
        return sequence;
    }

    /** The nodes between which the replica counts were last evened out. */
    public Set<Integer> evenedNodes() {
        return evenedNodes;
    }

    /** The oldest comes first. */
    public List<BalancerMove> moves() {
        return moves;
    }

    public List<Refusal> refusals() {
        return refusals;
    }

    public long runningCount() {
        return moves.stream().filter(BalancerState::isRunning).count();
    }

    /** Returns the partition's last move, if it is still known. */
    public @Nullable BalancerMove latestMove(PartitionId id) {
        return latest.get(id);
    }

    /** Whether the partition's current reassignment is the balancer's. */
    public boolean owns(PartitionId id, PartitionInfo partition) {
        BalancerMove move = latest.get(id);
        return move != null
                && isRunning(move)
                && partition.isReassigning()
                && move.to().equals(partition.targetReplicas());
    }

    /** Returns the state that follows this one, or this one if nothing differs. It omits the oldest ended moves. */
    public BalancerState next(Set<Integer> nextEvenedNodes, List<BalancerMove> nextMoves, List<Refusal> nextRefusals) {
        long newest = nextMoves.stream().mapToLong(BalancerMove::number).max().orElse(0);
        // The next number follows from the newest move, so that one always stays.
        Stream<BalancerMove> history = nextMoves.stream()
                .filter(move -> !isRunning(move))
                .sorted(Comparator.<BalancerMove, Boolean>comparing(move -> move.number() == newest)
                        .thenComparingLong(move -> Math.max(move.startedAtMillis(), move.endedAtMillis()))
                        .thenComparingLong(BalancerMove::number)
                        .reversed())
                .limit(HISTORY_MAX);
        BalancerState next = new BalancerState(
                sequence + 1,
                nextEvenedNodes,
                Stream.concat(history, nextMoves.stream().filter(BalancerState::isRunning))
                        .toList(),
                nextRefusals.subList(0, Math.min(HISTORY_MAX, nextRefusals.size())));
        return next.evenedNodes.equals(evenedNodes) && next.moves.equals(moves) && next.refusals.equals(refusals)
                ? this
                : next;
    }

    /** Returns the state in which an operator has taken over the running moves of these partitions. */
    public BalancerState overridden(Set<PartitionId> partitions) {
        return next(
                evenedNodes,
                moves.stream()
                        .map(move -> isRunning(move) && partitions.contains(move.partition())
                                ? move.ended(BalancerMove.State.OVERRIDDEN, 0)
                                : move)
                        .toList(),
                refusals);
    }

    private static boolean isRunning(BalancerMove move) {
        return move.state() == BalancerMove.State.RUNNING;
    }

    /** Replaces the stored state, unless that has the same sequence. */
    public void storeIn(EntryEditor entries) {
        BalancerState stored = entries.get(STORED);
        if (stored.sequence != sequence) {
            entries.update(STORED, rows(), stored.rows().keySet());
        }
    }

    private Map<List<String>, List<String>> rows() {
        Map<List<String>, List<String>> rows = new HashMap<>(BalancerMove.VALUE.encodeAll(moves));
        rows.put(STATUS, STATUS_VALUE.encode(Map.entry(sequence, List.copyOf(evenedNodes))));
        for (int i = 0; i < refusals.size(); i++) {
            rows.put(Refusal.KEY.encode(i), Refusal.VALUE.encode(refusals.get(i)));
        }
        return rows;
    }

    private static BalancerState decode(Map<List<String>, List<String>> rows) {
        Map.Entry<Long, List<Integer>> status = STATUS_VALUE.find(rows, STATUS).orElse(null);
        if (status == null) {
            return NONE;
        }
        List<BalancerMove> moves = new ArrayList<>();
        Map<Integer, Refusal> refusals = new TreeMap<>();
        rows.forEach((key, value) -> {
            String type = KEY_TYPE.decode(key);
            if (type.equals(BalancerMove.TYPE)) {
                moves.add(BalancerMove.VALUE.decode(key, value));
            } else if (type.equals(Refusal.TYPE)) {
                refusals.put(Refusal.KEY.decode(key), Refusal.VALUE.decode(value));
            }
        });
        return new BalancerState(status.getKey(), Set.copyOf(status.getValue()), moves, List.copyOf(refusals.values()));
    }
}
