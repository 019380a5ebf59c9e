package io.rowlock.broker.metrics;

import java.util.List;

/** Every figure of a broker. */
public final class BrokerMetrics {

    public static final Metric REQUESTS = Metric.counter(
            "rowlock_requests_total", "Requests that were answered, or needed no answer", "listener", "api");
    public static final Metric REQUEST_ERRORS = Metric.counter(
            "rowlock_request_errors_total",
            "Errors told in answers, by Kafka's name; a request of many partitions may be told many",
            "listener",
            "api",
            "error");
    public static final Metric REQUEST_TIMES = Metric.histogram(
            "rowlock_request_seconds",
            "From the arrival of a request to its answer, of Produce and Fetch one in sixteen, without rowlock_request_wait_seconds",
            "listener",
            "api");
    public static final Metric REQUEST_WAITS = Metric.histogram(
            "rowlock_request_wait_seconds",
            "How long a Fetch waited for new records, or for the followers that had to confirm them, of one in sixteen: as long as its"
                    + " client allows",
            "listener",
            "api");
    public static final Metric PRODUCE_TIMES = Metric.histogram(
            "rowlock_produce_phase_seconds",
            "Where the time of acknowledged batches goes, of one request in sixteen: until the partition's owner takes it (queue),"
                    + " until it is written (owner), until this node has confirmed it, which takes a sync by default (disk), and"
                    + " until the other replicas have (replicas)",
            "phase");
    public static final Metric COLD_READS = Metric.histogram(
            "rowlock_cold_read_seconds",
            "How long requests waited for records and indexes that were read from the disk");
    public static final Metric CONNECTIONS =
            Metric.gauge("rowlock_connections", "Open connections, of clients or of other nodes", "listener");
    public static final Metric REQUEST_MEMORY = Metric.gauge(
            "rowlock_request_memory_bytes", "What requests of clients take of the memory that they may take together");
    public static final Metric REQUEST_MEMORY_MAX =
            Metric.gauge("rowlock_request_memory_max_bytes", "What they may take; beyond it they wait");

    public static final Metric DIRECT_MEMORY = Metric.gauge(
            "rowlock_direct_memory_bytes", "What buffers take beside the heap, with those kept for further use");
    public static final Metric DIRECT_MEMORY_MAX = Metric.gauge(
            "rowlock_direct_memory_max_bytes", "What they may take: -XX:MaxDirectMemorySize, or as much as the heap");

    public static final Metric TOPIC_RECORDS_IN = Metric.counter(
            "rowlock_topic_received_records_total", "Records that producers sent to partitions led here", "topic");
    public static final Metric TOPIC_BYTES_IN =
            Metric.counter("rowlock_topic_received_bytes_total", "Their bytes, compressed as they are", "topic");
    public static final Metric TOPIC_BYTES_OUT =
            Metric.counter("rowlock_topic_sent_bytes_total", "Bytes of records that were sent to consumers", "topic");
    public static final Metric TOPIC_LOG =
            Metric.gauge("rowlock_log_bytes", "What logs take on this node's disk", "topic");
    public static final Metric REPLICATION_IN = Metric.counter(
            "rowlock_replication_received_bytes_total", "Bytes of records that this node fetched from leaders");
    public static final Metric REPLICATION_OUT =
            Metric.counter("rowlock_replication_sent_bytes_total", "Bytes of records that were sent to followers");

