package io.rowlock.connector.outgoing;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.Context;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.connector.ScheduledDelivery;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.ClientConfigMapper;
import io.rowlock.connector.observability.ChannelHealth;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ChannelTracing;
import io.rowlock.connector.observability.ClientMeters;
import io.rowlock.connector.serde.SerdeWorker;
import io.rowlock.connector.sql.DatabaseWatch;
import io.rowlock.connector.sql.JdbcDatabase;
import io.rowlock.connector.sql.Outbox;
import io.rowlock.connector.sql.OutboxBuffer;
import io.rowlock.connector.sql.OutboxDatabases;
import io.rowlock.connector.sql.ReactiveDatabase;
import io.rowlock.connector.sql.ReactiveDatabase.Transaction;
import io.rowlock.connector.sql.Rollbacks;
import io.rowlock.connector.sql.SqlRuntime;
import io.rowlock.connector.support.Results;
import io.rowlock.ports.SystemClock;
import io.rowlock.positions.RelayWakeUps;
import io.rowlock.positions.RelayWatch;
import io.rowlock.positions.SqlFailures;
import io.rowlock.positions.SqlSession;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.providers.helpers.MultiUtils;
import io.vertx.core.Vertx;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** Writes the messages of an outgoing channel with {@code rowlock.produce}, in the sender's transaction. Thread-safe. */
public final class OutboxChannel {

    private static final System.Logger LOG = System.getLogger(OutboxChannel.class.getName());

    private static final String CHAIN_THE_SEND =
            "A reactive transaction must wait for outbox channel %s. Chain the Uni of MutinyEmitter.send into it";

    private final String name;
    private final OutboxDatabases databases;
    private final SerdeWorker worker;
    private final RecordEncoder encoder;
    private final ChannelTracing tracing;
    private final ChannelMetrics metrics;
    private final Duration closeTimeout;
    private final UnaryOperator<Message<?>> interceptor;
    private final DatabaseWatch watch;
    private final ChannelHealth health;
    private final Entities entities = new Entities();
    private final RelayWakeUps wakeUps = new RelayWakeUps(new SystemClock()::monotonicNanos);

    public OutboxChannel(
            OutboxDatabases databases,
            ConnectorAttributesOutgoingConfiguration config,
            Map<String, String> attributes,
            OpenTelemetry telemetry,
            ApplicationBeans beans,
            UnaryOperator<Message<?>> interceptor) {
        this.interceptor = interceptor;
        this.databases = databases;
        name = config.getChannel();
        tracing = new ChannelTracing(
                config.getTracingEnabled() ? telemetry : OpenTelemetry.noop(), ClientConfigMapper.clientId(config));
        metrics = new ChannelMetrics(telemetry, name, new SystemClock());
        worker = new SerdeWorker(name);
        encoder = new RecordEncoder(config, attributes, beans, worker);
        closeTimeout = Duration.ofMillis(config.getCloseTimeout());
        watch = new DatabaseWatch(
                RelayWatch.ofOutbox("channel " + name, new SystemClock()::monotonicNanos),
                databases.any(),
                metrics,
                ClientMeters.of("producer", config));
        health = new ChannelHealth(config);
        health.warnings(watch::problem);
    }

    public String name() {
        return name;
    }

    public ChannelHealth health() {
        return health;
    }

    /**
     * Writes a message, and acknowledges it when the transaction commits. Blocks. A failure rolls the transaction back, even if the
     * caller catches the exception.
     */
    public void write(Message<?> sent) {
        requireBlockingTransaction();
        JdbcDatabase database = databases.jdbc().get();
        requireOpen(database.runtime());
        List<Message<?>> written;
        try {
            Message<?> whole = interceptor.apply(sent);
            List<Message<?>> parts = Results.split(whole, encoder.splits());
            if (!database.runtime().isRollbackOnly() && needFlush(parts)) {
                database.runtime().persistenceContexts().flush();
            }
            insertAll(database, parts);
            written = parts.isEmpty() ? List.of(whole) : parts;
        } catch (SQLException e) {
            database.runtime().setRollbackOnly();
            throw writeFailure(e);
        } catch (RuntimeException | LinkageError e) {
            database.runtime().setRollbackOnly();
            throw e;
        }
        database.runtime().afterCompletion(isCommitted -> {
            if (isCommitted) {
                wakeUps.onCommitted(() -> database.commitAsync(session -> session.query(RelayWakeUps.NOTIFY)));
            }
            written.forEach(message -> settle(message, isCommitted));
        });
    }

