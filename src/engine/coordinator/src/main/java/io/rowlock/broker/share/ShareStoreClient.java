package io.rowlock.broker.share;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.coordinator.queue.LastTimeout;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Outcome;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Stored;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Write;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Batcher;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Batches the store calls of all share-partitions of a node. Takeovers, writes and reads each have one call in flight, and are
 * repeated until they succeed. Thread-safe.
 *
 * <p>A write skips a row that an SQL session has locked, and retries it. A takeover cannot skip that row, so it delays
 * the node's other takeovers.
 */
final class ShareStoreClient {
    private static final System.Logger LOG = System.getLogger(ShareStoreClient.class.getName());
    private static final int BATCH_SIZE_MAX = 500;
    private static final Duration LOCKED_PAUSE = Duration.ofMillis(200);

    /** A takeover or a reset holds the row for a shorter time. */
    private static final Duration LOCK_REPORTED_AFTER = Duration.ofSeconds(5);

    private final ShareStateStore store;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    private final LastTimeout lastTimeout = new LastTimeout();
    private final Map<SharePartition, Long> lockedSinceNanos = new WeakHashMap<>();
    private final Clock clock;
    private final Batcher<SharePartitionLoader> takeovers;
    private final Batcher<SharePartition> writes;
    private final Batcher<SharePartition> reads;

    ShareStoreClient(ShareStateStore store, Executor executor, Clock clock, Scheduler scheduler) {
        this.store = store;
        this.scheduler = scheduler;
        this.clock = clock;
        this.outage = new OutageLogger(clock, LOG, "Storing the state of share groups");
        this.takeovers = new Batcher<>(BATCH_SIZE_MAX, Function.identity(), executor, this::takeOver);
        this.writes = new Batcher<>(BATCH_SIZE_MAX, Function.identity(), executor, this::write);
        this.reads = new Batcher<>(BATCH_SIZE_MAX, Function.identity(), executor, this::read);
    }

    void queueTakeover(SharePartitionLoader loader) {
        takeovers.add(loader);
    }

    void queueRound(SharePartition partition, boolean dirty) {
        (dirty ? writes : reads).add(partition);
    }

    private void takeOver(List<SharePartitionLoader> queued) {
        List<SharePartitionLoader> batch =
                queued.stream().filter(SharePartitionLoader::isWanted).toList();
        Map<SharePartitionKey, Integer> epochs = new LinkedHashMap<>();
        batch.forEach(loader -> epochs.put(loader.key(), loader.leaderEpoch()));
        call(takeovers, batch, () -> store.takeOver(epochs), loader -> {}, found -> {
            Map<SharePartitionKey, Stored> byKey = byKey(found);
            return i -> batch.get(i).onTakenOver(byKey.get(batch.get(i).key()));
        });
    }

    private void write(List<SharePartition> queued) {
        List<SharePartition> batch = new ArrayList<>();
        List<Write> changes = new ArrayList<>();
        for (SharePartition partition : queued) {
            Write change = partition.startWrite();
            if (change != null) {
                batch.add(partition);
                changes.add(change);
            }
        }
        call(writes, batch, () -> store.write(changes), SharePartition::onRoundFailed, outcomes -> i -> {
            SharePartition partition = batch.get(i);
            noteLock(partition, outcomes.get(i) == Outcome.LOCKED);
            if (outcomes.get(i) == Outcome.LOCKED) {
                partition.onRoundFailed();
                scheduler.schedule(LOCKED_PAUSE, () -> writes.add(partition));
            } else {
                partition.onWritten(changes.get(i).number(), outcomes.get(i) == Outcome.WRITTEN);
            }
        });
    }

    private void read(List<SharePartition> queued) {
        List<SharePartition> batch = new ArrayList<>();
        Set<SharePartitionKey> keys = new LinkedHashSet<>();
        for (SharePartition partition : queued) {
            if (partition.startRead()) {
                batch.add(partition);
                keys.add(partition.key());
            } else {
                writes.add(partition);
            }
        }
        call(reads, batch, () -> store.read(keys), SharePartition::onRoundFailed, found -> {
            Map<SharePartitionKey, Stored> byKey = byKey(found);
            return i -> batch.get(i).onRead(byKey.get(batch.get(i).key()));
        });
    }

    /** @param onSuccess returns the action for each index of the batch */
    private <T, R> void call(
            Batcher<T> batcher,
            List<T> batch,
            Supplier<CompletionStage<R>> call,
            Consumer<T> onFailure,
            Function<R, IntConsumer> onSuccess) {
        if (batch.isEmpty()) {
            batcher.next();
            return;
        }
        Stages.call(call).whenComplete((result, failure) -> {
            log(batcher.equals(reads) ? "read" : "write", failure);
            if (failure != null) {
                batch.forEach(item -> Stages.runCallback(() -> onFailure.accept(item)));
                batcher.retry(batch, scheduler);
                return;
            }
            IntConsumer action = onSuccess.apply(result);
            IntStream.range(0, batch.size()).forEach(i -> Stages.runCallback(() -> action.accept(i)));
            batcher.resetBackoff();
            batcher.next();
        });
    }

    private synchronized void noteLock(SharePartition partition, boolean isLocked) {
        long now = clock.monotonicNanos();
        if (!isLocked) {
            lockedSinceNanos.remove(partition);
            lastTimeout.onPersisted(partition.key());
        } else if (now - lockedSinceNanos.computeIfAbsent(partition, any -> now) > LOCK_REPORTED_AFTER.toNanos()) {
            lastTimeout.onTimeout(partition.key(), "another session locks a row of rowlock.share_partition", now);
        }
    }

    private synchronized void log(String operation, @Nullable Throwable failure) {
        if (failure == null) {
            outage.succeeded();
            lastTimeout.onPersisted(operation);
        } else {
            outage.failed(failure);
            if (Stages.cause(failure) instanceof StatementTimedOutException) {
                lastTimeout.onTimeout(operation, OutageLogger.reason(failure), clock.monotonicNanos());
            }
        }
    }

    private static Map<SharePartitionKey, Stored> byKey(List<Stored> found) {
        return found.stream().collect(Collectors.toMap(Stored::key, Function.identity()));
    }

    void report(AlertSink alerts) {
        lastTimeout.report(alerts, clock.monotonicNanos());
        alerts.reportLasting(AlertKind.COMMITS_FAILING, outage);
    }
}
