package io.rowlock.connector.inbox;

import io.opentelemetry.api.OpenTelemetry;
import io.rowlock.client.Admin;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RowlockClient;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.ClientConfigMapper;
import io.rowlock.connector.incoming.Inbound;
import io.rowlock.connector.incoming.MessageFactory;
import io.rowlock.connector.observability.ChannelHealth;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ClientMeters;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.serde.RecordDecoder.Decoded;
import io.rowlock.connector.serde.SerdeWorker;
import io.rowlock.connector.serde.SkippedRecordException;
import io.rowlock.connector.sql.Database;
import io.rowlock.connector.sql.DatabaseWatch;
import io.rowlock.connector.sql.ExactlyOnce;
import io.rowlock.connector.support.ChannelContext;
import io.rowlock.connector.support.Failures;
import io.rowlock.connector.support.Timers;
import io.rowlock.ports.SystemClock;
import io.rowlock.positions.GroupLimit;
import io.rowlock.positions.Inbox;
import io.rowlock.positions.InboxRecord;
import io.rowlock.positions.InboxReservations;
import io.rowlock.positions.InboxWakeUps;
import io.rowlock.positions.JvmExit;
import io.rowlock.positions.Positions;
import io.rowlock.positions.RelayWatch;
import io.rowlock.positions.SqlFailures;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** Runs one worker of a channel with {@code inbox=true}. It has one transaction in process, so its steps never overlap. */
public final class InboxChannel implements Inbound {

    private static final System.Logger LOG = System.getLogger(InboxChannel.class.getName());

    private static final Duration SERDE_CLOSE_LIMIT = Duration.ofSeconds(1);
    private static final Duration RELEASE_LIMIT = Duration.ofSeconds(1);

    /** Longer than a record needs to return after a failed take. */
    private static final Duration DISTRUST = Duration.ofSeconds(30);

    /** About 6 s of backoff. */
    private static final int FAILURES_UNTIL_STALL = 6;

    private static final long UNFILLED_PAUSE_MILLIS = 2_000;

    private final String name;
    private final Duration grace;
    private final InboxSetup setup;
    private final Database database;
    private final @Nullable GroupLimit groupLimit;
    private final InboxReservations reservations;
    private final @Nullable InboxWakeUps wakeUps;
    private final SerdeWorker worker;
    private final RecordDecoder decoder;
    private final RowlockClient client;
    private final ChannelContext context;
    private final MessageFactory factory;
    private final ChannelHealth health;
    private final ChannelMetrics metrics;
    private final DatabaseWatch watch;

    /** Completes when the database has the outcome of the last message. */
    private volatile CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

    private volatile long distrustedUntilNanos = System.nanoTime();
    private volatile boolean isClosed;

    /** Why no node has filled the inbox yet, as the database reports it. */
    private volatile @Nullable String obstacle;

    private boolean isOpen;
    private @Nullable InboxClaim lastClaim;
    private int failures;
    private long idleMillis;

    /** Lowered for one delivery, after a transaction with several records has failed. */
    private volatile int groupSizeMax = Integer.MAX_VALUE;

    /**
     * @param wakeUps null without JDBC
     * @throws IllegalArgumentException if an attribute is invalid
     */
    public InboxChannel(
            Vertx vertx,
            ConnectorAttributesIncomingConfiguration config,
            Map<String, String> attributes,
            OpenTelemetry telemetry,
            ApplicationBeans beans,
            boolean addsSmallRyeMetadata,
            ExactlyOnce exactlyOnce,
            @Nullable InboxWakeUps wakeUps) {
        this.wakeUps = wakeUps;
        name = config.getChannel();
        grace = Duration.ofMillis(config.getGracefulShutdown() ? config.getRevokeTimeout() : 0);
        setup = InboxSetup.of(config, attributes, exactlyOnce.failureStrategy());
        database = exactlyOnce.database();
        groupLimit = exactlyOnce.groupLimit();
        reservations = new InboxReservations(
                setup.inbox(),
                config.getRecordsPerTransaction(),
                task -> {
                    var unused = Timers.SCHEDULER.schedule(
                            task, InboxReservations.HOLD_MAX.toMillis(), TimeUnit.MILLISECONDS);
                },
                work -> database.inOwnTransaction(work).subscribeAsCompletionStage());
        worker = new SerdeWorker(name);
        decoder = beans.decoder(config, attributes, worker);
        client = ClientConfigMapper.createClient(vertx, config, attributes, beans);
        client.connect();
        context = new ChannelContext(vertx);
        factory = new MessageFactory(config, setup.inbox().group(), decoder, addsSmallRyeMetadata, telemetry, context);
        health = new ChannelHealth(config, client);
        health.stall("has not opened its inbox yet");
        metrics = new ChannelMetrics(telemetry, name, new SystemClock(), beans.supervisor());
        watch = new DatabaseWatch(
                RelayWatch.ofInbox(setup.inbox(), new SystemClock()::monotonicNanos),
                database,
                metrics,
                ClientMeters.of("consumer", config));
        health.warnings(() -> Optional.ofNullable(watch.problem()).orElse(obstacle));
    }

