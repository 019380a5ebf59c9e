package io.rowlock.connector.incoming;

import io.opentelemetry.api.OpenTelemetry;
import io.rowlock.client.Admin;
import io.rowlock.client.Consumer;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.GroupConfig;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.Subscription;
import io.rowlock.connector.CommitHandler;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.commit.ChannelCommitter;
import io.rowlock.connector.commit.CheckpointCommitHandler;
import io.rowlock.connector.commit.CommitStrategy;
import io.rowlock.connector.commit.OutageRedelivery;
import io.rowlock.connector.commit.OutageStop;
import io.rowlock.connector.commit.Redelivery;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.ClientConfigMapper;
import io.rowlock.connector.config.GroupAttributes;
import io.rowlock.connector.config.Receivers;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.fault.DelayedRetryStrategy;
import io.rowlock.connector.fault.FailureStrategy;
import io.rowlock.connector.fault.RetryGroups;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.observability.ChannelHealth;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ClientMeters;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.serde.SerdeWorker;
import io.rowlock.connector.sql.DatabaseWatch;
import io.rowlock.connector.sql.ExactlyOnce;
import io.rowlock.connector.sql.PositionHandler;
import io.rowlock.connector.support.AuxiliaryTopics;
import io.rowlock.connector.support.ChannelContext;
import io.rowlock.connector.support.Timers;
import io.rowlock.connector.transaction.PartitionLeases;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.positions.RedriveTopics;
import io.rowlock.positions.RelayWatch;
import io.rowlock.positions.Rewinds;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** Runs one incoming channel of a consumer group: creates its consumers, triggers periodic commits, and handles failure and shutdown. */
public final class IncomingChannel implements Inbound {

    private static final System.Logger LOG = System.getLogger(IncomingChannel.class.getName());

    /** Extra time for closing, beyond the revoke timeout, for the last commit and for leaving the group. */
    private static final Duration CLOSE_MARGIN = Duration.ofSeconds(10);

    /** How long closing waits for a deserializer before it interrupts it. The records are not delivered any more. */
    private static final Duration SERDE_CLOSE_LIMIT = Duration.ofSeconds(1);

    /** The failure strategies that give a record up sooner or later. */
    private static final Set<String> GIVING_UP = Set.of("ignore", "dead-letter-queue", "delayed-retry-topic");

    private final ConnectorAttributesIncomingConfiguration config;
    private final Map<String, String> attributes;
    private final ApplicationBeans beans;
    private final @Nullable ExactlyOnce exactlyOnce;
    private final String name;
    private final String group;
    private final boolean commitsInTransactions;
    private final boolean commitsOffsets;

    /** Null unless the commits trail the acks. */
    private final @Nullable StreamResults results;

    /** Ends the stream of messages with its value, at the clean stop of a channel whose commits trail. */
    private final CompletableFuture<ChannelSource.LazyMessage> end = new CompletableFuture<>();

    private final Duration revokeTimeout;
    private final SerdeWorker worker;
    private final RowlockClient client;
    private final FailureStrategy failures;
    private final ChannelSource.Shared shared;
    private final ChannelSource main;
    /** The consumers of the retry topics, by topic. */
    private final Map<String, ChannelSource> retries = new ConcurrentHashMap<>();

    private final RetryGroups retryGroups;

    private final ChannelHealth health;
    private final ChannelMetrics metrics;
    private final ChannelMonitor monitor;

    /** Null unless failed records go through the outbox. */
    private final @Nullable DatabaseWatch watch;

    private final List<ScheduledFuture<?>> periodicTasks = new ArrayList<>();
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    /** Guarded by this. */
    private boolean isClosing;

