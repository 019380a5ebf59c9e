package io.rowlock.broker.stats;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.backup.BackupProblem;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.telemetry.PushingClients;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.NodeStatsRequest;
import io.rowlock.protocol.message.NodeStatsResponse;
import io.rowlock.protocol.message.NodeStatsResponse.StatsAlert;
import io.rowlock.protocol.message.NodeStatsResponse.StatsClient;
import io.rowlock.protocol.message.NodeStatsResponse.StatsSample;
import io.rowlock.protocol.message.NodeStatsResponse.TrafficRate;
import io.rowlock.protocol.message.NodeStatsResponse.WriterRate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads metrics of any node with the peer API NodeStats. The caller authorizes its user. Thread-safe and non-blocking. */
public final class NodeStats {

    public static final String ALL_CLIENTS = "";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int ALERTS_PER_KIND_MAX = 100;
    private static final int ALERT_LENGTH_MAX = 2_000;

    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerSettings> settings;
    private final PeerRequests peers;
    private final Clock clock;
    private final TrafficHistory traffic;
    private final PushingClients clients;
    private volatile Consumer<AlertSink> alerts;
    private volatile Consumer<MetricSink> source;

    /**
     * Registers the service.
     *
     * @param source writes this node's metrics. It may block briefly, and runs on {@code executor}
     */
    public NodeStats(
            Supplier<MetadataImage> image,
            Supplier<BrokerSettings> settings,
            PeerRequests peers,
            Clock clock,
            Executor executor,
            Consumer<MetricSink> source,
            Consumer<AlertSink> alerts,
            TrafficHistory traffic,
            PushingClients clients) {
        this.clients = clients;
        this.alerts = alerts;
        this.traffic = traffic;
        this.image = image;
        this.settings = settings;
        this.peers = peers;
        this.clock = clock;
        this.source = source;
        peers.<NodeStatsRequest, NodeStatsResponse>serve(
                ApiKey.NODE_STATS, request -> CompletableFuture.supplyAsync(() -> collect(request), executor));
    }

    /** Replaces the source of this node's metrics. */
    public void readFrom(Consumer<MetricSink> other) {
        source = other;
    }

    /** Adds problems that the node has outside the broker. */
    public synchronized void alsoReport(Consumer<AlertSink> other) {
        alerts = alerts.andThen(other);
    }

    /** Fails if the node does not respond. */
    public CompletionStage<Reading> read(int node, List<Metric> metrics) {
        return send(node, request(metrics));
    }

    /** Like {@link #read}, with the problems that the node's features report. */
    public CompletionStage<Reading> readWithAlerts(int node, List<Metric> metrics) {
        return send(node, request(metrics).setAlerts(true));
    }

    /** Like {@link #readWithAlerts} for this node, and passes all its metrics to {@code others}. May block briefly. */
    public Reading readLocally(List<Metric> metrics, MetricSink others) {
        return Reading.of(collectMetrics(request(metrics).setAlerts(true), others));
    }

    private static NodeStatsRequest request(List<Metric> metrics) {
        return new NodeStatsRequest()
                .setMetrics(metrics.stream().map(Metric::name).toList());
    }

    /** Reads the recent traffic and writers of a topic, or the traffic of {@link TrafficHistory#ALL_TOPICS}. Fails as {@link #read} does. */
    public CompletionStage<Reading> readTraffic(int node, String topic) {
        return send(node, new NodeStatsRequest().setTrafficOf(topic));
    }

    /** Reads one client with its pushed metrics, or {@link #ALL_CLIENTS} without them. Fails as {@link #read} does. */
    public CompletionStage<Reading> readClients(int node, String key) {
        return send(node, new NodeStatsRequest().setClients(key));
    }

    /** The clients that push metrics to this node. */
    public PushingClients clients() {
        return clients;
    }

    /** The cluster's newest backup, as far as this node knows it. */
    public BackupState backup() {
        return BackupState.in(image.get());
    }

    /** See {@link BackupProblem#describe}. */
    public String backupProblem(Predicate<String> mayDescribe) {
        return BackupProblem.describe(image.get(), mayDescribe);
    }

    public TrafficHistory traffic() {
        return traffic;
    }

    private CompletionStage<Reading> send(int node, NodeStatsRequest request) {
        return peers.send(node, ApiKey.NODE_STATS, request, NodeStatsResponse.class, TIMEOUT)
                .thenApply(Reading::of);
    }

