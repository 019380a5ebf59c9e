package io.rowlock.spring.listener;

import io.rowlock.positions.GroupLimit;
import io.rowlock.positions.RedriveTopics;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * The consumer of an exactly-once container. It returns records only from a partition's stored position on, and turns commits into
 * advances of that position. Spring's error handlers therefore work unchanged. It is a proxy, because {@link Consumer} gains methods
 * between Kafka's releases.
 */
final class PositionedConsumer<K, V> implements InvocationHandler {

    /** The container calls these only between the records of two polls. */
    private static final Set<String> ENDS_OF_DELIVERY = Set.of("poll", "commitSync", "unsubscribe", "close");

    private final Consumer<K, V> consumer;
    private final TopicIds topicIds;
    private final GroupPositions positions;
    private final @Nullable RecordGroups groups;

    /** The partitions that are paused during a poll, because they wait for their position. The container does not see this. */
    private final Set<TopicPartition> held = new HashSet<>();

    /** @param limit null if each record has its own transaction */
    PositionedConsumer(
            Consumer<K, V> consumer,
            ListenerTransaction transaction,
            @Nullable GroupLimit limit,
            Map<String, Object> settings) {
        this.consumer = consumer;
        this.topicIds = new TopicIds(consumer, settings);
        this.positions = new GroupPositions(consumer, transaction.store(), topicIds);
        this.groups = limit == null ? null : new RecordGroups(positions, transaction, limit);
    }

    static @Nullable RecordGroups groupsOf(Object consumer) {
        return ((PositionedConsumer<?, ?>) Proxy.getInvocationHandler(consumer)).groups;
    }

    static GroupPositions positionsOf(Object consumer) {
        return ((PositionedConsumer<?, ?>) Proxy.getInvocationHandler(consumer)).positions;
    }

