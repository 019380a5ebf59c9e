package io.rowlock.broker.stats;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.metrics.TrafficByTopic;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.message.NodeStatsResponse.TrafficRate;
import io.rowlock.protocol.message.NodeStatsResponse.WriterRate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** This node's recent traffic, for each topic that has its own metric series. Thread-safe. */
public final class TrafficHistory {

    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Selects the sum over all topics. */
    public static final String ALL_TOPICS = "";

    static final int INTERVALS_MAX = 180;

    private static final List<Metric> COUNTERS =
            List.of(BrokerMetrics.TOPIC_RECORDS_IN, BrokerMetrics.TOPIC_BYTES_IN, BrokerMetrics.TOPIC_BYTES_OUT);

    private final Clock clock;
    private final TrafficByTopic source;

    /** The rates of the topics that had traffic, newest interval first. All arrays have the order of {@link #COUNTERS}. */
    private final Deque<Map<String, double[]>> intervals = new ArrayDeque<>();

    private Map<String, double[]> counters = Map.of();
    private long sampledAtNanos;

    public TrafficHistory(Clock clock, TrafficByTopic source) {
        this.clock = clock;
        this.source = source;
        this.sampledAtNanos = clock.monotonicNanos();
    }

    /** Samples for as long as the scheduler runs its tasks. */
    public void start(Scheduler scheduler) {
        scheduler.scheduleAligned(INTERVAL, () -> {
            sample();
            start(scheduler);
        });
    }

    /** Ends an interval. */
    public synchronized void sample() {
        long nowNanos = clock.monotonicNanos();
        double seconds = Math.max(1, nowNanos - sampledAtNanos) / 1e9;
        Map<String, double[]> current = readCounters();
        Map<String, double[]> rates = new HashMap<>();
        current.forEach((topic, now) -> {
            double[] before = counters.getOrDefault(topic, new double[now.length]);
            for (int i = 0; i < now.length; i++) {
                // A counter falls when its topic is created again.
                double added = now[i] >= before[i] ? now[i] - before[i] : now[i];
                if (added > 0) {
                    of(rates, topic)[i] += added / seconds;
                    of(rates, ALL_TOPICS)[i] += added / seconds;
                }
            }
        });
        source.sampleWriters(seconds);
        counters = current;
        sampledAtNanos = nowNanos;
        intervals.addFirst(rates);
        if (intervals.size() > INTERVALS_MAX) {
            intervals.removeLast();
        }
    }

    /** Returns the rates per second, newest interval first. */
    synchronized List<TrafficRate> rates(String topic) {
        double[] idle = new double[COUNTERS.size()];
        return intervals.stream()
                .map(interval -> interval.getOrDefault(topic, idle))
                .map(rates -> new TrafficRate()
                        .setReceivedRecords(rates[0])
                        .setReceivedBytes(rates[1])
                        .setSentBytes(rates[2]))
                .toList();
    }

    /** Returns the recent writers of any topic, even of one without its own series. */
    List<WriterRate> writers(UUID topicId) {
        return source.writersOf(topicId).entrySet().stream()
                .map(each -> new WriterRate()
                        .setKind(each.getKey().kind())
                        .setClientId(each.getKey().clientId())
                        .setRecords(each.getValue()))
                .sorted(Comparator.comparing(WriterRate::kind).thenComparing(WriterRate::clientId))
                .toList();
    }

    private Map<String, double[]> readCounters() {
        Map<String, double[]> byTopic = new HashMap<>();
        MetricSink sink = new MetricSink() {
            @Override
            public void value(Metric metric, double value, String... labels) {
                if (COUNTERS.contains(metric)) {
                    of(byTopic, labels[0])[COUNTERS.indexOf(metric)] += value;
                }
            }

            @Override
            public void histogram(Metric metric, LatencyHistogram durations, String... labels) {
                // Traffic has only counters.
            }
        };
        source.read(sink, Map.of());
        return byTopic;
    }

    private static double[] of(Map<String, double[]> byTopic, String topic) {
        return byTopic.computeIfAbsent(topic, any -> new double[COUNTERS.size()]);
    }
}
