package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the partitions that hold a kind of records, by their name or by the headers of their first record. It reads that record once,
 * and blocks on the disk. Not thread-safe.
 */
final class PartitionsByHeader {

    private static final System.Logger LOG = System.getLogger(PartitionsByHeader.class.getName());

    private static final long DECOMPRESSED_BYTES_MAX = 16 << 20;

    private final OffsetInspector inspector;
    private final Clock clock;
    private final Set<String> headers;
    private Map<PartitionId, Boolean> known = Map.of();

    PartitionsByHeader(OffsetInspector inspector, Clock clock, Set<String> headers) {
        this.headers = headers;
        this.inspector = inspector;
        this.clock = clock;
    }

    /** Returns those that this node leads, and that hold such records. It reads for a limited time, and the next call gets further. */
    List<Partition> among(List<Partition> replicas, Predicate<String> isCertainTopic) {
        long deadline = inspector.deadline();
        Map<PartitionId, Boolean> next = new HashMap<>();
        List<Partition> found = new ArrayList<>();
        for (Partition partition : replicas) {
            PartitionView view = partition.view();
            if (view.checkLeader(-1) != ErrorCode.NONE
                    || partition.startOffset(view.leaderLog()) >= view.lastStableOffset()) {
                continue;
            }
            Boolean matches = known.get(partition.key().id());
            if (isCertainTopic.test(partition.key().topic())) {
                matches = true;
            } else if (matches == null && clock.monotonicNanos() - deadline < 0) {
                matches = startsWithHeader(partition, view, deadline);
            }
            if (matches != null) {
                next.put(partition.key().id(), matches);
                if (matches) {
                    found.add(partition);
                }
            }
        }
        known = next;
        return found;
    }

    /** Returns null if no record is readable now. */
    private @Nullable Boolean startsWithHeader(Partition partition, PartitionView view, long deadline) {
        LogSnapshot log = view.leaderLog();
        long localStart = Math.max(log.startOffset(), partition.startOffset(log));
        OffsetInspector.NextRecord first = inspector.nextRecord(partition, view, localStart, deadline);
        try {
            if (!first.found()
                    || !(partition.read(view, FetchVisibility.CONSUMER, first.offset(), 1, true)
                            instanceof PartitionRead.Found found)) {
                return null;
            }
            try {
                BatchScanner scanner = found.slice().records().batches();
                return scanner.next() && hasHeader(scanner.load());
            } finally {
                found.slice().records().release();
            }
        } catch (IOException | RuntimeException e) {
            // The replica itself reports damage and a failed disk.
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the first record of " + partition, e);
            return null;
        }
    }

    private boolean hasHeader(RecordBatch batch) {
        try (RecordReader reader = RecordReader.open(batch, DECOMPRESSED_BYTES_MAX)) {
            reader.limitHeaders();
            return reader.next()
                    && reader.headers().stream()
                            .anyMatch(header -> headers.contains(header.key().toString(StandardCharsets.UTF_8)));
        } catch (InvalidRecordsException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot decode " + batch, e);
            return false;
        }
    }
}