    public IncomingChannel(
            Vertx vertx,
            ConnectorAttributesIncomingConfiguration config,
            Map<String, String> attributes,
            OpenTelemetry telemetry,
            ApplicationBeans beans,
            boolean addsSmallRyeMetadata,
            @Nullable ExactlyOnce exactlyOnce,
            Receivers receivers,
            EarlyAcks earlyAcks) {
        this.config = config;
        this.attributes = attributes;
        this.beans = beans;
        this.exactlyOnce = exactlyOnce;
        name = config.getChannel();
        revokeTimeout = Duration.ofMillis(config.getRevokeTimeout());
        group = ChannelGroup.of(config, attributes).orElseGet(this::randomGroup);
        commitsInTransactions = receivers.commitInTransactions();
        commitsOffsets = CommitStrategy.of(config) != CommitStrategy.IGNORE || commitsInTransactions;
        results = CommitStrategy.of(config) == CommitStrategy.THROTTLED
                ? earlyAcks.resultsOf(name, receivers, beans.keyedStreams(), this::failResult)
                : null;
        worker = new SerdeWorker(name);
        RecordDecoder decoder = beans.decoder(config, attributes, worker);
        client = ClientConfigMapper.createClient(vertx, config, attributes, beans);
        client.connect();
        health = new ChannelHealth(config, client);
        metrics = new ChannelMetrics(telemetry, name, new SystemClock(), beans.supervisor());
        failures = FailureStrategy.of(config, attributes, client, beans, exactlyOnce);
        ChannelContext context = new ChannelContext(vertx);
        Ordering ordering = Ordering.of(config, attributes);
        shared = new ChannelSource.Shared(
                decoder,
                new MessageFactory(config, group, decoder, addsSmallRyeMetadata, telemetry, context),
                context,
                failures,
                config.getBatch()
                        && !(exactlyOnce == null ? config.getFailureStrategy() : exactlyOnce.failureStrategy())
                                .equals("fail"),
                ordering,
                exactlyOnce == null ? null : exactlyOnce.groupLimit(),
                ordering != null || receivers.settleEachMessage()
                        ? HeldBytes.ofHeap(config.config()
                                .getOptionalValue("concurrency", Integer.class)
                                .orElse(1))
                        : HeldBytes.unlimited(),
                metrics,
                ClientMeters.of("consumer", config),
                this::fail);
        watch = exactlyOnce == null || failures.outputTopics().isEmpty()
                ? null
                : new DatabaseWatch(
                        RelayWatch.ofOutbox(
                                "channel " + name + " for dead letters and retries", new SystemClock()::monotonicNanos),
                        exactlyOnce.database(),
                        metrics,
                        shared.meters());
        monitor = new ChannelMonitor(config, health, metrics, shared.meters(), results, beans.keyedStreams(), watch);
        Subscription topics = TopicSelection.of(config, failures.outputTopics());
        main = newSource(mainSettings(), CommitStrategy.of(config), topics, listener());
        retryGroups = new RetryGroups(group, failures.retryTopics());
        failures.retryTopics().forEach(topic -> addRetrySource(topic, false));
        // Kafka accepts 0, a scheduler does not.
        int interval = config.getAutoCommitIntervalMs() == 0 ? 1 : config.getAutoCommitIntervalMs();
        repeat(this::commitAndCheck, interval);
        if (exactlyOnce != null) {
            repeat(main::checkForRewind, Rewinds.POLL_INTERVAL.toMillis());
        }
        shared.meters()
                .startConsumers(
                        () -> sources().stream().map(ChannelSource::consumer).toList(), client.admin());
    }

    private void repeat(Runnable task, long millis) {
        periodicTasks.add(Timers.SCHEDULER.scheduleWithFixedDelay(
                () -> client.eventLoop().execute(task), millis, millis, TimeUnit.MILLISECONDS));
    }

    private ConsumerConfig mainSettings() {
        ConsumerConfig settings = ClientConfigMapper.consumer(config, group).withCommitsResets(commitsOffsets);
        return attributes.containsKey("auto.offset.reset")
                ? settings
                : settings.withAutoOffsetReset(
                        ChannelGroup.defaultReset(config, Objects.requireNonNull(settings.group()), commitsOffsets));
    }

    private synchronized void addRetrySource(String topic, boolean isMoved) {
        if (isClosing) {
            return;
        }
        ConsumerConfig settings = ClientConfigMapper.consumer(
                        config, isMoved ? retryGroups.ofSmallRye() : retryGroups.own(topic))
                .withAutoOffsetReset(OffsetReset.EARLIEST)
                .withCommitsResets(true);
        GroupConfig member = Objects.requireNonNull(settings.group());
        if (isMoved && member.instanceId() != null) {
            // The consumers of one group would fence each other.
            settings = settings.withGroup(member.withInstanceId(member.instanceId() + "-" + topic));
        }
        // Without commits, each start would run all retained retries again.
        CommitStrategy strategy =
                CommitStrategy.of(config) == CommitStrategy.IGNORE ? CommitStrategy.LATEST : CommitStrategy.of(config);
        retries.put(topic, newSource(settings, strategy, Subscription.topics(List.of(topic)), RebalanceListener.NONE));
    }

