package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.topic.DeadLetterTopics;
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
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the partitions that hold dead letters, by a default name or by the headers of their first record. It reads that record once,
 * and blocks on the disk. Not thread-safe.
 */
final class DeadLetterPartitions {

    private static final System.Logger LOG = System.getLogger(DeadLetterPartitions.class.getName());

    /** Channels and inboxes, share groups, and Spring Kafka name a dead letter's source topic in these headers. */
    private static final Set<String> HEADERS =
            Set.of("dead-letter-topic", "__dlq.errors.topic", "kafka_dlt-original-topic");

    private static final long DECOMPRESSED_BYTES_MAX = 16 << 20;

    private final OffsetInspector inspector;
    private final Clock clock;
    private Map<PartitionId, Boolean> known = Map.of();

    DeadLetterPartitions(OffsetInspector inspector, Clock clock) {
        this.inspector = inspector;
        this.clock = clock;
    }

    /** Returns those that this node leads, and that hold dead letters. It reads for a limited time, and the next call gets further. */
    List<Partition> among(List<Partition> replicas, GroupSettings.DeadLetters settings) {
        long deadline = inspector.deadline();
        Map<PartitionId, Boolean> next = new HashMap<>();
        List<Partition> found = new ArrayList<>();
        for (Partition partition : replicas) {
            PartitionView view = partition.view();
            if (view.checkLeader(-1) != ErrorCode.NONE
                    || partition.startOffset(view.leaderLog()) >= view.lastStableOffset()) {
                continue;
            }
            Boolean holdsLetters = known.get(partition.key().id());
            if (DeadLetterTopics.isDefaultName(partition.key().topic(), settings)) {
                holdsLetters = true;
            } else if (holdsLetters == null && clock.monotonicNanos() - deadline < 0) {
                holdsLetters = startsWithLetter(partition, view, deadline);
            }
            if (holdsLetters != null) {
                next.put(partition.key().id(), holdsLetters);
                if (holdsLetters) {
                    found.add(partition);
                }
            }
        }
        known = next;
        return found;
    }

    /** Returns null if no record is readable now. */
    private @Nullable Boolean startsWithLetter(Partition partition, PartitionView view, long deadline) {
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
                return scanner.next() && isLetter(scanner.load());
            } finally {
                found.slice().records().release();
            }
        } catch (IOException | RuntimeException e) {
            // The replica itself reports damage and a failed disk.
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the first record of " + partition, e);
            return null;
        }
    }

    private static boolean isLetter(RecordBatch batch) {
        try (RecordReader reader = RecordReader.open(batch, DECOMPRESSED_BYTES_MAX)) {
            reader.limitHeaders();
            return reader.next()
                    && reader.headers().stream()
                            .anyMatch(header -> HEADERS.contains(header.key().toString(StandardCharsets.UTF_8)));
        } catch (InvalidRecordsException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot decode " + batch, e);
            return false;
        }
    }
}
