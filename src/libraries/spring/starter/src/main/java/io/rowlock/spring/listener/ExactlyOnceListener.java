package io.rowlock.spring.listener;

import io.rowlock.positions.PositionKey;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Positions.RecordId;
import io.rowlock.positions.SqlFailures;
import io.rowlock.spring.listener.Delivery.Claim;
import io.rowlock.spring.listener.Delivery.Outcome;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.util.ReflectionUtils;

/** Advances the positions in the transaction of a listener's method. The method sees only new records. */
final class ExactlyOnceListener {

    private static final Log LOG = LogFactory.getLog(ExactlyOnceListener.class);

    private final Object listener;
    private final ListenerTransaction transaction;
    private final PositionStore store;
    private final boolean splitsBatches;
    private final BooleanSupplier isStopping;
    private final AtomicBoolean hasReportedSkipping = new AtomicBoolean();

    private ExactlyOnceListener(
            Object listener, ListenerTransaction transaction, boolean splitsBatches, BooleanSupplier isStopping) {
        this.listener = listener;
        this.transaction = transaction;
        this.store = transaction.store();
        this.splitsBatches = splitsBatches;
        this.isStopping = isStopping;
    }

    static Object around(
            Object listener, ListenerTransaction transaction, boolean splitsBatches, BooleanSupplier isStopping) {
        return ListenerProxy.of(
                listener, new ExactlyOnceListener(listener, transaction, splitsBatches, isStopping)::deliver);
    }

    /**
     * A failed batch is fetched again, because the method may have changed its payloads.
     *
     * @param arguments the record or batch, the acknowledgment, and the consumer
     */
    private void deliver(Method onMessage, Object[] arguments) {
        GroupPositions positions = PositionedConsumer.positionsOf(arguments[2]);
        List<ConsumerRecord<Object, Object>> batch = Batches.asList(arguments[0]);
        if (batch.size() > 1 && batch.stream().anyMatch(positions::isSuspect)) {
            processUntilBadRecord(onMessage, arguments, batch);
            return;
        }
        try {
            process(onMessage, arguments, batch);
        } catch (RuntimeException e) {
            if (arguments[0] instanceof ConsumerRecord || (splitsBatches && batch.size() == 1)) {
                throw forWholeBatch(e);
            }
            LOG.warn("A batch of " + batch.size() + " records of group " + positions.group() + " failed", e);
            if (splitsBatches) {
                positions.suspect(batch);
                positions.reload(batch);
            } else {
                positions.rewind(Batches.byPartition(batch).keySet(), e);
            }
        }
    }

    /** Gives each record its own transaction. The error handler receives the first one that fails after the next fetch. */
    private void processUntilBadRecord(
            Method onMessage, Object[] arguments, List<ConsumerRecord<Object, Object>> batch) {
        GroupPositions positions = PositionedConsumer.positionsOf(arguments[2]);
        for (ConsumerRecord<Object, Object> record : batch) {
            try {
                process(onMessage, arguments, List.of(record));
            } catch (RuntimeException e) {
                LOG.debug("Offset " + record.offset() + " of " + record.topic() + " fails on its own", e);
                positions.isolate(record);
                // The container commits the whole batch next, which must not pass the unprocessed records.
                positions.reload(batch);
                return;
            }
        }
    }

