package io.rowlock.broker.group;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.InterceptedShareStateStore;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupWrite;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.OffsetPage;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.coordinator.store.transaction.RestoredTransaction;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Wraps a real store in a connection that injects faults. */
final class FaultyGroupStore implements CoordinatorStore {

    /** The fault mode of a statement. */
    enum Line {
        WHOLE,
        /** It does not arrive. */
        CUT,
        /** The statement commits, but its result is lost. */
        RESPONSE_LOST,
        /** The statement times out and is rolled back. */
        TIMED_OUT,
        /** It waits until {@link #letGo}. */
        HELD,
        /** The caller sees an unknown outcome. The statement runs at {@link #land}. */
        LATE
    }

    /** Of commits, writes of groups, deletions and fetches. */
    Line line = Line.WHOLE;
    /** Of everything else. */
    Line control = Line.WHOLE;
    /** Commits that fail with an unexpected exception. */
    Predicate<OffsetCommit> poison = commit -> false;
    /** Groups whose writes fail with an unexpected exception. */
    Predicate<GroupSnapshot> poisonedGroup = group -> false;

    /** Changes each group write before the store receives it. */
    UnaryOperator<GroupWrite> rewrite = write -> write;
    /** Runs after the store has executed a statement with these writes. */
    Consumer<List<? extends GroupWrite>> onWritten = writes -> {};

    /** Whether loading groups throws instead of returning a stage. */
    boolean loadThrows;

    /** Groups whose writes take too long, alone or with others. */
    Predicate<GroupSnapshot> slow = group -> false;

    /** Groups with locked rows, whose writes time out. */
    Predicate<String> locked = group -> false;

    /** Receives, for each attempt to take slots, whether it waits for locks. */
    Consumer<Boolean> onTake = waitForLocks -> {};

    /** Whether writes lock all slots that a node tries to take. */
    boolean takesNothing;

    /** A description of each statement received. */
    final List<String> asked = new ArrayList<>();

    private final List<TransactionSnapshot> abortRequests = new ArrayList<>();
    private final CoordinatorStore store;
    private final List<Runnable> held = new ArrayList<>();
    private final List<CompletableFuture<?>> heldResponses = new ArrayList<>();
    private final List<Runnable> late = new ArrayList<>();

    FaultyGroupStore(CoordinatorStore store) {
        this.store = store;
    }

    /** Runs the held statements in order, without changing the fault mode. */
    void letGo() {
        List<Runnable> waiting = List.copyOf(held);
        held.clear();
        heldResponses.clear();
        waiting.forEach(Runnable::run);
    }

    /** Statements that are held fail. */
    void failHeld(RuntimeException failure) {
        List<CompletableFuture<?>> waiting = List.copyOf(heldResponses);
        held.clear();
        heldResponses.clear();
        waiting.forEach(answer -> answer.completeExceptionally(failure));
    }

    int heldStatements() {
        return held.size();
    }

    /** Runs the statements that their callers have abandoned. */
    void land() {
        List<Runnable> arriving = List.copyOf(late);
        late.clear();
        arriving.forEach(Runnable::run);
    }

    void cut() {
        line = Line.CUT;
        control = Line.CUT;
    }

    void heal() {
        line = Line.WHOLE;
        control = Line.WHOLE;
    }

    private <T> CompletionStage<T> through(Line how, String words, Supplier<CompletionStage<T>> statement) {
        asked.add(words);
        CompletableFuture<T> unknown =
                CompletableFuture.failedFuture(new MetadataUnavailableException("cut", new Exception("cut")));
        switch (how) {
            case WHOLE -> {
                return statement.get();
            }
            case CUT -> {
                return unknown;
            }
            case TIMED_OUT -> {
                return CompletableFuture.failedFuture(
                        new StatementTimedOutException("timed out", new Exception("timed out")));
            }
            case RESPONSE_LOST -> {
                run(statement);
                return unknown;
            }
            case LATE -> {
                late.add(() -> run(statement));
                return unknown;
            }
            case HELD -> {
                CompletableFuture<T> later = new CompletableFuture<>();
                held.add(() -> statement.get().whenComplete((value, failure) -> {
                    if (failure == null) {
                        later.complete(value);
                    } else {
                        later.completeExceptionally(failure);
                    }
                }));
                heldResponses.add(later);
                return later;
            }
        }
        throw new AssertionError(how);
    }

    /** The result is discarded. */
    private static <T> void run(Supplier<CompletionStage<T>> statement) {
        CompletionStage<T> unused = statement.get();
    }

    private Line lineFor(Stream<String> groups) {
        return groups.anyMatch(locked) ? Line.TIMED_OUT : line;
    }

    @Override
    public CompletionStage<Void> splitSlots(int count) {
        return through(control, "split", () -> store.splitSlots(count));
    }

