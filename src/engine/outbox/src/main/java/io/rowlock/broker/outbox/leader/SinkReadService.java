package io.rowlock.broker.outbox.leader;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.outbox.source.PositionEpoch;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.GapBatches;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.peer.PeerService;
import io.rowlock.log.ReadResult;
import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.SinkReadRequest;
import io.rowlock.protocol.message.SinkReadRequest.SinkPartition;
import io.rowlock.protocol.message.SinkReadResponse;
import io.rowlock.protocol.message.SinkReadResponse.SinkResult;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Serves SinkRead on a partition's leader: the batches that a {@code read_committed} consumer would process. Thread-safe. */
public final class SinkReadService implements PeerService<SinkReadRequest, SinkReadResponse> {
    private static final System.Logger LOG = System.getLogger(SinkReadService.class.getName());

    private final ReplicaManager partitions;
    private final Executor readers;
    private final SinkWakeUps wakeUps;

    public SinkReadService(ReplicaManager partitions, Executor readers, PeerRequests peers) {
        this.wakeUps = new SinkWakeUps(peers);
        this.partitions = partitions;
        this.readers = readers;
    }

    @Override
    public CompletionStage<SinkReadResponse> handle(SinkReadRequest request) {
        return CompletableFuture.supplyAsync(() -> readAll(request), readers);
    }

    private SinkReadResponse readAll(SinkReadRequest request) {
        List<SinkResult> results = new ArrayList<>();
        int taken = 0;
        for (SinkPartition wanted : request.partitions()) {
            PartitionLookup located = partitions.find(request.topicId(), "", wanted.index());
            Partition partition = located.partition();
            SinkResult result = partition == null
                    ? failed(located.error())
                    : read(partition, wanted, request.maxBytes() - taken, taken == 0);
            if (partition != null && result.errorCode() == ErrorCode.NONE.code() && request.wakeUpNodeId() >= 0) {
                wakeUps.add(
                        partition,
                        request.topicId(),
                        request.wakeUpNodeId(),
                        wanted.currentLeaderEpoch(),
                        result.lastStableOffset());
            }
            taken += result.batches().length;
            results.add(result);
        }
        return new SinkReadResponse().setResults(results);
    }

    private static SinkResult failed(ErrorCode error) {
        return new SinkResult().setErrorCode(error.code());
    }

    private static SinkResult read(Partition partition, SinkPartition wanted, int room, boolean atLeastOneBatch) {
        PartitionView view = partition.view();
        ErrorCode error = view.checkLeader(wanted.currentLeaderEpoch());
        if (error != ErrorCode.NONE) {
            return failed(error);
        }
        int highestEpoch = PositionEpoch.highest(wanted.lastEpoch());
        // The sink's previous node has read from a later leader. This log is outdated, and says nothing about a
        // truncation.
        if (view.leaderEpoch() < highestEpoch) {
            return failed(ErrorCode.UNKNOWN_LEADER_EPOCH);
        }
        LogSnapshot log = view.leaderLog();
        long start = partition.startOffset(log);
        long offset = Math.max(start, wanted.offset());
        long stableOffset = view.lastStableOffset();
        SinkResult result = new SinkResult()
                .setLogStartOffset(start)
                .setLastStableOffset(stableOffset)
                .setUnstableOffsets(Math.max(0, view.highWatermark() - stableOffset))
                .setNextOffset(offset)
                .setLastEpoch(
                        orBound(offset == wanted.offset() ? wanted.lastEpoch() : PositionEpoch.UNKNOWN, offset, view));
        LeaderEpochs evicted = LeaderEpochs.NONE;
        if (needsEvictedEpochs(log, start, wanted)) {
            evicted =
                    partition.remote().evictedEpochs(partition, log, Math.min(wanted.offset(), log.startOffset()) - 1);
            if (evicted == null) {
                return failed(ErrorCode.KAFKA_STORAGE_ERROR);
            }
        }
        if (diverges(log, evicted, wanted)) {
            long diverging = Math.min(offset, epochEnd(log, evicted, highestEpoch));
            long last = diverging - 1;
            int epoch = last < log.startOffset() ? evicted.epochOf(last) : log.epochOf(last);
            return result.setDivergingOffset(diverging).setDivergingEpoch(orBound(epoch, diverging, view));
        }
        if (offset >= view.lastStableOffset() || room <= 0) {
            return result;
        }
        try {
            // If the log start has just passed the offset, the next request finds the new one.
            PartitionRead read =
                    partition.read(view, FetchVisibility.COMMITTED_CONSUMER, offset, room, atLeastOneBatch);
            if (read instanceof PartitionRead.Found found) {
                return withCommitted(found.slice(), result);
            }
            return read instanceof PartitionRead.Unavailable ? failed(ErrorCode.KAFKA_STORAGE_ERROR) : result;
        } catch (IOException | RuntimeException e) {
            // A sink repeats its request many times per second, and reports an error that lasts.
            LOG.log(System.Logger.Level.DEBUG, "Cannot read partition " + partition + " for a sink", e);
            return failed(ErrorCode.KAFKA_STORAGE_ERROR);
        }
    }

