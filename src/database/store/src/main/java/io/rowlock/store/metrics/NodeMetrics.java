package io.rowlock.store.metrics;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import java.util.List;
import java.util.stream.Stream;

/** The definitions of all metrics of a node: its own and the broker's. */
public final class NodeMetrics {

    public static final Metric INFO = Metric.gauge(
            "rowlock_node_info", "Always 1; the labels identify the node and its cluster", "node", "cluster");
    public static final Metric NAMES_HIDDEN = Metric.gauge(
            "rowlock_metrics_names_hidden",
            "1 if this response hides the names of topics, groups and users, because the scrape has no login, otherwise 0");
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
            "Lag in records by group and topic, for groups of any type that this node"
                    + " coordinates. Only the 200 largest values, as of the previous scrape",
            "group",
            "topic");
    public static final Metric GROUP_BEYOND_END = Metric.gauge(
            "rowlock_group_offsets_beyond_end",
            "Partitions in which a group's offset is beyond the end, by group and topic, for groups that this node"
                    + " coordinates. Only the 200 largest values, as of the previous scrape",
            "group",
            "topic");
    public static final Metric GROUPS_BY_TYPE = Metric.gauge(
            "rowlock_groups_by_type",
            "Groups that this node coordinates, by type: classic, consumer, share or streams. As of the previous scrape",
            "type");
    public static final Metric GROUP_MEMBERS = Metric.gauge(
            "rowlock_group_members",
            "Members of groups that this node coordinates, by group type. As of the previous scrape",
            "type");

    private NodeMetrics() {}

    /** All of them. */
    public static List<Metric> all() {
        return Stream.concat(
                        Stream.of(
                                INFO,
                                NAMES_HIDDEN,
                                SQL_TIMES,
                                SQL_ERRORS,
                                SQL_CONNECTIONS,
                                GROUP_LAG,
                                GROUP_BEYOND_END,
                                GROUPS_BY_TYPE,
                                GROUP_MEMBERS),
                        BrokerMetrics.all().stream())
                .toList();
    }
}
