package io.rowlock.broker.partition.reporting;

import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells the store from time to time how far the partitions that this node leads have come, where that changed, so that
 * whoever looks there can see how far consumers lag behind. One round at a time. While the store is away, which others tell
 * of, each round tries anew.
 */
public final class ProgressReporter {

    static final Duration INTERVAL = Duration.ofSeconds(5);
    /** In one statement. */
    static final int PARTITIONS_MAX = 10_000;

    private static final System.Logger LOG = System.getLogger(ProgressReporter.class.getName());

    private final ReplicaManager partitions;
    private final MetadataStore store;
    private final Scheduler scheduler;
    private final OutageLogger failures;
    /** What the store is known to have. */
    private final Map<PartitionKey, PartitionProgress> reported = new ConcurrentHashMap<>();

    private volatile boolean stopped;

    private record Change(PartitionKey key, PartitionProgress progress) {}

    public ProgressReporter(ReplicaManager partitions, MetadataStore store, Clock clock, Scheduler scheduler) {
        this.partitions = partitions;
        this.store = store;
        this.scheduler = scheduler;
        this.failures = new OutageLogger(clock, LOG, "Reporting how far partitions have come");
    }

    public void start() {
        scheduler.scheduleAligned(INTERVAL, this::runRound);
    }

    /** Starts no further round; what changed since the last one is still reported, but not waited for. */
    public void stop() {
        stopped = true;
        report(changes(), 0);
    }

    private void runRound() {
        if (!stopped) {
            report(changes(), 0);
        }
    }

    private List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        Set<PartitionKey> led = new HashSet<>();
        partitions.all().forEach(partition -> {
            PartitionProgress progress = progress(partition);
            if (progress != null) {
                led.add(partition.key());
                if (!progress.equals(reported.get(partition.key()))) {
                    changes.add(new Change(partition.key(), progress));
                }
            }
        });
        reported.keySet().retainAll(led);
        return changes;
    }

    /** Null where another node, or nobody, leads. */
    private static @Nullable PartitionProgress progress(Partition partition) {
        PartitionView view = partition.view();
        if (view.status() != PartitionView.Status.LEADING) {
            return null;
        }
        return new PartitionProgress(
                partition.key().topicId(),
                partition.key().index(),
                view.leaderEpoch(),
                view.leaderLog().startOffset(),
                view.highWatermark());
    }

    /** Reports the changes from {@code from} on, one statement after the other, and then waits for the next round. */
    private void report(List<Change> changes, int from) {
        if (from == changes.size()) {
            endRound();
            return;
        }
        List<Change> some = changes.subList(from, Math.min(changes.size(), from + PARTITIONS_MAX));
        store.reportProgress(some.stream().map(Change::progress).toList()).whenComplete((done, failure) -> {
            if (failure == null) {
                failures.succeeded();
                some.forEach(change -> reported.put(change.key(), change.progress()));
                report(changes, from + some.size());
            } else {
                logFailure(failure);
                endRound();
            }
        });
    }

    private void endRound() {
        if (!stopped) {
            start();
        }
    }

    private void logFailure(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof MetadataUnavailableException)) {
            failures.failed(failure);
        }
    }
}
