package io.rowlock.embedded;

import io.rowlock.broker.group.store.CommittedOffset;
import io.rowlock.broker.group.store.CommittedOffsetQuery;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.InMemoryGroupStore;
import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.broker.group.store.OffsetKey;
import io.rowlock.broker.group.store.SlotGrant;
import io.rowlock.broker.group.store.SlotHolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An in-memory group store that writes committed offsets to a file before it acknowledges them. Members are not
 * persisted, and rejoin after a restart.
 */
final class PersistentGroupStore implements GroupStore {

    private static final Set<Integer> ALL_SLOTS =
            IntStream.range(0, GroupSlots.COUNT).boxed().collect(Collectors.toUnmodifiableSet());

    private final InMemoryGroupStore memory;
    private final OffsetsFile file;

    PersistentGroupStore(InMemoryGroupStore memory, OffsetsFile file) {
        this.memory = memory;
        this.file = file;
    }

    /** Loads the persisted offsets. Call it after the node has registered, and before it coordinates groups. */
    void restore(int nodeId, long brokerEpoch) throws IOException {
        Map<Integer, Long> free = new HashMap<>();
        List<SlotHolder> holders = join(memory.slotHolders());
        ALL_SLOTS.forEach(slot -> free.put(slot, holders.get(slot).epoch()));
        Map<Integer, Long> held = SlotGrant.epochs(join(memory.takeSlots(nodeId, brokerEpoch, free, true)));
        join(memory.commitOffsets(held, file.read()));
        join(memory.releaseSlots(held));
    }

    /** The in-memory store completes synchronously. */
    private static <T> T join(CompletionStage<T> response) {
        return response.toCompletableFuture().join();
    }

    private <T> T persistAndReturn(T result) {
        try {
            save();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot persist committed offsets", e);
        }
        return result;
    }

    private synchronized void save() throws IOException {
        List<String> groups = join(memory.loadGroups(ALL_SLOTS)).stream()
                .map(GroupSnapshot::groupId)
                .toList();
        List<List<CommittedOffset>> offsets = join(memory.fetchOffsets(groups.stream()
                .map(group -> new CommittedOffsetQuery(group, null))
                .toList()));
        List<OffsetCommit> all = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            for (CommittedOffset offset : offsets.get(i)) {
                OffsetKey key = new OffsetKey(groups.get(i), offset.topicId(), offset.partition());
                all.add(new OffsetCommit(key, offset.offset(), offset.leaderEpoch(), offset.metadata(), null));
            }
        }
        file.write(all);
    }

    @Override
    public CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits) {
        return memory.commitOffsets(held, commits).thenApply(this::persistAndReturn);
    }

    @Override
    public CompletionStage<Set<Integer>> deleteOffsets(Map<Integer, Long> held, List<OffsetKey> offsets) {
        return memory.deleteOffsets(held, offsets).thenApply(this::persistAndReturn);
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        return memory.deleteGroups(held, groupIds).thenApply(this::persistAndReturn);
    }

    @Override
    public CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, Duration retention) {
        return memory.expireOffsets(held, retention).thenApply(this::persistAndReturn);
    }

    @Override
    public CompletionStage<List<SlotHolder>> slotHolders() {
        return memory.slotHolders();
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> acquireSlots(int nodeId, long brokerEpoch) {
        return memory.acquireSlots(nodeId, brokerEpoch);
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> takeSlots(
            int nodeId, long brokerEpoch, Map<Integer, Long> seen, boolean patient) {
        return memory.takeSlots(nodeId, brokerEpoch, seen, patient);
    }

    @Override
    public CompletionStage<Set<Integer>> releaseSlots(Map<Integer, Long> held) {
        return memory.releaseSlots(held);
    }

    @Override
    public CompletionStage<List<GroupSnapshot>> loadGroups(Set<Integer> slots) {
        return memory.loadGroups(slots);
    }

    @Override
    public CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<GroupSnapshot> groups) {
        return memory.writeGroups(held, groups);
    }

    @Override
    public CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries) {
        return memory.fetchOffsets(queries);
    }
}