    /**
     * The metrics of one node. Topics are summed up.
     *
     * @param alerts empty unless they were requested
     */
    public record Reading(
            long timeMs,
            List<StatsSample> samples,
            List<TrafficRate> traffic,
            List<WriterRate> writers,
            List<StatsClient> clients,
            List<StatsAlert> alerts,
            String retention) {

        private static Reading of(NodeStatsResponse response) {
            return new Reading(
                    response.timeMs(),
                    response.samples(),
                    response.traffic(),
                    response.writers(),
                    response.clients(),
                    response.alerts(),
                    response.retention());
        }

        /** Returns the sum over all labels, or 0. */
        public double value(Metric metric) {
            return byLabel(metric).values().stream()
                    .mapToDouble(Double::doubleValue)
                    .sum();
        }

        /** Returns the values by their first label. */
        public Map<String, Double> byLabel(Metric metric) {
            Map<String, Double> values = new TreeMap<>();
            samples.stream()
                    .filter(sample -> sample.metric().equals(metric.name()))
                    .forEach(sample -> values.put(sample.label(), sample.value()));
            return values;
        }
    }

    private NodeStatsResponse collect(NodeStatsRequest request) {
        String topic = request.trafficOf();
        if (topic != null) {
            TopicInfo info = image.get().topic(topic);
            return new NodeStatsResponse()
                    .setTimeMs(clock.wallMillis())
                    .setTraffic(traffic.rates(topic))
                    .setWriters(info == null ? List.of() : traffic.writers(info.id()));
        }
        String client = request.clients();
        if (client != null) {
            return new NodeStatsResponse()
                    .setTimeMs(clock.wallMillis())
                    .setClients(ClientStats.describe(clients, client));
        }
        return collectMetrics(request, null);
    }

    private NodeStatsResponse collectMetrics(NodeStatsRequest request, @Nullable MetricSink others) {
        Set<String> wanted = new HashSet<>(request.metrics());
        Map<List<String>, StatsSample> samples = new LinkedHashMap<>();
        source.accept(new MetricSink() {
            @Override
            public void value(Metric metric, double value, String... labels) {
                if (others != null) {
                    others.value(metric, value, labels);
                }
                if (wanted.contains(metric.name())) {
                    String label = labels.length == 0 || metric.labels().get(0).equals("topic") ? "" : labels[0];
                    StatsSample sum = samples.computeIfAbsent(
                            List.of(metric.name(), label),
                            any -> new StatsSample().setMetric(metric.name()).setLabel(label));
                    sum.setValue(sum.value() + value);
                }
            }

            @Override
            public void histogram(Metric metric, LatencyHistogram durations, String... labels) {
                // The response has only counters and gauges.
                if (others != null) {
                    others.histogram(metric, durations, labels);
                }
            }
        });
        return new NodeStatsResponse()
                .setTimeMs(clock.wallMillis())
                .setSamples(List.copyOf(samples.values()))
                .setRetention(request.alerts() ? defaultRetention() : "")
                .setReportsAlerts(request.alerts())
                .setAlerts(request.alerts() ? collectAlerts() : List.of());
    }

    private String defaultRetention() {
        TopicSettings defaults = TopicSettings.resolve(Map.of(), settings.get());
        return (defaults.cleanupDelete()
                        ? "retention.ms=" + defaults.retentionMs() + " and retention.bytes=" + defaults.retentionBytes()
                        : "unlimited")
                + (defaults.cleanupCompact() ? ", with compaction" : "");
    }

    private List<StatsAlert> collectAlerts() {
        List<StatsAlert> found = new ArrayList<>();
        Map<AlertKind, Integer> counts = new EnumMap<>(AlertKind.class);
        alerts.accept((kind, topic, message, details) -> {
            if (counts.merge(kind, 1, Integer::sum) <= ALERTS_PER_KIND_MAX) {
                found.add(new StatsAlert()
                        .setKind(kind.label())
                        .setTopic(topic)
                        .setMessage(shortened(message))
                        .setDetails(details.stream()
                                .map(each -> new NodeStatsResponse.StatsDetail()
                                        .setRight(each.right().name())
                                        .setResource(each.resource())
                                        .setText(shortened(each.text())))
                                .toList()));
            }
        });
        return found;
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), ALERT_LENGTH_MAX));
    }
}
