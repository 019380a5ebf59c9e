package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.peer.PeerService;
import io.rowlock.log.LogView;
import io.rowlock.log.ReadResult;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.InspectOffsetsRequest;
import io.rowlock.protocol.message.InspectOffsetsRequest.InspectedPartition;
import io.rowlock.protocol.message.InspectOffsetsResponse;
import io.rowlock.protocol.message.InspectOffsetsResponse.FailingRecord;
import io.rowlock.protocol.message.InspectOffsetsResponse.OffsetInspection;
import io.rowlock.protocol.message.InspectOffsetsResponse.PartitionInspection;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.TimestampType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the first record that a consumer at some offset has not read, and serves InspectOffsets. It reads only batch headers. Thread-safe. */
public final class OffsetInspector implements PeerService<InspectOffsetsRequest, InspectOffsetsResponse> {

    private static final System.Logger LOG = System.getLogger(OffsetInspector.class.getName());
    private static final int READ_BYTES = 16 << 10;
    private static final int READS_MAX = 16;
    private static final int CACHED_MAX = 50_000;

    /** A request reads for so long. The next one finds those results in the cache, and gets further. */
    private static final Duration READ_TIME = Duration.ofSeconds(1);

    /** The size for which the bucket's index is searched. It cannot tell the share of an arbitrary offset. */
    private static final int TIERED_PERCENT = ConsumerAlerts.NEAR_RETENTION_PERCENT;

    /**
     * No committed record lies between the inspected offset and {@code offset}.
     *
     * @param found whether one is known to be at {@code offset}
     * @param timestampMillis the largest in its batch
     * @param ownMillis the record's timestamp if the batch's header has it, and otherwise the largest
     */
    record NextRecord(long offset, boolean found, long timestampMillis, long ownMillis) {
        static NextRecord notBefore(long offset) {
            return new NextRecord(offset, false, -1, -1);
        }
    }

    private record Key(PartitionId partition, int leaderEpoch, long offset) {}

    private final ReplicaManager partitions;
    private final Executor readers;
    private final Clock clock;
    private final ReportedFailures failures;

    /** The results that needed the disk or the bucket, least recently used first. Guarded by itself. */
    private final Map<Key, NextRecord> cached = new LinkedHashMap<>(16, 0.75f, true);

    OffsetInspector(ReplicaManager partitions, Executor readers, Clock clock, ReportedFailures failures) {
        this.failures = failures;
        this.partitions = partitions;
        this.readers = readers;
        this.clock = clock;
    }

    @Override
    public CompletionStage<InspectOffsetsResponse> handle(InspectOffsetsRequest request) {
        return Stages.supply(readers, () -> {
            long deadline = deadline();
            Map<PartitionId, List<FailingRecord>> failing = failures.current();
            return new InspectOffsetsResponse()
                    .setPartitions(request.partitions().stream()
                            .flatMap(each -> Stream.ofNullable(inspect(each, deadline)))
                            .map(each -> each.setFailures(
                                    failing.getOrDefault(new PartitionId(each.topicId(), each.index()), List.of())))
                            .toList());
        });
    }

    long deadline() {
        return clock.monotonicNanos() + READ_TIME.toNanos();
    }

    private @Nullable PartitionInspection inspect(InspectedPartition wanted, long deadline) {
        Partition partition =
                partitions.find(wanted.topicId(), "", wanted.index()).partition();
        PartitionView view = partition == null ? null : partition.view();
        if (partition == null || view == null || view.checkLeader(wanted.leaderEpoch()) != ErrorCode.NONE) {
            return null;
        }
        LogSnapshot log = view.leaderLog();
        if (partition.settings().remote().tiered()
                && !partition.remote().range(partition, log).known()) {
            return null;
        }
        long start = partition.startOffset(log);
        List<OffsetInspection> offsets = new ArrayList<>();
        for (long offset : wanted.offsets()) {
            NextRecord next = nextRecord(partition, view, Math.max(start, offset), deadline);
            offsets.add(new OffsetInspection()
                    .setOffset(offset)
                    .setNextRecord(next.offset())
                    .setTimestampMs(ageStartMillis(partition, log, next))
                    .setRecordTimestampMs(next.ownMillis())
                    .setSizePercent(next.found() ? sizePercent(partition, log, next.offset()) : 0));
        }
        return new PartitionInspection()
                .setTopicId(wanted.topicId())
                .setIndex(wanted.index())
                .setLogStartOffset(start)
                .setLastStableOffset(view.lastStableOffset())
                .setHighWatermark(view.highWatermark())
                .setLogEndOffset(log.endOffset())
                .setOffsets(offsets);
    }

