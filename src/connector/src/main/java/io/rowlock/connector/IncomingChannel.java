package io.rowlock.connector;

import io.opentelemetry.api.OpenTelemetry;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.Subscription;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** An incoming channel: its consumers, and what happens to it as a whole. */
final class IncomingChannel {

    private static final System.Logger LOG = System.getLogger(IncomingChannel.class.getName());

    /** What closing takes beyond waiting for messages in process: the last commit, and leaving the group. */
    private static final Duration FAREWELL = Duration.ofSeconds(10);

    /** How long closing waits for a deserializer before it interrupts it. The records are not delivered any more. */
    private static final Duration SERDE_CLOSE_LIMIT = Duration.ofSeconds(1);

    private final RowlockIncomingConfiguration config;
    private final Map<String, String> attributes;
    private final ApplicationBeans beans;
    private final String name;
    private final Duration patience;
    private final Duration slowAfter;
    private final SerdeWorker worker;
    private final RowlockClient client;
    private final FailureStrategy failures;
    private final Intake.Shared shared;
    private final Intake main;
    /** By the topics where failed records wait. */
    private final Map<String, Intake> retries = new LinkedHashMap<>();

    private final ChannelHealth health;
    private final ChannelMetrics metrics;
    private final ScheduledFuture<?> rounds;
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    /** The last one that was warned of; confined to the client's event loop. */
    private @Nullable Delivery slow;

    IncomingChannel(
            Vertx vertx,
            RowlockIncomingConfiguration config,
            Map<String, String> attributes,
            OpenTelemetry telemetry,
            ApplicationBeans beans,
            boolean addsSmallRyeMetadata) {
        this.config = config;
        this.attributes = attributes;
        this.beans = beans;
        name = config.getChannel();
        patience = Duration.ofMillis(config.getRevokeTimeout());
        slowAfter = Duration.ofMillis(config.getThrottledUnprocessedRecordMaxAgeMs());
        worker = new SerdeWorker(name);
        RecordDecoder decoder = new RecordDecoder(config, attributes, beans, worker);
        client = RowlockClient.create(vertx, ClientSettings.client(config));
        client.connect();
        health = new ChannelHealth(config, client);
        metrics = new ChannelMetrics(telemetry, name, new SystemClock());
        failures = FailureStrategy.of(config, attributes, client, beans);
        String group = configuredGroup(config).orElseGet(this::newGroup);
        shared = new Intake.Shared(
                name,
                group,
                decoder,
                addsSmallRyeMetadata,
                new Tracing(
                        config.getTracingEnabled() ? telemetry : OpenTelemetry.noop(), ClientSettings.clientId(config)),
                new Handlers(vertx),
                failures,
                Ordering.of(config, attributes),
                metrics,
                this::end);
        Subscription topics = TopicSelection.of(config, failures.sideTopics());
        main = intake(group, OffsetReset.of(config.getAutoOffsetReset()), topics, listener(group));
        for (String topic : failures.delayedTopics()) {
            retries.put(
                    topic,
                    intake(
                            group + "-" + topic,
                            OffsetReset.EARLIEST,
                            Subscription.topics(List.of(topic)),
                            RebalanceListener.NONE));
        }
        // Kafka accepts 0, a scheduler does not.
        int interval = config.getAutoCommitIntervalMs() == 0 ? 1 : config.getAutoCommitIntervalMs();
        rounds = Timers.SCHEDULER.scheduleWithFixedDelay(
                () -> client.eventLoop().execute(this::lookAfter), interval, interval, TimeUnit.MILLISECONDS);
    }

    private Intake intake(String group, OffsetReset reset, Subscription subscription, RebalanceListener applications) {
        CommitStrategy strategy = CommitStrategy.of(config);
        CommitHandler handler = strategy == CommitStrategy.CUSTOM
                ? beans.commits(config.getCommitStrategy().orElseThrow()).create(name, group, attributes)
                : null;
        // An application that hears of partitions may begin to read them elsewhere.
        boolean resumes = config.getAssignSeek().isEmpty() && applications == RebalanceListener.NONE;
        Commits commits = new Commits(strategy, handler, resumes, client.eventLoop(), new SystemClock(), patience);
        RebalanceListener listener =
                new Listeners(commits, handler == null ? applications : new Listeners(handler, applications));
        ConsumerConfig settings = ClientSettings.consumer(config, group).withAutoOffsetReset(reset);
        return new Intake(shared, commits, client.consumer(settings, subscription, listener));
    }

