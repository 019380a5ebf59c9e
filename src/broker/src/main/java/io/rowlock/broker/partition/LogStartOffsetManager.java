package io.rowlock.broker.partition;

import io.rowlock.broker.partition.concurrent.Batcher;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.storage.SegmentFileDeleter;
import io.rowlock.log.segment.SegmentDeletion;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Has logs begin later, for those who delete records: first the data directory keeps the new start, then the partition's owner
 * takes it over, and last the files go. So no crash brings records back that somebody was told are gone. What is asked for
 * while the directory is being written goes into the next write. Thread-safe.
 */
public final class LogStartOffsetManager {

    private static final System.Logger LOG = System.getLogger(LogStartOffsetManager.class.getName());

    private final PartitionLogManager logs;

    private final SegmentFileDeleter files;
    private final Batcher<Request> batcher;

    /**
     * Somebody's wish.
     *
     * @param truncationCount how often the log had been cut when the offset was chosen; after another cut it may lie beyond the log's end
     * @param includeActiveSegment whether at the log's end the active segment goes as well
     */
    record Request(
            Partition partition,
            long offset,
            long truncationCount,
            boolean includeActiveSegment,
            CompletableFuture<Void> done) {}

    public LogStartOffsetManager(PartitionLogManager logs, Executor diskPool, SegmentFileDeleter files) {
        this.logs = logs;
        this.files = files;
        this.batcher = new Batcher<>(Integer.MAX_VALUE, Request::done, diskPool, this::write);
    }

    /**
     * Has the partition's log begin at {@code offset} or later. Completes when it does, durably, or when that is out of date: the
     * log was cut since, as a follower does, or the partition is not served here any more, which its view tells. Completes with
     * an {@link IOException} if the directory cannot be written.
     *
     * @param log for which the offset was chosen
     * @param offset not above the high watermark
     */
    public CompletionStage<Void> raise(Partition partition, LogSnapshot log, long offset) {
        return raise(new Request(partition, offset, log.truncationCount(), false, new CompletableFuture<>()));
    }

    /**
     * Has a partition that this node leads begin at {@code offset} or later, on all replicas that may lead next: where one of them
     * still has what comes before, a failover would bring it back. Never fails: what the directory does not take is
     * KAFKA_STORAGE_ERROR, and the end of the leadership NOT_LEADER_OR_FOLLOWER. Any thread; completes on the owner, or where the
     * directory is written.
     *
     * @param log for which the offset was chosen
     * @param offset not above the high watermark
     * @param followerTimeout ends the wait for followers with REQUEST_TIMED_OUT. It does not end the wait for the leader's own disk
     * @return whoever completes it himself, because his time is up, waits no more; the log begins there all the same
     */
    public CompletableFuture<DeleteRecordsOutcome> deleteRecords(
            Partition partition, LogSnapshot log, long offset, CompletionStage<?> followerTimeout) {
        CompletableFuture<DeleteRecordsOutcome> outcome = new CompletableFuture<>();
        CompletionStage<Void> here =
                offset <= log.startOffset() ? CompletableFuture.completedFuture(null) : raise(partition, log, offset);
        here.whenComplete((done, failure) -> {
            if (failure == null) {
                partition.owner().execute(partition, () -> {
                    partition.awaitLowWatermark(offset, outcome);
                    followerTimeout.thenRun(
                            () -> outcome.complete(DeleteRecordsOutcome.failed(ErrorCode.REQUEST_TIMED_OUT)));
                });
                return;
            }
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Cannot delete records of partition {0}: {1}",
                    partition.key(),
                    failure.getMessage());
            outcome.complete(DeleteRecordsOutcome.failed(ErrorCode.KAFKA_STORAGE_ERROR));
        });
        return outcome;
    }

    /** As {@link #raise}; at the log's end, an active segment that nobody appended to since goes as well. */
    public CompletionStage<Void> dropSegmentsBefore(Partition partition, LogSnapshot log, long offset) {
        return raise(new Request(partition, offset, log.truncationCount(), true, new CompletableFuture<>()));
    }

    private CompletionStage<Void> raise(Request request) {
        batcher.add(request);
        return request.done();
    }

    private void write(List<Request> batch) {
        try {
            logs.raiseLogStarts(batch);
            batch.forEach(this::apply);
        } catch (IOException | RuntimeException e) {
            batch.forEach(request -> request.done().completeExceptionally(e));
        }
        batcher.next();
    }

    private void apply(Request request) {
        Partition partition = request.partition();
        partition.owner().execute(partition, () -> partition.maintenance().whenWritten(() -> advanceLogStart(request)));
    }

    private void advanceLogStart(Request request) {
        Partition partition = request.partition();
        try {
            SegmentDeletion segments = partition
                    .maintenance()
                    .advanceLogStart(request.offset(), request.truncationCount(), request.includeActiveSegment());
            if (segments != null) {
                long delay = partition.settings().log().retention().fileDeleteDelayMillis();
                files.schedule(partition.key(), segments, Duration.ofMillis(delay));
            }
        } finally {
            // Also completes after a failure. The partition is offline then, which the caller sees in its view.
            partition.owner().execute(() -> request.done().complete(null));
        }
    }
}
