package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupWrite;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The share-partitions of an {@link InMemoryCoordinatorStore}, whose lock guards them. */
public final class InMemoryShareStateStore implements ShareStateStore {
    private record Row(Stored stored, long writeNumber) {}

    private final InMemoryCoordinatorStore groups;
    private final Map<SharePartitionKey, Row> rows = new LinkedHashMap<>();

    /** Not part of a backup, so that no value is used twice. */
    private long lastStateEpoch;

    InMemoryShareStateStore(InMemoryCoordinatorStore groups) {
        this.groups = groups;
    }

    @Override
    public CompletionStage<Set<Integer>> initialize(
            Map<Integer, Long> held, Map<SharePartitionKey, Long> startOffsets) {
        return put(held, startOffsets, false);
    }

    @Override
    public CompletionStage<Set<Integer>> setStartOffsets(
            Map<Integer, Long> held, Map<SharePartitionKey, Long> startOffsets) {
        return put(held, startOffsets, true);
    }

    private CompletionStage<Set<Integer>> put(
            Map<Integer, Long> held, Map<SharePartitionKey, Long> startOffsets, boolean replace) {
        return groups.inTransaction(() -> {
            startOffsets.keySet().forEach(key -> WriteValidator.checkGroup(held, key.groupId()));
            Set<Integer> lost = groups.lost(held);
            startOffsets.forEach((key, offset) -> {
                Row row = find(key);
                if (!lost.contains(CoordinatorSlots.of(key.groupId(), lost)) && (replace || row == null)) {
                    putWithNewEpoch(key, row == null ? -1 : row.stored().leaderEpoch(), ShareState.startingAt(offset));
                }
            });
            return lost;
        });
    }

    Stored putWithNewEpoch(SharePartitionKey key, int leaderEpoch, ShareState state) {
        Stored stored = new Stored(key, leaderEpoch, ++lastStateEpoch, state);
        rows.put(key, new Row(stored, 0));
        return stored;
    }

    @Override
    public CompletionStage<Set<Integer>> deleteTopics(Map<Integer, Long> held, String groupId, Set<UUID> topicIds) {
        return delete(held, Set.of(groupId), topicIds::contains);
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        return delete(held, groupIds, topicId -> true);
    }

    private CompletionStage<Set<Integer>> delete(
            Map<Integer, Long> held, Set<String> groupIds, Predicate<UUID> topics) {
        return groups.inTransaction(() -> {
            groupIds.forEach(id -> WriteValidator.checkGroup(held, id));
            Set<Integer> lost = groups.lost(held);
            rows.keySet()
                    .removeIf(key -> groupIds.contains(key.groupId())
                            && topics.test(key.topicId())
                            && !lost.contains(CoordinatorSlots.of(key.groupId(), lost)));
            return lost;
        });
    }

    @Override
    public CompletionStage<List<Stored>> readGroups(Set<String> groupIds) {
        return groups.inTransaction(() -> select(key -> groupIds.contains(key.groupId())));
    }

    @Override
    public CompletionStage<List<Stored>> read(Set<SharePartitionKey> keys) {
        return groups.inTransaction(() -> select(keys::contains));
    }

    private List<Stored> select(Predicate<SharePartitionKey> wanted) {
        rows.keySet().removeIf(key -> !groups.hasTopic(key.topicId()));
        return rows.values().stream()
                .map(Row::stored)
                .filter(stored -> wanted.test(stored.key()))
                .toList();
    }

    private @Nullable Row find(SharePartitionKey key) {
        return groups.hasTopic(key.topicId()) ? rows.get(key) : null;
    }

    @Override
    public CompletionStage<List<Stored>> takeOver(Map<SharePartitionKey, Integer> leaderEpochs) {
        return groups.inTransaction(() -> {
            List<Stored> found = new ArrayList<>();
            leaderEpochs.forEach((key, epoch) -> {
                Row row = find(key);
                if (row != null) {
                    Stored before = row.stored();
                    found.add(before.leaderEpoch() > epoch ? before : putWithNewEpoch(key, epoch, before.state()));
                }
            });
            return found;
        });
    }

    @Override
    public CompletionStage<List<Outcome>> write(List<Write> writes) {
        return groups.inTransaction(() -> writes.stream().map(this::apply).toList());
    }

    private Outcome apply(Write write) {
        Row row = find(write.key());
        if (row == null
                || row.stored().leaderEpoch() != write.leaderEpoch()
                || row.stored().stateEpoch() != write.stateEpoch()
                || row.writeNumber() > write.number()) {
            return Outcome.FENCED;
        }
        Stored stored = new Stored(write.key(), write.leaderEpoch(), write.stateEpoch(), write.state());
        rows.put(write.key(), new Row(stored, write.number()));
        return Outcome.WRITTEN;
    }

    /** The state that an embedded broker persists. Epochs fence only the leaders of one process, so they are omitted. */
    public Map<SharePartitionKey, ShareState> contents() {
        synchronized (groups) {
            Map<SharePartitionKey, ShareState> all = new LinkedHashMap<>();
            select(key -> true).forEach(stored -> all.put(stored.key(), stored.state()));
            return all;
        }
    }

    /** Fills a new store, and re-creates the share groups without members. */
    public void restore(Map<SharePartitionKey, ShareState> contents) {
        synchronized (groups) {
            contents.forEach((key, state) -> {
                putWithNewEpoch(key, -1, state);
                groups.put(EpochGroupWrite.of(EpochGroupSnapshot.empty(key.groupId(), GroupType.SHARE)));
            });
        }
    }

    void copyFrom(InMemoryShareStateStore other) {
        rows.clear();
        rows.putAll(other.rows);
    }
}
