package io.rowlock.http.api.resources;

import io.rowlock.http.api.request.Call;
import io.rowlock.protocol.acl.AclOperation;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a query whose column {@code topic} names a topic that the user may describe.
 *
 * @param hidden the number of the other rows
 * @param isCut whether the query has more than {@link #ROWS_MAX} rows
 */
record VisibleRows<T>(List<T> rows, long hidden, boolean isCut) {
    static final int ROWS_MAX = 100_000;

    /** The limit of a query that may have more rows. */
    static final int LIMIT = ROWS_MAX + 1;

    static <T> VisibleRows<T> read(
            Call call, Connection connection, String sql, OutboxQueries.Sql<ResultSet, T> reader, Object... parameters)
            throws SQLException {
        Map<String, Boolean> visible = new HashMap<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout(OutboxQueries.TIMEOUT_SECONDS);
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            List<T> rows = new ArrayList<>();
            long hidden = 0;
            try (ResultSet row = statement.executeQuery()) {
                while (rows.size() + hidden < ROWS_MAX && row.next()) {
                    if (visible.computeIfAbsent(
                            row.getString("topic"), name -> call.may(AclOperation.DESCRIBE, name))) {
                        rows.add(reader.apply(row));
                    } else {
                        hidden++;
                    }
                }
                return new VisibleRows<>(rows, hidden, rows.size() + hidden == ROWS_MAX && row.next());
            }
        }
    }

    /**
     * Says what a list of these rows lacks, or returns null.
     *
     * @param isFiltered the number of hidden rows would then reveal their content
     */
    @Nullable
    String warning(String noun, boolean isFiltered) {
        List<String> sentences = new ArrayList<>();
        if (hidden > 0 && !isFiltered) {
            sentences.add("The list omits " + hidden + " " + noun + (hidden == 1 ? "" : "s")
                    + " that you may not see. You need Describe on the topic.");
        }
        if (isCut) {
            sentences.add("The list covers only the first 100,000 " + noun + "s.");
        }
        return sentences.isEmpty() ? null : String.join(" ", sentences);
    }
}
