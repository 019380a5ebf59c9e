package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupWrite;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.GroupWrite;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.OffsetPage;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.coordinator.store.transaction.PendingOffset;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.ports.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link CoordinatorStore} in memory, for tests and embedded brokers. It meets the whole contract except durability. The
 * nodes of one process share an instance. Calls complete at once, on the caller's thread.
 */
public final class InMemoryCoordinatorStore implements CoordinatorStore {

    /**
     * The state that an embedded broker persists: everything except members and slot holders.
     *
     * @param lastEpoch the highest slot epoch. Coordinator epochs derive from it, so it must not fall at a restart
     */
    public record Contents(
            List<OffsetCommit> offsets,
            List<TransactionSnapshot> transactions,
            List<PendingOffset> pending,
            long lastEpoch) {}

    private final InMemoryMetadataStore metadata;
    private final Clock clock;
    /** The wall-clock time at monotonic time 0. It is read once, so that each scan reports the same time for a commit. */
    private final long wallMillisAtZero;

    private final InMemorySlots slots;
    private final Map<String, GroupRow> groups = new TreeMap<>();
    private final Map<String, Map<OffsetKey, StoredOffset>> offsets = new HashMap<>();
    private final InMemoryTransactionStore transactions;
    private final InMemoryShareStateStore shares = new InMemoryShareStateStore(this);
    private final InMemoryConsumerStore consumers = new InMemoryConsumerStore(this);
    private final InMemoryFirstOffsets firstOffsets;
    private final InMemoryOffsetCopies copies;
    /** The floor at the previous call. A higher one shows a new timeline. */
    private long producerIdFloor;

    /** @param metadata the same cluster's metadata, which says which topics exist and which nodes are alive */
    public InMemoryCoordinatorStore(InMemoryMetadataStore metadata, Clock clock) {
        this.metadata = metadata;
        this.clock = clock;
        this.wallMillisAtZero = clock.wallMillis() - TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
        this.slots = new InMemorySlots(metadata);
        this.transactions = new InMemoryTransactionStore(this, metadata, clock);
        this.firstOffsets = new InMemoryFirstOffsets(this, clock);
        this.copies = new InMemoryOffsetCopies(this, transactions, clock);
    }

    /** Copies this store and its metadata store. Running the result restores both. */
    public synchronized Runnable backUp() {
        followTimeline();
        followTopics();
        Runnable restoreMetadata = metadata.backUp();
        InMemoryCoordinatorStore copy = new InMemoryCoordinatorStore(metadata, clock);
        copy.copyFrom(this);
        return () -> {
            synchronized (this) {
                restoreMetadata.run();
                copyFrom(copy);
            }
        };
    }

    private void copyFrom(InMemoryCoordinatorStore other) {
        slots.copyFrom(other.slots);
        groups.clear();
        groups.putAll(other.groups);
        offsets.clear();
        other.offsets.forEach((id, ofGroup) -> offsets.put(id, new HashMap<>(ofGroup)));
        transactions.copyFrom(other.transactions);
        shares.copyFrom(other.shares);
        consumers.copyFrom(other.consumers);
        firstOffsets.copyFrom(other.firstOffsets);
        producerIdFloor = other.producerIdFloor;
    }

    /** Frees all slots and retires all transactional ids after the start of a timeline, as PostgreSQL does during it. */
    private void followTimeline() {
        long floor = metadata.producerIdFloor();
        if (floor > producerIdFloor) {
            slots.onTimelineStarted();
            transactions.onTimelineStarted();
        }
        producerIdFloor = floor;
    }

    /** Writes the offsets that PostgreSQL writes together with a change of their topic. */
    private void followTopics() {
        metadata.takeTopicEvents().forEach(firstOffsets::follow);
        metadata.takeRestoredOffsets().forEach(this::storeRestored);
    }

    private void storeRestored(SavedOffset saved) {
        if (saved.kind() == SavedOffset.Kind.SHARE) {
            shares.putWithNewEpoch(
                    new SharePartitionKey(saved.groupId(), saved.topicId(), saved.partition()),
                    -1,
                    ShareState.startingAt(saved.offset()));
        } else {
            storeOffset(new OffsetCommit(
                    new OffsetKey(saved.groupId(), saved.topicId(), saved.partition()),
                    saved.offset(),
                    -1,
                    saved.metadata(),
                    null));
        }
    }

    public synchronized Contents contents() {
        followTopics();
        List<OffsetCommit> all = new ArrayList<>();
        for (String id : groups.keySet()) {
            offsets.getOrDefault(id, Map.of()).values().stream()
                    .filter(stored -> hasTopic(stored.offset().topicId()))
                    .forEach(stored -> all.add(stored.export(id)));
        }
        return new Contents(all, transactions.all(), transactions.pending().toList(), slots.lastEpoch());
    }

    /** Fills a new store. */
    public synchronized void restore(Contents contents) {
        contents.offsets()
                .forEach(commit -> storeOffset(commit.key(), StoredOffset.imported(commit, clock.monotonicNanos())));
        transactions.restore(contents.transactions(), contents.pending());
        slots.continueAfter(contents.lastEpoch());
    }

