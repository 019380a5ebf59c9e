package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.memory.TopicEvent;
import io.rowlock.broker.coordinator.store.group.LibraryOffsets;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** Gives groups the first offsets of added partitions and of re-created topics. Guarded by its store. */
final class InMemoryFirstOffsets {

    private final InMemoryCoordinatorStore store;

    /** The last offset of each group, by the name of a deleted topic. */
    private final Map<String, Map<String, StoredOffset>> formerReaders = new HashMap<>();

    InMemoryFirstOffsets(InMemoryCoordinatorStore store) {
        this.store = store;
    }

    void copyFrom(InMemoryFirstOffsets other) {
        formerReaders.clear();
        other.formerReaders.forEach((topic, readers) -> formerReaders.put(topic, new HashMap<>(readers)));
    }

    void follow(TopicEvent event) {
        if (event instanceof TopicEvent.PartitionAdded added) {
            start(readersOf(added.partition().topicId()), added.partition(), added.firstOffset());
        } else if (event instanceof TopicEvent.Deleted deleted) {
            Map<String, StoredOffset> readers = readersOf(deleted.topicId());
            readers.values()
                    .removeIf(last -> !deleted.isContinued() && markOf(last).isEmpty());
            formerReaders.put(deleted.name(), readers);
        } else if (event instanceof TopicEvent.Created created) {
            Map<String, StoredOffset> readers = formerReaders.remove(created.name());
            if (readers != null) {
                created.firstOffsets().forEach((partition, first) -> start(readers, partition, first));
            }
        }
    }

    void onGroupDeleted(String groupId) {
        formerReaders.values().forEach(readers -> readers.remove(groupId));
    }

    private Map<String, StoredOffset> readersOf(UUID topicId) {
        Map<String, StoredOffset> readers = new HashMap<>();
        store.storedGroups()
                .forEach(group -> store.offsetsOf(group.groupId()).stream()
                        .filter(each -> each.offset().topicId().equals(topicId)
                                && each.offset().offset() >= 0)
                        .max(Comparator.comparingLong(StoredOffset::committedAtNanos))
                        .ifPresent(last -> readers.put(group.groupId(), last)));
        return readers;
    }

    private void start(Map<String, StoredOffset> readers, PartitionId partition, long firstOffset) {
        readers.forEach((group, last) -> store.storeOffset(
                new OffsetCommit(
                        new OffsetKey(group, partition.topicId(), partition.index()),
                        firstOffset,
                        -1,
                        markOf(last),
                        null),
                last.committedAtNanos()));
    }

    private static String markOf(StoredOffset stored) {
        return LibraryOffsets.markOf(stored.offset().metadata());
    }
}
