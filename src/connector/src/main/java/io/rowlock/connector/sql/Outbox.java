package io.rowlock.connector.sql;

import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Base64;
import java.util.List;

/** Calls {@code rowlock.produce}. */
public final class Outbox {

    private static final String PRODUCE = "SELECT rowlock.produce(?::text, ?::bytea, ?::bytea, ?::jsonb, ?::integer)";

    private Outbox() {}

    /** Writes a record in the calling thread's JTA transaction. Blocks. */
    public static void write(Database database, OutgoingRecord record) throws SQLException {
        database.inCurrentTransaction(connection -> write(connection, record));
    }

    static boolean write(Connection connection, OutgoingRecord record) throws SQLException {
        if (record.timestampMillis() != null) {
            throw new SQLException(
                    "A record for topic " + record.topic() + " sets a timestamp, which the outbox cannot store."
                            + " Remove it, or send it in a header",
                    "22023");
        }
        try (PreparedStatement produce = connection.prepareStatement(PRODUCE)) {
            produce.setString(1, record.topic());
            produce.setBytes(2, record.key());
            produce.setBytes(3, record.value());
            produce.setString(4, record.headers().isEmpty() ? null : json(record.headers()));
            produce.setObject(5, record.partition(), Types.INTEGER);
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