    @Override
    public InMemoryShareStateStore shares() {
        return shares;
    }

    @Override
    public ConsumerStore consumers() {
        return consumers;
    }

    Stream<StoredGroup> storedGroups() {
        return groups.values().stream().map(GroupRow::snapshot);
    }

    Collection<StoredOffset> offsetsOf(String groupId) {
        return offsets.getOrDefault(groupId, Map.of()).values();
    }

    @Nullable
    StoredOffset offset(OffsetKey key) {
        return offsets.getOrDefault(key.groupId(), Map.of()).get(key);
    }

    long committedAtMillis(StoredOffset offset) {
        return wallMillisAtZero + TimeUnit.NANOSECONDS.toMillis(offset.committedAtNanos());
    }

    @Nullable
    TopicInfo topic(UUID topicId) {
        return metadata.storedTopic(topicId);
    }

    @Override
    public TransactionStore transactions() {
        return transactions;
    }

    @Override
    public CompletionStage<List<SlotHolder>> slotHolders() {
        return inTransaction(slots::holders);
    }

    @Override
    public CompletionStage<Void> splitSlots(int count) {
        return inTransaction(() -> slots.split(count)).thenAccept(split -> {});
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> acquireSlots(int nodeId, long brokerEpoch) {
        return inTransaction(() -> slots.acquire(nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> takeSlots(
            int nodeId, long brokerEpoch, Map<Integer, Long> seen, boolean waitForLocks) {
        return inTransaction(() -> slots.takeSeen(nodeId, brokerEpoch, seen));
    }

    @Override
    public CompletionStage<Set<Integer>> releaseSlots(Map<Integer, Long> held) {
        return inTransaction(() -> slots.release(held));
    }

    @Override
    public CompletionStage<List<StoredGroup>> loadGroups(Set<Integer> wanted) {
        return inTransaction(() -> groups.values().stream()
                .map(GroupRow::snapshot)
                .filter(group -> wanted.contains(CoordinatorSlots.of(group.groupId(), wanted)))
                .toList());
    }

    @Override
    public CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<? extends GroupWrite> given) {
        return inTransaction(() -> {
            WriteValidator.checkGroups(held, given);
            Set<Integer> lost = lost(held);
            for (GroupWrite group : given) {
                if (!lost.contains(CoordinatorSlots.of(group.groupId(), lost))) {
                    put(group);
                }
            }
            return lost;
        });
    }

    void put(GroupWrite write) {
        GroupRow before = groups.get(write.groupId());
        StoredGroup group = write instanceof EpochGroupWrite changes
                ? changes.applyTo(before == null ? null : before.snapshot())
                : (GroupSnapshot) write;
        long since = before != null && before.snapshot().stateName().equals(group.stateName())
                ? before.phaseSinceNanos()
                : clock.monotonicNanos();
        long createdAt = before == null ? since : before.createdAtNanos();
        groups.put(group.groupId(), new GroupRow(group, since, createdAt, before != null && isReused(before, group)));
    }

    private boolean isReused(GroupRow before, StoredGroup next) {
        StoredGroup last = before.snapshot();
        int generation =
                last instanceof EpochGroupSnapshot epochs ? epochs.groupEpoch() : ((GroupSnapshot) last).generation();
        boolean hasOffsets = offsetsOf(last.groupId()).stream()
                .anyMatch(each -> hasTopic(each.offset().topicId()));
        return before.isReused() || (last.isEmpty() && !next.isEmpty() && (generation > 1 || hasOffsets));
    }

    boolean isReused(String groupId) {
        GroupRow group = groups.get(groupId);
        return group != null && group.isReused();
    }

    @Override
    public CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits) {
        return inTransaction(() -> {
            Set<Integer> lost = lost(held);
            Set<UUID> missing = new HashSet<>();
            for (OffsetCommit commit : WriteValidator.lastPerKey(held, commits)) {
                if (lost.contains(CoordinatorSlots.of(commit.key().groupId(), lost))) {
                    continue;
                }
                if (storeOffset(commit)) {
                    transactions.onCommitted(commit.key());
                } else {
                    missing.add(commit.key().topicId());
                }
            }
            return new CommitResult(lost, missing);
        });
    }

    @Override
    public CompletionStage<OffsetCopy.Result> copyOffsets(Map<Integer, Long> held, List<OffsetCopy> given) {
        return inTransaction(() -> {
            given.forEach(copy -> WriteValidator.checkGroup(held, copy.groupId()));
            Set<Integer> lost = lost(held);
            List<OffsetCopy.Outcome> outcomes = new ArrayList<>();
            for (OffsetCopy copy : given) {
                outcomes.add(
                        lost.contains(CoordinatorSlots.of(copy.groupId(), lost))
                                ? OffsetCopy.Outcome.STALE
                                : copies.store(copy));
            }
            return new OffsetCopy.Result(lost, outcomes);
        });
    }

    void createIfAbsent(String groupId) {
        if (!groups.containsKey(groupId)) {
            put(GroupSnapshot.empty(groupId));
        }
    }

    boolean hasTopic(UUID topicId) {
        return metadata.topicName(topicId) != null;
    }

    /** Returns false if there is no such topic. */
    private boolean storeOffset(OffsetCommit commit) {
        return storeOffset(commit, clock.monotonicNanos());
    }

    /** @param acceptedAtNanos the start of the offset's retention */
    boolean storeOffset(OffsetCommit commit, long acceptedAtNanos) {
        return storeOffset(commit.key(), StoredOffset.committed(commit, acceptedAtNanos));
    }

    boolean storeOffset(OffsetKey key, StoredOffset offset) {
        createIfAbsent(key.groupId());
        if (!hasTopic(key.topicId())) {
            return false;
        }
        offsets.computeIfAbsent(key.groupId(), id -> new HashMap<>()).put(key, offset);
        return true;
    }

    @Override
    public CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries) {
        return inTransaction(() -> queries.stream().map(this::fetch).toList());
    }

    private List<CommittedOffset> fetch(CommittedOffsetQuery query) {
        List<CommittedOffset> found = new ArrayList<>();
        for (StoredOffset stored :
                offsets.getOrDefault(query.groupId(), Map.of()).values()) {
            CommittedOffset offset = stored.offset();
            if (query.selects(offset.topicId()) && hasTopic(offset.topicId())) {
                found.add(offset);
            }
        }
        if (query.withPending()) {
            transactions
                    .pendingOf(query.groupId())
                    .map(OffsetCommit::key)
                    .filter(key -> query.selects(key.topicId()))
                    .distinct()
                    .forEach(key -> found.add(CommittedOffset.pending(key.topicId(), key.partition())));
        }
        return found;
    }

    @Override
    public CompletionStage<OffsetPage> scanOffsets(@Nullable OffsetKey after, int limit) {
        return inTransaction(
                () -> StoredOffsetScan.page(offsets.values(), this::hasTopic, wallMillisAtZero, after, limit));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteOffsets(Map<Integer, Long> held, List<OffsetKey> keys) {
        return inTransaction(() -> {
            keys.forEach(key -> WriteValidator.checkGroup(held, key.groupId()));
            Set<Integer> lost = lost(held);
            for (OffsetKey key : keys) {
                if (!lost.contains(CoordinatorSlots.of(key.groupId(), lost))) {
                    offsets.getOrDefault(key.groupId(), new HashMap<>()).remove(key);
                    transactions.deletePending(key::equals);
                }
            }
            return lost;
        });
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        return inTransaction(() -> {
            groupIds.forEach(id -> WriteValidator.checkGroup(held, id));
            Set<Integer> lost = lost(held);
            for (String id : groupIds) {
                if (!lost.contains(CoordinatorSlots.of(id, lost))) {
                    groups.remove(id);
                    offsets.remove(id);
                    transactions.deletePending(key -> key.groupId().equals(id));
                    firstOffsets.onGroupDeleted(id);
                }
            }
            return lost;
        });
    }

    @Override
    public CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, OffsetRetention retention) {
        return inTransaction(() -> {
            firstOffsets.forgetOldReaders();
            Set<Integer> lost = lost(held);
            Set<String> deleted = new HashSet<>();
            for (GroupRow group : List.copyOf(groups.values())) {
                String id = group.snapshot().groupId();
                int slot = CoordinatorSlots.of(id, held.keySet());
                if (!held.containsKey(slot) || lost.contains(slot)) {
                    continue;
                }
                Map<OffsetKey, StoredOffset> ofGroup = offsets.getOrDefault(id, new HashMap<>());
                // PostgreSQL deletes these together with their topic, so they do not count as a use of the group.
                ofGroup.keySet().removeIf(key -> !hasTopic(key.topicId()));
                OffsetExpiry expiry = OffsetExpiry.of(group, ofGroup.values(), retention, clock.monotonicNanos());
                ofGroup.entrySet().removeIf(each -> {
                    TopicInfo topic = topic(each.getKey().topicId());
                    return topic != null
                            && expiry.hasExpired(each.getValue(), topic)
                            && !transactions.hasPending(each.getKey());
                });
                if (ofGroup.isEmpty() && isUnused(group.snapshot())) {
                    groups.remove(id);
                    offsets.remove(id);
                    deleted.add(id);
                }
            }
            return deleted;
        });
    }

    /** Whether nothing keeps a group that has no offsets. */
    private boolean isUnused(StoredGroup group) {
        return group.isEmpty()
                && group.type() != GroupType.SHARE
                && transactions.pendingOf(group.groupId()).findAny().isEmpty()
                && !firstOffsets.isFormerReader(group.groupId());
    }

    Set<Integer> lost(Map<Integer, Long> held) {
        return slots.lost(held);
    }

    /** Runs a transaction with exclusive access to the state. */
    <T> CompletionStage<T> inTransaction(Supplier<T> transaction) {
        try {
            synchronized (this) {
                followTimeline();
                followTopics();
                return CompletableFuture.completedFuture(transaction.get());
            }
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