    public static final Metric PARTITIONS = Metric.gauge(
            "rowlock_partitions",
            "Replicas on this node: leader, follower, opening (their logs are being read), offline (the disk or the log failed)",
            "role");
    public static final Metric UNDER_REPLICATED = Metric.gauge(
            "rowlock_partitions_under_replicated", "Partitions led here of which a replica is not in sync");
    public static final Metric UNDER_MIN_ISR = Metric.gauge(
            "rowlock_partitions_under_min_isr",
            "Partitions led here with fewer replicas in sync than min.insync.replicas: acks=all is refused");
    public static final Metric LEADERLESS = Metric.gauge(
            "rowlock_partitions_without_leader",
            "Partitions of the whole cluster that nobody leads, as this node knows");
    public static final Metric ISR_CHANGES = Metric.counter(
            "rowlock_isr_changes_total",
            "How often a replica left (shrink) or joined (expand) those in sync, of partitions led here",
            "change");
    public static final Metric REPLICA_LAG = Metric.gauge(
            "rowlock_replica_lag_records", "How far the replica here that is furthest behind is behind its leader");

    public static final Metric SYNCS = Metric.histogram("rowlock_log_sync_seconds", "How long syncs of logs took");
    public static final Metric DISK_FREE =
            Metric.gauge("rowlock_disk_free_bytes", "What can still be written to the disk of the data directory");
    public static final Metric DISK_FULL = Metric.gauge(
            "rowlock_disk_full", "1 while records are refused because the disk has no more than its reserve left");
    public static final Metric COMPACTIONS =
            Metric.counter("rowlock_compactions_total", "Compactions of logs that were done or failed", "outcome");
    public static final Metric COMPACTED_BYTES =
            Metric.counter("rowlock_compacted_bytes_total", "Bytes that compactions read");

    public static final Metric GROUPS = Metric.gauge(
            "rowlock_groups", "Groups that this node coordinates, by Kafka's name of their state", "state");
    public static final Metric REBALANCES =
            Metric.counter("rowlock_group_rebalances_total", "New generations of groups that this node coordinates");

    public static final Metric LEASE_HELD = Metric.gauge(
            "rowlock_lease_held", "1 while the lease is confirmed; 0 once PostgreSQL has not confirmed it in time");
    public static final Metric LEASE_AGE = Metric.gauge(
            "rowlock_lease_age_seconds",
            "Since the last renewal that was confirmed; a quarter of rowlock.lease.ttl is normal");
    public static final Metric LEASE_RENEWALS = Metric.counter(
            "rowlock_lease_renewals_total", "Renewals of the lease that were confirmed or failed", "outcome");
    public static final Metric BROKERS_FENCED =
            Metric.counter("rowlock_elections_total", "Nodes that this one deposed, so that others lead what they led");

    public static final Metric EVENT_LOOP_DELAYS = Metric.histogram(
            "rowlock_event_loop_delay_seconds",
            "How long event loops, which are asked once a second, take to do nothing");
    public static final Metric OWNER_DELAYS =
            Metric.histogram("rowlock_owner_delay_seconds", "The same of the threads that own partitions");

    private BrokerMetrics() {}

    /** All of them. */
    public static List<Metric> all() {
        return List.of(
                REQUESTS,
                REQUEST_ERRORS,
                REQUEST_TIMES,
                REQUEST_WAITS,
                PRODUCE_TIMES,
                COLD_READS,
                CONNECTIONS,
                REQUEST_MEMORY,
                REQUEST_MEMORY_MAX,
                DIRECT_MEMORY,
                DIRECT_MEMORY_MAX,
                TOPIC_RECORDS_IN,
                TOPIC_BYTES_IN,
                TOPIC_BYTES_OUT,
                TOPIC_LOG,
                REPLICATION_IN,
                REPLICATION_OUT,
                PARTITIONS,
                UNDER_REPLICATED,
                UNDER_MIN_ISR,
                LEADERLESS,
                ISR_CHANGES,
                REPLICA_LAG,
                SYNCS,
                DISK_FREE,
                DISK_FULL,
                COMPACTIONS,
                COMPACTED_BYTES,
                GROUPS,
                REBALANCES,
                LEASE_HELD,
                LEASE_AGE,
                LEASE_RENEWALS,
                BROKERS_FENCED,
                EVENT_LOOP_DELAYS,
                OWNER_DELAYS);
    }
}
