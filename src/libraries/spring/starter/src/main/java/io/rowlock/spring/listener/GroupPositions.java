package io.rowlock.spring.listener;

import io.rowlock.positions.Original;
import io.rowlock.positions.PositionKey;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Positions.RecordId;
import io.rowlock.positions.RedriveTopics;
import io.rowlock.positions.Replay;
import io.rowlock.positions.Rewinds;
import io.rowlock.positions.SqlFailures;
import io.rowlock.positions.StoredPositions;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/** Loads, rewinds and mirrors the positions of one consumer, as docs/design/sql.md#positions describes. Confined to its thread. */
final class GroupPositions {

    private static final Log LOG = LogFactory.getLog(GroupPositions.class);

    private final Consumer<?, ?> consumer;
    private final PositionStore store;
    private final TopicIds topicIds;
    private final String group;
    private final NavigableMap<TopicPartition, PartitionPosition> partitions;
    private final PositionTypes types;
    private final RewindWatch rewinds;
    private boolean isMirrored;

    GroupPositions(Consumer<?, ?> consumer, PositionStore store, TopicIds topicIds) {
        this.consumer = consumer;
        this.store = store;
        this.topicIds = topicIds;
        this.group = consumer.groupMetadata().groupId();
        this.types = new PositionTypes(group);
        this.rewinds = new RewindWatch(consumer, store, types);
        this.partitions = new TreeMap<>(Comparator.comparing(types::key));
    }

    PositionKey key(TopicPartition id) {
        return types.key(id);
    }

    String group() {
        return group;
    }

    void assign(Collection<TopicPartition> added) {
        added.forEach(id -> partitions.put(id, new PartitionPosition()));
    }

    void revoke(Collection<TopicPartition> removed) {
        removed.forEach(partitions::remove);
    }

    /** Returns null for a partition that is revoked, or whose position is not loaded. */
    @Nullable
    PartitionPosition loaded(TopicPartition id) {
        PartitionPosition partition = partitions.get(id);
        return partition != null && partition.isLoaded() ? partition : null;
    }

    List<TopicPartition> unloaded() {
        return select(partition -> !partition.isLoaded());
    }

