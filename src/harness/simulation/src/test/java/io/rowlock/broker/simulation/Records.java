package io.rowlock.broker.simulation;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Iterates over the records of responses and logs. */
public final class Records {
    private static final long PLAIN_BYTES_MAX = 1 << 20;

    private Records() {}

    /** Iterates over whole batches, without moving the indexes of {@code bytes}. */
    public static void forEachBatch(ByteBuf bytes, Consumer<RecordBatch> action) {
        int at = bytes.readerIndex();
        while (bytes.writerIndex() - at >= RecordBatch.HEADER_BYTES) {
            RecordBatch batch = new RecordBatch(bytes, at);
            if (batch.sizeInBytes() > bytes.writerIndex() - at) {
                return;
            }
            if (!batch.hasValidCrc()) {
                throw new AssertionError("a batch with a wrong checksum: " + batch);
            }
            action.accept(batch);
            at += batch.sizeInBytes();
        }
    }

    /** Each record's offset and value. A transaction marker has the value {@code marker-<offset>}. */
    public static void forEach(ByteBuf bytes, BiConsumer<Long, String> action) {
        forEachBatch(bytes, batch -> forEach(batch, action));
    }

    public static void forEach(RecordBatch batch, BiConsumer<Long, String> action) {
        if (batch.isControl()) {
            action.accept(batch.baseOffset(), "marker-" + batch.baseOffset());
            return;
        }
        try (RecordReader reader = RecordReader.open(batch, PLAIN_BYTES_MAX)) {
            while (reader.next()) {
                ByteBuf value = reader.value();
                action.accept(reader.offset(), value == null ? "null" : value.toString(StandardCharsets.UTF_8));
            }
        } catch (InvalidRecordsException e) {
            throw new AssertionError(e);
        }
    }

    public static boolean isCommit(RecordBatch marker) {
        return Objects.requireNonNull(EndTransactionMarker.of(marker)).commit();
    }

    public static List<RecordBatch> batches(LogSnapshot log) {
        List<RecordBatch> all = new ArrayList<>();
        for (long from = log.startOffset();
                from < log.endOffset();
                from = all.get(all.size() - 1).nextOffset()) {
            forEachBatch(ReplicaInvariants.read(log, from, log.endOffset()), all::add);
        }
        return all;
    }
}
