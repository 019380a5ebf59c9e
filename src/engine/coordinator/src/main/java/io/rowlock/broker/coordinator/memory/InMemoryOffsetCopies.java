package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/** Stores the offsets that links have read from their sources. Guarded by its store. */
final class InMemoryOffsetCopies {

    private final InMemoryCoordinatorStore store;
    private final InMemoryTransactionStore transactions;
    private final Clock clock;

    InMemoryOffsetCopies(InMemoryCoordinatorStore store, InMemoryTransactionStore transactions, Clock clock) {
        this.store = store;
        this.transactions = transactions;
        this.clock = clock;
    }

    OffsetCopy.Outcome store(OffsetCopy copy) {
        Set<UUID> topics = new HashSet<>();
        copy.offsets().forEach(commit -> topics.add(commit.key().topicId()));
        topics.removeIf(topic -> !store.hasTopic(topic));
        if (store.offsetsOf(copy.groupId()).stream()
                        .anyMatch(each -> topics.contains(each.offset().topicId()) && !isReplaceable(each, copy))
                || transactions
                        .pendingOf(copy.groupId())
                        .anyMatch(pending -> topics.contains(pending.key().topicId()))) {
            return OffsetCopy.Outcome.COMMITTED_LOCALLY;
        }
        if (copy.offsets().stream()
                .filter(commit -> topics.contains(commit.key().topicId()))
                .map(commit -> store.offset(commit.key()))
                .anyMatch(before -> before != null && before.wasReadAfter(copy.readAtMillis()))) {
            return OffsetCopy.Outcome.STALE;
        }
        copy.offsets()
                .forEach(commit -> store.storeOffset(
                        commit.key(), StoredOffset.copied(commit, clock.monotonicNanos(), copy.readAtMillis())));
        return OffsetCopy.Outcome.STORED;
    }

    private boolean isReplaceable(StoredOffset stored, OffsetCopy copy) {
        long failback = copy.replacesBeforeMillis(stored.offset().topicId());
        Duration age = Duration.ofNanos(clock.monotonicNanos() - stored.committedAtNanos());
        return stored.isCopied() || (failback >= 0 && clock.wallMillis() - age.toMillis() < failback);
    }
}
