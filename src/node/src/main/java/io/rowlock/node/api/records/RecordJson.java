package io.rowlock.node.api.records;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.node.api.request.Call;
import io.rowlock.node.api.request.Json;
import io.rowlock.node.registry.RecordDecoder;
import io.rowlock.protocol.record.TimestampType;
import io.vertx.core.json.JsonObject;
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

    JsonObject list(List<IncomingRecord> records) {
        return new JsonObject()
                .put(
                        "items",
                        records.stream()
                                .map(record -> new View(LISTED).of(record))
                                .toList());
    }

    JsonObject single(IncomingRecord record) {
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

        JsonObject of(IncomingRecord record) {
            List<JsonObject> headers = record.headers().stream()
                    .limit(headersMax)
                    .map(header -> new JsonObject()
                            .put(
                                    "name",
                                    text(
                                            header.name(),
                                            headerLimit(header.name().length())))
                            .put("value", bytes(header.value(), headerLimit(length(header.value())))))
                    .toList();
            JsonObject json = new JsonObject()
                    .put("partition", record.partition())
                    .put("offset", Json.int64(record.offset()))
                    .put("timestamp", Json.int64(record.timestampMillis()))
                    .put(
                            "timestampType",
                            record.timestampType() == TimestampType.LOG_APPEND_TIME ? "LogAppendTime" : "CreateTime")
                    .put("key", content(record, true))
                    .put("value", content(record, false))
                    .put("headers", headers);
            DeadLetter.of(record)
                    .ifPresent(letter -> json.put(
                            "deadLetter",
                            new JsonObject()
                                    .put("format", letter.format())
                                    .put("topic", text(letter.topic(), headerMax))
                                    .put("partition", letter.partition())
                                    .put("offset", Json.int64(letter.offset()))
                                    .put("reason", letter.reason() == null ? null : text(letter.reason(), headerMax))));
            return json.put("truncated", truncated || record.headers().size() > headersMax);
        }

        /** Returns the limit of a header's name or value, and charges it to the limit of all headers. */
        private int headerLimit(long length) {
            int limit = (int) Math.min(headerMax, headerBytesLeft);
            headerBytesLeft -= Math.min(length, limit);
            return limit;
        }

        private @Nullable JsonObject content(IncomingRecord record, boolean isKey) {
            JsonObject json = bytes(isKey ? record.key() : record.value(), contentMax);
            if (json != null) {
                decode(record, isKey)
                        .ifPresent(decoded -> json.put(
                                "schema",
                                new JsonObject()
                                        .put("id", decoded.schemaId())
                                        .put("type", decoded.schemaType())
                                        .put("json", text(decoded.json(), contentMax))
                                        .put("truncated", decoded.json().length() > contentMax)));
            }
            return json;
        }

        private @Nullable JsonObject bytes(byte @Nullable [] bytes, int limit) {
            truncated |= length(bytes) > limit;
            return bytes == null ? null : Json.bytes(bytes, bytes.length, limit);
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
