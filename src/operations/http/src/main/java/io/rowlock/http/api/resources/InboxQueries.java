package io.rowlock.http.api.resources;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.resources.OutboxQueries.RowContent;
import io.rowlock.protocol.acl.AclOperation;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists and resolves the failed keys of the inboxes in an outbox's database. Shows only topics that the user may describe. */
record InboxQueries(OutboxQueries database) {

    private static final System.Logger LOG = System.getLogger(InboxQueries.class.getName());

    private static final String FAILED_TOPIC =
            "SELECT topic FROM rowlock.inbox_record JOIN rowlock.inbox USING (sink_id) WHERE last_error IS NOT NULL AND id = ?";

    static final Parameter<String> INBOX = Parameter.text("inbox", "Only the keys of this inbox.");
    static final Parameter<String> FILTER = Parameter.text(
            "filter",
            "Only keys with this text in the inbox's name or the last error, in any case, or exactly in the key."
                    + " The error and the key need Read on the topic.");

    private static final int RETRIES_MAX = 10_000;
    private static final int RETRIES_PER_STATEMENT = 500;

    /** A reserved record is not due either, but only because a worker is processing it. */
    private static final String POSTPONED = "(due = 'infinity' OR due > pg_catalog.now() AND NOT is_reserved)";

    private static final String MATCHING = """
            SELECT id, topic, %s AS is_postponed, strpos(lower(name), lower(part)) > 0 AS name_matches
            FROM rowlock.inbox_record JOIN rowlock.inbox USING (sink_id), (SELECT ?::text AS part, ?::text AS wanted) AS filter
            WHERE last_error IS NOT NULL AND wanted IN ('', name) AND (strpos(lower(name), lower(part)) > 0
                OR strpos(lower(last_error), lower(part)) > 0 OR position(convert_to(part, 'UTF8') IN key) > 0)
            ORDER BY id LIMIT ?""".formatted(POSTPONED);

    private static final String RETRY = """
            SELECT count(*) FILTER (WHERE rowlock.retry_inbox_record(id))
            FROM (SELECT id FROM rowlock.inbox_record WHERE id = ANY (?) AND %s FOR UPDATE SKIP LOCKED) AS locked""".formatted(POSTPONED);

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

    record RetriedKeys(
            int retried,

            @Schema("The number of keys above the limit. Repeat the request to retry them.")
            int remaining) {}

    private record Match(long id, boolean postponed, boolean readable, boolean nameMatches) {}

    Page<InboxKey> failedKeys(Call call) {
        return database.use(call, connection -> {
            VisibleRows<Match> matches = findMatching(call, connection);
            Page<Long> ids = call.parameters()
                    .page(matches.rows())
                    .map(Match::id)
                    .withWarning(matches.warning(
                            "key",
                            call.parameters().find(FILTER) != null
                                    || call.parameters().find(INBOX) != null));
            if (ids.items().isEmpty()) {
                return ids.withItems(List.of());
            }
            int bytes = OutboxQueries.CONTENT_BYTES + 1;
            Object array = connection.createArrayOf("bigint", ids.items().toArray());
            return ids.withItems(VisibleRows.read(call, connection, KEYS, row -> key(call, row), bytes, bytes, array)
                    .rows());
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

    /** Returns the failed keys that the parameters select. A database with older SQL has no inboxes, and no text has a NUL. */
    private static VisibleRows<Match> findMatching(Call call, Connection connection) throws SQLException {
        String part = Objects.requireNonNullElse(call.parameters().find(FILTER), "");
        String inbox = Objects.requireNonNullElse(call.parameters().find(INBOX), "");
        if ((part + inbox).indexOf('\0') >= 0) {
            return new VisibleRows<>(List.of(), 0, false);
        }
        Map<String, Boolean> readable = new HashMap<>();
        OutboxQueries.Sql<ResultSet, Match> match = row -> new Match(
                row.getLong("id"),
                row.getBoolean("is_postponed"),
                readable.computeIfAbsent(row.getString("topic"), topic -> call.may(AclOperation.READ, topic)),
                row.getBoolean("name_matches"));
        // A match in a key or an error would reveal that content to a user who may not read it.
        VisibleRows<Match> found = VisibleRows.read(call, connection, MATCHING, match, part, inbox, VisibleRows.LIMIT);
        return new VisibleRows<>(
                found.rows().stream()
                        .filter(each -> each.nameMatches() || each.readable())
                        .toList(),
                found.hidden(),
                found.isCut());
    }

    RetriedKeys retryAll(Call call) {
        call.requireAlterCluster();
        return database.use(call, connection -> {
            List<Long> ids = findMatching(call, connection).rows().stream()
                    .filter(each -> each.readable() && each.postponed())
                    .map(Match::id)
                    .toList();
            int end = Math.min(ids.size(), RETRIES_MAX);
            int retried = 0;
            try {
                for (int start = 0; start < end; start += RETRIES_PER_STATEMENT) {
                    retried += OutboxQueries.count(
                            connection, RETRY, ids.subList(start, Math.min(end, start + RETRIES_PER_STATEMENT)));
                }
            } finally {
                LOG.log(
                        System.Logger.Level.INFO,
                        "{0} retried {1} inbox keys in the database {2}",
                        call.caller().principal(),
                        retried,
                        call.name("outbox"));
            }
            return new RetriedKeys(retried, ids.size() - end);
        });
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
            List<String> topics = VisibleRows.read(call, connection, FAILED_TOPIC, row -> row.getString("topic"), id)
                    .rows();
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
