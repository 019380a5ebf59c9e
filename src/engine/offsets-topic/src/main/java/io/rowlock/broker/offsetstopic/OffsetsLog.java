package io.rowlock.broker.offsetstopic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.offsetstopic.PublishedOffsets.Change;
import io.rowlock.broker.partition.AppendOutcome;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionAppend;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.ReadResult;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordBatches;
import io.rowlock.protocol.record.RecordReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads and appends to the topic's partition during one leader epoch of this node. Calls must not overlap. */
final class OffsetsLog {

    private static final System.Logger LOG = System.getLogger(OffsetsLog.class.getName());

    private static final int READ_BYTES = 1024 * 1024;
    private static final int BATCH_BYTES = 256 * 1024;
    private static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(10);

    private final Partition partition;
    private final int leaderEpoch;
    private final long startOffset;
    private final Clock clock;
    private final PublishedOffsets published;
    private long nextOffset;

    OffsetsLog(Partition partition, PartitionView leading, Clock clock, int offsetsMax) {
        this.partition = partition;
        this.leaderEpoch = leading.leaderEpoch();
        this.startOffset = leading.leaderLog().startOffset();
        this.nextOffset = startOffset;
        this.clock = clock;
        this.published = new PublishedOffsets(offsetsMax);
    }

    PublishedOffsets published() {
        return published;
    }

    /** Whether the log still has the records that were read. In another leader epoch, it may have been truncated. */
    boolean describes(Partition current, PartitionView leading) {
        return current == partition
                && leading.leaderEpoch() == leaderEpoch
                && leading.leaderLog().startOffset() == startOffset;
    }

    boolean isLeader() {
        return partition.view().checkLeader(leaderEpoch) == ErrorCode.NONE;
    }

    /** Applies the next batches to {@link #published}, and returns false at the log's end. Blocks on the disk. */
    boolean readMore() {
        PartitionView view = partition.view();
        requireNoError(view.checkLeader(leaderEpoch));
        LogSnapshot log = view.leaderLog();
        if (nextOffset >= log.endOffset()) {
            return false;
        }
        try {
            if (!(log.read(nextOffset, log.endOffset(), READ_BYTES, true) instanceof ReadResult.FetchSlice slice)) {
                throw new IOException("retention has deleted offset " + nextOffset);
            }
            byte[] bytes = slice.records().readAndRelease();
            ByteBuf batches = Unpooled.wrappedBuffer(bytes);
            for (RecordBatch batch : RecordBatches.in(batches)) {
                apply(batch);
                nextOffset = batch.nextOffset();
            }
            return bytes.length > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Skips an invalid batch, whose offsets the next scan writes again. */
    private void apply(RecordBatch batch) {
        if (batch.isControl()) {
            return;
        }
        try (RecordReader records = RecordReader.open(batch, READ_BYTES)) {
            while (records.next()) {
                published.apply(records.key(), records.value());
            }
        } catch (InvalidRecordsException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Skipping the invalid batch at offset " + batch.baseOffset() + " of " + partition + ": "
                            + e.getMessage());
        }
    }

    /** Appends the records in order, one batch at a time, with {@code acks=all}. */
    CompletionStage<Void> append(List<Change> changes) {
        if (changes.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE);
        long now = clock.wallMillis();
        int count = 0;
        for (int bytes = 0; count < changes.size() && bytes < BATCH_BYTES; count++) {
            Change change = changes.get(count);
            byte[] value = change.value();
            batch.add(now, change.key(), value);
            bytes += change.key().length + (value == null ? 0 : value.length);
        }
        List<Change> rest = changes.subList(count, changes.size());
        return appendBatch(batch.build()).thenCompose(outcome -> {
            requireNoError(outcome.error());
            return append(rest);
        });
    }

    /**
     * Checks the leader epoch on the owner. Another leader may have published newer offsets since this node read its own, and a
     * monitor would take the older ones for a rewind.
     */
    private CompletionStage<AppendOutcome> appendBatch(ByteBuf batch) {
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        long deadline = clock.monotonicNanos() + REPLICATION_TIMEOUT.toNanos();
        partition.owner().execute(partition, () -> {
            if (isLeader()) {
                PartitionAppend append =
                        new PartitionAppend(partition, batch, PartitionAppend.ACKS_ALL, deadline, outcome::complete);
                partition.owner().append(List.of(append), Runnable::run);
            } else {
                outcome.complete(new AppendOutcome(ErrorCode.NOT_LEADER_OR_FOLLOWER, null, -1, -1, -1));
            }
        });
        return outcome;
    }

    private void requireNoError(ErrorCode error) {
        if (error != ErrorCode.NONE) {
            throw new IllegalStateException(partition + " reports " + error);
        }
    }
}
