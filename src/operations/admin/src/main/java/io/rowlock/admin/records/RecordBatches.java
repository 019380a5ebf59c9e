package io.rowlock.admin.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the batches of Produce requests. */
public final class RecordBatches {

    /** One record, or the size of the batch, causes these errors. The halves of such a batch are sent separately. */
    public static final Set<ErrorCode> RECORD_ERRORS = Set.of(
            ErrorCode.MESSAGE_TOO_LARGE,
            ErrorCode.RECORD_LIST_TOO_LARGE,
            ErrorCode.INVALID_RECORD,
            ErrorCode.INVALID_TIMESTAMP);

    private RecordBatches() {}

    /** A record without a timestamp gets the current time. */
    public static ByteBuf build(RecordBatchBuilder builder, List<OutgoingRecord> records) {
        long now = System.currentTimeMillis();
        for (OutgoingRecord record : records) {
            builder.add(
                    Objects.requireNonNullElse(record.timestampMillis(), now),
                    wrap(record.key()),
                    wrap(record.value()),
                    record.headers().stream()
                            .map(header -> new RecordReader.Header(
                                    Unpooled.wrappedBuffer(header.name().getBytes(UTF_8)), wrap(header.value())))
                            .toList());
        }
        return builder.build();
    }

    private static @Nullable ByteBuf wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : Unpooled.wrappedBuffer(bytes);
    }
}