    private boolean needFlush(List<Message<?>> messages) {
        return messages.stream().anyMatch(message -> entities.needFlush(ForeignTypes.payload(message)));
    }

    private void insertAll(JdbcDatabase database, List<Message<?>> messages) throws SQLException {
        if (messages.isEmpty()) {
            // An insert would have shown that the transaction cannot commit.
            database.inCurrentTransaction(Rollbacks::requireNotAborted);
        }
        boolean opensBuffer = messages.size() > 1 && OutboxBuffer.of(database.runtime()) == null;
        try (OutboxBuffer own = opensBuffer ? OutboxBuffer.open(database.runtime()) : null) {
            for (Message<?> message : messages) {
                insertOrBuffer(database, message, encode(message));
            }
            if (own != null) {
                own.flush();
            }
        }
    }

    private void settle(Message<?> message, boolean isCommitted) {
        var unused = (isCommitted
                        ? message.ack()
                        : message.nack(new IllegalStateException(
                                "The transaction that wrote to channel " + name + " rolled back")))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "Channel " + name + ": an ack or nack handler failed",
                                failure);
                    }
                });
    }

    /** After its transaction has ended, a connection may still accept a row, which nothing would commit. */
    private void requireOpen(SqlRuntime runtime) {
        if (runtime.hasTimedOut()) {
            throw writeFailure(new SQLTimeoutException("The transaction has timed out or rolled back"));
        } else if (!runtime.isOpen()) {
            throw writeFailure(new SQLException(
                    "The sender is not in a JTA transaction, or that has ended. Send inside a @Transactional method."
                            + " After a commit, use one with the type REQUIRES_NEW"));
        }
    }

    /** Rolls back and throws in a reactive transaction, which could commit before a write that nothing waits for. */
    private void requireBlockingTransaction() {
        Transaction transaction = reactiveTransaction();
        if (transaction != null) {
            transaction.setRollbackOnly();
            throw new IllegalStateException(CHAIN_THE_SEND.formatted(name));
        }
    }

    /** Writes a message in the subscriber's transaction, which may be reactive. A reactive one does not acknowledge the message. */
    public Uni<Void> send(Message<?> message) {
        return Uni.createFrom().deferred(() -> {
            Transaction transaction = reactiveTransaction();
            return transaction == null
                    ? Uni.createFrom().voidItem().invoke(() -> write(message))
                    : Uni.createFrom()
                            .deferred(() ->
                                    sendAll(transaction, Results.split(interceptor.apply(message), encoder.splits())))
                            .onFailure()
                            .invoke(transaction::setRollbackOnly);
        });
    }

    private Uni<Void> sendAll(Transaction transaction, List<Message<?>> messages) {
        Uni<Void> flushed =
                needFlush(messages) ? transaction.flush() : Uni.createFrom().voidItem();
        return flushed.chain(() -> Multi.createFrom()
                .iterable(messages)
                .onItem()
                .transformToUniAndConcatenate(message -> send(transaction, message))
                .onItem()
                .ignoreAsUni());
    }

    private Uni<Void> send(Transaction transaction, Message<?> message) {
        io.vertx.core.Context caller = Vertx.currentContext();
        return worker.<OutgoingRecord>run(() -> Uni.createFrom().item(encode(message)))
                .emitOn(task -> caller.runOnContext(nothing -> task.run()))
                .chain(record -> {
                    if (!transaction.equals(reactiveTransaction())) {
                        throw new IllegalStateException(CHAIN_THE_SEND.formatted(name));
                    }
                    return Uni.createFrom()
                            .completionStage(
                                    insert(transaction, message, record).thenCompose(rows -> wakeAtCommit(transaction)))
                            .onFailure()
                            .transform(failure -> writeFailure(SqlFailures.of(failure)));
                })
                .replaceWithVoid();
    }

    /** A reactive transaction has no callback for its commit. It is never prepared either, so it can notify by itself. */
    private CompletionStage<?> wakeAtCommit(Transaction transaction) {
        return wakeUps.isDue() ? transaction.query(RelayWakeUps.NOTIFY) : CompletableFuture.completedFuture(true);
    }

    private @Nullable Transaction reactiveTransaction() {
        ReactiveDatabase reactive = databases.reactive();
        return reactive == null ? null : reactive.current();
    }

    /** The application's serializers expect one caller at a time. */
    private synchronized OutgoingRecord encode(Message<?> message) {
        return encoder.encode(message);
    }

    private void insertOrBuffer(JdbcDatabase database, Message<?> message, OutgoingRecord record) throws SQLException {
        OutboxBuffer buffer = OutboxBuffer.of(database.runtime());
        if (buffer != null
                && record.timestampMillis() == null
                && message.getMetadata(ScheduledDelivery.class).isEmpty()) {
            buffer.makeRoom(database, record.topic());
            var unused = observe(message, record, traced -> buffer.add(database, traced));
            return;
        }
        if (buffer != null) {
            buffer.flush();
        }
        database.inCurrentTransaction(session -> insert(session, message, record));
    }

    private CompletionStage<?> insert(SqlSession session, Message<?> message, OutgoingRecord record) {
        ScheduledDelivery delivery =
                message.getMetadata(ScheduledDelivery.class).orElse(null);
        return observe(message, record, traced -> Outbox.write(session, traced, delivery));
    }

    private CompletionStage<?> observe(
            Message<?> message, OutgoingRecord record, Function<OutgoingRecord, CompletionStage<?>> write) {
        Context trace = tracing.startSend(message, record, Context.current());
        long begin = metrics.now();
        return write.apply(tracing.withTraceHeaders(record, trace)).whenComplete((rows, thrown) -> {
            Throwable failure = thrown == null ? null : SqlFailures.of(thrown);
            ChannelTracing.endSend(trace, failure);
            metrics.recordSend(record.topic(), begin, failure);
        });
    }

    private IllegalStateException writeFailure(Throwable cause) {
        return new IllegalStateException(
                "Channel " + name + " failed to write to the outbox: " + cause.getMessage(), cause);
    }

    /** Cancels a scheduled record in the calling thread's transaction, and returns whether it was pending. Blocks. */
    public boolean cancel(String id) {
        Transaction reactive = reactiveTransaction();
        if (reactive != null) {
            reactive.setRollbackOnly();
            throw new IllegalStateException("A reactive transaction cannot block for channel " + name
                    + ". Chain the Uni of cancelReactive into it");
        }
        JdbcDatabase database = databases.jdbc().get();
        requireOpen(database.runtime());
        try {
            return database.inCurrentTransaction(session -> Outbox.cancel(session, id));
        } catch (SQLException e) {
            database.runtime().setRollbackOnly();
            throw cancelFailure(id, e);
        }
    }

    /** Like {@link #cancel}, in the subscriber's transaction, which may be reactive. */
    public Uni<Boolean> cancelReactive(String id) {
        return Uni.createFrom().deferred(() -> {
            Transaction transaction = reactiveTransaction();
            return transaction == null
                    ? Uni.createFrom().item(() -> cancel(id))
                    : Uni.createFrom()
                            .completionStage(Outbox.cancel(transaction, id))
                            .onFailure()
                            .invoke(transaction::setRollbackOnly)
                            .onFailure()
                            .transform(failure -> cancelFailure(id, SqlFailures.of(failure)));
        });
    }

    private IllegalStateException cancelFailure(String id, Throwable cause) {
        return new IllegalStateException(
                "Channel " + name + " failed to cancel the scheduled record " + id + ": " + cause.getMessage(), cause);
    }

    /** Nacks every message, because a stream delivers it outside the sender's transaction. */
    public Flow.Subscriber<? extends Message<?>> subscriber() {
        return MultiUtils.<Message<?>, Message<?>>via(messages -> messages.onItem()
                .call(message -> {
                    IllegalStateException why = new IllegalStateException(
                            "Outbox channel " + name + " received a message"
                                    + " outside a transaction. Send it with an Emitter, or return it from a @Transactional method");
                    LOG.log(System.Logger.Level.WARNING, why.getMessage());
                    return Uni.createFrom().completionStage(message.nack(why));
                }));
    }

    public Uni<Void> close() {
        watch.close();
        metrics.close();
        return worker.close(closeTimeout);
    }
}
