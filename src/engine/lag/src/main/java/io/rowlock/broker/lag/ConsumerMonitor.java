package io.rowlock.broker.lag;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.source.LogStart;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Surveys all consumers on the first active node, stores their statuses for {@code rowlock.v_consumers}, and reports their problems
 * and metrics. It needs no lease, because two monitors store the same. Thread-safe.
 */
public final class ConsumerMonitor {

    private static final System.Logger LOG = System.getLogger(ConsumerMonitor.class.getName());
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The pause after a survey is at least so many times as long as its statements, which keeps them below 4 % of a core. */
    static final int PAUSE_FACTOR = 25;

    static final Duration PAUSE_MAX = Duration.ofMinutes(2);

    /** Limits the cardinality of the metrics. */
    private static final int SERIES_MAX = 200;

    private final int nodeId;
    private final ConsumerSurvey survey;
    private final MetadataAccess metadata;
    private final Clock clock;
    private final OutageLogger outage;
    private final PeriodicTask surveys;
    private volatile List<ConsumerStatus> consumers = List.of();
    private volatile ConsumerAlerts alerts = ConsumerAlerts.NONE;
    private volatile Duration pause = INTERVAL;

    // Used by one stage at a time.
    private @Nullable Long lastSurveyNanos;
    private @Nullable Set<UUID> lastTopics;

    public ConsumerMonitor(int nodeId, ConsumerSurvey survey, MetadataAccess metadata, Scheduler scheduler) {
        this.nodeId = nodeId;
        this.survey = survey;
        this.metadata = metadata;
        this.clock = survey.clock();
        this.outage = new OutageLogger(clock, LOG, "Measuring the lag of consumers").periodic();
        this.surveys = new PeriodicTask(scheduler, () -> pause, this::run, failure -> {
            forget();
            outage.failed(failure);
        });
    }

    public void start() {
        surveys.start();
    }

    public void stop() {
        surveys.stop();
    }

    private void forget() {
        consumers = List.of();
        alerts = ConsumerAlerts.NONE;
        pause = INTERVAL;
        lastSurveyNanos = null;
    }

    private CompletionStage<Void> run() {
        MetadataImage image = metadata.cache().image();
        if (image.firstActiveNode() != nodeId) {
            forget();
            lastTopics = null;
            outage.succeeded();
            return CompletableFuture.completedFuture(null);
        }
        return new Round(image).run();
    }

    /** One survey of all topics, a part at a time. */
    private final class Round {
        private final MetadataImage image;
        private final long beganNanos = clock.monotonicNanos();
        private final long elapsedMillis = lastSurveyNanos == null
                ? 0
                : Duration.ofNanos(beganNanos - lastSurveyNanos).toMillis();
        private final List<Assessment.Result> found = new ArrayList<>();
        private final Map<String, String> unreadDatabases = new TreeMap<>();
        private final Map<String, String> unwrittenDatabases = new ConcurrentHashMap<>();
        private final Set<UUID> unreadTopics = new HashSet<>();
        private long storeNanos;

        Round(MetadataImage image) {
            this.image = image;
        }

        CompletionStage<Void> run() {
            Iterator<List<TopicInfo>> parts =
                    ProgressReader.inParts(image.topics()).iterator();
            return Stages.repeat(
                            survey.thread(),
                            () -> parts.hasNext() && !surveys.isStopped()
                                    ? survey.run(parts.next(), elapsedMillis).thenCompose(this::store)
                                    : CompletableFuture.completedFuture(false))
                    .thenCompose(done -> purge())
                    .thenRunAsync(this::publish, survey.thread());
        }

        /** Stores the losses first, because the new statuses no longer show them. */
        private CompletionStage<Boolean> store(ConsumerSurvey.Findings findings) {
            Map<ConsumerId, ConsumerStatus> removed = new LinkedHashMap<>(findings.previous());
            List<ConsumerStatus> changed = new ArrayList<>();
            List<Loss> losses = new ArrayList<>();
            for (Assessment.Result each : findings.consumers()) {
                found.add(each);
                if (!each.status().equals(removed.remove(each.status().id()))) {
                    changed.add(each.status());
                }
                addLoss(each, losses);
            }
            unreadDatabases.putAll(findings.unreadDatabases());
            unreadTopics.addAll(findings.unreadTopics());
            storeNanos += findings.storeNanos();
            return ConsumerLosses.report(metadata, losses)
                    .thenCompose(reported -> save(changed, List.copyOf(removed.keySet())))
                    .thenCompose(saved -> Stages.forEach(
                            findings.logStarts().entrySet(), each -> storeLogStarts(each.getKey(), each.getValue())))
                    .thenApply(stored -> true);
        }

