package io.rowlock.spring.listener;

import io.rowlock.positions.Inbox;
import io.rowlock.positions.InboxRecord;
import io.rowlock.positions.InboxReservations;
import io.rowlock.positions.InboxWakeUps;
import io.rowlock.positions.Original;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Rewinds;
import io.rowlock.positions.SqlFailures;
import io.rowlock.spring.listener.Delivery.Claim;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.util.ReflectionUtils;

/**
 * The consumer of a container with an inbox. Each poll returns at most one reserved record. The Kafka consumer behind it never joins the group,
 * and only looks up where a new inbox starts. Confined to its thread, except for {@code wakeup}.
 */
final class InboxConsumer implements InvocationHandler {

    private static final Log LOG = LogFactory.getLog(InboxConsumer.class);

    private final Consumer<?, ?> consumer;
    private final ListenerTransaction transaction;
    private final PositionStore store;
    private final Inbox inbox;
    private final InboxDecoder decoder;
    private final FirstStart firstStart;
    private final BooleanSupplier isPaused;
    private final BooleanSupplier isStopping;
    private final InboxWakeUps fills;
    private final InboxReservations reservations;

    /** Whether the container has called {@code wakeup} since the last poll. */
    private final AtomicBoolean isWoken = new AtomicBoolean();

    private volatile CompletableFuture<Void> pause = new CompletableFuture<>();

    /** The record of the last poll, until it has an outcome. */
    private @Nullable InboxRecord current;

    /** A record that was not at fault, until its attempt is returned. An expired reservation would count as a crash. */
    private @Nullable InboxRecord unreleased;

    private boolean isOpen;
    private int failures;
    private long pauseMillis;
    private boolean isIdle;

    InboxConsumer(
            Consumer<?, ?> consumer,
            ListenerTransaction transaction,
            Inbox inbox,
            InboxWakeUps fills,
            InboxDecoder decoder,
            FirstStart firstStart,
            BooleanSupplier isPaused,
            BooleanSupplier isStopping) {
        this.isStopping = isStopping;
        this.consumer = consumer;
        this.transaction = transaction;
        this.store = transaction.store();
        this.inbox = inbox;
        this.fills = fills;
        this.reservations = new InboxReservations(
                inbox,
                1,
                afterHold(store.dataSource()),
                work -> CompletableFuture.supplyAsync(() -> store.commit(work)));
        this.decoder = decoder;
        this.firstStart = firstStart;
        this.isPaused = isPaused;
    }

