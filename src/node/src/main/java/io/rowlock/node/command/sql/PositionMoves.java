package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/** Adapts the positions in an application's database to what the cluster's database knows of promotions and restores. */
final class PositionMoves {

    private static final String PROMOTED = "SELECT topic, topic_id, boundaries, NULL::uuid, NULL::timestamptz"
            + " FROM rowlock.v_link_topics WHERE boundaries IS NOT NULL";
    private static final String RESTORED =
            "SELECT topic, topic_id, end_offsets, former_topic_id, restored_at FROM rowlock.v_topic_restores";
    private static final String CLUSTER_RESTORES =
            "SELECT restored_at, jsonb_object_agg(topic, end_offsets)::text FROM rowlock.v_restored_topics GROUP BY 1 ORDER BY 1";

    /** Partitions that the copy lacks get the boundary 0. */
    private static final String MOVE = """
            SELECT m.* FROM (SELECT ?::text AS name, ?::uuid AS id, ?::bigint[] AS ends) AS t, rowlock.move_positions(name, id, ends || array_fill(
                0::bigint, ARRAY[greatest(0, (SELECT max(partition) + 1 FROM rowlock.v_positions WHERE topic = name) - cardinality(ends))])) AS m""";

    private static final String ORIGINS = """
            SELECT bool_or(topic_id <> former), bool_or(topic_id = former OR updated_at < restored_at)
            FROM rowlock.v_positions, (SELECT ?::uuid AS former, ?::timestamptz AS restored_at) AS r
            WHERE topic = ? AND topic_id IS DISTINCT FROM ?::uuid""";

    private static final String BEYOND_END = """
            SELECT group_id, topic, partition, next_offset, e, updated_at < ?::timestamptz
            FROM rowlock.v_positions, coalesce((?::jsonb -> topic ->> partition)::bigint, 0) AS e WHERE next_offset > e ORDER BY 1, 2, 3""";

    record Result(List<Row> moved, List<String> warnings) {}

    private final Connection cluster;
    private final Connection application;
    private final Set<String> topics;
    private final boolean force;

    /**
     * @param topics empty for all
     * @param force whether to lower positions that have changed since a restore of the cluster
     */
    PositionMoves(Connection cluster, Connection application, Set<String> topics, boolean force) {
        this.cluster = cluster;
        this.application = application;
        this.topics = topics;
        this.force = force;
    }

    /** Makes all changes in one transaction, and rolls it back unless {@code commit} is set. */
    Result run(boolean commit) throws SQLException {
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        application.setAutoCommit(false);
        requireApplicationDatabase();
        for (String topic : topics) {
            warnIfUnused(topic, result);
        }
        Set<String> replaced = new HashSet<>();
        try (Statement statement = cluster.createStatement()) {
            try (ResultSet copy = statement.executeQuery(PROMOTED + " UNION ALL " + RESTORED)) {
                while (copy.next()) {
                    replaced.add(copy.getString(1));
                    if (isSelected(copy.getString(1)) && (copy.getString(4) == null || awaitsMove(copy, result))) {
                        move(copy, result);
                    }
                }
            }
            try (ResultSet restore = statement.executeQuery(CLUSTER_RESTORES)) {
                while (restore.next()) {
                    lower(restore.getString(1), restore.getString(2), replaced, result);
                }
            }
        }
        if (commit) {
            application.commit();
        } else {
            application.rollback();
        }
        return result;
    }

    private void requireApplicationDatabase() throws SQLException {
        try (Statement statement = application.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT to_regclass('rowlock.cluster') IS NOT NULL, to_regproc('rowlock.sql_revision') IS NULL")) {
            if (row.next() && row.getBoolean(1)) {
                throw CommandException.usage(
                        "JDBC_URL names a cluster's database, whose positions move by themselves.");
            }
            if (row.getBoolean(2)) {
                throw CommandException.failed(
                        "The database lacks Rowlock's current functions: run rowlock install-sql first.");
            }
        }
    }

