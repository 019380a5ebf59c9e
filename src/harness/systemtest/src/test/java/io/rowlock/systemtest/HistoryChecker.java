package io.rowlock.systemtest;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * Records acknowledgements, received records and commits in a run with arbitrary faults, and checks that they are
 * consistent. A record is identified by producer and number: a producer sends increasing numbers to each partition.
 * Thread-safe.
 */
public final class HistoryChecker {

    /** The kinds of violation. */
    public enum Violation {
        /** Acknowledged, and not in the log. */
        LOST,
        /** In the log more than once. */
        DUPLICATED,
        /** In the log in another order than it was sent in. */
        REORDERED,
        /** In the log, below the group's consumed offset, and never received. */
        UNSEEN,
        /** Another record was seen at that offset, or the acknowledgement named another one. */
        INCONSISTENT,
        /**
         * A consumer was given an offset that is not beyond the one before, without having been assigned the partition
         * again.
         */
        POLLED_BACK,
        /** A group's committed offset is lower than one that was acknowledged before. */
        COMMITTED_BACK
    }

    private static final int TOLD_MAX = 10;

    private record Sent(int producer, int number) {}

    private final Map<TopicPartition, Map<Long, Sent>> acknowledged = new HashMap<>();
    private final Map<TopicPartition, Map<Long, Sent>> seen = new HashMap<>();
    private final Map<TopicPartition, Set<Long>> received = new HashMap<>();
    private final Map<TopicPartition, Map<Long, Sent>> logs = new HashMap<>();
    private final Map<String, Map<TopicPartition, Long>> positions = new HashMap<>();
    private final Map<String, Map<TopicPartition, Long>> committed = new HashMap<>();
    private final Map<Violation, List<String>> violations = new EnumMap<>(Violation.class);
    private int acknowledgements;
    private int receipts;

    private static <K> Map<Long, Sent> of(Map<K, Map<Long, Sent>> all, K key) {
        return all.computeIfAbsent(key, k -> new HashMap<>());
    }

    private void violated(Violation violation, String what) {
        List<String> told = violations.computeIfAbsent(violation, v -> new ArrayList<>());
        if (told.size() < TOLD_MAX) {
            told.add(what);
        } else if (told.size() == TOLD_MAX) {
            told.add("and more");
        }
    }

    /** Records that the producer received an acknowledgement with that offset. */
    public synchronized void acknowledged(int producer, int number, TopicPartition partition, long offset) {
        acknowledgements++;
        Sent sent = new Sent(producer, number);
        Sent other = of(acknowledged, partition).put(offset, sent);
        if (other != null && !other.equals(sent)) {
            violated(Violation.LOST, partition + " at " + offset + ": " + other + " or " + sent);
        }
        if (other != null) {
            violated(
                    Violation.INCONSISTENT,
                    partition + " at " + offset + ": acknowledged as " + other + " and as " + sent);
        }
    }

    /** The consumer begins with these partitions, wherever their positions are. */
    public synchronized void assigned(String consumer, Collection<TopicPartition> partitions) {
        partitions.forEach(positions.computeIfAbsent(consumer, c -> new HashMap<>())::remove);
    }

    /** A poll of the consumer brought the record. */
    public synchronized void received(
            String consumer, TopicPartition partition, long offset, int producer, int number) {
        receipts++;
        received.computeIfAbsent(partition, p -> new HashSet<>()).add(offset);
        Long before = positions.computeIfAbsent(consumer, c -> new HashMap<>()).put(partition, offset);
        if (before != null && before >= offset) {
            violated(Violation.POLLED_BACK, consumer + " got " + partition + " at " + offset + " after " + before);
        }
        compare(partition, offset, new Sent(producer, number));
    }

    private void compare(TopicPartition partition, long offset, Sent record) {
        Sent other = of(seen, partition).putIfAbsent(offset, record);
        if (other != null && !other.equals(record)) {
            violated(Violation.INCONSISTENT, partition + " at " + offset + ": seen as " + other + " and as " + record);
        }
    }

    /** A commit of the group was acknowledged. */
    public synchronized void committed(String group, TopicPartition partition, long offset) {
        committed.computeIfAbsent(group, g -> new HashMap<>()).merge(partition, offset, Math::max);
    }

    /** The acknowledged commits so far. Any later query must return at least these offsets. */
    public synchronized Map<TopicPartition, Long> committedUntilNow(String group) {
        return Map.copyOf(committed.getOrDefault(group, Map.of()));
    }

    /**
     * Records that the store of committed offsets was restored to an older state. Commits acknowledged since
     * {@code then} may be lost, but no earlier ones.
     *
     * @param then {@link #committedUntilNow} of that time
     */
    public synchronized void committedPutBack(String group, Map<TopicPartition, Long> then) {
        committed.put(group, new HashMap<>(then));
    }

    /** Records the committed offset that the coordinator returned for a query sent after {@link #committedUntilNow}. */
    public synchronized void committedSeen(
            String group, Map<TopicPartition, Long> untilThen, Map<TopicPartition, Long> told) {
        untilThen.forEach((partition, least) -> {
            Long now = told.get(partition);
            if (now == null || now < least) {
                violated(
                        Violation.COMMITTED_BACK,
                        group + " is at " + now + " in " + partition + ", acknowledged was " + least);
            }
        });
    }

    /** Records that the record is in the log. Call for every record, in log order, after all faults have ended. */
    public synchronized void inLog(TopicPartition partition, long offset, int producer, int number) {
        Sent record = new Sent(producer, number);
        logs.computeIfAbsent(partition, p -> new TreeMap<>()).put(offset, record);
        compare(partition, offset, record);
    }

    /** How many records were acknowledged so far. */
    public synchronized int acknowledgements() {
        return acknowledgements;
    }

    /** How many records were received so far, each time counted. */
    public synchronized int receipts() {
        return receipts;
    }

    /**
     * Returns all violations. Call once, after the logs are recorded.
     *
     * @param consumedAll whether every record should have been received by a consumer
     */
    public synchronized Map<Violation, List<String>> violations(boolean consumedAll) {
        acknowledged.forEach((partition, records) -> records.forEach((offset, sent) -> {
            Sent there = logs.getOrDefault(partition, Map.of()).get(offset);
            if (there == null) {
                violated(Violation.LOST, partition + " at " + offset + ": " + sent);
            } else if (!there.equals(sent)) {
                violated(Violation.LOST, partition + " at " + offset + ": " + sent + ", there is " + there);
            }
        }));
        logs.forEach(this::checkLog);
        if (consumedAll) {
            logs.forEach((partition, records) -> records.forEach((offset, record) -> {
                if (!received.getOrDefault(partition, Set.of()).contains(offset)) {
                    violated(Violation.UNSEEN, partition + " at " + offset + ": " + record);
                }
            }));
        }
        return violations;
    }

    private void checkLog(TopicPartition partition, Map<Long, Sent> records) {
        Map<Integer, Integer> last = new HashMap<>();
        Set<Sent> found = new HashSet<>();
        records.forEach((offset, record) -> {
            if (!found.add(record)) {
                violated(Violation.DUPLICATED, partition + " at " + offset + ": " + record);
            } else if (Objects.requireNonNullElse(last.put(record.producer(), record.number()), -1) > record.number()) {
                violated(Violation.REORDERED, partition + " at " + offset + ": " + record);
            }
        });
    }
}
