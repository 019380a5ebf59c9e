package io.rowlock.broker.api.fetch;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.ReadResult;
import io.rowlock.log.ReadResult.FetchSlice;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a fetch would send right now, within its limits. Planning looks offsets up and takes references on files; it moves
 * no record. Where {@link #needsDisk} says so it may block, and belongs on a reader thread.
 */
final class FetchPlan {

    private static final System.Logger LOG = System.getLogger(FetchPlan.class.getName());

    private final List<PartitionFetchResult> results = new ArrayList<>();
    private long bytes;
    private boolean urgent;
    private long available;

    private FetchPlan() {}

    /** Whether planning for these targets may have to read what is no longer in memory. */
    static boolean needsDisk(List<CachedPartition> targets, FetchLimits limits) {
        for (CachedPartition target : targets) {
            Partition partition = target.partition();
            if (partition != null) {
                PartitionView view = partition.view();
                LogSnapshot log = view.snapshot();
                if (log != null
                        && target.fetchOffset() < visibleEnd(view, log, limits)
                        && !log.isHot(target.fetchOffset())) {
                    return true;
                }
            }
        }
        return false;
    }

    static FetchPlan of(List<CachedPartition> targets, FetchLimits limits) {
        FetchPlan plan = new FetchPlan();
        for (CachedPartition target : targets) {
            if (plan.bytes >= limits.maxBytes() && plan.bytes > 0) {
                break;
            }
            plan.add(planPartition(target, limits, plan.bytes));
        }
        return plan;
    }

    private void add(PartitionFetchResult answer) {
        results.add(answer);
        bytes += answer.bytes();
        urgent |= answer.isUrgent();
        available += answer.availableBytes();
    }

    /** What to tell about a partition for which there is no room. */
    static PartitionFetchResult withoutRecords(CachedPartition target, FetchLimits limits) {
        return planPartition(target, limits.withoutRecords(), 1);
    }

    private static long visibleEnd(PartitionView view, LogSnapshot log, FetchLimits limits) {
        return switch (limits.visibility()) {
            case CONSUMER -> view.highWatermark();
            case COMMITTED_CONSUMER -> view.lastStableOffset();
            case REPLICA -> log.endOffset();
        };
    }

    private static PartitionFetchResult planPartition(CachedPartition target, FetchLimits limits, long taken) {
        Partition partition = target.partition();
        if (partition == null) {
            return PartitionFetchResult.failed(target, target.lookupError());
        }
        PartitionView view = partition.view();
        ErrorCode error = checkReplica(view, target, limits);
        if (error != ErrorCode.NONE) {
            return PartitionFetchResult.failed(target, error);
        }
        LogSnapshot log = view.openLog();
        int nearer = preferredReadReplica(target, partition, view, limits);
        if (nearer != ReadReplicaSelector.NONE) {
            return found(target, view, log, null, null, false, nearer);
        }
        EpochDivergence agreement = EpochDivergence.of(log, target.fetchOffset(), target.lastFetchedEpoch());
        if (agreement instanceof EpochDivergence.OutOfRange) {
            return outOfRange(target, view, log, limits);
        }
        return agreement instanceof EpochDivergence.Diverges diverges
                ? found(target, view, log, diverges.end(), null, false, ReadReplicaSelector.NONE)
                : read(target, partition, view, limits, taken);
    }

    /** Only a leader sends consumers elsewhere, and only for what followers have, which is all below the high watermark. */
    private static int preferredReadReplica(
            CachedPartition target, Partition partition, PartitionView view, FetchLimits limits) {
        ReadReplicaSelector place = limits.replicaSelector();
        return place != null && view.status() == Status.LEADING && target.fetchOffset() <= view.highWatermark()
                ? place.preferredReadReplica(partition, target.fetchOffset())
                : ReadReplicaSelector.NONE;
    }

    /** A consumer may leave open which epoch it means; a replica follows one. */
    private static ErrorCode checkReplica(PartitionView view, CachedPartition target, FetchLimits limits) {
        int epoch = target.currentLeaderEpoch();
        ErrorCode error = limits.replicaSelector() == null ? view.checkLeader(epoch) : view.checkReplica(epoch);
        boolean leftOpen = limits.forReplica() && target.currentLeaderEpoch() < 0;
        return error == ErrorCode.NONE && leftOpen ? ErrorCode.FENCED_LEADER_EPOCH : error;
    }

    /** A replica is told with it where to start over. */
    private static PartitionFetchResult outOfRange(
            CachedPartition target, PartitionView view, LogSnapshot log, FetchLimits limits) {
        return limits.forReplica()
                ? new PartitionFetchResult(
                        target,
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        view.highWatermark(),
                        view.lastStableOffset(),
                        log.startOffset(),
                        null,
                        null,
                        false,
                        ReadReplicaSelector.NONE)
                : PartitionFetchResult.failed(target, ErrorCode.OFFSET_OUT_OF_RANGE);
    }

    private static PartitionFetchResult read(
            CachedPartition target, Partition partition, PartitionView view, FetchLimits limits, long taken) {
        LogSnapshot log = view.openLog();
        long upperBound = visibleEnd(view, log, limits);
        boolean readable = target.fetchOffset() < upperBound;
        int room = (int) Math.max(0, Math.min(target.maxBytes(), limits.maxBytes() - taken));
        boolean noRoom = room == 0 && (taken > 0 || limits.forReplica());
        if (!readable || noRoom || limits.throttled().test(partition)) {
            return found(target, view, log, null, null, readable, ReadReplicaSelector.NONE);
        }
        try {
            ReadResult found = log.read(target.fetchOffset(), upperBound, room, taken == 0);
            return found instanceof FetchSlice slice
                    ? found(
                            target,
                            view,
                            log,
                            null,
                            slice,
                            slice.records().sizeInBytes() == 0,
                            ReadReplicaSelector.NONE)
                    : outOfRange(target, view, log, limits);
        } catch (IOException | RuntimeException e) {
            return unreadable(target, partition, limits, e);
        }
    }

    private static PartitionFetchResult unreadable(
            CachedPartition target, Partition partition, FetchLimits limits, Exception cause) {
        ErrorCode now = checkReplica(partition.view(), target, limits);
        if (now != ErrorCode.NONE) {
            // Its files were taken away under the reader.
            return PartitionFetchResult.failed(target, now);
        }
        LOG.log(System.Logger.Level.ERROR, "Cannot read partition " + partition, cause);
        return PartitionFetchResult.failed(target, ErrorCode.KAFKA_STORAGE_ERROR);
    }

    private static PartitionFetchResult found(
            CachedPartition target,
            PartitionView view,
            LogSnapshot log,
            @Nullable EpochEnd diverging,
            @Nullable FetchSlice slice,
            boolean crowdedOut,
            int nearerReplica) {
        return new PartitionFetchResult(
                target,
                ErrorCode.NONE,
                view.highWatermark(),
                view.lastStableOffset(),
                log.startOffset(),
                diverging,
                slice,
                crowdedOut,
                nearerReplica);
    }

    List<PartitionFetchResult> results() {
        return results;
    }

    /**
     * Whether there is a reason to answer now and not to wait for more. An answer holds whole batches of one segment of each partition,
     * which may be less than a client asks for whatever there is: so what there is counts, as in Apache Kafka.
     */
    boolean satisfies(FetchLimits limits) {
        return urgent || available >= limits.minBytes();
    }

    /**
     * The same plan with what is no longer in memory brought back there, so that sending it does not block an event loop. Of a
     * partition that cannot be read it tells the error: sending would meet it in the middle of the answer, and end the
     * connection for all partitions. Takes the place of this plan.
     */
    FetchPlan prefetched(FetchLimits limits) {
        FetchPlan warm = new FetchPlan();
        results.forEach(answer -> warm.add(prefetched(answer, limits)));
        return warm;
    }

    private static PartitionFetchResult prefetched(PartitionFetchResult answer, FetchLimits limits) {
        Partition partition = answer.target().partition();
        if (partition == null || answer.slice() == null || answer.slice().hot()) {
            return answer;
        }
        try {
            answer.slice().records().readAhead();
            return answer;
        } catch (IOException | RuntimeException e) {
            answer.release();
            return unreadable(answer.target(), partition, limits, e);
        }
    }

    /** Gives back the references that the plan holds. */
    void release() {
        results.forEach(PartitionFetchResult::release);
    }
}