    private ChannelSource newSource(
            ConsumerConfig consumer,
            CommitStrategy configured,
            Subscription subscription,
            RebalanceListener applicationListener) {
        String ownGroup = Objects.requireNonNull(consumer.group()).id();
        PositionHandler positions =
                exactlyOnce == null ? null : new PositionHandler(exactlyOnce, group, consumer, client, this::fail);
        CommitStrategy strategy = positions == null ? configured : CommitStrategy.CUSTOM;
        CommitHandler handler = positions == null && strategy == CommitStrategy.CUSTOM
                ? beans.commitHandlers(config.getCommitStrategy().orElseThrow()).create(name, ownGroup, attributes)
                : positions;
        // An application's rebalance listener may seek to other offsets.
        boolean resumes = config.getAssignSeek().isEmpty() && applicationListener == RebalanceListener.NONE;
        ChannelCommitter commits =
                new ChannelCommitter(strategy, handler, resumes, client.eventLoop(), new SystemClock(), revokeTimeout);
        if (results != null) {
            commits.trail(results::horizonNanos);
        }
        if (positions != null) {
            positions.attach(commits);
        }
        if (handler instanceof CheckpointCommitHandler<?> checkpoints) {
            checkpoints.attach(client.admin(), this::fail);
        }
        RebalanceListener listener = new ChainedRebalanceListener(
                commits,
                handler == null ? applicationListener : new ChainedRebalanceListener(handler, applicationListener));
        Redelivery redelivery = positions == null ? Redelivery.NONE : positions;
        if (positions == null && GIVING_UP.contains(config.getFailureStrategy())) {
            if (strategy == CommitStrategy.CUSTOM
                    || strategy == CommitStrategy.DELIVERED
                    || (strategy == CommitStrategy.IGNORE && commitsInTransactions)) {
                redelivery = new OutageStop();
            } else {
                OutageRedelivery outages = new OutageRedelivery(name, commits, client.eventLoop());
                listener = new ChainedRebalanceListener(outages, listener);
                redelivery = outages;
            }
        }
        ConsumerConfig settings = consumer;
        if (positions != null) {
            // The client's commits have no tag, so the next owner would take them for an operator's reset.
            settings = settings.withCommitsResets(false);
        }
        PartitionLeases leases = new PartitionLeases(
                client.eventLoop(),
                PartitionLeases.obstacle(
                        config, ChannelGroup.of(config, attributes).isPresent()),
                this::fail);
        Consumer reader = client.consumer(
                settings,
                subscription,
                new ChainedRebalanceListener(leases, listener),
                new GroupAttributes(attributes).protocol(beans.defaultGroupProtocol()));
        config.getClientRack().ifPresent(reader::preferRack);
        if (positions != null || !attributes.containsKey("auto.offset.reset")) {
            reader.keepBacklog();
        }
        return new ChannelSource(shared, commits, leases, positions, redelivery, reader);
    }

    /** A new group at each start would lose or repeat records, so only a channel that wants no offsets gets one. */
    private String randomGroup() {
        if (CommitStrategy.of(config) != CommitStrategy.IGNORE
                || config.getFailureStrategy().equals("delayed-retry-topic")) {
            String prefix = "mp.messaging.incoming." + TopicSelection.baseChannelName(name);
            throw new IllegalArgumentException(
                    "Channel " + name + " needs a group.id. To continue where it has stopped, set "
                            + prefix
                            + ".group.id to the name of the service. To read only while it runs, and without retry topics, set "
                            + prefix + ".commit-strategy=ignore");
        }
        return new SystemRandom().uuid().toString();
    }

    private RebalanceListener listener() {
        if (name.contains("$" + RedriveTopics.PREFIX)) {
            // The application's listener may seek, which would skip or repeat redriven records.
            return RebalanceListener.NONE;
        }
        return config.getConsumerRebalanceListenerName()
                .map(wanted -> beans.listener(wanted)
                        .orElseThrow(() -> new IllegalArgumentException("no RebalanceListener bean has @Identifier(\""
                                + wanted + "\"). Add the bean, or correct consumer-rebalance-listener.name")))
                .or(() -> beans.listener(group))
                .orElse(RebalanceListener.NONE);
    }

    @Override
    public Multi<? extends Message<?>> messages() {
        int recordsMax = config.getMaxPollRecords();
        Multi<ChannelSource.LazyMessage> first =
                config.getBatch() ? main.batchMessages(recordsMax) : main.messages(recordsMax);
        Multi<ChannelSource.LazyMessage> all = (retries.isEmpty() ? first : withRetries(first))
                .onCompletion()
                .switchTo(Multi.createFrom().nothing());
        return (results == null ? all : untilEnd(all, results))
                .onItem()
                .<Message<?>>transformToUniAndConcatenate(ChannelSource.LazyMessage::get)
                .onFailure()
                .invoke(this::fail);
    }

    private Multi<ChannelSource.LazyMessage> untilEnd(Multi<ChannelSource.LazyMessage> messages, StreamResults stream) {
        return Multi.createBy()
                .merging()
                .withConcurrency(2)
                .withRequests(1)
                .streams(messages, Multi.createFrom().completionStage(end.minimalCompletionStage()))
                .select()
                .first(message -> message != end.getNow(null))
                .onCancellation()
                .invoke(() -> {
                    if (!end.isDone()) {
                        stream.broken();
                    }
                });
    }