    @Override
    @SuppressWarnings("unchecked")
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) {
        Object[] arguments = given == null ? new Object[0] : given;
        if (groups != null && ENDS_OF_DELIVERY.contains(method.getName())) {
            groups.abandon();
        }
        switch (method.getName()) {
            case "poll" -> {
                ConsumerRecords<K, V> records = poll((Duration) arguments[0]);
                if (groups != null) {
                    groups.onPolled(records);
                }
                return records;
            }
            case "commitSync" -> {
                if (arguments.length > 0 && arguments[0] instanceof Map<?, ?> offsets) {
                    positions.pass((Map<TopicPartition, OffsetAndMetadata>) offsets);
                }
                positions.mirror();
                return null;
            }
            case "commitAsync" ->
                throw new UnsupportedOperationException(
                        "An exactly-once listener cannot commit offsets. Its transaction advances the position");
            case "subscribe" -> arguments[1] = new Assignments((ConsumerRebalanceListener) arguments[1]);
            case "close" -> topicIds.close();
            case "equals" -> {
                return arguments[0] != null
                        && Proxy.isProxyClass(arguments[0].getClass())
                        && equals(Proxy.getInvocationHandler(arguments[0]));
            }
            default -> {}
        }
        return ReflectionUtils.invokeMethod(method, consumer, arguments);
    }

    /**
     * Everything that can throw runs before the fetch. An exception after it would drop the fetched records, and the next poll
     * would continue behind them.
     */
    private ConsumerRecords<K, V> poll(Duration timeout) {
        positions.loadDue();
        positions.mirror();
        held.addAll(positions.unloaded());
        held.removeAll(consumer.paused());
        consumer.pause(held);
        try {
            return admit(
                    consumer.poll(Collections.min(List.of(timeout, Duration.ofNanos(positions.nanosUntilLoad())))));
        } finally {
            consumer.resume(held);
            held.clear();
        }
    }

    /** Drops the records of partitions that were assigned during the poll, and records that follow unprocessed ones. */
    private ConsumerRecords<K, V> admit(ConsumerRecords<K, V> fetched) {
        positions.checkTopicIds(fetched.partitions());
        Map<TopicPartition, List<ConsumerRecord<K, V>>> admitted = new HashMap<>();
        for (TopicPartition id : fetched.partitions()) {
            List<ConsumerRecord<K, V>> records = fetched.records(id);
            PartitionPosition partition = positions.loaded(id);
            if (partition == null) {
                consumer.seek(id, records.get(0).offset());
            } else if (partition.wouldSkip(records.get(0).offset())) {
                // For example, a poll between two retries of a batch has failed, and the error handler did not seek
                // back.
                positions.rewind(List.of(id), new IllegalStateException("The container dropped unprocessed records"));
            } else {
                admitted.put(id, records);
            }
        }
        Map<TopicPartition, List<ConsumerRecord<K, V>>> batch = upToIsolatedRecord(forOneTransaction(admitted));
        admitted.forEach((id, records) ->
                take(id, records, batch.getOrDefault(id, List.of()).size()));
        return batch.values().stream().mapToInt(List::size).sum() == fetched.count() ? fetched : Batches.of(batch);
    }

    /** Returns the leading records that a replay treats like the first one. A redriven record is always alone. */
    private Map<TopicPartition, List<ConsumerRecord<K, V>>> forOneTransaction(
            Map<TopicPartition, List<ConsumerRecord<K, V>>> all) {
        boolean isReplay = all.values().stream().anyMatch(records -> positions.hasSent(records.get(0)));
        Map<TopicPartition, List<ConsumerRecord<K, V>>> alike = new HashMap<>();
        for (Map.Entry<TopicPartition, List<ConsumerRecord<K, V>>> each : all.entrySet()) {
            if (each.getKey().topic().startsWith(RedriveTopics.PREFIX)) {
                return Map.of(each.getKey(), each.getValue().subList(0, 1));
            }
            List<ConsumerRecord<K, V>> leading = each.getValue().stream()
                    .takeWhile(record -> positions.hasSent(record) == isReplay)
                    .toList();
            if (!leading.isEmpty()) {
                alike.put(each.getKey(), leading);
            }
        }
        return alike;
    }

    /** Returns an isolated record alone, or first the records before it. Without such a record, returns all. */
    private Map<TopicPartition, List<ConsumerRecord<K, V>>> upToIsolatedRecord(
            Map<TopicPartition, List<ConsumerRecord<K, V>>> all) {
        for (Map.Entry<TopicPartition, List<ConsumerRecord<K, V>>> each : all.entrySet()) {
            PartitionPosition partition = Objects.requireNonNull(positions.loaded(each.getKey()));
            List<ConsumerRecord<K, V>> records = each.getValue();
            for (int i = 0; i < records.size(); i++) {
                if (partition.isIsolated(records.get(i).offset())) {
                    return Map.of(each.getKey(), records.subList(0, Math.max(1, i)));
                }
            }
        }
        return all;
    }

    /** Notes that the container receives the first {@code count} records, and seeks back to the others. */
    private void take(TopicPartition id, List<ConsumerRecord<K, V>> records, int count) {
        if (count > 0) {
            Objects.requireNonNull(positions.loaded(id))
                    .fetched(records.get(count - 1).offset());
        }
        if (count < records.size()) {
            ConsumerRecord<K, V> next = records.get(count);
            consumer.seek(
                    id, PositionStore.position(next.offset(), next.leaderEpoch().orElse(-1)));
        }
    }

    private final class Assignments implements ConsumerRebalanceListener {
        private final ConsumerRebalanceListener container;

        Assignments(ConsumerRebalanceListener container) {
            this.container = container;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> added) {
            positions.assign(added);
            container.onPartitionsAssigned(added);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> removed) {
            try {
                container.onPartitionsRevoked(removed);
            } finally {
                forget(removed);
            }
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> removed) {
            forget(removed);
            container.onPartitionsLost(removed);
        }

        private void forget(Collection<TopicPartition> removed) {
            positions.revoke(removed);
            removed.forEach(held::remove);
        }
    }
}