    @Override
    public Multi<? extends Message<?>> messages() {
        return Multi.createBy()
                .repeating()
                .uni(this::poll)
                .indefinitely()
                .filter(Optional::isPresent)
                .<Message<?>>map(Optional::orElseThrow)
                .onFailure()
                .invoke(this::fail)
                .onCancellation()
                .invoke(() -> {
                    if (!isClosed) {
                        health.markFailed(
                                new IllegalStateException("The application no longer takes the channel's messages"));
                    }
                });
    }

    private Uni<Optional<Message<?>>> poll() {
        return Uni.createFrom()
                .completionStage(settled.copy())
                .chain(this::reserve)
                .chain(found -> {
                    obstacle = null;
                    // A reservation proves nothing while every take fails.
                    if (System.nanoTime() - distrustedUntilNanos >= 0) {
                        failures = 0;
                        health.stall(null);
                    }
                    if (found.isPresent() && idleMillis > 0 && wakeUps != null) {
                        wakeUps.wakeAnother(setup.inbox());
                    }
                    idleMillis = found.isEmpty() ? Inbox.idleMillis(idleMillis) : 0;
                    return found.map(this::deliver).orElseGet(this::awaitRecords);
                })
                .onFailure()
                .recoverWithUni(this::recover)
                .emitOn(context);
    }

    private Uni<Optional<InboxRecord>> reserve() {
        if (isClosed) {
            return Uni.createFrom().nothing();
        }
        Uni<Void> released = lastClaim == null ? Uni.createFrom().voidItem() : lastClaim.releaseIfOwed();
        return isOpen
                ? released.chain(this::nextRecord)
                : setup.open(client.admin(), database)
                        .invoke(() -> isOpen = true)
                        .chain(this::reserve);
    }

    private Uni<Optional<InboxRecord>> nextRecord() {
        InboxRecord kept = reservations.next();
        return kept != null
                ? Uni.createFrom().item(Optional.of(kept))
                : database.inOwnTransaction(reservations::reserve)
                        .map(reserved -> Optional.ofNullable(reservations.add(reserved)));
    }

    private Uni<Optional<Message<?>>> deliver(InboxRecord reserved) {
        InboxClaim claim = new InboxClaim(setup.inbox(), database, reserved);
        lastClaim = claim;
        Map<InboxClaim, IncomingRecord> records = new LinkedHashMap<>(Map.of(claim, claim.incoming()));
        int size = groupLimit == null ? 1 : Math.min(groupLimit.records(), groupSizeMax);
        groupSizeMax = Integer.MAX_VALUE;
        List<InboxClaim> following = reservations.peek(size - 1).stream()
                .map(each -> new InboxClaim(setup.inbox(), database, each))
                .toList();
        following.forEach(each -> records.put(each, each.incoming()));
        AtomicReference<@Nullable InboxGroup> group = new AtomicReference<>();
        CompletableFuture<Void> processed = new CompletableFuture<>();
        long began = metrics.now();
        metrics.processingStarted();
        metrics.oldest(began);
        settled = processed
                .handle((acked, nacked) -> settle(claim, group.get(), nacked, began))
                .thenCompose(Uni::subscribeAsCompletionStage)
                .whenComplete((done, failure) ->
                        distrustedUntilNanos = System.nanoTime() + (failure == null ? 0 : DISTRUST.toNanos()));
        if (isClosed) {
            // The claim returns its attempt, because the channel is stopping.
            processed.complete(null);
            return Uni.createFrom().nothing();
        }
        return decoder.decodeOnWorker(List.copyOf(records.values()))
                .<Optional<Message<?>>>map(decoded -> {
                    BiFunction<InboxClaim, List<Object>, Message<?>> messages = (each, metadata) -> {
                        IncomingRecord record = Objects.requireNonNull(records.get(each));
                        return message(each, record, decoded.apply(record), metadata, processed);
                    };
                    if (groupLimit == null) {
                        return Optional.of(messages.apply(claim, List.of(claim)));
                    }
                    InboxGroup joining = new InboxGroup(
                            groupLimit, reservations, following, each -> messages.apply(each, List.of(each)));
                    group.set(joining);
                    return Optional.of(messages.apply(claim, List.of(claim, joining.metadata())));
                })
                .onFailure()
                .recoverWithItem(unreadable -> {
                    if (!(unreadable instanceof SkippedRecordException)) {
                        factory.traceUnreadable(claim.incoming(), unreadable);
                    }
                    processed.completeExceptionally(unreadable);
                    return Optional.empty();
                });
    }

