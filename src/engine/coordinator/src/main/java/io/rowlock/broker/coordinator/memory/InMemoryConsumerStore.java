package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.LibraryOffsets;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The consumers of an {@link InMemoryCoordinatorStore}, whose lock guards them. */
final class InMemoryConsumerStore implements ConsumerStore {

    private static final class Found {
        final Map<Integer, Long> offsets = new TreeMap<>();
        final Set<Integer> mirrored = new TreeSet<>();
        boolean active;
        long committedAtMillis = -1;
        long completed;
    }

    private final InMemoryCoordinatorStore groups;
    private final Map<ConsumerId, ConsumerStatus> statuses = new LinkedHashMap<>();

    InMemoryConsumerStore(InMemoryCoordinatorStore groups) {
        this.groups = groups;
    }

    @Override
    public CompletionStage<List<ConsumerProgress>> progress(Set<UUID> topicIds) {
        return groups.inTransaction(() -> {
            Map<ConsumerId, Found> all = new LinkedHashMap<>();
            groups.storedGroups().forEach(group -> add(group, topicIds, all));
            groups.shares().contents().forEach((key, state) -> {
                Found found = find(all, key.topicId(), key.groupId(), ConsumerKind.QUEUE);
                found.offsets.put(key.partition(), state.startOffset());
                found.completed += state.completedCount();
            });
            all.keySet().removeIf(id -> !topicIds.contains(id.topicId()) || !groups.hasTopic(id.topicId()));
            all.values().forEach(found -> found.offsets.values().removeIf(offset -> offset < 0));
            return all.entrySet().stream()
                    .map(each -> ConsumerProgress.of(
                                    each.getKey(),
                                    each.getValue().offsets,
                                    each.getValue().active,
                                    each.getValue().committedAtMillis,
                                    each.getValue().completed)
                            .withReused(groups.isReused(each.getKey().name()))
                            .withMirrored(each.getValue().mirrored))
                    .toList();
        });
    }

    private void add(StoredGroup group, Set<UUID> topicIds, Map<ConsumerId, Found> all) {
        for (StoredOffset stored : groups.offsetsOf(group.groupId())) {
            Found found = find(all, stored.offset().topicId(), group.groupId(), ConsumerKind.GROUP);
            found.offsets.put(stored.offset().partition(), stored.offset().offset());
            if (LibraryOffsets.SQL.equals(stored.offset().metadata())) {
                found.mirrored.add(stored.offset().partition());
            }
            found.committedAtMillis = Math.max(found.committedAtMillis, groups.committedAtMillis(stored));
        }
        Set<String> subscribed = group.subscribedTopics();
        if (!group.isEmpty() && subscribed != null) {
            ConsumerKind kind = group.type() == GroupType.SHARE ? ConsumerKind.QUEUE : ConsumerKind.GROUP;
            for (UUID topicId : topicIds) {
                TopicInfo topic = groups.topic(topicId);
                if (topic != null && subscribed.contains(topic.name())) {
                    find(all, topicId, group.groupId(), kind).active = true;
                }
            }
        }
    }

    private static Found find(Map<ConsumerId, Found> all, UUID topicId, String group, ConsumerKind kind) {
        return all.computeIfAbsent(new ConsumerId(topicId, group, kind, ""), any -> new Found());
    }

    @Override
    public CompletionStage<List<ConsumerStatus>> statuses(Set<UUID> topicIds) {
        return groups.inTransaction(() -> statuses.values().stream()
                .filter(each -> topicIds.contains(each.id().topicId()))
                .toList());
    }

    @Override
    public CompletionStage<Void> save(List<ConsumerStatus> changed, List<ConsumerId> removed) {
        return groups.inTransaction(() -> {
                    changed.forEach(each -> statuses.put(each.id(), each));
                    removed.forEach(statuses::remove);
                    return true;
                })
                .thenAccept(saved -> {});
    }

    @Override
    public CompletionStage<Void> purge() {
        return groups.inTransaction(() -> statuses.keySet().removeIf(id -> !groups.hasTopic(id.topicId())))
                .thenAccept(purged -> {});
    }

    void copyFrom(InMemoryConsumerStore other) {
        statuses.clear();
        statuses.putAll(other.statuses);
    }
}
