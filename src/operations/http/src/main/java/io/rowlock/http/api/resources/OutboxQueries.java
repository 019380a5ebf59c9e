package io.rowlock.http.api.resources;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.json.ShownBytes;
import io.rowlock.protocol.acl.AclOperation;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads an outbox's tables, resolves its parked rows and cancels its scheduled records, over a connection that lasts for one request. Shows only topics that the user may describe. */
final class OutboxQueries {

    private static final System.Logger LOG = System.getLogger(OutboxQueries.class.getName());

    private static final int CONNECTIONS_MAX = 2;
    static final int TIMEOUT_SECONDS = 2;
    static final int ROWS_MAX = 100_000;
    static final int CONTENT_BYTES = 1024;

    private static final String BACKLOG = """
            SELECT topic, count(*), sum(size), (extract(epoch FROM clock_timestamp() - min(created_at)) * 1000)::bigint
            FROM (SELECT topic, size, created_at FROM rowlock.outbox LIMIT ?) AS waiting
            GROUP BY topic ORDER BY topic COLLATE "C"
            """;

    private static final String PARKED_IDS = "SELECT id, topic FROM rowlock.outbox_parked ORDER BY id LIMIT ?";

    private static final String PARKED = """
            SELECT id, topic, partition, role_name, (extract(epoch FROM parked_at) * 1000)::bigint AS parked_at, reason, message,
                substr(key, 1, ?) AS key, length(key) AS key_size, substr(value, 1, ?) AS value, length(value) AS value_size
            FROM rowlock.outbox_parked WHERE id = ANY (?) ORDER BY id""";

    private static final String PARKED_TOPIC = "SELECT topic FROM rowlock.outbox_parked WHERE id = ?";

    private static final int SCHEDULED_MAX = 10_000;

    private static final String SCHEDULED_IDS = "SELECT id, topic FROM rowlock.scheduled ORDER BY due, number LIMIT ?";
    private static final String SCHEDULED_ID = "SELECT id, topic FROM rowlock.scheduled WHERE id = ?::text";

    private static final String SCHEDULED = """
            SELECT id, topic, partition, role_name, floor(extract(epoch FROM due) * 1000.0)::bigint AS due_ms,
                substr(key, 1, ?) AS key, length(key) AS key_size, substr(value, 1, ?) AS value, length(value) AS value_size
            FROM rowlock.scheduled WHERE id = ANY (?) ORDER BY due, number""";

    /** The id may have been used again since the user's right on its topic was checked. */
    private static final String CANCEL = "DELETE FROM rowlock.scheduled WHERE id = ?::text AND topic = ?::text";

    /** @param content null unless the user may read the topic */
    record ScheduledRecord(
            String id,
            long dueMs,
            String topic,
            @Nullable Integer partition,
            String role,
            @JsonUnwrapped @Nullable RowContent content) {}

    record OutboxBacklog(String topic, long records, long bytes, long ageMs) {}

    /** @param content null unless the user may read the topic */
    record ParkedRow(
            @Int64 long id,
            String topic,
            @Nullable Integer partition,
            String role,
            long parkedAtMs,
            @Schema("Such as UNKNOWN_TOPIC or DENIED.") String reason,
            String message,
            @JsonUnwrapped @Nullable RowContent content) {}

    record RowContent(
            @Schema("Present, like value, if the user may read the topic.") @Nullable
            ShownBytes key,

            @Nullable ShownBytes value) {}

    interface Sql<I, T> {
        T apply(I input) throws SQLException;
    }

    private final Function<String, @Nullable OutboxDatabase> databases;
    private final Semaphore connections = new Semaphore(CONNECTIONS_MAX, true);

    OutboxQueries(Function<String, @Nullable OutboxDatabase> databases) {
        this.databases = databases;
    }

    Page<OutboxBacklog> backlog(Call call) {
        Sql<ResultSet, OutboxBacklog> topic =
                row -> new OutboxBacklog(row.getString(1), row.getLong(2), row.getLong(3), row.getLong(4));
        return use(call, connection -> call.parameters().page(visibleRows(call, connection, BACKLOG, topic, ROWS_MAX)));
    }

    Page<ParkedRow> parked(Call call) {
        return use(call, connection -> {
            Page<Long> ids =
                    call.parameters().page(visibleRows(call, connection, PARKED_IDS, row -> row.getLong(1), ROWS_MAX));
            // The extra byte shows whether the limit splits a character.
            int bytes = CONTENT_BYTES + 1;
            Object array = connection.createArrayOf("bigint", ids.items().toArray());
            List<ParkedRow> rows =
                    visibleRows(call, connection, PARKED, row -> parkedRow(call, row), bytes, bytes, array);
            return new Page<>(rows, ids.total());
        });
    }

    /** @param id null for the records that are due first */
    Page<ScheduledRecord> scheduled(Call call, @Nullable String id) {
        return use(call, connection -> {
            Page<String> ids = call.parameters().page(findScheduled(call, connection, id, "id"));
            if (ids.items().isEmpty()) {
                return new Page<>(List.of(), ids.total());
            }
            int bytes = CONTENT_BYTES + 1;
            Object array = connection.createArrayOf("text", ids.items().toArray());
            Sql<ResultSet, ScheduledRecord> record = row -> new ScheduledRecord(
                    row.getString("id"),
                    row.getLong("due_ms"),
                    row.getString("topic"),
                    row.getObject("partition", Integer.class),
                    row.getString("role_name"),
                    content(call, row));
            return new Page<>(visibleRows(call, connection, SCHEDULED, record, bytes, bytes, array), ids.total());
        });
    }

