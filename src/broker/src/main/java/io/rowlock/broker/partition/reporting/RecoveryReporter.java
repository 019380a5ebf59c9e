package io.rowlock.broker.partition.reporting;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.cluster.store.RecoveryAssignment;
import io.rowlock.broker.cluster.store.RecoveryStore;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Says what this node has, after the metadata store was put back to an older state: see {@link RecoveryStore}. Asks the store only
 * where there is a partition that nobody leads and nobody is in sync of. Remembers nothing of what it said, since the store may
 * lose that. One round at a time.
 */
public final class RecoveryReporter {

    /** Between two rounds while partitions wait for other replicas, or for an operator. */
    static final Duration INTERVAL = Duration.ofSeconds(1);
    /** As many of these pass in the end between two rounds of a node that has said everything, since a round looks at all partitions. */
    static final int INTERVALS_MAX = 10;

    private static final long NOT_REPORTED = -1;

    private static final System.Logger LOG = System.getLogger(RecoveryReporter.class.getName());

    private final int nodeId;
    private final LongSupplier brokerEpoch;
    private final ReplicaManager partitions;
    private final RecoveryStore store;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    private final AtomicBoolean busy = new AtomicBoolean();
    /** Touched by the round under way. */
    private boolean waiting;
    /** How many rounds in a row had nothing to say; touched by the round under way. */
    private int idleRounds;
    /** The registration of the last round: what was said under another one is void, and has to be said anew soon. */
    private volatile long reportedBrokerEpoch = NOT_REPORTED;
    /** Until the next round. */
    private final AtomicInteger intervalsLeft = new AtomicInteger();
    /** Another image came during the round under way. */
    private volatile boolean rerunRequested;
    /** A round will begin by itself. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private volatile boolean stopped;

    /** @param brokerEpoch of the node's latest registration; any thread asks */
    public RecoveryReporter(
            int nodeId,
            LongSupplier brokerEpoch,
            ReplicaManager partitions,
            RecoveryStore store,
            Clock clock,
            Scheduler scheduler) {
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
        this.partitions = partitions;
        this.store = store;
        this.scheduler = scheduler;
        this.outage = new OutageLogger(clock, LOG, "Finding leaders after PostgreSQL was put back");
    }

    /** Follows the metadata, after the partitions do. */
    public void apply(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (delta.topics().stream().anyMatch(RecoveryReporter::mayRecover)) {
            rerunRequested = true;
            runRound();
        }
    }

    /** Wherever its replicas are: this node may have one of which the store knows no more. */
    private static boolean mayRecover(TopicInfo topic) {
        return topic.partitions().stream()
                .anyMatch(p -> p.leader() == PartitionInfo.NO_LEADER
                        && p.inSyncReplicas().isEmpty());
    }

    public void stop() {
        stopped = true;
    }

    private void runRound() {
        if (stopped || !busy.compareAndSet(false, true)) {
            return;
        }
        rerunRequested = false;
        long registration = brokerEpoch.getAsLong();
        partitions
                .settled()
                .thenCompose(settled -> store.recoveryAssignment(nodeId, registration))
                .thenCompose(recovering -> reportDirectories(recovering, registration)
                        .thenCompose(told -> reportReplicas(recovering, registration)))
                .whenComplete((left, failure) -> {
                    if (failure != null) {
                        outage.failed(failure);
                    } else {
                        outage.succeeded();
                    }
                    boolean again = failure != null || left;
                    intervalsLeft.set(failure != null ? 1 : intervals());
                    busy.set(false);
                    if (rerunRequested) {
                        runRound();
                    } else if (again && scheduled.compareAndSet(false, true)) {
                        scheduler.schedule(INTERVAL, this::onTimer);
                    }
                });
    }

    private int intervals() {
        return Math.min(INTERVALS_MAX, 1 << Math.min(idleRounds, INTERVALS_MAX));
    }

    private void onTimer() {
        if (!stopped && intervalsLeft.decrementAndGet() > 0 && reportedBrokerEpoch == brokerEpoch.getAsLong()) {
            scheduler.schedule(INTERVAL, this::onTimer);
            return;
        }
        scheduled.set(false);
        runRound();
    }

    private CompletionStage<@Nullable Void> reportDirectories(RecoveryAssignment recovering, long registration) {
        return recovering.needsDirectoryReport()
                ? partitions.directories().thenCompose(has -> store.reportDirectories(nodeId, registration, has))
                : CompletableFuture.completedFuture(null);
    }

    /** Completes with whether partitions were left to recover. */
    private CompletionStage<Boolean> reportReplicas(RecoveryAssignment recovering, long registration) {
        if (recovering.replicas().isEmpty()) {
            logWaiting(0);
        }
        if (!recovering.inProgress()) {
            idleRounds = 0;
            return CompletableFuture.completedFuture(false);
        }
        List<CompletableFuture<@Nullable ReplicaReport>> asked = new ArrayList<>();
        recovering.replicas().forEach((id, epoch) -> {
            Partition replica = partitions.find(id.topicId(), "", id.index()).partition();
            if (replica != null && !recovering.reported().contains(id)) {
                asked.add(replica.followerLog().recoveryReport(epoch).toCompletableFuture());
            }
        });
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenCompose(all -> {
            List<ReplicaReport> reports = asked.stream()
                    .map(CompletableFuture::join)
                    .filter(Objects::nonNull)
                    .map(Objects::requireNonNull)
                    .toList();
            idleRounds = reports.isEmpty() ? idleRounds + 1 : 0;
            reportedBrokerEpoch = registration;
            // Without any news as well: an operator may have said to go on without another node.
            return store.reportLogEnds(nodeId, registration, reports).thenApply(done -> {
                if (reports.isEmpty()) {
                    logWaiting(recovering.replicas().size());
                }
                return true;
            });
        });
    }

    private void logWaiting(int count) {
        if (waiting == count > 0) {
            return;
        }
        waiting = count > 0;
        LOG.log(
                waiting ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                waiting
                        ? count
                                + " partitions of this node have no leader, because PostgreSQL is older than before"
                                + " and not all nodes have said what they have of them. rowlock.v_recovering names the"
                                + " nodes that are missing: start them, or give up what only they have with SELECT"
                                + " rowlock.go_on_without(<node id>)."
                        : "All partitions of this node that lost their leaders when PostgreSQL was put back have one again.");
    }
}