    static Optional<String> configuredGroup(RowlockIncomingConfiguration config) {
        return config.getGroupId()
                .or(() -> ConfigProvider.getConfig().getOptionalValue("quarkus.application.name", String.class));
    }

    private String newGroup() {
        if (!failures.delayedTopics().isEmpty()) {
            throw new IllegalArgumentException(
                    "failure-strategy=delayed-retry-topic needs a group.id: a group that is new"
                            + " at each start gets all again that ever had to wait");
        }
        return new SystemRandom().uuid().toString();
    }

    private RebalanceListener listener(String group) {
        return config.getConsumerRebalanceListenerName()
                .map(wanted -> beans.listener(wanted)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "no RebalanceListener is @Identifier(\"" + wanted + "\")")))
                .or(() -> beans.listener(group))
                .orElse(RebalanceListener.NONE);
    }

    /** Begins to read when subscribed to, once. Never completes. */
    Multi<? extends Message<?>> messages() {
        int recordsMax = config.getMaxPollRecords();
        Multi<Intake.Offer> first = config.getBatch() ? main.lists(recordsMax) : main.messages(recordsMax);
        return (retries.isEmpty() ? first : withRetries(first))
                .onItem()
                .<Message<?>>transformToUniAndConcatenate(Intake.Offer::get)
                .onCompletion()
                .switchTo(Multi.createFrom().nothing());
    }

    private Multi<Intake.Offer> withRetries(Multi<Intake.Offer> first) {
        SideTopics topics = new SideTopics(client.admin());
        String model = TopicSelection.names(config).get(0);
        List<Multi<Intake.Offer>> all = new ArrayList<>();
        all.add(first);
        retries.forEach((topic, intake) -> all.add(topics.partitions(topic, model)
                .onItem()
                .transformToMulti(partitions -> intake.delayed(DelayedRetries.delay(topic), config.getBatch()))));
        return Multi.createBy()
                .merging()
                .withConcurrency(all.size())
                .withRequests(1)
                .streams(all);
    }

    /** Gives the partitions to others, if there are any. */
    private void end(Throwable why) {
        if (hasEnded.compareAndSet(false, true)) {
            LOG.log(System.Logger.Level.ERROR, "Channel " + name + " has ended", why);
            health.failed(why);
            closeIntakes().subscribe().with(done -> {}, this::logFailure);
        }
    }

    private void logFailure(Throwable failure) {
        LOG.log(System.Logger.Level.WARNING, "Channel " + name + " did not close as it should", failure);
    }

    private List<Intake> intakes() {
        List<Intake> all = new ArrayList<>(retries.values());
        all.add(main);
        return all;
    }

    /** Now and then, on the client's event loop. */
    private void lookAfter() {
        Delivery oldest = null;
        Delivery slowest = null;
        for (Intake intake : intakes()) {
            intake.commits().commitDue();
            Delivery oldestHere = intake.commits().slowest(Duration.ZERO);
            oldest = oldestHere == null || (oldest != null && oldest.atNanos() - oldestHere.atNanos() < 0)
                    ? oldest
                    : oldestHere;
            Delivery slowHere = slowAfter.isZero() ? null : intake.commits().slowest(slowAfter);
            slowest = slowHere == null ? slowest : slowHere;
        }
        metrics.oldest(oldest);
        if (slowest == null) {
            health.remark(null);
        } else if (slowest != slow) {
            String text = slowest + " is not acknowledged after " + slowAfter.toMillis() + " ms";
            LOG.log(System.Logger.Level.WARNING, "Channel {0}: {1}; others go on", name, text);
            health.remark(text);
        }
        slow = slowest;
    }

    /** Completes when what is in process is done and committed, or its time is over. */
    Uni<Void> close() {
        rounds.cancel(false);
        if (!config.getGracefulShutdown()) {
            intakes().forEach(intake -> intake.commits().hurry());
        }
        return closeIntakes()
                .onFailure()
                .invoke(this::logFailure)
                .onItemOrFailure()
                .transformToUni((done, failure) -> failures.close())
                .onItemOrFailure()
                .transformToUni((done, failure) -> worker.close(SERDE_CLOSE_LIMIT))
                .onItemOrFailure()
                .transformToUni((done, failure) -> client.close());
    }

    private Uni<Void> closeIntakes() {
        return Uni.join()
                .all(intakes().stream()
                        .map(intake -> intake.close(patience.plus(FAREWELL)))
                        .toList())
                .andCollectFailures()
                .replaceWithVoid();
    }

    ChannelHealth health() {
        return health;
    }
}