    @Override
    public CompletionStage<List<SlotHolder>> slotHolders() {
        return through(control, "look", store::slotHolders);
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> acquireSlots(int nodeId, long brokerEpoch) {
        return through(control, "acquire", () -> store.acquireSlots(nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> takeSlots(
            int nodeId, long brokerEpoch, Map<Integer, Long> seen, boolean waitForLocks) {
        onTake.accept(waitForLocks);
        if (takesNothing) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return through(control, "take", () -> store.takeSlots(nodeId, brokerEpoch, seen, waitForLocks));
    }

    @Override
    public CompletionStage<Set<Integer>> releaseSlots(Map<Integer, Long> held) {
        return through(control, "release", () -> store.releaseSlots(held));
    }

    @Override
    public CompletionStage<List<StoredGroup>> loadGroups(Set<Integer> slots) {
        if (loadThrows) {
            throw new IllegalStateException("load");
        }
        return through(control, "load", () -> store.loadGroups(slots));
    }

    @Override
    public CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<? extends GroupWrite> groups) {
        if (classic(groups).anyMatch(poisonedGroup)) {
            asked.add("poisoned group");
            return CompletableFuture.failedFuture(new IllegalStateException("poisoned group"));
        }
        return through(
                classic(groups).anyMatch(slow)
                        ? Line.CUT
                        : lineFor(groups.stream().map(GroupWrite::groupId)),
                "write " + groups.stream().map(GroupWrite::groupId).toList(),
                () -> store.writeGroups(held, groups.stream().map(rewrite).toList())
                        .whenComplete((lost, failure) -> onWritten.accept(groups)));
    }

    private static Stream<GroupSnapshot> classic(List<? extends GroupWrite> groups) {
        return groups.stream().filter(GroupSnapshot.class::isInstance).map(GroupSnapshot.class::cast);
    }

    @Override
    public CompletionStage<OffsetCopy.Result> copyOffsets(Map<Integer, Long> held, List<OffsetCopy> copies) {
        return through(
                lineFor(copies.stream().map(OffsetCopy::groupId)),
                "copy " + copies.stream().map(OffsetCopy::groupId).toList(),
                () -> store.copyOffsets(held, copies));
    }

    @Override
    public CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits) {
        if (commits.stream().anyMatch(poison)) {
            asked.add("poison");
            return CompletableFuture.failedFuture(new IllegalStateException("poison"));
        }
        return through(
                lineFor(commits.stream().map(commit -> commit.key().groupId())),
                "commit "
                        + commits.stream()
                                .map(commit -> commit.key().groupId() + "=" + commit.offset())
                                .toList(),
                () -> store.commitOffsets(held, commits));
    }

    @Override
    public CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries) {
        return through(
                line,
                "fetch " + queries.stream().map(CommittedOffsetQuery::groupId).toList(),
                () -> store.fetchOffsets(queries));
    }

    @Override
    public CompletionStage<OffsetPage> scanOffsets(@Nullable OffsetKey after, int limit) {
        return store.scanOffsets(after, limit);
    }

    @Override
    public CompletionStage<Set<Integer>> deleteOffsets(Map<Integer, Long> held, List<OffsetKey> offsets) {
        return through(
                line,
                "delete offsets " + offsets.stream().map(OffsetKey::groupId).toList(),
                () -> store.deleteOffsets(held, offsets));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        return through(line, "delete " + groupIds, () -> store.deleteGroups(held, groupIds));
    }

    @Override
    public CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, OffsetRetention retention) {
        return through(control, "expire", () -> store.expireOffsets(held, retention));
    }

    /** Makes each later poll for abort requests find this transaction. */
    void requestAbort(TransactionSnapshot transaction) {
        abortRequests.add(transaction);
    }

    @Override
    public ConsumerStore consumers() {
        return store.consumers();
    }

    @Override
    public ShareStateStore shares() {
        return new InterceptedShareStateStore(store.shares(), new InterceptedShareStateStore.Interceptor() {
            @Override
            public <T> CompletionStage<T> call(String name, Supplier<CompletionStage<T>> call) {
                return through(control, name, call);
            }
        });
    }

    @Override
    public TransactionStore transactions() {
        TransactionStore real = store.transactions();
        return new TransactionStore() {
            @Override
            public CompletionStage<List<TransactionSnapshot>> load(Set<Integer> slots) {
                return through(control, "load transactions", () -> real.load(slots));
            }

            @Override
            public CompletionStage<List<TransactionSnapshot>> findByProducerIds(Set<Long> producerIds) {
                return through(control, "find transactions", () -> real.findByProducerIds(producerIds));
            }

            @Override
            public CompletionStage<List<TransactionSnapshot>> findAbortRequests() {
                return through(control, "find abort requests", () -> CompletableFuture.completedFuture(abortRequests));
            }

            @Override
            public CompletionStage<Set<Integer>> write(
                    Map<Integer, Long> slots,
                    List<TransactionSnapshot> transactions,
                    WriteSequence mark,
                    long confirmed) {
                return through(line, "write transactions", () -> real.write(slots, transactions, mark, confirmed));
            }

            @Override
            public CompletionStage<List<RestoredTransaction>> recordRestored(List<RestoredTransaction> found) {
                return through(control, "record restored", () -> real.recordRestored(found));
            }

            @Override
            public CompletionStage<PendingResult> addPendingOffsets(
                    Map<Integer, Long> slots, List<TransactionalOffsets> requests) {
                return through(line, "add pending offsets", () -> real.addPendingOffsets(slots, requests));
            }
        };
    }
}