    /** Processes records in one transaction. Throws only if they may be at fault. */
    private void process(Method onMessage, Object[] arguments, List<ConsumerRecord<Object, Object>> batch) {
        GroupPositions positions = PositionedConsumer.positionsOf(arguments[2]);
        List<ConsumerRecord<Object, Object>> records = current(positions, batch);
        if (records.isEmpty()) {
            return;
        }
        RecordGroups groups = PositionedConsumer.groupsOf(arguments[2]);
        if (isStopping.getAsBoolean()) {
            if (groups != null) {
                groups.abandon();
            }
            // The container would first finish its whole poll, which can take longer than Spring waits for it.
            positions.mirror();
            positions.reload(batch);
            return;
        }
        Runnable call = () -> ReflectionUtils.invokeMethod(
                onMessage, listener, Batches.like(arguments[0], records), null, arguments[2]);
        if (groups != null && groups.process(records.get(0), call)) {
            return;
        }
        Map<TopicPartition, List<ConsumerRecord<Object, Object>>> inLockOrder =
                new TreeMap<>(Comparator.comparing(positions::key));
        inLockOrder.putAll(Batches.byPartition(records));
        AtomicBoolean isRouted = new AtomicBoolean();
        AtomicBoolean isOutdated = new AtomicBoolean();
        Delivery delivery = transaction.deliver(
                records.size(),
                () -> {
                    isRouted.set(store.isInOtherDatabase());
                    Claim claim = advance(positions, inLockOrder, isRouted.get());
                    isOutdated.set(claim == Claim.NEW && !positions.admit(records.get(0)));
                    return isOutdated.get() ? Claim.PROCESSED : claim;
                },
                call);
        Outcome outcome = delivery.outcome(failure -> isStopping.getAsBoolean()
                || SqlFailures.isTransient(failure, positions.failures(inLockOrder.keySet())));
        switch (outcome) {
            case COMMITTED, PROCESSED -> {
                if (groups != null) {
                    groups.onSingleCommit();
                }
                if (outcome == Outcome.COMMITTED && delivery.hasThrown()) {
                    // The error handler receives it, as it would without us. Its retry finds the records processed.
                    throw delivery.reason();
                }
                // Otherwise the container's commit advances the positions in the default database. It also passes an
                // outdated copy, whose transaction has rolled back.
                if (!isRouted.get() && !isOutdated.get()) {
                    inLockOrder.forEach((id, some) ->
                            notePassed(positions, id, some.get(some.size() - 1), outcome == Outcome.COMMITTED));
                }
            }
            case PARTLY_PROCESSED -> {
                process(onMessage, arguments, records.subList(0, records.size() / 2));
                process(onMessage, arguments, records.subList(records.size() / 2, records.size()));
            }
            // The error handler must not count this attempt, and skip the record.
            case INTERRUPTED -> positions.rewind(inLockOrder.keySet(), delivery.reason());
            case FAILED -> {
                ConsumerRecord<?, ?> first = records.get(0);
                Objects.requireNonNull(positions.loaded(GroupPositions.partitionOf(first)))
                        .failed(first.offset());
                throw delivery.reason();
            }
            case DROPPED -> {
                // The container's commit advances the positions.
            }
        }
    }

    /** Returns the records that were fetched since their position was loaded. */
    private static List<ConsumerRecord<Object, Object>> current(
            GroupPositions positions, List<ConsumerRecord<Object, Object>> batch) {
        return batch.stream()
                .filter(record -> {
                    PartitionPosition partition = positions.loaded(GroupPositions.partitionOf(record));
                    return partition != null && partition.wasFetched(record.offset());
                })
                .toList();
    }

    /**
     * Advances the positions in the current transaction.
     *
     * @param isRouted whether that is in a tenant's own database. Its position has passed only that tenant's records, so it has gaps
     */
    private Claim advance(
            GroupPositions positions,
            Map<TopicPartition, List<ConsumerRecord<Object, Object>>> records,
            boolean isRouted) {
        Set<Boolean> areNew = new HashSet<>();
        records.forEach((id, some) -> {
            PartitionPosition partition = Objects.requireNonNull(positions.loaded(id));
            PositionKey key = positions.key(id);
            RecordId first = recordId(partition, some.get(0));
            RecordId last = recordId(partition, some.get(some.size() - 1));
            if (isRouted) {
                Stream.of(first, last)
                        .distinct()
                        .forEach(each ->
                                areNew.add(store.run(session -> Positions.advance(session, key, 0, each, each))));
            } else {
                areNew.add(store.run(session -> Positions.advance(session, key, partition.offset(), first, last)));
            }
        });
        if (areNew.size() > 1) {
            return Claim.PARTLY_PROCESSED;
        }
        return areNew.contains(true) ? Claim.NEW : Claim.PROCESSED;
    }

    private static RecordId recordId(PartitionPosition partition, ConsumerRecord<?, ?> record) {
        return partition.recordId(record.offset(), epoch(record));
    }

    private void notePassed(GroupPositions positions, TopicPartition id, ConsumerRecord<?, ?> last, boolean wasNew) {
        PartitionPosition partition = positions.loaded(id);
        if (partition != null
                && !partition.passed(last.offset(), epoch(last), wasNew)
                && !hasReportedSkipping.getAndSet(true)) {
            LOG.warn("Group " + positions.group() + " skips the records of " + id + " below its position "
                    + partition.offset() + ". If the topic was re-created, reset the group's offsets");
        }
    }

    private static int epoch(ConsumerRecord<?, ?> record) {
        return record.leaderEpoch().orElse(-1);
    }

    /**
     * For a {@link BatchListenerFailedException}, the error handler commits the records before the one that it names. Their work was
     * rolled back with the batch, so they would be lost. The result therefore has no such cause.
     */
    private static RuntimeException forWholeBatch(RuntimeException failure) {
        return FailedBatch.namedRecord(failure)
                .<RuntimeException>map(named -> new ListenerExecutionFailedException(
                        "The whole batch was rolled back: " + named.getMessage(), named.getCause()))
                .orElse(failure);
    }
}