    /** Replaces an unknown epoch. Only a truncation can put a record of a later leader below the high watermark. */
    private static int orBound(int epoch, long offset, PartitionView view) {
        return epoch == PositionEpoch.UNKNOWN && offset > 0 && offset <= view.highWatermark()
                ? PositionEpoch.atMost(view.leaderEpoch())
                : epoch;
    }

    /** Whether the sink's last epoch precedes the local log, or its last record is evicted and the local log does not continue it. */
    private static boolean needsEvictedEpochs(LogSnapshot log, long start, SinkPartition wanted) {
        if (wanted.lastEpoch() == PositionEpoch.UNKNOWN || wanted.offset() <= start || start == log.startOffset()) {
            return false;
        }
        int firstLocal = log.epochOf(log.startOffset());
        boolean isBound = wanted.lastEpoch() < PositionEpoch.UNKNOWN;
        return (isBound || wanted.offset() > log.startOffset())
                ? PositionEpoch.highest(wanted.lastEpoch()) < firstLocal
                : wanted.offset() < log.startOffset() || wanted.lastEpoch() != firstLocal;
    }

    /** Two logs that have the same leader epoch at an offset are equal up to that offset. */
    private static boolean diverges(LogSnapshot log, LeaderEpochs evicted, SinkPartition wanted) {
        long last = wanted.offset() - 1;
        if (last < log.startOffset()) {
            int epoch = evicted.epochOf(last);
            return epoch >= 0 && !PositionEpoch.allows(wanted.lastEpoch(), epoch);
        }
        return last >= log.endOffset() || !PositionEpoch.allows(wanted.lastEpoch(), log.epochOf(last));
    }

    /** Where the records of later epochs begin, or the log's end. */
    private static long epochEnd(LogSnapshot log, LeaderEpochs evicted, int epoch) {
        long end = epoch < evicted.latest()
                ? evicted.endOffsetFor(epoch, log.startOffset()).endOffset()
                : log.epochEnd(epoch).endOffset();
        return end < 0 ? log.endOffset() : end;
    }

    /** Adds the batches to the result, and releases the slice. */
    private static SinkResult withCommitted(ReadResult.FetchSlice slice, SinkResult result) throws IOException {
        byte[] bytes = slice.records().readAndRelease();
        Predicate<RecordBatch> isAborted = slice.abortedBatches();
        ByteBuf batches = Unpooled.wrappedBuffer(bytes);
        int kept = 0;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            int size = batch.sizeInBytes();
            if (!batch.hasValidCrc()) {
                throw new IOException("the batch at offset " + batch.baseOffset() + " fails its CRC check");
            }
            if (GapBatches.lacksRecords(batch, result.nextOffset())) {
                result.setCompacted(true);
            }
            result.setNextOffset(batch.nextOffset()).setLastEpoch(batch.partitionLeaderEpoch());
            if (!batch.isControl() && !isAborted.test(batch)) {
                System.arraycopy(bytes, batch.start(), bytes, kept, size);
                kept += size;
            }
        }
        return result.setBatches(kept == bytes.length ? bytes : Arrays.copyOf(bytes, kept));
    }
}
