package io.rowlock.client.internal.producer;

import io.rowlock.client.ClientException;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.RefusedException;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.TopicLeaders;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Puts records into the queues of their partitions, once it is known which partitions their topics have. Confined. */
final class RecordRouter {

    private final ProducerConfig config;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final Partitioner partitioner;
    private final BiConsumer<List<PendingRecord>, ClientException> reject;
    /** Kept also while they are empty: they know how a partition's sequence goes on. */
    private final Map<TopicPartition, PartitionQueue> queues = new HashMap<>();

    private final Set<PartitionQueue> active = new LinkedHashSet<>();
    /** By topic, in order. */
    private final Map<String, Deque<PendingRecord>> unrouted = new HashMap<>();

    /** @param refuse gets records that the cluster has no place for, and why */
    RecordRouter(
            ProducerConfig config,
            ClientMetadata cluster,
            ClientLoop loop,
            BiConsumer<List<PendingRecord>, ClientException> refuse) {
        this.config = config;
        this.cluster = cluster;
        this.loop = loop;
        this.partitioner = new Partitioner(loop.random());
        this.reject = refuse;
    }

    void add(PendingRecord record) {
        unrouted.computeIfAbsent(record.record().topic(), topic -> new ArrayDeque<>())
                .add(record);
    }

    /** Looks for the places of all records that have none yet. */
    void route() {
        for (String topic : List.copyOf(unrouted.keySet())) {
            cluster.createIfMissing(topic);
            TopicLeaders view = cluster.topic(topic);
            ErrorCode error = cluster.error(topic);
            if (view != null && !view.partitions().isEmpty()) {
                route(topic, view);
            } else if (error != null && !error.isRetriable()) {
                // Later records may be taken: somebody can grant a permission.
                cluster.refresh();
                reject.accept(
                        List.copyOf(take(topic)),
                        new RefusedException(
                                error,
                                "nothing can be sent to topic " + topic + ": " + error + ", "
                                        + error.defaultMessage()));
            }
        }
    }

    private Deque<PendingRecord> take(String topic) {
        Deque<PendingRecord> records = unrouted.remove(topic);
        return records == null ? new ArrayDeque<>() : records;
    }

    private void route(String topic, TopicLeaders view) {
        Deque<PendingRecord> homeless = new ArrayDeque<>();
        for (PendingRecord record : take(topic)) {
            int partition = partitioner.choose(record.record(), record.bytes(), view);
            if (partition < view.partitions().size()) {
                PartitionQueue queue = queue(topic, partition);
                queue.add(record);
                active.add(queue);
            } else {
                homeless.add(record);
            }
        }
        if (!homeless.isEmpty()) {
            // The topic may have got more partitions since.
            unrouted.put(topic, homeless);
            cluster.refresh();
        }
    }

    private PartitionQueue queue(String topic, int partition) {
        return queues.computeIfAbsent(
                new TopicPartition(topic, partition),
                place -> new PartitionQueue(topic, partition, config.batchBytesMax(), loop.now()));
    }

    /** Those that have records. */
    List<PartitionQueue> queues() {
        active.removeIf(PartitionQueue::isEmpty);
        return List.copyOf(active);
    }

    Leader leader(PartitionQueue queue) {
        return cluster.leader(new TopicPartition(queue.topic(), queue.partition()));
    }

    /** Takes out the records whose place is not known. */
    List<PendingRecord> takeUnrouted() {
        List<PendingRecord> all = new ArrayList<>();
        unrouted.values().forEach(all::addAll);
        unrouted.clear();
        return all;
    }

    /** Takes out those of them whose time is over, by topic. */
    Map<String, List<PendingRecord>> takeExpired(long nowNanos) {
        Map<String, List<PendingRecord>> late = new HashMap<>();
        unrouted.forEach((topic, records) -> {
            List<PendingRecord> ofTopic = new ArrayList<>();
            while (!records.isEmpty() && records.getFirst().isExpired(nowNanos)) {
                ofTopic.add(records.remove());
            }
            if (!ofTopic.isEmpty()) {
                late.put(topic, ofTopic);
            }
        });
        unrouted.values().removeIf(Deque::isEmpty);
        return late;
    }

    /** Why records for a topic have no place yet. */
    String unroutedReason(String topic) {
        ErrorCode error = cluster.error(topic);
        Throwable failure = cluster.lastFailure();
        TopicLeaders view = cluster.topic(topic);
        if (view != null) {
            return "topic " + topic + " has " + view.partitions().size() + " partitions, and not the one it is for";
        }
        if (failure != null) {
            return "no broker could be asked for topic " + topic + ": " + failure.getMessage();
        }
        return "topic " + topic + " is not known: " + (error == null ? "no broker answered" : error);
    }
}
