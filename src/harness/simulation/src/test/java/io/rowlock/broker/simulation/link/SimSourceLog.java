package io.rowlock.broker.simulation.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.simulation.Records;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One partition of a link's source. It remembers every history that it has had, so that a test can tell a splice from a copy. */
final class SimSourceLog {

    /** Writes one idempotent batch in the source, and later produces in the promoted topic with the same id and sequence. */
    static final long COLLIDING_PRODUCER = 7;

    /** A batch, which all histories share that have it. */
    static final class Batch {
        final byte[] bytes;
        boolean compacted;

        Batch(byte[] bytes) {
            this.bytes = bytes;
        }

        RecordBatch header() {
            return new RecordBatch(Unpooled.wrappedBuffer(bytes));
        }

        boolean isCopiedAs(RecordBatch copy) {
            RecordBatch original = header();
            return copy.baseOffset() == original.baseOffset() && copy.crc() == original.crc();
        }

        /**
         * A replica with a full disk erases the records of its first batch that are below the log start. Each record that remains
         * from {@code logStart} on must be the original's.
         */
        boolean isErasedAs(RecordBatch copy, long logStart, long deletedBelow) {
            RecordBatch original = header();
            long firstLeft =
                    valuesFrom(copy, logStart).keySet().stream().findFirst().orElse(copy.nextOffset());
            long start = Math.max(logStart, Math.min(deletedBelow, firstLeft));
            return copy.baseOffset() == original.baseOffset()
                    && copy.baseOffset() < start
                    && copy.lastOffset() == original.lastOffset()
                    && copy.producerId() == original.producerId()
                    && valuesFrom(copy, start).equals(valuesFrom(original, start));
        }

        private static Map<Long, String> valuesFrom(RecordBatch batch, long start) {
            NavigableMap<Long, String> values = new TreeMap<>();
            Records.forEach(batch, values::put);
            return values.tailMap(start);
        }
    }

    /** The log as one broker sees it. */
    record View(int leader, int epoch, long start, long end, List<Batch> batches) {

        /** As OffsetForLeaderEpoch: the largest epoch up to {@code wanted}, and its end. */
        EpochEnd endOf(int wanted) {
            if (wanted > epoch) {
                return EpochEnd.UNKNOWN;
            }
            int found = wanted;
            for (Batch batch : batches) {
                int written = batch.header().partitionLeaderEpoch();
                if (written > wanted) {
                    return new EpochEnd(found, batch.header().baseOffset());
                }
                found = written;
            }
            return new EpochEnd(wanted == epoch ? epoch : found, end);
        }
    }

    private final List<List<Batch>> histories = new ArrayList<>();
    private List<Batch> batches = new ArrayList<>();
    private int leader = 1;
    private int epoch;
    private final long firstOffset;
    private long start;
    private long end;
    private int written;

    SimSourceLog(long start) {
        this.firstOffset = start;
        this.start = start;
        this.end = start;
        histories.add(batches);
    }

    View view() {
        return new View(leader, epoch, start, end, List.copyOf(batches));
    }

    /** The source never had a record below this. */
    long firstOffset() {
        return firstOffset;
    }

    long start() {
        return start;
    }

    long end() {
        return end;
    }

    int leader() {
        return leader;
    }

    /** The last one is current. */
    List<List<Batch>> histories() {
        return histories;
    }

    /** @param producer -1 for none */
    void write(int records, long producer, boolean transactional) {
        RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE);
        if (producer >= 0) {
            batch.producer(producer, (short) 0, 0);
        }
        if (transactional) {
            batch.transactional();
        }
        for (int i = 0; i < records; i++) {
            batch.add(written, null, ("source-" + written++).getBytes(StandardCharsets.UTF_8));
        }
        append(batch.build());
    }

    void endTransaction(long producer, boolean commit) {
        append(new EndTransactionMarker(commit, 0).toBatch(producer, (short) 0, written++));
    }

    private void append(ByteBuf bytes) {
        RecordBatch batch = new RecordBatch(bytes);
        batch.setBaseOffset(end);
        batch.setPartitionLeaderEpoch(epoch);
        end = batch.nextOffset();
        batches.add(new Batch(ByteBufUtil.getBytes(bytes)));
    }

    Set<Long> openTransactions() {
        Set<Long> open = new TreeSet<>();
        for (Batch batch : batches) {
            RecordBatch header = batch.header();
            if (header.isControl()) {
                open.remove(header.producerId());
            } else if (header.isTransactional()) {
                open.add(header.producerId());
            }
        }
        return open;
    }

    void elect(int next) {
        leader = next;
        epoch++;
    }

    /**
     * Loses the last batches in an unclean election.
     *
     * @param retried whether other records take their offsets, and a producer's retry puts the very last batch where it was
     */
    void truncate(int count, boolean retried) {
        int kept = Math.max(0, batches.size() - count);
        // The elected replica's log ends with a batch that it has.
        while (kept > 0 && batches.get(kept - 1).compacted) {
            kept--;
        }
        if (kept == batches.size() || batches.get(kept).header().baseOffset() < start) {
            return;
        }
        RecordBatch last = batches.get(batches.size() - 1).header();
        end = batches.get(kept).header().baseOffset();
        batches = new ArrayList<>(batches.subList(0, kept));
        histories.add(batches);
        epoch++;
        if (retried && last.baseOffset() > end) {
            write((int) (last.baseOffset() - end), -1, false);
            append(last.buffer().copy());
        }
    }

    /** The log may then start in the middle of a batch. */
    void deleteBefore(long offset) {
        start = Math.max(start, Math.min(offset, end));
    }

    /** Removes a batch that has no producer and is not the last one. Returns whether it did. */
    boolean compact(int index) {
        boolean removable =
                index < batches.size() - 1 && !batches.get(index).header().hasProducerId();
        if (removable) {
            batches.get(index).compacted = true;
        }
        return removable;
    }

    int batchCount() {
        return batches.size();
    }
}
