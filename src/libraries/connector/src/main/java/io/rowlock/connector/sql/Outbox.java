package io.rowlock.connector.sql;

import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.ScheduledDelivery;
import io.rowlock.positions.SqlSession;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Calls {@code rowlock.produce}, {@code rowlock.produce_many}, {@code rowlock.schedule} and {@code rowlock.cancel}. */
public final class Outbox {

    private static final String PRODUCE =
            "SELECT rowlock.produce(?::text, ?::bytea, ?::bytea, ?::text::jsonb, ?::integer)";

    private static final String PRODUCE_MANY =
            "SELECT rowlock.produce_many(?::text, ?::bytea[], ?::bytea[], ?::text[]::jsonb[], ?::integer[]) IS NULL";

    /** Named arguments give the record's parameters the positions that they have in {@link #PRODUCE}. */
    private static final String SCHEDULE =
            "SELECT rowlock.schedule(topic => ?::text, key => ?::bytea, value => ?::bytea,"
                    + " headers => ?::text::jsonb, partition => ?::integer, id => coalesce(?::text, gen_random_uuid()::text), due => ?::text::timestamptz)";

    private static final String READ_LIMIT = "SELECT coalesce(current_setting('rowlock.max_record_bytes', true), '')";
    private static final String SET_LIMIT = "SELECT set_config('rowlock.max_record_bytes', ?, true)";

    private static final char REPLACEMENT = 0xFFFD;

    private Outbox() {}

    /**
     * Writes the copy of a failed record, which would stop its channel if the outbox rejected it. The source topic has accepted the
     * record, so the size limit is left to the target topic. PostgreSQL's text has no NUL, so U+FFFD replaces that in header names.
     */
    static CompletionStage<?> writeCopy(SqlSession session, OutgoingRecord copy) {
        List<RecordHeader> headers = copy.headers().stream()
                .map(header -> new RecordHeader(header.name().replace('\0', REPLACEMENT), header.value()))
                .toList();
        OutgoingRecord storable = new OutgoingRecord(
                copy.topic(), copy.partition(), copy.timestampMillis(), copy.key(), copy.value(), headers);
        // The limit is restored, because the application's method may run later in this transaction.
        return session.query(READ_LIMIT)
                .thenCompose(limit -> session.query(SET_LIMIT, Integer.toString(Integer.MAX_VALUE))
                        .thenCompose(raised -> write(session, storable, null))
                        .thenCompose(written -> session.query(SET_LIMIT, limit.get(0)[0])));
    }

    /** @param delivery null to write the record without a delay */
    public static CompletionStage<List<Object[]>> write(
            SqlSession session, OutgoingRecord record, @Nullable ScheduledDelivery delivery) {
        if (record.timestampMillis() != null) {
            return CompletableFuture.failedFuture(new SQLException(
                    "A record for topic " + record.topic() + " sets a timestamp, which the outbox cannot store."
                            + " Remove it, or send it in a header",
                    "22023"));
        }
        String headers = json(record.headers());
        if (delivery == null) {
            return session.query(PRODUCE, record.topic(), record.key(), record.value(), headers, record.partition());
        }
        // PostgreSQL would round to the nearest microsecond, which can be early.
        String due =
                delivery.getDue().plusNanos(999).truncatedTo(ChronoUnit.MICROS).toString();
        return session.query(
                SCHEDULE,
                record.topic(),
                record.key(),
                record.value(),
                headers,
                record.partition(),
                delivery.getId(),
                due);
    }

    /** Returns whether the record was still pending. */
    public static CompletionStage<Boolean> cancel(SqlSession session, String id) {
        return session.test("SELECT rowlock.cancel(?::text)", id);
    }

    /** @param records of one topic, without timestamps */
    static CompletionStage<List<Object[]>> writeAll(SqlSession session, List<OutgoingRecord> records) {
        return session.query(
                PRODUCE_MANY,
                records.get(0).topic(),
                records.stream().map(OutgoingRecord::key).toArray(byte[][]::new),
                records.stream().map(OutgoingRecord::value).toArray(byte[][]::new),
                records.stream().map(record -> json(record.headers())).toArray(String[]::new),
                records.stream().map(OutgoingRecord::partition).toArray(Integer[]::new));
    }

    private static @Nullable String json(List<RecordHeader> headers) {
        if (headers.isEmpty()) {
            return null;
        }
        JsonArray all = new JsonArray();
        for (RecordHeader header : headers) {
            byte[] value = header.value();
            JsonObject one = new JsonObject().put("key", header.name());
            all.add(
                    value == null
                            ? one.putNull("value")
                            : one.put("base64", Base64.getEncoder().encodeToString(value)));
        }
        return all.encode();
    }
}
