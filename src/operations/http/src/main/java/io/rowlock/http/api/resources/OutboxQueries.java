package io.rowlock.http.api.resources;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.json.ShownBytes;
import io.rowlock.protocol.acl.AclOperation;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads an outbox's tables, resolves its parked rows and cancels its scheduled records, over a connection that lasts for one request. Shows only topics that the user may describe. */
final class OutboxQueries {

    private static final System.Logger LOG = System.getLogger(OutboxQueries.class.getName());

    private static final int CONNECTIONS_MAX = 2;
    static final int TIMEOUT_SECONDS = 2;
    private static final int CHANGE_TIMEOUT_SECONDS = 8;
    static final int CONTENT_BYTES = 1024;

    private static final String BACKLOG = """
            SELECT topic, count(*), sum(size), (extract(epoch FROM clock_timestamp() - min(created_at)) * 1000)::bigint
            FROM (SELECT topic, size, created_at FROM rowlock.outbox LIMIT ?) AS waiting
            GROUP BY topic ORDER BY topic COLLATE "C"
            """;

    private static final String HAS_MORE_ROWS = "SELECT EXISTS (SELECT FROM rowlock.outbox OFFSET ?)";

    static final Parameter<String> PARKED_FILTER = Parameter.text(
            "filter",
            "Only rows with this text in the topic, the reason or the message, in any case, or exactly in the key. The key needs Read on the topic.");

    private static final int RETRIES_MAX = 10_000;

    private static final String PARKED_MATCHES = """
            SELECT id, topic, reason, text_matches
            FROM rowlock.outbox_parked, (SELECT ?::text AS part) AS filter,
                LATERAL (SELECT strpos(lower(concat_ws(' ', topic, reason, replace(reason, '_', ' '), message)), lower(part)) > 0 AS text_matches) AS t
            WHERE text_matches OR position(convert_to(part, 'UTF8') IN key) > 0
            ORDER BY id LIMIT ?""";

    /** One transaction, so that the relay finds the rows of a topic in their order. */
    private static final String RETRY_PARKED =
            "SELECT count(*) FILTER (WHERE rowlock.retry_parked(id)) FROM unnest(?::bigint[]) AS id";

    private static final String PARKED = """
            SELECT id, topic, partition, role_name, (extract(epoch FROM parked_at) * 1000)::bigint AS parked_at, reason, message,
                substr(key, 1, ?) AS key, length(key) AS key_size, substr(value, 1, ?) AS value, length(value) AS value_size
            FROM rowlock.outbox_parked WHERE id = ANY (?) ORDER BY id""";

    private static final String PARKED_TOPIC = "SELECT topic FROM rowlock.outbox_parked WHERE id = ?";

    private static final String SCHEDULED_TOPICS = "SELECT topic FROM rowlock.scheduled ORDER BY due, number LIMIT ?";
    private static final String SCHEDULED_TOPIC = "SELECT topic FROM rowlock.scheduled WHERE id = ?::text";

    private static final String SCHEDULED = """
            SELECT id, topic, partition, role_name, floor(extract(epoch FROM due) * 1000.0)::bigint AS due_ms,
                substr(key, 1, ?) AS key, length(key) AS key_size, substr(value, 1, ?) AS value, length(value) AS value_size
            FROM rowlock.scheduled WHERE topic = ANY (?) AND (? OR id = ?::text) ORDER BY due, number OFFSET ? LIMIT ?""";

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

    record RetriedRows(
            int retried,

            @Schema("The rows that stay, because the user may not write their topic.")
            int denied,

            @Schema("The rows that stay, because they may be in their topic already. Retry each of them by its id.")
            int outcomeUnknown,

            @Schema("The number of rows above the limit. Repeat the request to retry them.")
            int remaining) {}

