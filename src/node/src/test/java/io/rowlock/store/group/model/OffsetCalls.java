package io.rowlock.store.group.model;

import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Commits, fetches, deletes and expires offsets. */
final class OffsetCalls {

    private static final int RETENTION_HOURS_MAX = 3;

    private final StorePair stores;
    private final Choices choices;
    private final ClusterCalls cluster;
    private final SlotCalls slots;
    private long lastOffset;

    OffsetCalls(StorePair stores, Choices choices, ClusterCalls cluster, SlotCalls slots) {
        this.stores = stores;
        this.choices = choices;
        this.cluster = cluster;
        this.slots = slots;
    }

    /** Returns a commit whose offset no other one has. A later commit may have a lower offset. */
    OffsetCommit nextCommit(String groupId, @Nullable Duration retention) {
        long offset = ++lastOffset * (choices.oneIn(3) ? -1 : 1);
        return new OffsetCommit(
                key(groupId), offset, choices.below(3) - 1, choices.text(), retention, choices.oneIn(2));
    }

    void commit() {
        List<OffsetCommit> commits =
                choices.some(3, () -> nextCommit(choices.id(), choices.oneIn(4) ? ownRetention() : null));
        Map<Integer, Long> held = slots.held(
                commits.stream().map(commit -> commit.key().groupId()).toList());
        stores.write(
                        "commitOffsets " + commits + " holding " + held,
                        store -> Wait.result(store.groups().commitOffsets(store.epochs(held), commits)))
                .ifPresent(result -> {
                    stores.countFencing(held, result.lostSlots());
                    stores.countIf(!result.missingTopics().isEmpty(), "commit to a missing topic");
                    stores.countIf(held.size() == 1 && commits.size() == 1, "commit of a single offset");
                });
    }

    /** Copies for different groups, because a store may order those of one group as it likes. */
    void copy() {
        List<OffsetCopy> copies = choices.distinct(2, choices::id).stream()
                .map(id -> new OffsetCopy(id, choices.some(2, () -> nextCommit(id, null)), choices.below(3), Map.of()))
                .toList();
        Map<Integer, Long> held =
                slots.held(copies.stream().map(OffsetCopy::groupId).toList());
        stores.write("copyOffsets " + copies + " holding " + held, store -> {
                    OffsetCopy.Result result = Wait.result(store.groups().copyOffsets(store.epochs(held), copies));
                    return result.lostSlots().isEmpty() ? result : new OffsetCopy.Result(result.lostSlots(), List.of());
                })
                .ifPresent(result -> result.outcomes().forEach(outcome -> stores.count("copy " + outcome)));
    }

    void fetch() {
        List<CommittedOffsetQuery> queries = choices.some(3, () -> {
            CommittedOffsetQuery query = new CommittedOffsetQuery(
                    choices.id(), choices.oneIn(3) ? null : choices.distinct(2, cluster::topic));
            return choices.oneIn(2) ? query.includingPending() : query;
        });
        stores.read(
                "fetchOffsets " + queries,
                store -> Wait.result(store.groups().fetchOffsets(queries)).stream()
                        .map(StorePair::unordered)
                        .toList());
    }

    void delete() {
        List<OffsetKey> keys = choices.some(3, () -> key(choices.id()));
        int pending = stores.contents().pending().size();
        stores.writeHolding(
                slots.held(keys.stream().map(OffsetKey::groupId).toList()),
                "deleteOffsets " + keys,
                (store, held) -> store.groups().deleteOffsets(held, keys));
        stores.countIf(stores.contents().pending().size() < pending, "pending offset deleted");
    }

    void expire() {
        Duration retention = choices.hours(RETENTION_HOURS_MAX);
        Map<Integer, Long> held = slots.held(List.of(choices.id()));
        InMemoryCoordinatorStore.Contents before = stores.contents();
        Set<String> deleted = stores.write(
                        "expireOffsets after " + retention + " holding " + held,
                        store -> Wait.result(
                                store.groups().expireOffsets(store.epochs(held), OffsetRetention.of(retention))))
                .orElseThrow();
        Set<OffsetKey> committed =
                before.offsets().stream().map(OffsetCommit::key).collect(Collectors.toSet());
        stores.countIf(!deleted.isEmpty(), "group expired");
        stores.countIf(stores.contents().offsets().size() < committed.size(), "offset expired");
        stores.countIf(
                before.pending().stream()
                        .anyMatch(each -> committed.contains(each.commit().key())),
                "expiry met a committed and a pending offset");
    }

    private OffsetKey key(String groupId) {
        return new OffsetKey(groupId, cluster.topic(), choices.partition());
    }

    private Duration ownRetention() {
        return choices.oneIn(6) ? Duration.ofMillis(Long.MAX_VALUE) : choices.hours(RETENTION_HOURS_MAX);
    }
}
