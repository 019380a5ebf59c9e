package io.rowlock.broker.records.fetch;

import io.netty.buffer.Unpooled;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.remote.EvictedProducers;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.ReadAhead;
import io.rowlock.log.ReadResult.FetchSlice;
import io.rowlock.log.damage.DamagedRecordsException;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data that a fetch would return now, within its limits. Planning looks up offsets and takes references on files,
 * but copies no records. If {@link #needsDisk} is true, it may block and must run on a reader thread.
 */
final class FetchPlan {

    private static final System.Logger LOG = System.getLogger(FetchPlan.class.getName());

    /** The size of an aborted transaction in a response. It counts against the limit, like records. */
    private static final int ABORTED_TRANSACTION_BYTES = 17;

    /** The limit for the reads that one plan prepares. */
    private static final long READ_AHEAD_BYTES = 16 << 20;

    private final List<PartitionFetchResult> results = new ArrayList<>();
    private long bytes;
    private boolean urgent;
    private long available;

    private FetchPlan() {}

    /** Whether planning may have to read data that is no longer in the page cache. */
    static boolean needsDisk(List<CachedPartition> targets, FetchLimits limits) {
        for (CachedPartition target : targets) {
            Partition partition = target.partition();
            if (partition != null) {
                PartitionView view = partition.view();
                LogSnapshot log = view.snapshot();
                if (log != null && isEvicted(target, partition, log, limits)) {
                    return true;
                }
                if (log != null
                        && target.fetchOffset() < view.visibleEnd(limits.visibility())
                        && (limits.hidesBoundariesOf(partition)
                                || (!log.isHot(target.fetchOffset())
                                        && !log.isPrepared(wanted(target, view, limits), target.readAhead())))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isEvicted(CachedPartition target, Partition partition, LogSnapshot log, FetchLimits limits) {
        return !limits.forReplica() && partition.isEvicted(log, target.fetchOffset());
    }

    private static ReadAhead.Read wanted(CachedPartition target, PartitionView view, FetchLimits limits) {
        return new ReadAhead.Read(
                target.fetchOffset(),
                view.visibleEnd(limits.visibility()),
                Math.min(target.maxBytes(), limits.maxBytes()),
                limits.visibility() == FetchVisibility.COMMITTED_CONSUMER);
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

    private void add(PartitionFetchResult result) {
        results.add(result);
        bytes += result.bytes() + (long) result.aborted().size() * ABORTED_TRANSACTION_BYTES;
        urgent |= result.isUrgent();
        available += result.availableBytes();
    }

    /** The result for a partition that no longer fits into the response. */
    static PartitionFetchResult withoutRecords(CachedPartition target, FetchLimits limits) {
        return planPartition(target, limits.withoutRecords(), 1);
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
        if (isEvicted(target, partition, log, limits)) {
            return readVisible(target, partition, view, limits, taken);
        }
        int preferred = preferredReadReplica(target, partition, view, limits);
        if (preferred != ReadReplicaSelector.NONE) {
            return found(target, view, limits, null, null, false, preferred);
        }
        EpochDivergence divergence = EpochDivergence.of(log, target.fetchOffset(), target.lastFetchedEpoch());
        if (divergence instanceof EpochDivergence.OutOfRange) {
            return outOfRange(target, partition, view, limits, taken);
        }
        return divergence instanceof EpochDivergence.Diverges diverges
                ? found(target, view, limits, diverges.end(), null, false, ReadReplicaSelector.NONE)
                : readVisible(target, partition, view, limits, taken);
    }

    /** Only a leader redirects consumers, and only up to the high watermark, which in-sync followers have. */
    private static int preferredReadReplica(
            CachedPartition target, Partition partition, PartitionView view, FetchLimits limits) {
        ReadReplicaSelector selector = limits.replicaSelector();
        return selector != null && view.status() == Status.LEADING && target.fetchOffset() <= view.highWatermark()
                ? selector.preferredReadReplica(partition, target.fetchOffset())
                : ReadReplicaSelector.NONE;
    }

    /** A consumer may omit the leader epoch. A follower must send it. */
    private static ErrorCode checkReplica(PartitionView view, CachedPartition target, FetchLimits limits) {
        int epoch = target.currentLeaderEpoch();
        ErrorCode error = limits.replicaSelector() == null ? view.checkLeader(epoch) : view.checkReplica(epoch);
        boolean leftOpen = limits.forReplica() && target.currentLeaderEpoch() < 0;
        return error == ErrorCode.NONE && leftOpen ? ErrorCode.FENCED_LEADER_EPOCH : error;
    }

    /** A follower also receives the offsets that it needs to reset its log. */
    private static PartitionFetchResult outOfRange(
            CachedPartition target, Partition partition, PartitionView view, FetchLimits limits, long taken) {
        if (!limits.forReplica()) {
            return PartitionFetchResult.failed(target, ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        EvictedProducers evicted = partition.evictedProducers(view);
        if (evicted != null && taken > 0 && taken >= limits.maxBytes()) {
            // The response is full, and the follower must not restart without them. It retries.
            return PartitionFetchResult.failed(target, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        return new PartitionFetchResult(
                target,
                ErrorCode.OFFSET_OUT_OF_RANGE,
                view.highWatermark(),
                view.lastStableOffset(),
                evicted == null ? view.openLog().startOffset() : evicted.localStart(),
                null,
                null,
                false,
                ReadReplicaSelector.NONE,
                evicted == null ? null : Unpooled.wrappedBuffer(evicted.snapshot()));
    }

    private static PartitionFetchResult readVisible(
            CachedPartition target, Partition partition, PartitionView view, FetchLimits limits, long taken) {
        if (!limits.hidesBoundariesOf(partition)) {
            return read(target, partition, view, limits, taken, target.fetchOffset());
        }
        try {
            return new BoundaryFilter(
                            offset -> read(target, partition, view, limits, taken, offset),
                            view.visibleEnd(limits.visibility()))
                    .read(target.fetchOffset());
        } catch (IOException | RuntimeException e) {
            return unreadable(target, partition, limits, e);
        }
    }

    private static PartitionFetchResult read(
            CachedPartition target,
            Partition partition,
            PartitionView view,
            FetchLimits limits,
            long taken,
            long offset) {
        LogSnapshot log = view.openLog();
        boolean readable = offset < view.visibleEnd(limits.visibility());
        int room = (int) Math.max(0, Math.min(target.maxBytes(), limits.maxBytes() - taken));
        boolean noRoom = room == 0 && (taken > 0 || limits.forReplica());
        if (!readable || noRoom || limits.throttled().test(partition)) {
            return found(target, view, limits, null, null, readable, ReadReplicaSelector.NONE);
        }
        try {
            FetchSlice prepared = offset != target.fetchOffset() || offset < log.startOffset()
                    ? null
                    : log.readPrepared(wanted(target, view, limits), target.readAhead(), room);
            PartitionRead read = prepared == null
                    ? partition.read(view, limits.visibility(), offset, room, taken == 0)
                    : new PartitionRead.Found(prepared);
            if (read instanceof PartitionRead.Found batches) {
                FetchSlice slice = batches.slice();
                return found(
                        target,
                        view,
                        limits,
                        null,
                        slice,
                        slice.records().sizeInBytes() == 0,
                        ReadReplicaSelector.NONE);
            }
            if (read instanceof PartitionRead.OutOfRange) {
                return outOfRange(target, partition, view, limits, taken);
            }
            if (read instanceof PartitionRead.Unavailable) {
                return PartitionFetchResult.failed(target, ErrorCode.KAFKA_STORAGE_ERROR);
            }
            // The next plan has the records. The fetch's other partitions do not wait for them.
            if (read instanceof PartitionRead.Pending download) {
                target.changeWhen(download.ready(), partition);
            } else {
                target.changed(partition);
            }
            return found(target, view, limits, null, null, true, ReadReplicaSelector.NONE);
        } catch (IOException | RuntimeException e) {
            return unreadable(target, partition, limits, e);
        }
    }

    private static PartitionFetchResult unreadable(
            CachedPartition target, Partition partition, FetchLimits limits, Exception cause) {
        ErrorCode now = checkReplica(partition.view(), target, limits);
        if (now != ErrorCode.NONE) {
            // The leadership changed or the log was closed during the read.
            return PartitionFetchResult.failed(target, now);
        }
        // Damage is logged once, and not for each retry of each client.
        LOG.log(
                cause instanceof DamagedRecordsException ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                "Cannot read partition " + partition,
                cause);
        return PartitionFetchResult.failed(target, ErrorCode.KAFKA_STORAGE_ERROR);
    }

    private static PartitionFetchResult found(
            CachedPartition target,
            PartitionView view,
            FetchLimits limits,
            @Nullable EpochEnd diverging,
            @Nullable FetchSlice slice,
            boolean noRoom,
            int preferredReadReplica) {
        Partition partition = target.partition();
        LogSnapshot log = view.openLog();
        return new PartitionFetchResult(
                target,
                ErrorCode.NONE,
                view.highWatermark(),
                view.lastStableOffset(),
                limits.forReplica() || partition == null ? log.startOffset() : partition.startOffset(log),
                diverging,
                slice,
                noRoom,
                preferredReadReplica,
                null);
    }

    List<PartitionFetchResult> results() {
        return results;
    }

    /**
     * Whether to respond now. As in Kafka, the available bytes count, not the returned ones. A response has only whole
     * batches of one segment per partition, so it might never reach the minimum.
     */
    boolean satisfies(FetchLimits limits) {
        return urgent || available >= limits.minBytes();
    }

    /**
     * Loads cold data into the page cache, so that sending it does not block an event loop. An unreadable partition
     * gets an error here. A failure during the send would close the connection for all partitions. The result replaces
     * this plan.
     */
    FetchPlan prefetched(FetchLimits limits) {
        FetchPlan warm = new FetchPlan();
        results.forEach(result -> warm.add(prefetched(result, limits)));
        return warm;
    }

    /** The bytes of its records that may have come from the disk. */
    long coldBytes() {
        return results.stream()
                .filter(result -> result.slice() != null && !result.slice().hot())
                .mapToLong(PartitionFetchResult::bytes)
                .sum();
    }

    /** Prepares the next fetches of a client that is catching up, so that they need no reader thread. Returns their bytes. */
    long readAhead(FetchLimits limits) {
        // The thread's cost is small beside that of a larger response.
        long bytesMax = bytes > READ_AHEAD_BYTES / 4 ? 0 : READ_AHEAD_BYTES;
        long bytesLeft = bytesMax;
        for (PartitionFetchResult result : results) {
            if (bytesLeft > 0 && result.slice() != null && !result.slice().hot()) {
                ReadAhead next = readAhead(result.target(), result.slice(), limits, bytesLeft);
                result.target().setReadAhead(next);
                bytesLeft -= next == null ? 0 : next.bytes();
            }
        }
        return bytesMax - bytesLeft;
    }

    private static @Nullable ReadAhead readAhead(
            CachedPartition target, FetchSlice slice, FetchLimits limits, long bytesMax) {
        Partition partition = target.partition();
        PartitionView view = partition == null ? null : partition.view();
        LogSnapshot log = view == null ? null : view.snapshot();
        if (view == null || log == null) {
            return null;
        }
        try {
            return log.readAhead(wanted(target, view, limits), slice.records(), target.readAhead(), bytesMax);
        } catch (IOException | RuntimeException e) {
            // This fetch's records are readable. The fetch that needs the later ones reports the error.
            LOG.log(System.Logger.Level.DEBUG, "Cannot read ahead in partition " + partition, e);
            return null;
        }
    }

    private static PartitionFetchResult prefetched(PartitionFetchResult result, FetchLimits limits) {
        Partition partition = result.target().partition();
        if (partition == null || result.slice() == null || result.slice().hot()) {
            return result;
        }
        try {
            result.slice().records().readAhead();
            return result;
        } catch (IOException | RuntimeException e) {
            result.release();
            return unreadable(result.target(), partition, limits, e);
        }
    }

    /** Releases the plan's file references. */
    void release() {
        results.forEach(PartitionFetchResult::release);
    }
}