    private record ParkedMatch(long id, String topic, boolean isInDoubt, boolean isVisible) {}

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
        return use(call, connection -> {
            VisibleRows<OutboxBacklog> topics =
                    VisibleRows.read(call, connection, BACKLOG, topic, VisibleRows.ROWS_MAX);
            boolean isCut = test(connection, HAS_MORE_ROWS, VisibleRows.ROWS_MAX);
            return call.parameters()
                    .page(topics.rows())
                    .withWarning(topics.warning("topic", false))
                    .withWarning(isCut ? "The counts cover only 100,000 of the waiting rows." : null);
        });
    }

    Page<ParkedRow> parked(Call call) {
        return use(call, connection -> {
            VisibleRows<ParkedMatch> matches = findParked(call, connection);
            Page<Long> ids = call.parameters().page(matches.rows()).map(ParkedMatch::id);
            // The extra byte shows whether the limit splits a character.
            int bytes = CONTENT_BYTES + 1;
            Object array = connection.createArrayOf("bigint", ids.items().toArray());
            return ids.withItems(
                            VisibleRows.read(call, connection, PARKED, row -> parkedRow(call, row), bytes, bytes, array)
                                    .rows())
                    .withWarning(matches.warning("parked row", call.parameters().find(PARKED_FILTER) != null));
        });
    }

    /** A match in a key would reveal it to a user who may not read the topic. No text has a NUL. */
    private static VisibleRows<ParkedMatch> findParked(Call call, Connection connection) throws SQLException {
        String part = Objects.requireNonNullElse(call.parameters().find(PARKED_FILTER), "");
        if (part.indexOf('\0') >= 0) {
            return new VisibleRows<>(List.of(), 0, false);
        }
        Sql<ResultSet, ParkedMatch> match = row -> new ParkedMatch(
                row.getLong("id"),
                row.getString("topic"),
                row.getString("reason").equals("OUTCOME_UNKNOWN"),
                row.getBoolean("text_matches") || call.may(AclOperation.READ, row.getString("topic")));
        VisibleRows<ParkedMatch> found =
                VisibleRows.read(call, connection, PARKED_MATCHES, match, part, VisibleRows.LIMIT);
        return new VisibleRows<>(
                found.rows().stream().filter(ParkedMatch::isVisible).toList(), found.hidden(), found.isCut());
    }

    /** @param id null for the records that are due first */
    Page<ScheduledRecord> scheduled(Call call, @Nullable String id) {
        return use(call, connection -> {
            VisibleRows<String> topics = id == null
                    ? VisibleRows.read(
                            call, connection, SCHEDULED_TOPICS, row -> row.getString("topic"), VisibleRows.LIMIT)
                    : new VisibleRows<>(findScheduled(call, connection, id), 0, false);
            int bytes = CONTENT_BYTES + 1;
            Object array =
                    connection.createArrayOf("text", Set.copyOf(topics.rows()).toArray());
            int skip = call.parameters().skip();
            int limit = Math.min(call.parameters().limit(), topics.rows().size() - skip);
            Sql<ResultSet, ScheduledRecord> record = row -> new ScheduledRecord(
                    row.getString("id"),
                    row.getLong("due_ms"),
                    row.getString("topic"),
                    row.getObject("partition", Integer.class),
                    row.getString("role_name"),
                    content(call, row));
            List<ScheduledRecord> records = limit <= 0
                    ? List.of()
                    : VisibleRows.read(
                                    call,
                                    connection,
                                    SCHEDULED,
                                    record,
                                    bytes,
                                    bytes,
                                    array,
                                    id == null,
                                    Objects.requireNonNullElse(id, ""),
                                    skip,
                                    limit)
                            .rows();
            return new Page<>(records, topics.rows().size(), topics.warning("scheduled record", false));
        });
    }

    /** Returns the topic of the record with this id, if the user may describe it. No id has a NUL. */
    private static List<String> findScheduled(Call call, Connection connection, String id) throws SQLException {
        return id.indexOf('\0') >= 0
                ? List.of()
                : VisibleRows.read(call, connection, SCHEDULED_TOPIC, row -> row.getString("topic"), id)
                        .rows();
    }

    void cancel(Call call, String id) {
        call.requireAlterCluster();
        String topic = use(call, connection -> {
            // The deletion misses a record that another transaction has just scheduled again.
            for (List<String> topics; !(topics = findScheduled(call, connection, id)).isEmpty(); ) {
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

    RetriedRows retryAll(Call call) {
        call.requireAlterCluster();
        RetriedRows result = use(call, connection -> {
            List<ParkedMatch> all = findParked(call, connection).rows();
            Map<String, Boolean> writable = new HashMap<>();
            List<ParkedMatch> allowed = all.stream()
                    .filter(each ->
                            writable.computeIfAbsent(each.topic(), topic -> call.may(AclOperation.WRITE, topic)))
                    .toList();
            List<Long> ids = allowed.stream()
                    .filter(each -> !each.isInDoubt())
                    .map(ParkedMatch::id)
                    .toList();
            int end = Math.min(ids.size(), RETRIES_MAX);
            return new RetriedRows(
                    count(connection, RETRY_PARKED, ids.subList(0, end)),
                    all.size() - allowed.size(),
                    allowed.size() - ids.size(),
                    ids.size() - end);
        });
        LOG.log(
                System.Logger.Level.INFO,
                "{0} retried {1} parked rows of the outbox {2}",
                call.caller().principal(),
                result.retried(),
                call.name("outbox"));
        return result;
    }

    /** Runs a statement that takes an array of ids, and returns one number. */
    static int count(Connection connection, String sql, List<Long> ids) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout(CHANGE_TIMEOUT_SECONDS);
            statement.setArray(1, connection.createArrayOf("bigint", ids.toArray()));
            try (ResultSet result = statement.executeQuery()) {
                return result.next() ? result.getInt(1) : 0;
            }
        }
    }

    void discard(Call call, long id) {
        resolve(call, id, "SELECT rowlock.discard_parked(?)", "discarded");
    }

    private void resolve(Call call, long id, String sql, String outcome) {
        call.requireAlterCluster();
        boolean existed = use(call, connection -> {
            List<String> topics = VisibleRows.read(call, connection, PARKED_TOPIC, row -> row.getString("topic"), id)
                    .rows();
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
