package io.rowlock.systemtest.release;

import io.rowlock.systemtest.OutboxDatabase;
import java.sql.SQLException;
import java.util.List;

/** What no stock client lists: one line for each declared object, delegation token, link and linked topic. */
final class ViewContents {
    private static final String QUERY = """
            SELECT concat_ws(' ', 'declared', owner, revision, kind, name, detail) FROM rowlock.v_declarations
            UNION ALL
            SELECT concat_ws(' ', 'token', token_id, owner, requester, renewers,
                extract(epoch FROM issued_at), extract(epoch FROM expires_at), extract(epoch FROM renewable_until))
            FROM rowlock.v_delegation_tokens
            UNION ALL
            SELECT concat_ws(' ', 'link', link, state, source, source_cluster_id) FROM rowlock.v_links
            UNION ALL
            SELECT concat_ws(' ', 'linked', link, topic, state, copied_ends, boundaries, topic_id, source_topic_id)
            FROM rowlock.v_link_topics
            """;

    private ViewContents() {}

    static List<String> read(OutboxDatabase cluster) throws SQLException {
        return cluster.query(QUERY).stream().sorted().toList();
    }
}