    private Message<?> message(
            InboxClaim claim,
            IncomingRecord record,
            Decoded decoded,
            List<Object> metadata,
            CompletableFuture<Void> processed) {
        return factory.message(
                record,
                decoded,
                null,
                metadata,
                claim::hiddenFailure,
                any -> {
                    processed.complete(null);
                    return CompletableFuture.completedFuture(null);
                },
                (reason, any) -> {
                    processed.completeExceptionally(reason);
                    return CompletableFuture.completedFuture(null);
                });
    }

    private Uni<Void> settle(InboxClaim claim, @Nullable InboxGroup group, @Nullable Throwable nacked, long began) {
        IncomingRecord record = claim.incoming();
        boolean isStopping = isClosed || JvmExit.hasBegun();
        boolean isSkipped = nacked instanceof SkippedRecordException;
        metrics.processingEnded(record, began, isSkipped ? null : nacked);
        metrics.oldest(null);
        if (isSkipped) {
            return claim.skip();
        }
        if (group != null) {
            for (int joined = group.end(); joined > 0; joined--) {
                metrics.processingStarted();
                metrics.processingEnded(record, began, null);
            }
            if (group.hasFailed() && !isStopping) {
                groupSizeMax = group.repeat(claim, nacked);
                return Uni.createFrom().voidItem();
            } else if (nacked == null) {
                group.onSuccess();
            }
        }
        Uni<Void> stored = claim.settle(nacked, isStopping);
        // The attempt counts first. Otherwise this record would fail the channel again after each restart.
        return nacked == null || !Failures.hasError(nacked)
                ? stored
                : stored.onItemOrFailure()
                        .transformToUni((done, failure) -> Uni.createFrom().failure(nacked));
    }

    private Uni<Optional<Message<?>>> recover(Throwable failure) {
        settled = CompletableFuture.completedFuture(null);
        if (SqlFailures.isUnfilledInbox(failure)) {
            return waitForNode(String.valueOf(SqlFailures.of(failure).getMessage()));
        } else if (SqlFailures.isPermanent(failure) || Failures.hasError(failure)) {
            fail(failure);
            return Uni.createFrom().nothing();
        }
        LOG.log(Level.WARNING, "Channel {0} cannot use its inbox, and retries: {1}", name, failure);
        if (++failures >= FAILURES_UNTIL_STALL) {
            health.stall("cannot use its inbox: " + failure);
        }
        return pause(Positions.backoffMillis(failures));
    }

    /** The channel stays ready, because a restart would not help. */
    private Uni<Optional<Message<?>>> waitForNode(String reason) {
        if (!reason.equals(obstacle)) {
            LOG.log(Level.WARNING, "Channel {0} receives no records: {1}", name, reason);
        }
        obstacle = reason;
        health.stall(null);
        return pause(UNFILLED_PAUSE_MILLIS);
    }

    private void fail(Throwable failure) {
        health.markFailed(failure);
        LOG.log(Level.ERROR, "Channel " + name + " failed and has stopped consuming", failure);
    }

    private Uni<Optional<Message<?>>> awaitRecords() {
        return pause(idleMillis, wakeUps == null || isClosed ? new CompletableFuture<>() : wakeUps.next(setup.inbox()));
    }

    private Uni<Optional<Message<?>>> pause(long millis) {
        return pause(millis, new CompletableFuture<>());
    }

    private Uni<Optional<Message<?>>> pause(long millis, CompletableFuture<Void> end) {
        Future<?> timer = Timers.SCHEDULER.schedule(() -> end.complete(null), millis, TimeUnit.MILLISECONDS);
        return Uni.createFrom().emitter(resumed -> {
            var unused = end.thenRun(() -> {
                timer.cancel(false);
                // The loop of a closed application accepts no tasks.
                if (!isClosed) {
                    resumed.complete(Optional.empty());
                }
            });
        });
    }

    @Override
    public Admin admin() {
        return client.admin();
    }

    @Override
    public ChannelHealth health() {
        return health;
    }

    @Override
    public Uni<Void> close() {
        isClosed = true;
        watch.close();
        metrics.close();
        return Uni.createFrom()
                .completionStage(settled.copy().orTimeout(grace.toMillis(), TimeUnit.MILLISECONDS))
                .onFailure()
                .invoke(failure -> LOG.log(
                        Level.WARNING, "Channel {0} closes without the outcome of its last record: {1}", name, failure))
                .onItemOrFailure()
                .transformToUni((done, failure) -> Uni.createFrom()
                        .completionStage(reservations
                                .releaseAll()
                                .toCompletableFuture()
                                .completeOnTimeout(false, RELEASE_LIMIT.toMillis(), TimeUnit.MILLISECONDS)))
                .chain(() -> worker.close(SERDE_CLOSE_LIMIT))
                .eventually(client::close);
    }
}
