package io.rowlock.node.metrics;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import java.util.List;
import java.util.stream.Stream;

/** The definitions of all metrics of a node: its own and the broker's. */
public final class NodeMetrics {

    public static final Metric INFO = Metric.gauge(
            "rowlock_node_info", "Always 1; the labels identify the node and its cluster", "node", "cluster");
    public static final Metric SQL_TIMES = Metric.histogram(
            "rowlock_sql_seconds",
            "Duration of PostgreSQL transactions by thread pool, including retries and the wait for a connection",
            "threads");
    public static final Metric SQL_ERRORS =
            Metric.counter("rowlock_sql_errors_total", "Failed PostgreSQL transactions by thread pool", "threads");
    public static final Metric SQL_CONNECTIONS = Metric.gauge(
            "rowlock_sql_connections", "Active and idle PostgreSQL connections by connection pool", "pool", "state");
    public static final Metric GROUP_LAG = Metric.gauge(
            "rowlock_group_lag_records",
            "Consumer lag in records by group and topic, for groups that this node"
                    + " coordinates. Only the 200 largest values, as of the previous scrape",
            "group",
            "topic");

    private NodeMetrics() {}

    /** All of them. */
    public static List<Metric> all() {
        return Stream.concat(
                        Stream.of(INFO, SQL_TIMES, SQL_ERRORS, SQL_CONNECTIONS, GROUP_LAG),
                        BrokerMetrics.all().stream())
                .toList();
    }
}