    private Multi<ChannelSource.LazyMessage> withRetries(Multi<ChannelSource.LazyMessage> first) {
        AuxiliaryTopics topics = new AuxiliaryTopics(client.admin());
        String model = TopicSelection.names(config).get(0);
        List<Multi<ChannelSource.LazyMessage>> all = new ArrayList<>();
        all.add(first);
        Uni<Boolean> hasGroups = retryGroups
                .isMoved(client.admin())
                .invoke(this::selectRetryGroups)
                .onFailure()
                .invoke(this::fail)
                .memoize()
                .indefinitely();
        retries.keySet()
                .forEach(topic -> all.add(hasGroups
                        .chain(() -> topics.ensureExists(topic, model))
                        .onItem()
                        .transformToMulti(partitions -> Objects.requireNonNull(retries.get(topic))
                                .delayedMessages(DelayedRetryStrategy.delay(topic), group, config.getBatch()))));
        return Multi.createBy()
                .merging()
                .withConcurrency(all.size())
                .withRequests(1)
                .streams(all);
    }

    /** The consumers that this replaces have not started. */
    private void selectRetryGroups(boolean isMoved) {
        if (isMoved && failures instanceof DelayedRetryStrategy strategy) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Channel {0} continues its retries in group {1}",
                    name,
                    retryGroups.ofSmallRye());
            strategy.countAsSmallRye();
            retryGroups.topics().forEach(topic -> addRetrySource(topic, true));
        }
    }

    /** Stops the channel and closes its consumers, so that other group members take over the partitions. */
    private void fail(Throwable why) {
        if (hasFailed.compareAndSet(false, true)) {
            // Health comes first, because logging can fail for lack of memory.
            health.markFailed(why);
            if (results != null) {
                results.broken();
            }
            LOG.log(System.Logger.Level.ERROR, "Channel " + name + " failed and has stopped consuming", why);
            closeSources().subscribe().with(done -> {}, this::logFailure);
        }
    }

    /** The records of a stream's failed result are unknown, so no failure strategy can take them. A restart reads them again. */
    private void failResult(Throwable why) {
        if (config.getFailureStrategy().equals("ignore")) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Channel " + name + ": skipping a failed result (failure-strategy=ignore)",
                    why);
        } else {
            fail(why);
        }
    }

    private void logFailure(Throwable failure) {
        LOG.log(System.Logger.Level.WARNING, "Channel " + name + " failed to close its consumers", failure);
    }

    private List<ChannelSource> sources() {
        List<ChannelSource> all = new ArrayList<>(retries.values());
        all.add(main);
        return all;
    }

    /** Runs every {@code auto.commit.interval.ms} on the client's event loop. */
    private void commitAndCheck() {
        List<ChannelSource> all = sources();
        all.forEach(source -> source.commits().commitDue());
        monitor.check(all);
    }

    @Override
    public Uni<Void> close() {
        periodicTasks.forEach(task -> task.cancel(false));
        if (watch != null) {
            watch.close();
        }
        shared.meters().close();
        metrics.close();
        if (!config.getGracefulShutdown()) {
            sources().forEach(source -> source.commits().disableRevokeWait());
        }
        return finishStream()
                .chain(this::closeSources)
                .onFailure()
                .invoke(this::logFailure)
                .onItemOrFailure()
                .transformToUni((done, failure) -> failures.close())
                .onItemOrFailure()
                .transformToUni((done, failure) -> worker.close(SERDE_CLOSE_LIMIT))
                .onItemOrFailure()
                .transformToUni((done, failure) -> client.close());
    }

    /** Completes a stream that buffers acknowledged records, and waits for its last results. The last commit then has all acks. */
    private Uni<Void> finishStream() {
        if (results == null || !results.canFinish() || !config.getGracefulShutdown() || revokeTimeout.isZero()) {
            return Uni.createFrom().voidItem();
        }
        shared.context().execute(() -> end.complete(() -> Uni.createFrom().nullItem()));
        return results.finished()
                .ifNoItem()
                .after(revokeTimeout)
                .on(Timers.SCHEDULER)
                .recoverWithItem(false)
                .invoke(isWhole -> {
                    if (isWhole) {
                        sources().forEach(source -> source.commits().trail(null));
                    } else {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "The stream of channel {0} has not finished within revoke-timeout, so the next start reads its last minute again",
                                name);
                    }
                })
                .replaceWithVoid();
    }

    private synchronized Uni<Void> closeSources() {
        isClosing = true;
        return Uni.join()
                .all(sources().stream()
                        .map(source -> source.close(revokeTimeout.plus(CLOSE_MARGIN)))
                        .toList())
                .andCollectFailures()
                .replaceWithVoid();
    }

    @Override
    public List<Blockage> blockages() {
        return sources().stream().flatMap(source -> source.blockages().stream()).toList();
    }

    @Override
    public Admin admin() {
        return client.admin();
    }

    @Override
    public ChannelHealth health() {
        return health;
    }
}
