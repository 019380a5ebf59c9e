package io.rowlock.spring.listener;

import io.rowlock.positions.Positions;
import io.rowlock.positions.SqlFailures;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Starts the transaction that a listener's method joins, and advances the positions in it. The method sees only new records. */
final class ExactlyOnceListener {

    private static final Log LOG = LogFactory.getLog(ExactlyOnceListener.class);

    private final Object listener;
    private final PositionStore store;
    private final boolean splitsBatches;
    private final BooleanSupplier isStopping;
    private final AtomicBoolean hasReportedSkipping = new AtomicBoolean();

    private ExactlyOnceListener(
            Object listener, PositionStore store, boolean splitsBatches, BooleanSupplier isStopping) {
        this.listener = listener;
        this.store = store;
        this.splitsBatches = splitsBatches;
        this.isStopping = isStopping;
    }

    static Object around(Object listener, PositionStore store, boolean splitsBatches, BooleanSupplier isStopping) {
        return proxy(listener, new ExactlyOnceListener(listener, store, splitsBatches, isStopping)::deliver);
    }

    /** The container decides by a listener's interfaces how it calls it, so the result has the same ones. */
    static Object proxy(Object listener, BiConsumer<Method, Object[]> onMessage) {
        Set<Class<?>> interfaces = new LinkedHashSet<>(ClassUtils.getAllInterfacesAsSet(listener));
        interfaces.add(DelegatingMessageListener.class);
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "getDelegate" -> listener;
            case "isAsyncReplies" -> false;
            case "onMessage" -> {
                onMessage.accept(method, arguments);
                yield null;
            }
            default -> ReflectionUtils.invokeMethod(method, listener, arguments);
        };
        return Proxy.newProxyInstance(
                listener.getClass().getClassLoader(), interfaces.toArray(Class<?>[]::new), handler);
    }

    /** @param arguments the record or batch, the acknowledgment, and the consumer */
    private void deliver(Method onMessage, Object[] arguments) {
        GroupPositions positions = PositionedConsumer.positionsOf(arguments[2]);
        List<ConsumerRecord<Object, Object>> batch = asList(arguments[0]);
        try {
            process(onMessage, arguments, batch);
        } catch (RuntimeException e) {
            if (!splitsBatches || batch.size() == 1) {
                throw forWholeBatch(e);
            }
            LOG.warn(
                    "A batch of " + batch.size() + " records of group " + positions.group()
                            + " failed, and is retried in parts",
                    e);
            FailedBatch.processUntilBadRecord(batch, part -> process(onMessage, arguments, part))
                    .ifPresent(bad -> {
                        positions.isolate(bad);
                        // The container commits the whole batch next, which must not pass the unprocessed records.
                        positions.reload(batch);
                    });
        }
    }

    /** Processes records in one transaction. Throws only if they may be at fault. */
    private void process(Method onMessage, Object[] arguments, List<ConsumerRecord<Object, Object>> batch) {
        GroupPositions positions = PositionedConsumer.positionsOf(arguments[2]);
        Map<TopicPartition, List<ConsumerRecord<Object, Object>>> records = current(positions, batch);
        if (records.isEmpty()) {
            return;
        }
        if (isStopping.getAsBoolean()) {
            // The container would first finish its whole poll, which can take longer than Spring waits for it.
            positions.mirror();
            positions.reload(batch);
            return;
        }
        AtomicBoolean wasCalled = new AtomicBoolean();
        AtomicReference<RuntimeException> thrown = new AtomicReference<>();
        Set<TopicPartition> advanced;
        try {
            advanced = store.inTransaction(() -> {
                Map<TopicPartition, List<ConsumerRecord<Object, Object>>> fresh = new HashMap<>();
                records.forEach((id, some) -> {
                    if (advance(positions, id, some)) {
                        fresh.put(id, some);
                    }
                });
                if (!fresh.isEmpty()) {
                    wasCalled.set(true);
                    try {
                        ReflectionUtils.invokeMethod(
                                onMessage, listener, like(arguments[0], fresh), null, arguments[2]);
                        store.checkNotAborted();
                    } catch (RuntimeException e) {
                        thrown.set(e);
                        throw e;
                    }
                }
                return fresh.keySet();
            });
        } catch (RuntimeException e) {
            // If the rollback fails too, Spring throws that failure instead of the method's.
            boolean rollbackFailed = thrown.get() != null && !e.equals(thrown.get());
            if (wasCalled.get()
                    && !rollbackFailed
                    && !isStopping.getAsBoolean()
                    && !SqlFailures.isTransient(e, positions.failures(records.keySet()))) {
                throw e;
            }
            // The record is not at fault, so the error handler must not count this attempt and skip it.
            positions.rewind(records.keySet(), e);
            return;
        }
        records.forEach((id, some) -> notePassed(positions, id, some.get(some.size() - 1), advanced.contains(id)));
    }

    @SuppressWarnings("unchecked")
    private static List<ConsumerRecord<Object, Object>> asList(Object data) {
        List<ConsumerRecord<Object, Object>> records = new ArrayList<>();
        for (Object each : data instanceof Iterable<?> batch ? batch : List.of(data)) {
            records.add((ConsumerRecord<Object, Object>) each);
        }
        return records;
    }

    /** Returns the records that were fetched since their position was loaded, in lock order. */
    private static Map<TopicPartition, List<ConsumerRecord<Object, Object>>> current(
            GroupPositions positions, List<ConsumerRecord<Object, Object>> batch) {
        Map<TopicPartition, List<ConsumerRecord<Object, Object>>> current =
                new TreeMap<>(Comparator.comparing(positions::key));
        for (ConsumerRecord<Object, Object> record : batch) {
            TopicPartition id = GroupPositions.partitionOf(record);
            PartitionPosition partition = positions.loaded(id);
            if (partition != null && partition.wasFetched(record.offset())) {
                current.computeIfAbsent(id, any -> new ArrayList<>()).add(record);
            }
        }
        return current;
    }

    private static Object like(Object data, Map<TopicPartition, List<ConsumerRecord<Object, Object>>> records) {
        if (data instanceof ConsumerRecords) {
            return Batches.of(records);
        }
        if (data instanceof List) {
            List<ConsumerRecord<Object, Object>> batch = new ArrayList<>();
            records.values().forEach(batch::addAll);
            return batch;
        }
        return data;
    }

    /** Returns false if all records were already processed, and fails if only some were. */
    private boolean advance(GroupPositions positions, TopicPartition id, List<ConsumerRecord<Object, Object>> records) {
        ConsumerRecord<?, ?> first = records.get(0);
        ConsumerRecord<?, ?> last = records.get(records.size() - 1);
        PartitionPosition partition = Objects.requireNonNull(positions.loaded(id));
        return store.run(session -> Positions.advance(
                session,
                positions.key(id),
                partition.offset(),
                partition.recordId(first.offset(), epoch(first)),
                partition.recordId(last.offset(), epoch(last))));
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
        return causes(failure)
                .filter(BatchListenerFailedException.class::isInstance)
                .reduce((outer, inner) -> inner)
                .<RuntimeException>map(named -> new ListenerExecutionFailedException(
                        "The whole batch was rolled back: " + named.getMessage(), named.getCause()))
                .orElse(failure);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(100);
    }
}