    private void warnIfUnused(String topic, Result result) throws SQLException {
        try (PreparedStatement query = prepare("SELECT FROM rowlock.v_positions WHERE topic = ? LIMIT 1", topic);
                ResultSet position = query.executeQuery()) {
            if (!position.next()) {
                result.warnings()
                        .add("The database has no position in " + topic
                                + ". Check the name. Positions do not follow a topic that"
                                + " was restored under another name: set them with rowlock.reset_position.");
            }
        }
    }

    private boolean isSelected(String topic) {
        return topics.isEmpty() || topics.contains(topic);
    }

    /** The cluster lists a topic's restore for as long as the topic exists, so its consumers may have read it for months. */
    private boolean awaitsMove(ResultSet copy, Result result) throws SQLException {
        String topic = copy.getString(1);
        try (PreparedStatement query =
                        prepare(ORIGINS, copy.getString(4), copy.getString(5), topic, copy.getString(2));
                ResultSet origins = query.executeQuery()) {
            if (origins.next() && origins.getBoolean(1)) {
                result.warnings()
                        .add(
                                "The positions in " + topic
                                        + " stay, because some belong neither to the restored topic nor to its"
                                        + " original. See docs/manage/backup-and-restore.md#offsets-in-an-applications-database.");
                return false;
            }
            return origins.getBoolean(2) || topics.contains(topic);
        }
    }

    private void move(ResultSet copy, Result result) throws SQLException {
        String topic = copy.getString(1);
        try (PreparedStatement call = prepare(MOVE, topic, copy.getString(2), copy.getString(3));
                ResultSet moved = call.executeQuery()) {
            while (moved.next()) {
                result.moved().add(row(moved.getString(1), topic, moved.getInt(2), moved.getLong(3), moved.getLong(4)));
            }
            for (SQLWarning warning = call.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                ServerErrorMessage message = warning instanceof PSQLWarning own ? own.getServerErrorMessage() : null;
                result.warnings()
                        .add(warning.getMessage()
                                + (message == null || message.getHint() == null ? "." : ". " + message.getHint()));
            }
        }
    }

    /**
     * A position that has changed since the restore has probably read the restored cluster, and would repeat its records.
     *
     * @param ends a JSON object with the end offsets of each restored topic
     * @param replaced the topics that a promotion or their own restore has given other ends
     */
    private void lower(String restoredAt, String ends, Set<String> replaced, Result result) throws SQLException {
        try (PreparedStatement query = prepare(BEYOND_END, restoredAt, ends);
                ResultSet position = query.executeQuery()) {
            int changed = 0;
            while (position.next()) {
                String topic = position.getString(2);
                if (!isSelected(topic) || (replaced.contains(topic) && !ends.contains('"' + topic + '"'))) {
                    continue;
                }
                if (position.getBoolean(6) || force) {
                    try (PreparedStatement reset = prepare(
                            "SELECT rowlock.reset_position(?, ?, ?::integer, ?::bigint)",
                            position.getString(1),
                            topic,
                            position.getString(3),
                            position.getString(5))) {
                        reset.execute();
                    }
                    result.moved()
                            .add(row(
                                    position.getString(1),
                                    topic,
                                    position.getInt(3),
                                    position.getLong(4),
                                    position.getLong(5)));
                } else {
                    changed++;
                }
            }
            if (changed > 0) {
                result.warnings()
                        .add("Beyond the end of the restore at " + restoredAt + ", but changed since and not lowered: "
                                + Output.count(changed, "position")
                                + ". If their consumers have read only the original cluster, add --force.");
            }
        }
    }

    private PreparedStatement prepare(String sql, String... values) throws SQLException {
        PreparedStatement statement = application.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setString(i + 1, values[i]);
        }
        return statement;
    }

    private static Row row(String group, String topic, int partition, long oldOffset, long newOffset) {
        return new Row()
                .with("group", group)
                .with("topic", topic)
                .with("partition", partition)
                .with("oldOffset", oldOffset)
                .with("newOffset", newOffset);
    }
}
