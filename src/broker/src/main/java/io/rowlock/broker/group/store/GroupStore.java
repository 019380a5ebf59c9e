package io.rowlock.broker.group.store;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * Persists groups and committed offsets, in PostgreSQL or in memory. Each method is one transaction unless it says
 * otherwise, and has committed when its stage completes.
 *
 *
 * <p>Slot epochs fence writes. A writer passes the affected slots with the epochs under which it holds them
 * ({@code held}). The transaction locks these slots in share mode, and taking or releasing a slot changes its epoch. So
 * neither a former coordinator nor an abandoned statement can change a slot. A write returns the slots of {@code held}
 * that are no longer held under that epoch. It skips the changes to those slots and applies all others.
 *
 *
 * <p>A write fails with {@link IllegalArgumentException} and changes nothing if a group's slot is not in {@code held},
 * or if its id fails {@link GroupWriteValidator#isValidGroupId}.
 *
 *
 * <p>Thread-safe and non-blocking. After a {@link MetadataUnavailableException} the outcome is unknown, and the
 * transaction may still be running. The caller must acquire its slots again before the next write, which fences that
 * transaction. A {@link StatementTimedOutException} means that the statement was rolled back. Any other failure is a
 * bug.
 */
public interface GroupStore {

    /** The transactional ids, which share the slots and the committed offsets with the groups. */
    TransactionStore transactions();

    /** The state of share-partitions. */
    ShareStateStore shares();

    /**
     * Returns the holder of each slot, in the order of {@link GroupSlots#all}. It must be cheap, because nodes poll it several times
     * a second while slots move.
     */
    CompletionStage<List<SlotHolder>> slotHolders();

    /**
     * Replaces the slots with {@code count} new ones, unless there are that many already. Each new slot has the holder of the slot
     * that it comes from, under a higher epoch. The holder must acquire and load it. Idempotent.
     *
     * @param count a result of {@link GroupSlots#countFor}
     */
    CompletionStage<Void> splitSlots(int count);

    /**
     * Acquires the node's own slots again, including those of its earlier processes. Each slot gets a new epoch, after
     * the transactions that lock it have ended. Completes with all slots that the process with {@code brokerEpoch} now
     * holds. {@link SlotGrant#since} stays correct even if the result of an earlier call was lost, so the call is safe
     * to repeat.
     *
     *
     * <p>Acquires nothing if {@code brokerEpoch} is stale, fenced or stopped. A node in controlled shutdown still
     * acquires its slots.
     */
    CompletionStage<Map<Integer, SlotGrant>> acquireSlots(int nodeId, long brokerEpoch);

    /**
     * Takes slots from any holder, like {@link #acquireSlots}, but only those whose epoch is unchanged since they were
     * seen. Completes with the slots taken.
     *
     * @param seen the slots wanted, with the epochs that {@link #slotHolders} showed
     * @param waitForLocks whether to wait for transactions that lock such a slot; otherwise the slot is skipped
     */
    CompletionStage<Map<Integer, SlotGrant>> takeSlots(
            int nodeId, long brokerEpoch, Map<Integer, Long> seen, boolean waitForLocks);

    /**
     * Releases slots, so that other nodes can take them at once. Skips those not held under the given epoch. Completes
     * with the slots released.
     */
    CompletionStage<Set<Integer>> releaseSlots(Map<Integer, Long> held);

    /** Loads all groups of the slots. Each slot may be read in its own transaction. */
    CompletionStage<List<StoredGroup>> loadGroups(Set<Integer> slots);

    /** Inserts or updates each group, which may change its type. The list must not contain a group twice. */
    CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<? extends GroupWrite> groups);

    /**
     * Persists offsets. The last commit for a group and partition wins. An unknown group is created without members.
     * Offsets of deleted topics are skipped and reported in the result.
     */
    CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits);

    /** Returns the offsets for each query, in query order. Offsets of deleted topics are omitted. */
    CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries);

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
     * <p>An offset expires {@code retention} after its commit, unless the commit gave its own retention (KIP-211). An
     * empty group with a protocol type must also have been empty for that long. A group with members must be stable and
     * not subscribe to the topic. An offset does not expire while its partition has a pending offset.
     */
    CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, Duration retention);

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