    /** With a {@code SingleConnectionDataSource}, a release on another thread would commit the listener's transaction. */
    private static Executor afterHold(DataSource source) {
        return source instanceof SmartDataSource
                ? never -> {}
                : CompletableFuture.delayedExecutor(
                        InboxReservations.HOLD_MAX.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
    }

    static InboxConsumer of(Object consumer) {
        return (InboxConsumer) Proxy.getInvocationHandler(consumer);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
        switch (method.getName()) {
            case "poll" -> {
                return poll();
            }
            case "subscribe", "unsubscribe" -> {
                return null;
            }
            case "commitSync" -> {
                if (arguments != null && arguments[0] instanceof Map<?, ?> offsets) {
                    takeDropped(offsets);
                }
                return null;
            }
            case "commitAsync" ->
                throw new UnsupportedOperationException(
                        "A listener with an inbox cannot commit offsets. Its transaction takes the record");
            case "equals" -> {
                return arguments[0] != null
                        && Proxy.isProxyClass(arguments[0].getClass())
                        && equals(Proxy.getInvocationHandler(arguments[0]));
            }
            case "wakeup" -> {
                isWoken.set(true);
                pause.complete(null);
            }
            case "close" -> {
                release(current == null ? unreleased : claim());
                reservations.releaseAll().toCompletableFuture().join();
                decoder.close();
            }
            default -> {}
        }
        return ReflectionUtils.invokeMethod(method, consumer, arguments);
    }

    private ConsumerRecords<Object, Object> poll() {
        if (current != null) {
            fail(new IllegalStateException("The container did not pass the record to its listener"));
        }
        if (pauseMillis > 0) {
            pause();
        }
        if (isWoken.getAndSet(false)) {
            throw new WakeupException();
        }
        InboxRecord record = reserve();
        current = record;
        if (record != null) {
            try {
                return Batches.of(Map.of(
                        new TopicPartition(inbox.topic(), record.partition()),
                        List.of(decoder.decode(inbox.topic(), record))));
            } catch (RuntimeException unreadable) {
                fail(unreadable);
            }
        }
        return ConsumerRecords.empty();
    }

    private void pause() {
        pause = isIdle && !isPaused.getAsBoolean() ? fills.next(inbox) : new CompletableFuture<>();
        try {
            if (!isWoken.get()) {
                pause.completeOnTimeout(null, pauseMillis, TimeUnit.MILLISECONDS)
                        .get();
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("A pause cannot fail", e);
        } finally {
            pause.complete(null);
        }
    }

    private @Nullable InboxRecord next() {
        InboxRecord kept = reservations.next();
        return kept == null ? reservations.add(store.commit(reservations::reserve)) : kept;
    }

    private @Nullable InboxRecord reserve() {
        try {
            if (!isOpen) {
                Map<Integer, Long> starts = starts();
                isOpen = store.commit(session -> inbox.open(session, starts));
            }
            releaseIfOwed();
            InboxRecord record = isPaused.getAsBoolean() ? null : next();
            if (record != null && isIdle) {
                fills.wakeAnother(inbox);
            }
            isIdle = record == null;
            // A reservation proves nothing while every take fails.
            failures = record == null ? 0 : failures;
            pauseMillis = record == null ? Inbox.idleMillis(pauseMillis) : 0;
            return record;
        } catch (WakeupException | InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            backOff(e);
            return null;
        }
    }

    private Map<Integer, Long> starts() {
        Set<TopicPartition> partitions = FirstStart.partitionsOf(consumer, List.of(inbox.topic()));
        Map<Integer, Long> starts = new HashMap<>();
        if (firstStart == FirstStart.LATEST
                || (firstStart == FirstStart.EARLIEST_IN_NEW_TOPICS
                        && !FirstStart.withSkippedHistory(FirstStart.commitMetadata(consumer, List.of(inbox.topic())))
                                .isEmpty())) {
            consumer.endOffsets(partitions).forEach((id, end) -> starts.put(id.partition(), end));
        }
        consumer.committed(partitions).forEach((id, next) -> {
            if (next != null) {
                starts.put(id.partition(), next.offset());
            }
        });
        return starts;
    }

    /** The container commits a record without an outcome only if an interceptor, a filter or an aspect has dropped it. */
    private void takeDropped(Map<?, ?> offsets) {
        InboxRecord record = current;
        if (record != null
                && offsets.get(new TopicPartition(inbox.topic(), record.partition())) instanceof OffsetAndMetadata next
                && next.offset() == record.offset() + 1) {
            current = null;
            store.commit(record::take);
        }
    }

    /** Returns the current record, whose outcome is then the caller's job. */
    private @Nullable InboxRecord claim() {
        InboxRecord record = current;
        current = null;
        return record;
    }

    /** Runs the listener in the transaction that takes the current record. Throws only if the record may be at fault. */
    void process(Runnable listener) {
        InboxRecord record = Objects.requireNonNull(claim());
        AtomicBoolean isOutdated = new AtomicBoolean();
        Delivery delivery = transaction.deliver(
                1,
                () -> {
                    Claim claim = take(record);
                    Original original = record.original(inbox);
                    isOutdated.set(claim == Claim.NEW
                            && original != null
                            && !store.run(session -> Rewinds.admitsCopy(session, inbox.group(), original)));
                    return isOutdated.get() ? Claim.PROCESSED : claim;
                },
                listener);
        switch (delivery.outcome(SqlFailures::isTransient)) {
            case COMMITTED -> {
                if (delivery.hasThrown()) {
                    LOG.warn(
                            "Offset " + record.offset() + " of partition " + record.partition() + " in inbox "
                                    + inbox.name() + " has failed, but its transaction has committed",
                            delivery.reason());
                }
            }
            case PROCESSED, PARTLY_PROCESSED -> {
                // Another worker has taken or tried the record. Or a replay has outdated it, and the container's commit
                // takes it.
                current = isOutdated.get() ? record : null;
            }
            // The container's commit takes it.
            case DROPPED -> current = record;
            case INTERRUPTED -> {
                if (!SqlFailures.isConflict(delivery.reason())) {
                    backOff(delivery.reason());
                }
                release(record);
            }
            case FAILED -> {
                countFailure(record, delivery.reason());
                throw delivery.reason();
            }
        }
    }

    private Claim take(InboxRecord record) {
        if (store.isInOtherDatabase()) {
            throw new IllegalStateException("The listener's transaction is in another database than its inbox."
                    + " Remove rowlock.inbox from a listener whose tenants have their own databases");
        }
        if (!store.run(record::take)) {
            return Claim.PROCESSED;
        }
        failures = 0;
        return Claim.NEW;
    }

    private void release(@Nullable InboxRecord record) {
        unreleased = record;
        try {
            releaseIfOwed();
        } catch (RuntimeException e) {
            backOff(e);
        }
    }

    private void releaseIfOwed() {
        if (unreleased != null) {
            store.commit(unreleased::release);
            unreleased = null;
        }
    }

    /** Counts a failure of the current record, unless it already has an outcome. */
    void fail(Exception reason) {
        InboxRecord record = claim();
        if (record != null) {
            countFailure(record, reason);
        }
    }

    private void countFailure(InboxRecord record, Exception reason) {
        if (isStopping.getAsBoolean()) {
            LOG.info(
                    "An attempt in inbox " + inbox.name() + " has failed during a stop, and does not count: " + reason);
            release(record);
            return;
        }
        LOG.warn(
                "Attempt " + (record.attempts() + 1) + " for offset " + record.offset() + " of partition "
                        + record.partition() + " in inbox " + inbox.name() + " failed",
                reason);
        try {
            store.commit(session -> record.retry(session, reason));
        } catch (RuntimeException e) {
            backOff(e);
        }
    }

    private void backOff(RuntimeException failure) {
        LOG.warn("A listener cannot use inbox " + inbox.name() + ", and retries: " + SqlFailures.of(failure));
        isIdle = false;
        pauseMillis = Positions.backoffMillis(++failures);
    }
}