        private CompletionStage<Boolean> storeLogStarts(String database, List<LogStart> starts) {
            return survey.reader().storeLogStarts(database, starts).thenApply(problem -> {
                problem.ifPresent(reason -> unwrittenDatabases.put(database, reason));
                return problem.isEmpty();
            });
        }

        private CompletionStage<Void> save(List<ConsumerStatus> changed, List<ConsumerId> removed) {
            long began = clock.monotonicNanos();
            return changed.isEmpty() && removed.isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : survey.store().save(changed, removed).thenRun(() -> storeNanos += clock.monotonicNanos() - began);
        }

        private void addLoss(Assessment.Result result, List<Loss> losses) {
            ConsumerStatus consumer = result.status();
            TopicInfo topic = Objects.requireNonNull(image.topic(consumer.id().topicId()));
            if (!result.skipped().isEmpty()
                    && !consumer.id().kind().isSink()
                    && !LinkedTopic.isLinked(topic.configs())) {
                losses.add(ConsumerLosses.ofDeleted(consumer.group(), topic.name(), result.skipped()));
            }
        }

        private CompletionStage<Void> purge() {
            Set<UUID> topics = ProgressReader.idsOf(List.copyOf(image.topics()));
            CompletionStage<Void> purged = lastTopics != null && topics.containsAll(lastTopics)
                    ? CompletableFuture.completedFuture(null)
                    : survey.store().purge();
            return purged.thenRun(() -> lastTopics = topics);
        }

        private void publish() {
            consumers = found.stream().map(Assessment.Result::status).toList();
            alerts = alerts.next(
                    image.topics(),
                    found,
                    unreadDatabases.keySet(),
                    unreadTopics,
                    survey.settings().get().consumerStallTimeoutMs(),
                    clock.wallMillis());
            lastSurveyNanos = beganNanos;
            pause = Duration.ofNanos(
                    Math.max(INTERVAL.toNanos(), Math.min(PAUSE_MAX.toNanos(), PAUSE_FACTOR * storeNanos)));
            Map<String, String> failed = new TreeMap<>(unwrittenDatabases);
            failed.putAll(unreadDatabases);
            failed.keySet().removeIf(survey.reader()::isReportedAsFailing);
            if (failed.isEmpty()) {
                outage.succeeded();
            } else {
                outage.failed(ProgressReader.failureOf(failed));
            }
        }
    }

    public void report(AlertSink sink) {
        MetadataImage image = metadata.cache().image();
        alerts.report((kind, topic, message, details) -> {
            if (image.topic(topic) != null) {
                sink.report(kind, topic, message, details);
            }
        });
    }

    public void read(MetricSink sink) {
        long now = clock.wallMillis();
        read(sink, BrokerMetrics.CONSUMER_LAG, each -> each.lag().records(), 1);
        read(sink, BrokerMetrics.CONSUMER_LAG_SECONDS, each -> each.lagMillis(now), 1_000);
    }

    private void read(MetricSink sink, Metric metric, ToLongFunction<ConsumerStatus> value, double divisor) {
        MetadataImage image = metadata.cache().image();
        consumers.stream()
                .filter(each -> value.applyAsLong(each) >= 0)
                .sorted(Comparator.comparingLong(value).reversed())
                .limit(SERIES_MAX)
                .forEach(each -> {
                    ConsumerId id = each.id();
                    TopicInfo topic = image.topic(id.topicId());
                    if (topic != null) {
                        sink.value(
                                metric,
                                value.applyAsLong(each) / divisor,
                                id.name(),
                                topic.name(),
                                id.kind().label(),
                                id.database());
                    }
                });
    }
}
