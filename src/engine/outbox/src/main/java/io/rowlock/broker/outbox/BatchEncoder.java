package io.rowlock.broker.outbox;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.ParkReason;
import io.rowlock.broker.partition.InternalBatch;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.BatchValidation;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes rows as a record batch, and applies the validators that Produce applies. The sequence is always 0, which a leader accepts
 * for each new epoch, whether it knows the producer or not.
 *
 * @param nowMillis the time for the validation of timestamps
 */
record BatchEncoder(PartitionSettings settings, long producerId, short producerEpoch, long nowMillis) {
    /** The most that a record's encoding adds to its key and value. */
    private static final int RECORD_OVERHEAD_MAX = 36;

    private static final int HEADER_OVERHEAD_MAX = 10;

    InternalBatch encode(List<OutboxRow> rows) {
        RecordBatchBuilder builder =
                new RecordBatchBuilder(CompressionType.NONE).producer(producerId, producerEpoch, 0);
        for (OutboxRow row : rows) {
            List<RecordReader.Header> headers = new ArrayList<>(row.headers().size());
            for (OutboxRow.Header header : row.headers()) {
                ByteBuf key = Unpooled.wrappedBuffer(header.key().getBytes(StandardCharsets.UTF_8));
                headers.add(new RecordReader.Header(key, wrap(header.value())));
            }
            builder.add(row.timestamp(), wrap(row.key()), wrap(row.value()), headers);
        }
        return InternalBatch.validate(builder.build(), settings, nowMillis);
    }

    /** Returns why the topic rejects this row's record, or null. */
    OutboxRow.@Nullable Defect check(OutboxRow row) {
        BatchValidation.Invalid invalid = encode(List.of(row)).invalid();
        return invalid == null
                ? null
                : new OutboxRow.Defect(
                        invalid.error() == ErrorCode.MESSAGE_TOO_LARGE ? ParkReason.TOO_LARGE : ParkReason.INVALID,
                        "Topic " + row.topic() + " rejects the record: " + invalid.message());
    }

    /** The number of leading rows that fit into one batch, and at least 1. */
    int fitting(List<OutboxRow> rows) {
        long room = (long) InternalBatch.maxBytes(settings) - RecordBatch.HEADER_BYTES;
        int count = 0;
        for (OutboxRow row : rows) {
            room -= row.size()
                    + RECORD_OVERHEAD_MAX
                    + (long) HEADER_OVERHEAD_MAX * row.headers().size();
            if (room < 0 && count > 0) {
                break;
            }
            count++;
        }
        return count;
    }

    private static @Nullable ByteBuf wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : Unpooled.wrappedBuffer(bytes);
    }
}
