package io.rowlock.http.api.records;

import io.rowlock.admin.redrive.DeadLetter;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.json.ShownBytes;
import io.rowlock.protocol.record.TimestampType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows records to one caller, whose rights apply to the schemas. */
final class RecordJson {

    /**
     * The parts of a record that a response shows.
     *
     * @param headerBytes applies to each name and each value
     */
    private record Limits(int contentBytes, int headers, int headerBytes) {}

    private static final Limits LISTED = new Limits(16 << 10, 100, 1 << 10);
    private static final Limits SINGLE = new Limits(4 << 20, 1000, 256 << 10);
    private static final int ALL_HEADERS_BYTES_MAX = 1 << 20;
    private static final int OVERHEAD_BYTES = 64;

    private final Call call;
    private final RecordDecoder decoder;

    RecordJson(Call call, RecordDecoder decoder) {
        this.call = call;
        this.decoder = decoder;
    }

    /** Returns about the memory that a record takes. */
    static long size(IncomingRecord record) {
        return size(record.key(), record.value(), record.headers());
    }

    static long size(byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {
        long size = OVERHEAD_BYTES + length(key) + length(value);
        for (RecordHeader header : headers) {
            size += OVERHEAD_BYTES + header.name().length() + length(header.value());
        }
        return size;
    }

    static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    Optional<RecordDecoder.Decoded> decode(IncomingRecord record, boolean isKey) {
        byte[] bytes = isKey ? record.key() : record.value();
        return bytes == null
                ? Optional.empty()
                : decoder.decode(call.gateway(), call.caller(), new RecordDecoder.Field(record.topic(), isKey), bytes);
    }

    List<ShownRecord> list(List<IncomingRecord> records) {
        return records.stream().map(record -> new View(LISTED).of(record)).toList();
    }

    ShownRecord single(IncomingRecord record) {
        return new View(SINGLE).of(record);
    }

    /** Applies limits to one record. */
    private final class View {

        private final int contentMax;
        private final int headerMax;
        private final int headersMax;
        private long headerBytesLeft = ALL_HEADERS_BYTES_MAX;
        private boolean truncated;

        View(Limits limits) {
            this.contentMax = limits.contentBytes();
            this.headerMax = limits.headerBytes();
            this.headersMax = limits.headers();
        }

        ShownRecord of(IncomingRecord record) {
            List<ShownRecord.Header> headers = record.headers().stream()
                    .limit(headersMax)
                    .map(header -> new ShownRecord.Header(
                            text(header.name(), headerLimit(header.name().length())),
                            bytes(header.value(), headerLimit(length(header.value())))))
                    .toList();
            // These calls set the field truncated.
            ShownBytes key = content(record, true);
            ShownBytes value = content(record, false);
            ShownRecord.Origin origin = DeadLetter.of(record).map(this::origin).orElse(null);
            return new ShownRecord(
                    record.partition(),
                    record.offset(),
                    record.timestampMillis(),
                    record.timestampType() == TimestampType.LOG_APPEND_TIME ? "LogAppendTime" : "CreateTime",
                    key,
                    value,
                    headers,
                    origin,
                    truncated || record.headers().size() > headersMax);
        }

        private ShownRecord.Origin origin(DeadLetter letter) {
            return new ShownRecord.Origin(
                    letter.format(),
                    text(letter.topic(), headerMax),
                    letter.partition(),
                    letter.offset(),
                    letter.reason() == null ? null : text(letter.reason(), headerMax));
        }

        /** Returns the limit of a header's name or value, and charges it to the limit of all headers. */
        private int headerLimit(long length) {
            int limit = (int) Math.min(headerMax, headerBytesLeft);
            headerBytesLeft -= Math.min(length, limit);
            return limit;
        }

        private @Nullable ShownBytes content(IncomingRecord record, boolean isKey) {
            ShownBytes bytes = bytes(isKey ? record.key() : record.value(), contentMax);
            if (bytes == null) {
                return null;
            }
            return decode(record, isKey)
                    .map(decoded -> bytes.with(new ShownBytes.Decoded(
                            decoded.schemaId(),
                            decoded.schemaType(),
                            text(decoded.json(), contentMax),
                            decoded.json().length() > contentMax)))
                    .orElse(bytes);
        }

        private @Nullable ShownBytes bytes(byte @Nullable [] bytes, int limit) {
            truncated |= length(bytes) > limit;
            return bytes == null ? null : ShownBytes.of(bytes, bytes.length, limit);
        }

        private String text(String text, int limit) {
            if (text.length() <= limit) {
                return text;
            }
            truncated = true;
            return text.substring(0, Character.isLowSurrogate(text.charAt(limit)) ? limit - 1 : limit);
        }
    }
}
