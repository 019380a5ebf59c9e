package io.rowlock.http.api.records;

import io.rowlock.http.HttpProblem;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Reads when a topic was created. A rebuild or a restore from the bucket counts as a creation, so the time is never too early.
 *
 * @param database the cluster's own, or null if the metadata is not in PostgreSQL
 */
public record TopicCreations(TopicCreations.@Nullable Database database) {

    /** Opens a connection for one query. */
    @FunctionalInterface
    public interface Database {
        Connection connect() throws SQLException;
    }

    private static final System.Logger LOG = System.getLogger(TopicCreations.class.getName());
    private static final int TIMEOUT_SECONDS = 2;

    private static final String CREATED =
            "SELECT floor(extract(epoch FROM created_at) * 1000)::bigint FROM rowlock.topic WHERE name = ?";

    /** Returns epoch milliseconds, or {@link Long#MAX_VALUE} if the time is unknown. Blocks. */
    long millis(String topic) {
        if (database == null) {
            return Long.MAX_VALUE;
        }
        try (Connection connection = database.connect();
                PreparedStatement select = connection.prepareStatement(CREATED)) {
            select.setQueryTimeout(TIMEOUT_SECONDS);
            select.setString(1, topic);
            try (ResultSet row = select.executeQuery()) {
                return row.next() ? row.getLong(1) : Long.MAX_VALUE;
            }
        } catch (SQLException e) {
            // The driver's message can name hosts and roles, so it stays in the log.
            LOG.log(System.Logger.Level.WARNING, "Cannot read when {0} was created: {1}", topic, e.getMessage());
            throw new HttpProblem(503, "Cannot read from PostgreSQL when " + topic + " was created: try again later.");
        }
    }
}