    /** Returns one column. No id has a NUL. */
    private static List<String> findScheduled(Call call, Connection connection, @Nullable String id, String column)
            throws SQLException {
        if (id != null && id.indexOf('\0') >= 0) {
            return List.of();
        }
        return id == null
                ? visibleRows(call, connection, SCHEDULED_IDS, row -> row.getString(column), SCHEDULED_MAX)
                : visibleRows(call, connection, SCHEDULED_ID, row -> row.getString(column), id);
    }

    void cancel(Call call, String id) {
        call.requireAlterCluster();
        String topic = use(call, connection -> {
            // The deletion misses a record that another transaction has just scheduled again.
            for (List<String> topics; !(topics = findScheduled(call, connection, id, "topic")).isEmpty(); ) {
                String found = topics.get(0);
                call.require(AclOperation.WRITE, found);
                try (PreparedStatement statement = connection.prepareStatement(CANCEL)) {
                    statement.setQueryTimeout(TIMEOUT_SECONDS);
                    statement.setString(1, id);
                    statement.setString(2, found);
                    if (statement.executeUpdate() > 0) {
                        return found;
                    }
                }
            }
            throw new HttpProblem(
                    404,
                    "The outbox " + call.name("outbox")
                            + " has no pending record with this id. It may have been delivered.");
        });
        LOG.log(
                System.Logger.Level.INFO,
                "{0} cancelled a scheduled record for topic {1} in the outbox {2}",
                call.caller().principal(),
                topic,
                call.name("outbox"));
    }

    void retry(Call call, long id) {
        resolve(call, id, "SELECT rowlock.retry_parked(?)", "retried");
    }

    void discard(Call call, long id) {
        resolve(call, id, "SELECT rowlock.discard_parked(?)", "discarded");
    }

    private void resolve(Call call, long id, String sql, String outcome) {
        call.requireAlterCluster();
        boolean existed = use(call, connection -> {
            List<String> topics = visibleRows(call, connection, PARKED_TOPIC, row -> row.getString("topic"), id);
            if (topics.isEmpty()) {
                return false;
            }
            call.require(AclOperation.WRITE, topics.get(0));
            return test(connection, sql, id);
        });
        if (!existed) {
            throw new HttpProblem(404, "The outbox " + call.name("outbox") + " has no parked row " + id + ".");
        }
        LOG.log(
                System.Logger.Level.INFO,
                "{0} {1} the parked row {2} of the outbox {3}",
                call.caller().principal(),
                outcome,
                Long.toString(id),
                call.name("outbox"));
    }

    /** Runs a statement that returns one boolean. */
    static boolean test(Connection connection, String sql, Object parameter) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            statement.setObject(1, parameter);
            try (ResultSet result = statement.executeQuery()) {
                return result.next() && result.getBoolean(1);
            }
        }
    }

    private static ParkedRow parkedRow(Call call, ResultSet row) throws SQLException {
        return new ParkedRow(
                row.getLong("id"),
                row.getString("topic"),
                row.getObject("partition", Integer.class),
                row.getString("role_name"),
                row.getLong("parked_at"),
                row.getString("reason"),
                row.getString("message"),
                content(call, row));
    }

    static @Nullable RowContent content(Call call, ResultSet row) throws SQLException {
        return call.may(AclOperation.READ, row.getString("topic"))
                ? new RowContent(bytes(row, "key"), bytes(row, "value"))
                : null;
    }

    private static @Nullable ShownBytes bytes(ResultSet row, String column) throws SQLException {
        byte[] start = row.getBytes(column);
        return start == null ? null : ShownBytes.of(start, row.getLong(column + "_size"), CONTENT_BYTES);
    }

    static <T> List<T> visibleRows(
            Call call, Connection connection, String sql, Sql<ResultSet, T> reader, Object... parameters)
            throws SQLException {
        Map<String, Boolean> visible = new HashMap<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            List<T> rows = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    if (visible.computeIfAbsent(
                            row.getString("topic"), name -> call.may(AclOperation.DESCRIBE, name))) {
                        rows.add(reader.apply(row));
                    }
                }
            }
            return rows;
        }
    }

    <T> T use(Call call, Sql<Connection, T> work) {
        call.requireDescribeCluster();
        String name = call.name("outbox");
        OutboxDatabase database = databases.apply(name);
        if (database == null) {
            throw new HttpProblem(404, "This node has no outbox " + name + ", or its database is paused.");
        }
        acquire();
        try (Connection connection = database.connect()) {
            return work.apply(connection);
        } catch (SQLException e) {
            // The driver's message can name hosts and roles, so it stays in the log.
            LOG.log(System.Logger.Level.WARNING, "Cannot read the outbox {0}: {1}", name, e.getMessage());
            throw new HttpProblem(503, "Cannot read the outbox " + name + " from its database: see the node's log.");
        } finally {
            connections.release();
        }
    }

    private void acquire() {
        try {
            if (!connections.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new HttpProblem(503, "This node runs too many outbox queries: try again later.");
            }
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }
}
