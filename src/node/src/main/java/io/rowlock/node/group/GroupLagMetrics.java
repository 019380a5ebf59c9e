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
 * Reports the lag of this node's groups from PostgreSQL. A scrape returns the previous query's result and starts the
 * next query. So a scrape never waits, and no query runs without scrapes.
 */
@Singleton
public class GroupLagMetrics {

    /** Limits the cardinality of the metric. */
    private static final int SERIES_MAX = 200;

    private static final String QUERY = """
            SELECT o.group_id, t.name, sum(greatest(p.high_watermark - o.committed_offset, 0))::bigint AS lag
            FROM rowlock.coordinator_slot s
            JOIN rowlock.consumer_group g USING (slot)
            JOIN rowlock.group_offset o USING (group_id)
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
        // The metadata store shares this pool and evicts its broken connections.
        this.thread = new StoreThreads("group-lag", 1, 1, 1, () -> {});
    }

    @PreDestroy
    void close() {
        thread.close();
    }

    /** Reports the result of the last query, or nothing if it failed. Thread-safe. */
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
