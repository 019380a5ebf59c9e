package io.rowlock.broker.outbox;

import io.rowlock.broker.outbox.source.OutboxRow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the topics whose rows fill the reads of the main queue. While there are any, every second round reads only the rows of the other
 * topics, which would otherwise wait for the whole backlog. Confined to the relay's thread.
 */
final class BacklogTopics {

    /** A topic has a backlog once its rows have filled this many reads. */
    static final int READS = 3;

    /** Bounds the memory and the size of a query. The rows of further topics keep their place. */
    private static final int TOPICS_MAX = 1_000;

    private final Map<String, Double> filledReads = new TreeMap<>();
    private boolean hasReadOthers;

    /** The topics that have a backlog. */
    Set<String> topics() {
        return filledReads.entrySet().stream()
                .filter(each -> each.getValue() >= READS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the next read is for the other topics, and not for the head of the queue. */
    boolean beginRead() {
        hasReadOthers = !hasReadOthers && !topics().isEmpty();
        return hasReadOthers;
    }

    /** Call it with the main queue's rows of each read. */
    void onRead(List<OutboxRow> rows, boolean isFull) {
        if (isFull) {
            rows.stream()
                    .collect(Collectors.groupingBy(OutboxRow::topic, TreeMap::new, Collectors.counting()))
                    .forEach((topic, count) -> add(topic, (double) count / rows.size()));
        } else if (!hasReadOthers) {
            filledReads.clear();
        }
    }

    private void add(String topic, double share) {
        if (filledReads.size() < TOPICS_MAX || filledReads.containsKey(topic)) {
            filledReads.merge(topic, share, Double::sum);
        }
    }
}
