package io.rowlock.connector.sql;

import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.ScheduledDelivery;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Calls {@code rowlock.produce} and {@code rowlock.schedule}. */
public final class Outbox {

    private static final String PRODUCE = "SELECT rowlock.produce(?::text, ?::bytea, ?::bytea, ?::jsonb, ?::integer)";

    /** Named arguments give the record's parameters the positions that they have in {@link #PRODUCE}. */
    private static final String SCHEDULE =
            "SELECT rowlock.schedule(topic => ?::text, key => ?::bytea, value => ?::bytea,"
                    + " headers => ?::jsonb, partition => ?::integer, id => coalesce(?::text, gen_random_uuid()::text), due => ?::timestamptz)";

    private static final String READ_LIMIT = "SELECT coalesce(current_setting('rowlock.max_record_bytes', true), '')";
    private static final String SET_LIMIT = "SELECT set_config('rowlock.max_record_bytes', ?, true)";

    private static final char REPLACEMENT = 0xFFFD;

    private Outbox() {}

    /**
     * Writes a record in the calling thread's JTA transaction. Blocks.
     *
     * @param delivery null to write the record without a delay
     */
    public static void write(Database database, OutgoingRecord record, @Nullable ScheduledDelivery delivery)
            throws SQLException {
        database.inCurrentTransaction(connection -> write(connection, record, delivery));
    }

    /**
     * Writes the copy of a failed record, which would stop its channel if the outbox rejected it. The source topic has accepted the
     * record, so the size limit is left to the target topic. PostgreSQL's text has no NUL, so U+FFFD replaces that in header names.
     */
    static void writeCopy(Connection connection, OutgoingRecord copy) throws SQLException {
        List<RecordHeader> headers = copy.headers().stream()
                .map(header -> new RecordHeader(header.name().replace('\0', REPLACEMENT), header.value()))
                .toList();
        String limit;
        try (PreparedStatement read = connection.prepareStatement(READ_LIMIT);
                ResultSet row = read.executeQuery()) {
            row.next();
            limit = row.getString(1);
        }
        setLimit(connection, Integer.toString(Integer.MAX_VALUE));
        write(
                connection,
                new OutgoingRecord(
                        copy.topic(), copy.partition(), copy.timestampMillis(), copy.key(), copy.value(), headers),
                null);
        // The application's method may run later in this transaction.
        setLimit(connection, limit);
    }

    private static void setLimit(Connection connection, String bytes) throws SQLException {
        try (PreparedStatement set = connection.prepareStatement(SET_LIMIT)) {
            set.setString(1, bytes);
            set.execute();
        }
    }

    private static boolean write(Connection connection, OutgoingRecord record, @Nullable ScheduledDelivery delivery)
            throws SQLException {
        if (record.timestampMillis() != null) {
            throw new SQLException(
                    "A record for topic " + record.topic() + " sets a timestamp, which the outbox cannot store."
                            + " Remove it, or send it in a header",
                    "22023");
        }
        try (PreparedStatement produce = connection.prepareStatement(delivery == null ? PRODUCE : SCHEDULE)) {
            produce.setString(1, record.topic());
            produce.setBytes(2, record.key());
            produce.setBytes(3, record.value());
            produce.setString(4, record.headers().isEmpty() ? null : json(record.headers()));
            produce.setObject(5, record.partition(), Types.INTEGER);
            if (delivery != null) {
                produce.setString(6, delivery.getId());
                // PostgreSQL would round to the nearest microsecond, which can be early.
                produce.setString(
                        7,
                        delivery.getDue()
                                .plusNanos(999)
                                .truncatedTo(ChronoUnit.MICROS)
                                .toString());
            }
            return produce.execute();
        }
    }

    private static String json(List<RecordHeader> headers) {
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