    private List<TopicPartition> select(Predicate<PartitionPosition> condition) {
        return partitions.entrySet().stream()
                .filter(each -> condition.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    long nanosUntilLoad() {
        return partitions.values().stream()
                .filter(partition -> !partition.isLoaded())
                .mapToLong(PartitionPosition::nanosUntilLoad)
                .reduce(rewinds.nanosUntilDue(), Math::min);
    }

    /** Seeks to the positions whose backoff has ended. */
    void loadDue() {
        unloadRewound();
        List<TopicPartition> due = select(partition -> !partition.isLoaded() && partition.nanosUntilLoad() == 0);
        if (due.isEmpty()) {
            return;
        }
        try {
            Map<TopicPartition, OffsetAndMetadata> starts = starts(due);
            Map<PositionKey, Replay> replays = store.commit(
                    session -> Rewinds.load(session, due.stream().map(this::key).toList()));
            starts.forEach((id, start) -> {
                // The offset's leader epoch lets the consumer detect a truncation.
                consumer.seek(id, start);
                Objects.requireNonNull(partitions.get(id))
                        .loaded(key(id), start, topicIds.of(id), replays.getOrDefault(key(id), Replay.NONE));
            });
        } catch (WakeupException | InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            rewind(due, e);
        }
    }

    private void unloadRewound() {
        if (rewinds.nanosUntilDue() > 0) {
            return;
        }
        Map<TopicPartition, Long> known = new HashMap<>();
        select(PartitionPosition::isLoaded)
                .forEach(id -> known.put(id, Objects.requireNonNull(loaded(id)).offset()));
        for (TopicPartition id : rewinds.poll(known)) {
            LOG.info("Group " + group + " replays " + id + " after a rewind");
            Objects.requireNonNull(loaded(id)).unload();
        }
    }

    /** Whether the record's outgoing records were sent before a rewind. */
    boolean hasSent(ConsumerRecord<?, ?> record) {
        return Objects.requireNonNull(partitions.get(partitionOf(record))).hasSent(record.offset());
    }

    /** Returns whether the method runs for a new record, and prepares the current transaction for that. */
    boolean admit(ConsumerRecord<?, ?> record) {
        Original original = Original.ofRedriven(record.topic(), name -> {
            Header header = record.headers().lastHeader(name);
            return header == null || header.value() == null ? null : new String(header.value(), StandardCharsets.UTF_8);
        });
        if (original != null) {
            return store.run(session -> Rewinds.admitsCopy(session, group, original));
        }
        return !hasSent(record) || store.run(Rewinds::sendNothing);
    }

    /** Commits the starts before any record is delivered. Otherwise a restart would apply a reset again, or skip records with "latest". */
    private Map<TopicPartition, OffsetAndMetadata> starts(List<TopicPartition> ids) {
        StoredPositions<TopicPartition, OffsetAndMetadata> stored =
                store.commit(session -> StoredPositions.read(session, types, ids));
        isMirrored = stored.isMirrored();
        List<TopicPartition> changed =
                ids.stream().filter(this::belongsToOtherTopic).toList();
        if (!changed.isEmpty()) {
            stored.moveIfNotBeyond(consumer.beginningOffsets(changed));
        }
        Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(Set.copyOf(ids));
        topicIds.refresh(ids);
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (TopicPartition id : ids) {
            OffsetAndMetadata offset = committed.get(id);
            if (offset != null) {
                offsets.put(id, offset);
            } else if (!stored.has(id)) {
                offsets.put(id, types.tagged(firstOffset(id), -1));
            }
        }
        Map<TopicPartition, OffsetAndMetadata> starts =
                isMirrored ? store.commit(session -> stored.applyResets(session, offsets)) : offsets;
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>(starts);
        commits.entrySet().removeIf(start -> start.getValue().equals(committed.get(start.getKey())));
        if (!commits.isEmpty()) {
            consumer.commitSync(commits);
        }
        return starts;
    }

    private long firstOffset(TopicPartition id) {
        if (isRecreated(id)) {
            // The consumer's own position still belongs to the former topic.
            consumer.seekToBeginning(List.of(id));
        }
        long first = consumer.position(id);
        long leftOut =
                first == 0 ? 0 : first - consumer.beginningOffsets(List.of(id)).getOrDefault(id, first);
        if (leftOut > 0) {
            LOG.warn("Group " + group + " has no offset in " + id + ", and starts at offset " + first
                    + ". That leaves out up to " + leftOut
                    + " earlier records. To process them, stop its consumers and reset its offsets");
        }
        return first;
    }

    private boolean belongsToOtherTopic(TopicPartition id) {
        return Objects.requireNonNull(partitions.get(id)).belongsToOtherTopic();
    }

    /** The most rewinds that one of these partitions has had since its last committed record. */
    int failures(Collection<TopicPartition> ids) {
        return ids.stream()
                .mapToInt(id -> Objects.requireNonNull(partitions.get(id)).failures())
                .max()
                .orElse(0);
    }

    private boolean isRecreated(TopicPartition id) {
        return Objects.requireNonNull(partitions.get(id)).wasLoadedForAnotherTopic(topicIds.of(id));
    }

    /** Rewinds the partitions whose fetched records may belong to another topic than their loaded position. Never throws. */
    void checkTopicIds(Set<TopicPartition> fetched) {
        List<TopicPartition> ids =
                fetched.stream().filter(id -> loaded(id) != null).toList();
        try {
            topicIds.refreshIfMetadataChanged(ids);
        } catch (RuntimeException e) {
            rewind(ids, e);
            return;
        }
        List<TopicPartition> recreated = ids.stream().filter(this::isRecreated).toList();
        if (!recreated.isEmpty()) {
            rewind(recreated, new IllegalStateException("The topic has a new id"));
        }
    }

    /** Reads partitions again from their stored positions, after a backoff. */
    void rewind(Collection<TopicPartition> ids, RuntimeException cause) {
        Throwable rootCause = NestedExceptionUtils.getMostSpecificCause(cause);
        boolean isOtherTopic = SqlFailures.isOtherTopic(rootCause);
        // The next load can move the position, so the first such failure is no error.
        if (isOtherTopic && ids.stream().anyMatch(this::belongsToOtherTopic)) {
            LOG.error(
                    "Group " + group + " cannot continue in " + ids + ". Reset its offsets if the topic was re-created,"
                            + " or call rowlock.move_positions if it was promoted: " + rootCause);
        } else {
            LOG.warn("Group " + group + " reads " + ids + " again from the stored positions: " + rootCause);
        }
        ids.forEach(id -> Objects.requireNonNull(partitions.get(id)).rewind(isOtherTopic));
    }

    /** Notes that a bad record is among these. */
    void suspect(List<ConsumerRecord<Object, Object>> records) {
        Batches.byPartition(records)
                .forEach((id, some) -> Objects.requireNonNull(partitions.get(id))
                        .suspect(some.get(0).offset(), some.get(some.size() - 1).offset()));
    }

    boolean isSuspect(ConsumerRecord<?, ?> record) {
        PartitionPosition partition = partitions.get(partitionOf(record));
        return partition != null && partition.isSuspect(record.offset());
    }

    /** Makes a record a batch of its own when it is fetched again, so that the error handler receives no other record with it. */
    void isolate(ConsumerRecord<?, ?> record) {
        Objects.requireNonNull(partitions.get(partitionOf(record))).isolate(record.offset());
    }

    /** Reads the partitions of a batch again from their stored positions, without a backoff. */
    void reload(List<? extends ConsumerRecord<?, ?>> records) {
        for (ConsumerRecord<?, ?> record : records) {
            PartitionPosition partition = loaded(partitionOf(record));
            if (partition != null) {
                partition.unload();
            }
        }
    }

    static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    /** Advances the positions past records that the error handler has recovered or an interceptor has dropped. */
    void pass(Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((id, next) -> {
            PartitionPosition partition = loaded(id);
            long last = next.offset() - 1;
            if (partition == null || last < partition.offset() || !partition.wasFetched(last)) {
                return;
            }
            int epoch = next.leaderEpoch().orElse(-1);
            try {
                RecordId record = partition.recordId(last, epoch);
                OptionalLong recovered = id.topic().startsWith(RedriveTopics.PREFIX)
                        ? OptionalLong.empty()
                        : partition.recoveredUpTo(last);
                boolean wasNew =
                        store.commit(session -> Positions.advance(session, key(id), partition.offset(), record, record)
                                .thenCompose(isNew -> isNew && recovered.isPresent()
                                        ? Rewinds.noteFailure(session, key(id), recovered.getAsLong())
                                                .thenApply(done -> true)
                                        : CompletableFuture.completedFuture(isNew)));
                partition.passed(last, epoch, wasNew);
            } catch (RuntimeException e) {
                rewind(List.of(id), e);
            }
        });
    }

    /** Copies the positions of an application's database to the group, which only serves to show the lag. */
    void mirror() {
        if (!isMirrored) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> due = new HashMap<>();
        partitions.forEach((id, partition) -> {
            OffsetAndMetadata position = partition.takeUnmirrored();
            if (position != null) {
                due.put(id, position);
            }
        });
        if (!due.isEmpty()) {
            consumer.commitAsync(due, (offsets, failure) -> {
                if (failure != null) {
                    LOG.debug("Group " + group + " failed to commit " + due + ", and retries", failure);
                    partitions.values().forEach(PartitionPosition::mirrorFailed);
                }
            });
        }
    }
}
