package io.rowlock.broker.group;

import io.rowlock.broker.group.offsets.OffsetCommitOperation;
import io.rowlock.broker.group.offsets.OffsetDeleteOperation;
import io.rowlock.broker.group.offsets.OffsetExpiryOperation;
import io.rowlock.broker.group.offsets.OffsetFetchOperation;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.OffsetCommit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What an operation asks of the store: those of one kind can be asked in one statement. */
public enum OperationKind {
    GROUP_WRITE {
        @Override
        public CompletionStage<Set<Integer>> send(
                GroupStore store, Map<Integer, Long> held, List<StoreOperation> operations) {
            Map<String, GroupSnapshot> latest = new LinkedHashMap<>();
            for (GroupWriteOperation write : StoreOperation.all(GroupWriteOperation.class, operations)) {
                GroupSnapshot snapshot = write.entry().snapshot();
                // The last one counts: an earlier one may be of a group of that name that was deleted since.
                latest.put(write.groupId(), snapshot);
                write.sent(snapshot);
            }
            return store.writeGroups(held, List.copyOf(latest.values()));
        }
    },
    COMMIT {
        @Override
        public CompletionStage<Set<Integer>> send(
                GroupStore store, Map<Integer, Long> held, List<StoreOperation> operations) {
            List<OffsetCommit> offsets = new ArrayList<>();
            for (StoreOperation operation : operations) {
                offsets.addAll(((OffsetCommitOperation) operation).offsets());
            }
            return store.commitOffsets(held, offsets).thenApply(kept -> {
                StoreOperation.all(OffsetCommitOperation.class, operations)
                        .forEach(commit -> commit.missing(kept.missingTopics()));
                return kept.lostSlots();
            });
        }
    },
    FETCH {
        @Override
        public CompletionStage<Set<Integer>> send(
                GroupStore store, Map<Integer, Long> held, List<StoreOperation> operations) {
            List<OffsetFetchOperation> fetches = StoreOperation.all(OffsetFetchOperation.class, operations);
            return store.fetchOffsets(
                            fetches.stream().map(OffsetFetchOperation::query).toList())
                    .thenApply(found -> {
                        for (int i = 0; i < found.size(); i++) {
                            fetches.get(i).found(found.get(i));
                        }
                        return Set.of();
                    });
        }
    },
    GROUP_RELOAD {
        @Override
        public CompletionStage<Set<Integer>> send(
                GroupStore store, Map<Integer, Long> held, List<StoreOperation> operations) {
            List<GroupReloadOperation> reloads = StoreOperation.all(GroupReloadOperation.class, operations);
            return store.loadGroups(held.keySet()).thenApply(loaded -> {
                Map<String, GroupSnapshot> found =
                        loaded.stream().collect(Collectors.toMap(GroupSnapshot::groupId, Function.identity()));
                reloads.forEach(reload -> reload.result(found.get(reload.groupId())));
                return Set.of();
            });
        }
    },
    OFFSET_DELETION {
        @Override
        public CompletionStage<Set<Integer>> send(
                GroupStore store, Map<Integer, Long> held, List<StoreOperation> operations) {
            return store.deleteOffsets(
                    held,
                    StoreOperation.all(OffsetDeleteOperation.class, operations).stream()
                            .flatMap(deletion -> deletion.offsets().stream())
                            .toList());
        }
    },
    GROUP_DELETION {
        @Override
        public CompletionStage<Set<Integer>> send(
                GroupStore store, Map<Integer, Long> held, List<StoreOperation> operations) {
            StoreOperation.all(GroupDeleteOperation.class, operations).forEach(GroupDeleteOperation::sent);
            return store.deleteGroups(
                    held, operations.stream().map(StoreOperation::groupId).collect(Collectors.toSet()));
        }
    },
    /** Concerns all groups of a slot; nothing overtakes it. */
    EXPIRY {
        @Override
        public CompletionStage<Set<Integer>> send(
                GroupStore store, Map<Integer, Long> held, List<StoreOperation> operations) {
            OffsetExpiryOperation expiry = (OffsetExpiryOperation) operations.get(0);
            return store.expireOffsets(held, expiry.retention()).thenApply(gone -> {
                expiry.deletedGroups(gone);
                return new HashSet<>();
            });
        }
    };

    /** Whether it waits for somebody who has locked rows of the group: what only reads does not. */
    public final boolean locksRows() {
        return this != FETCH && this != GROUP_RELOAD;
    }

    /**
     * Asks the store in one statement.
     *
     * @param held the slots that {@code operations} concern, with their epochs
     * @param operations all of this kind, at least one
     * @return completes with the slots that turned out to be lost
     */
    public abstract CompletionStage<Set<Integer>> send(
            GroupStore store, Map<Integer, Long> held, List<StoreOperation> operations);
}
