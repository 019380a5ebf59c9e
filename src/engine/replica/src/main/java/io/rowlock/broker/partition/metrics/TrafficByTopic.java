package io.rowlock.broker.partition.metrics;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reports traffic per topic, with a bounded number of metric series. Thread-safe.
 *
 * <p>The first topics that are used keep their own series until they are deleted. All others share one series, whose
 * counters do not decrease when one of them is deleted.
 */
public final class TrafficByTopic {

    static final int OWN_SERIES_MAX = 200;
    /** Not a valid topic name. */
    static final String OTHERS = "(others)";

    private final Map<UUID, TopicTraffic> topics = new ConcurrentHashMap<>();
    /** The topics that have their own series, and those that will never have one. Guarded by this. */
    private final Set<UUID> own = new HashSet<>();

    private final Set<UUID> aggregated = new HashSet<>();
    /** The traffic of deleted topics that had no series of their own. */
    private final TopicTraffic deleted = new TopicTraffic(OTHERS);

    public TopicTraffic of(UUID topicId, String name) {
        return topics.computeIfAbsent(topicId, id -> new TopicTraffic(name));
    }

    /** Ends an interval of this length for the writers of all topics. */
    public void sampleWriters(double seconds) {
        topics.values().forEach(traffic -> traffic.writers().sample(seconds));
    }

    /** Returns the records per second of a topic's recent writers. */
    public Map<TopicWriter, Double> writersOf(UUID topicId) {
        TopicTraffic traffic = topics.get(topicId);
        return traffic == null ? Map.of() : traffic.writers().rates();
    }

    /** Removes a deleted topic. */
    public synchronized void remove(UUID topicId) {
        TopicTraffic last = topics.remove(topicId);
        if (last != null && !own.remove(topicId)) {
            aggregated.remove(topicId);
            deleted.add(last);
        }
    }

    /** @param logBytes the log sizes by topic id */
    public synchronized void read(MetricSink sink, Map<UUID, Long> logBytes) {
        TopicTraffic others = new TopicTraffic(OTHERS);
        others.add(deleted);
        long othersLogs = 0;
        for (Map.Entry<UUID, TopicTraffic> each : topics.entrySet()) {
            TopicTraffic traffic = each.getValue();
            long logs = logBytes.getOrDefault(each.getKey(), 0L);
            if (hasOwnSeries(each.getKey(), logs > 0 || traffic.hasTraffic())) {
                emit(sink, traffic, logs);
            } else {
                others.add(traffic);
                othersLogs += logs;
            }
        }
        if (!aggregated.isEmpty() || others.hasTraffic()) {
            emit(sink, others, othersLogs);
        }
    }

    private boolean hasOwnSeries(UUID topicId, boolean used) {
        if (used && !own.contains(topicId) && !aggregated.contains(topicId)) {
            (own.size() < OWN_SERIES_MAX ? own : aggregated).add(topicId);
        }
        return own.contains(topicId);
    }

    private static void emit(MetricSink sink, TopicTraffic traffic, long logs) {
        sink.value(BrokerMetrics.TOPIC_RECORDS_IN, traffic.recordsIn(), traffic.topic());
        sink.value(BrokerMetrics.TOPIC_BYTES_IN, traffic.bytesIn(), traffic.topic());
        sink.value(BrokerMetrics.TOPIC_BYTES_OUT, traffic.bytesOut(), traffic.topic());
        sink.value(BrokerMetrics.TOPIC_LOG, logs, traffic.topic());
    }
}
