package io.rowlock.broker.coordinator.store.group;

import io.rowlock.broker.config.broker.OffsetRetention;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Persists groups and committed offsets. {@code CoordinatorStore} describes fencing and failures. */
public interface GroupStore {

    /** Loads all groups of the slots. Each slot may be read in its own transaction. */
    CompletionStage<List<StoredGroup>> loadGroups(Set<Integer> slots);

    /** Returns the groups of all slots that only {@code rowlock.consume} has written. A store without SQL has none. */
    default CompletionStage<Set<String>> positionOnlyGroups() {
        return CompletableFuture.completedFuture(Set.of());
    }

    /** Inserts or updates each group, which may change its type. The list must not contain a group twice. */
    CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<? extends GroupWrite> groups);

    /**
     * Persists offsets. The last commit for a group and partition wins. An unknown group is created without members.
     * Offsets of deleted topics are skipped and reported in the result.
     */
    CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits);

    /**
     * Persists the offsets that links have read from their sources. A copy is written as a whole or not at all, and never replaces a
     * local commit. Unknown groups and deleted topics are handled as in {@link #commitOffsets}.
     */
    CompletionStage<OffsetCopy.Result> copyOffsets(Map<Integer, Long> held, List<OffsetCopy> copies);

    /** Returns the offsets for each query, in query order. Offsets of deleted topics are omitted. */
    CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries);

    /**
     * Returns at most {@code limit} offsets of all groups, as {@link #fetchOffsets} would report them. Each page has its own snapshot.
     * An offset that exists during a whole scan is on exactly one page.
     *
     * @param after the previous page's {@link OffsetPage#next}, or null for the first page
     */
    CompletionStage<OffsetPage> scanOffsets(@Nullable OffsetKey after, int limit);

    /** Deletes committed offsets. Ignores those that do not exist. */
    CompletionStage<Set<Integer>> deleteOffsets(Map<Integer, Long> held, List<OffsetKey> offsets);

    /** Deletes groups with their offsets. Ignores those that do not exist. */
    CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds);

    /**
     * Deletes expired offsets, and then the groups with neither members nor offsets, except share groups. Completes with the ids of those
     * groups. Each slot takes 1 or 2 transactions, so that writes wait only briefly. A store may limit the offsets that
     * one call deletes, and leave the rest to the next call.
     *
     *
     * <p>An offset expires the group's {@code retention} after its commit, unless the commit gave its own retention (KIP-211). An
     * empty group with a protocol type must also have been empty for that long. A group with members must be stable and
     * not subscribe to the topic. An offset does not expire while its partition has a pending offset, or
     * while the topic's {@code retention.consumers} names its group.
     */
    CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, OffsetRetention retention);

    /**
     * The result of {@link #commitOffsets}.
     *
     * @param lostSlots slots that are no longer held; their offsets were not persisted
     * @param missingTopics ids of topics that do not exist; only their offsets were skipped
     * @param positions the offsets that {@code rowlock.consume} controls; commits from members did not change them
     */
    record CommitResult(Set<Integer> lostSlots, Set<UUID> missingTopics, Set<OffsetKey> positions) {

        public CommitResult(Set<Integer> lostSlots, Set<UUID> missingTopics) {
            this(lostSlots, missingTopics, Set.of());
        }
    }
}
