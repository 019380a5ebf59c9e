package io.rowlock.node.group;

import io.agroal.api.AgroalDataSource;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.node.metadata.StoreThreads;
import io.rowlock.node.metrics.NodeMetrics;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * How far the groups of this node are behind, as PostgreSQL knows it. Whoever reads gets what the last look saw, and sets off the
 * next: so nobody waits for a query, and nothing is asked while nobody reads.
 */
@Singleton
public class GroupLagMetrics {

    /** More would be too much for whoever stores them. */
    private static final int SERIES_MAX = 200;

    private static final String QUERY = """
            SELECT o.group_id, t.name, sum(greatest(p.high_watermark - o.committed_offset, 0))::bigint AS lag
            FROM rowlock.coordinator_slot s
            JOIN rowlock.consumer_group g USING (slot)
            JOIN rowlock.committed_offset o USING (group_id)
            JOIN rowlock.topic t USING (topic_id)
            JOIN rowlock.partition_progress p USING (topic_id, partition_index)
            WHERE s.node_id = ? AND o.committed_offset >= 0
            GROUP BY o.group_id, t.name
            ORDER BY lag DESC, o.group_id, t.name
            LIMIT\s""" + SERIES_MAX;

    private record Lag(String group, String topic, long records) {}

    private final AgroalDataSource source;
    private final StoreThreads thread;
    private final AtomicBoolean refreshing = new AtomicBoolean();
    private volatile List<Lag> last = List.of();

    GroupLagMetrics(AgroalDataSource source) {
        this.source = source;
        // Whoever works with that pool for metadata clears it of what is broken.
        this.thread = new StoreThreads("group-lag", 1, 1, 1, () -> {});
    }

    @PreDestroy
    void close() {
        thread.close();
    }

    /** Tells what the last look saw: nothing, if that failed. Any thread. */
    public void read(MetricSink sink, int nodeId) {
        last.forEach(each -> sink.value(NodeMetrics.GROUP_LAG, each.records(), each.group(), each.topic()));
        if (refreshing.compareAndSet(false, true)) {
            thread.call(() -> queryLag(nodeId)).whenComplete((seen, failure) -> {
                last = failure == null ? seen : List.of();
                refreshing.set(false);
            });
        }
    }

    private List<Lag> queryLag(int nodeId) throws SQLException {
        List<Lag> seen = new ArrayList<>();
        try (Connection connection = source.getConnection();
                PreparedStatement query = connection.prepareStatement(QUERY)) {
            query.setInt(1, nodeId);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    seen.add(new Lag(rows.getString(1), rows.getString(2), rows.getLong(3)));
                }
            }
        }
        return seen;
    }
}