    /** The time from which retention counts the record's age, or -1 if there is no record. */
    static long ageStartMillis(Partition partition, LogSnapshot log, NextRecord next) {
        return next.found()
                ? Math.max(
                        next.timestampMillis(),
                        partition.remote().arrivals(partition, log).of(next.offset()))
                : -1;
    }

    /** Retention deletes a segment once the later ones have reached the limit. */
    private static int sizePercent(Partition partition, LogSnapshot log, long offset) {
        RetentionConfig limits = partition.retention();
        if (!limits.deleteEnabled() || limits.bytes() == RetentionConfig.UNLIMITED) {
            return 0;
        }
        if (partition.settings().remote().tiered()) {
            long bytes = limits.bytes() / 100 * TIERED_PERCENT;
            return offset < partition.remote().startOfLastBytes(partition, bytes) ? TIERED_PERCENT : 0;
        }
        LogView segments = log.latestView();
        long later = 0;
        for (int i = segments.segmentCount() - 1; i > 0 && segments.segmentBaseOffset(i) > offset; i--) {
            later += segments.segmentSizeInBytes(i);
        }
        return (int) Math.min(100, 100.0 * later / Math.max(1, limits.bytes()));
    }

    /** For a leader. Blocks on the disk, but never waits for the bucket. */
    NextRecord nextRecord(Partition partition, PartitionView view, long offset, long deadline) {
        Key key = new Key(partition.key().id(), view.leaderEpoch(), offset);
        NextRecord next;
        synchronized (cached) {
            next = cached.getOrDefault(key, NextRecord.notBefore(offset));
        }
        for (int reads = 0; reads < READS_MAX && !next.found() && next.offset() < view.lastStableOffset(); reads++) {
            LogSnapshot log = view.leaderLog();
            boolean cold = next.offset() < log.startOffset() || !log.isHot(next.offset());
            NextRecord read = cold && clock.monotonicNanos() - deadline > 0 ? next : read(partition, view, next);
            if (read.equals(next)) {
                break;
            }
            next = read;
            if (cold) {
                remember(key, next);
            }
        }
        return next;
    }

    private void remember(Key key, NextRecord next) {
        synchronized (cached) {
            if (cached.put(key, next) == null && cached.size() > CACHED_MAX) {
                cached.remove(cached.keySet().iterator().next());
            }
        }
    }

    /** Returns {@code from} if nothing is readable now. */
    private static NextRecord read(Partition partition, PartitionView view, NextRecord from) {
        try {
            PartitionRead read =
                    partition.read(view, FetchVisibility.COMMITTED_CONSUMER, from.offset(), READ_BYTES, true);
            return read instanceof PartitionRead.Found found ? scan(found.slice(), from) : from;
        } catch (IOException | RuntimeException e) {
            // The lag in seconds is then unknown. The replica itself reports damage and a failed disk.
            LOG.log(System.Logger.Level.DEBUG, "Cannot inspect offset " + from.offset() + " of " + partition, e);
            return from;
        }
    }

    private static NextRecord scan(ReadResult.FetchSlice slice, NextRecord from) throws IOException {
        try {
            if (slice.records().sizeInBytes() == 0) {
                return from;
            }
            Predicate<RecordBatch> isAborted = slice.abortedBatches();
            BatchScanner scanner = slice.records().batches();
            long offset = from.offset();
            while (scanner.next()) {
                RecordBatch batch = scanner.batch();
                if (!batch.isControl() && batch.count() > 0 && !isAborted.test(batch) && batch.nextOffset() > offset) {
                    boolean isInHeader = offset <= batch.baseOffset()
                            && batch.timestampType() == TimestampType.CREATE_TIME
                            && batch.deleteHorizon() < 0;
                    return new NextRecord(
                            Math.max(offset, batch.baseOffset()),
                            true,
                            batch.maxTimestamp(),
                            isInHeader ? batch.baseTimestamp() : batch.maxTimestamp());
                }
                offset = Math.max(offset, batch.nextOffset());
            }
            return NextRecord.notBefore(offset);
        } finally {
            slice.records().release();
        }
    }
}
