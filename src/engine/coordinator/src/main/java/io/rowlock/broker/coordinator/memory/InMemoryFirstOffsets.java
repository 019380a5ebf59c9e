package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.memory.TopicEvent;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.LibraryOffsets;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** Gives groups the first offsets of added partitions and of re-created topics, as {@code FirstOffsetRows} does. Guarded by its store. */
final class InMemoryFirstOffsets {

    /** What a group's offsets in one topic pass on to a new one. */
    private record Reader(String mark, long committedAtNanos) {
        /** The mark of an exactly-once consumer sorts last, and the empty one first. */
        Reader merge(Reader other) {
            return new Reader(
                    mark.compareTo(other.mark) >= 0 ? mark : other.mark,
                    Math.max(committedAtNanos, other.committedAtNanos));
        }
    }

    private record FormerReader(Reader reader, long deletedAtNanos) {}

    private final InMemoryCoordinatorStore store;
    private final Clock clock;

    /** By the name of a deleted topic, and by group. */
    private final Map<String, Map<String, FormerReader>> formerReaders = new HashMap<>();

    InMemoryFirstOffsets(InMemoryCoordinatorStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    void copyFrom(InMemoryFirstOffsets other) {
        formerReaders.clear();
        other.formerReaders.forEach((topic, readers) -> formerReaders.put(topic, new HashMap<>(readers)));
    }

    void follow(TopicEvent event) {
        if (event instanceof TopicEvent.PartitionAdded added) {
            readersOf(added.partition().topicId())
                    .forEach((group, reader) -> start(group, reader, added.partition(), added.firstOffset()));
        } else if (event instanceof TopicEvent.Deleted deleted) {
            remember(deleted);
        } else if (event instanceof TopicEvent.Created created) {
            inherit(created);
        }
    }

    private void remember(TopicEvent.Deleted deleted) {
        readersOf(deleted.topicId()).forEach((group, reader) -> {
            if (deleted.isContinued() || !reader.mark().isEmpty()) {
                formerReaders
                        .computeIfAbsent(deleted.name(), name -> new HashMap<>())
                        .put(group, new FormerReader(reader, clock.monotonicNanos()));
            }
        });
    }

    /** The retention starts again for a library's group. A stock client's group keeps its time, so an abandoned one still expires. */
    private void inherit(TopicEvent.Created created) {
        formerReaders.getOrDefault(created.name(), Map.of()).forEach((group, former) -> {
            String mark = former.reader().mark();
            Reader reader = mark.isEmpty() ? former.reader() : new Reader(mark, clock.monotonicNanos());
            created.firstOffsets().forEach((partition, first) -> start(group, reader, partition, first));
        });
        formerReaders.remove(created.name());
    }

    boolean isFormerReader(String groupId) {
        return formerReaders.values().stream().anyMatch(readers -> readers.containsKey(groupId));
    }

    void forgetOldReaders() {
        long now = clock.monotonicNanos();
        formerReaders
                .values()
                .forEach(readers -> readers.values()
                        .removeIf(former -> Duration.ofNanos(now - former.deletedAtNanos())
                                        .compareTo(OffsetRetention.FORMER_READERS)
                                > 0));
        formerReaders.values().removeIf(Map::isEmpty);
    }

    void onGroupDeleted(String groupId) {
        formerReaders.values().forEach(readers -> readers.remove(groupId));
    }

    private Map<String, Reader> readersOf(UUID topicId) {
        Map<String, Reader> readers = new HashMap<>();
        store.storedGroups()
                .forEach(group -> store.offsetsOf(group.groupId()).stream()
                        .filter(each -> each.offset().topicId().equals(topicId)
                                && each.offset().offset() >= 0)
                        .map(each ->
                                new Reader(LibraryOffsets.markOf(each.offset().metadata()), each.committedAtNanos()))
                        .forEach(reader -> readers.merge(group.groupId(), reader, Reader::merge)));
        return readers;
    }

    private void start(String group, Reader reader, PartitionId partition, long firstOffset) {
        OffsetKey key = new OffsetKey(group, partition.topicId(), partition.index());
        if (store.offset(key) == null) {
            store.storeOffset(new OffsetCommit(key, firstOffset, -1, reader.mark(), null), reader.committedAtNanos());
        }
    }
}
