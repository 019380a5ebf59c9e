package io.rowlock.http.api.resources;

import static io.rowlock.http.api.resources.OutboxQueries.visibleRows;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.resources.OutboxQueries.RowContent;
import io.rowlock.http.json.Int64;
import io.rowlock.http.json.Schema;
import io.rowlock.protocol.acl.AclOperation;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists and resolves the failed keys of the inboxes in an outbox's database. Shows only topics that the user may describe. */
record InboxQueries(OutboxQueries database) {

    private static final System.Logger LOG = System.getLogger(InboxQueries.class.getName());

    private static final String FAILED =
            " FROM rowlock.inbox_record JOIN rowlock.inbox USING (sink_id) WHERE last_error IS NOT NULL";

    private static final String KEYS = """
            SELECT id, inbox, topic, partition, record_offset, records, attempts, floor(extract(epoch FROM due) * 1000.0)::bigint AS due_ms,
                pg_catalog.left(last_error, 2000) AS last_error,
                substr(key, 1, ?) AS key, length(key) AS key_size, substr(value, 1, ?) AS value, length(value) AS value_size
            FROM rowlock.v_inbox_keys WHERE id = ANY (?) ORDER BY id""";

    /** The first record of a key. */
    record InboxKey(
            @Int64 long id,
            String inbox,
            String topic,
            int partition,
            @Int64 long offset,

            @Schema("The key's records in the inbox, including this one.")
            long records,

            int attempts,

            @Schema("The time of the next attempt. Null if the key is held.") @Nullable
            Long dueMs,

            @Schema("Null unless the user may read the topic.") @Nullable
            String lastError,

            @JsonUnwrapped @Nullable RowContent content) {}

    Page<InboxKey> failedKeys(Call call) {
        return database.use(call, connection -> {
            Page<Long> ids = call.parameters()
                    .page(findFailed(
                            call, connection, " ORDER BY id LIMIT ?", OutboxQueries.ROWS_MAX, row -> row.getLong(1)));
            if (ids.items().isEmpty()) {
                return new Page<>(List.of(), ids.total());
            }
            int bytes = OutboxQueries.CONTENT_BYTES + 1;
            Object array = connection.createArrayOf("bigint", ids.items().toArray());
            return new Page<>(
                    visibleRows(call, connection, KEYS, row -> key(call, row), bytes, bytes, array), ids.total());
        });
    }

    private static InboxKey key(Call call, ResultSet row) throws SQLException {
        RowContent content = OutboxQueries.content(call, row);
        return new InboxKey(
                row.getLong("id"),
                row.getString("inbox"),
                row.getString("topic"),
                row.getInt("partition"),
                row.getLong("record_offset"),
                row.getLong("records"),
                row.getInt("attempts"),
                row.getObject("due_ms", Long.class),
                content == null ? null : row.getString("last_error"),
                content);
    }

    /** A database with older SQL has no inboxes. */
    private static <T> List<T> findFailed(
            Call call, Connection connection, String clause, long parameter, OutboxQueries.Sql<ResultSet, T> reader)
            throws SQLException {
        return OutboxQueries.hasTable(connection, "inbox")
                ? visibleRows(call, connection, "SELECT id, topic" + FAILED + clause, reader, parameter)
                : List.of();
    }

    void retry(Call call, long id) {
        resolve(call, id, "retry_inbox_record", "retried");
    }

    void discard(Call call, long id) {
        resolve(call, id, "discard_inbox_record", "discarded");
    }

    private void resolve(Call call, long id, String function, String outcome) {
        call.requireAlterCluster();
        boolean existed = database.use(call, connection -> {
            List<String> topics = findFailed(call, connection, " AND id = ?", id, row -> row.getString("topic"));
            if (topics.isEmpty()) {
                return false;
            }
            call.require(AclOperation.READ, topics.get(0));
            return OutboxQueries.test(connection, "SELECT rowlock." + function + "(?)", id);
        });
        if (!existed) {
            throw new HttpProblem(
                    404,
                    "No inbox of " + call.name("outbox") + " has a failed record " + id
                            + ". It may have been processed.");
        }
        LOG.log(
                System.Logger.Level.INFO,
                "{0} {1} the inbox record {2} in the database {3}",
                call.caller().principal(),
                outcome,
                Long.toString(id),
                call.name("outbox"));
    }
}
