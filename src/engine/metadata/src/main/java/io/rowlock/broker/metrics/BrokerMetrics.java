package io.rowlock.broker.metrics;

import java.util.List;

/** The definitions of all broker metrics. */
public final class BrokerMetrics {

    public static final Metric PROBLEMS = Metric.gauge(
            "rowlock_problems",
            "Problems that rowlock doctor lists: those of the cluster, and those of this node",
            "kind",
            "severity");

    public static final Metric REQUESTS =
            Metric.counter("rowlock_requests_total", "Requests received", "listener", "api");
    public static final Metric REQUEST_ERRORS = Metric.counter(
            "rowlock_request_errors_total",
            "Error codes in responses, by Kafka's error name. A response can have one for each partition",
            "listener",
            "api",
            "error");
    public static final Metric REQUEST_TIMES = Metric.histogram(
            "rowlock_request_seconds",
            "Time from the arrival of a request to its response, excluding"
                    + " rowlock_request_wait_seconds. Samples 1 in 16 Produce and Fetch requests",
            "listener",
            "api");
    public static final Metric REQUEST_WAITS = Metric.histogram(
            "rowlock_request_wait_seconds",
            "Time that a Fetch waited for records to arrive or to be replicated, up"
                    + " to the client's maximum wait. Samples 1 in 16 requests",
            "listener",
            "api");
    public static final Metric PRODUCE_TIMES = Metric.histogram(
            "rowlock_produce_phase_seconds",
            "Latency of acknowledged batches by phase: wait for the partition's owner thread"
                    + " (queue), append (owner), local sync if the durability requires one (disk), and"
                    + " replication (replicas). Samples 1 in 16 requests",
            "phase");
    public static final Metric QUOTA_THROTTLES = Metric.counter(
            "rowlock_quota_throttles_total", "Requests and connections that found their quota used up", "quota");
    public static final Metric PUSHING_CLIENTS =
            Metric.gauge("rowlock_client_metrics_clients", "Clients whose pushed metrics this node keeps");
    public static final Metric PUSHED_SERIES =
            Metric.gauge("rowlock_client_metrics_series", "Series of client metrics that this node keeps");
    public static final Metric DROPPED_SERIES = Metric.counter(
            "rowlock_client_metrics_dropped_total",
            "Pushed series that were not kept, by reason: not_subscribed, unsupported, invalid, client_limit or"
                    + " node_limit",
            "reason");
    public static final Metric AUTHORIZATION_DENIALS = Metric.counter(
            "rowlock_authorization_denials_total",
            "Operations on resources that ACLs denied. One request can have several",
            "api");
    public static final Metric COLD_READS = Metric.histogram(
            "rowlock_cold_read_seconds", "Time that requests waited for disk reads of records and indexes");
    public static final Metric CONNECTIONS =
            Metric.gauge("rowlock_connections", "Open connections from clients or from other nodes", "listener");
    public static final Metric LOGINS = Metric.counter(
            "rowlock_logins_total",
            "SASL and HTTP logins, including re-authentications, by result: success or failure",
            "mechanism",
            "result");
    public static final Metric CERTIFICATE_EXPIRY = Metric.gauge(
            "rowlock_certificate_expiry_timestamp_seconds",
            "Unix time at which the first certificate expires that TLS depends on, for each listener and for HTTPS, OIDC, JWKS,"
                    + " PostgreSQL, Outbox, Link and JVM",
            "listener_name");
    public static final Metric EXPIRING_CERTIFICATE = Metric.gauge(
            "rowlock_certificate_next_to_expire",
            "Always 1. Names the certificate of rowlock_certificate_expiry_timestamp_seconds",
            "listener_name",
            "subject");
    public static final Metric REQUEST_MEMORY =
            Metric.gauge("rowlock_request_memory_bytes", "Memory used by client requests in flight");
    public static final Metric REQUEST_MEMORY_MAX = Metric.gauge(
            "rowlock_request_memory_max_bytes",
            "Memory limit for client requests in flight. At the limit, further requests wait");

    public static final Metric DIRECT_MEMORY =
            Metric.gauge("rowlock_direct_memory_bytes", "Direct (off-heap) memory in use, including pooled buffers");
    public static final Metric DIRECT_MEMORY_MAX = Metric.gauge(
            "rowlock_direct_memory_max_bytes",
            "Direct memory limit: -XX:MaxDirectMemorySize, by default the maximum heap size");

    public static final Metric TOPIC_RECORDS_IN = Metric.counter(
            "rowlock_topic_received_records_total", "Records produced to partitions that this node leads", "topic");
    public static final Metric TOPIC_BYTES_IN = Metric.counter(
            "rowlock_topic_received_bytes_total",
            "Bytes produced to partitions that this node leads, after compression",
            "topic");
    public static final Metric TOPIC_BYTES_OUT =
            Metric.counter("rowlock_topic_sent_bytes_total", "Record bytes sent to consumers", "topic");
    public static final Metric TOPIC_LOG =
            Metric.gauge("rowlock_log_bytes", "Size of the logs on this node's disk", "topic");
    public static final Metric REPLAY_LIMIT = Metric.gauge(
            "rowlock_replay_limit_bytes",
            "Bytes per second to which the node limits the consumers of old records, because they delay its syncs; 0 without a limit");
    public static final Metric REPLICATION_IN =
            Metric.counter("rowlock_replication_received_bytes_total", "Record bytes fetched from leaders");
    public static final Metric REPLICATION_OUT =
            Metric.counter("rowlock_replication_sent_bytes_total", "Record bytes sent to followers");

    public static final Metric PARTITIONS = Metric.gauge(
            "rowlock_partitions",
            "Replicas on this node by role: leader, follower, opening (the log is"
                    + " loading) or offline (the disk or the log failed)",
            "role");
    public static final Metric UNDER_REPLICATED = Metric.gauge(
            "rowlock_partitions_under_replicated",
            "Partitions that this node leads and that have a replica outside the ISR");
    public static final Metric UNDER_MIN_ISR = Metric.gauge(
            "rowlock_partitions_under_min_isr",
            "Partitions that this node leads and whose ISR is smaller than"
                    + " min.insync.replicas. They reject writes");
    public static final Metric LEADERLESS = Metric.gauge(
            "rowlock_partitions_without_leader",
            "Partitions without a leader in the whole cluster, according to this node's metadata");
    public static final Metric ISR_CHANGES = Metric.counter(
            "rowlock_isr_changes_total", "ISR shrinks and expansions of partitions that this node leads", "change");
    public static final Metric ISR_REMOVALS = Metric.counter(
            "rowlock_isr_removals_total", "Replicas that left the ISR of partitions that this node leads", "cause");
    public static final Metric DEMOTED =
            Metric.gauge("rowlock_demoted_nodes", "Nodes of the cluster that are demoted", "cause");
    public static final Metric DISK_PROBE = Metric.gauge(
            "rowlock_disk_probe_seconds", "The time of the latest small synced write, also while it still runs");
    public static final Metric REPLICA_LAG = Metric.gauge(
            "rowlock_replica_lag_records",
            "Largest lag of any follower replica on this node behind its leader, in records");

    public static final Metric SYNCS = Metric.histogram("rowlock_log_sync_seconds", "Duration of log syncs to disk");
    public static final Metric JOURNAL_SIZE = Metric.gauge(
            "rowlock_journal_bytes", "Size of the journal's files, and the part of them that holds entries", "state");
    public static final Metric JOURNAL_APPENDS = Metric.counter(
            "rowlock_journal_append_bytes_total",
            "Bytes of small appends that went to the journal, or were synced in their segments because it had no room",
            "result");
    public static final Metric JOURNAL_CHECKPOINTS = Metric.counter(
            "rowlock_journal_checkpoints_total", "Checkpoints that synced segments to free space in the journal");
    public static final Metric DISK_FREE =
            Metric.gauge("rowlock_disk_free_bytes", "Usable space on the data directory's disk");
    public static final Metric DISK_FULL = Metric.gauge(
            "rowlock_disk_full",
            "1 while produce requests are rejected because free space is"
                    + " down to rowlock.log.disk-reserve, otherwise 0");
    public static final Metric COMPACTIONS =
            Metric.counter("rowlock_compactions_total", "Completed and failed log compactions", "outcome");
    public static final Metric COMPACTED_BYTES =
            Metric.counter("rowlock_compacted_bytes_total", "Bytes read by log compaction");
    public static final Metric DAMAGED_SEGMENTS =
            Metric.gauge("rowlock_damaged_segments", "Segments that await a repair");
    public static final Metric SEGMENT_REPAIRS = Metric.counter(
            "rowlock_segment_repairs_total", "Segments that were repaired, lost records, or proved intact", "outcome");
    public static final Metric SCRUBBED_BYTES =
            Metric.counter("rowlock_scrubbed_bytes_total", "Bytes verified by the scrub");

    public static final Metric GROUPS =
            Metric.gauge("rowlock_groups", "Groups that this node coordinates, by group state", "state");
    public static final Metric REBALANCES = Metric.counter(
            "rowlock_group_rebalances_total", "Rebalances (new generations) of groups that this node coordinates");

    public static final Metric OUTBOX_ACTIVE =
            Metric.gauge("rowlock_outbox_relay_active", "1 if this node relays the outbox, otherwise 0", "source");
    public static final Metric OUTBOX_FAILING = Metric.gauge(
            "rowlock_outbox_relay_failing",
            "1 if this node's last attempt to claim or relay the outbox failed, otherwise 0",
            "source");
    public static final Metric OUTBOX_RECORDS =
            Metric.counter("rowlock_outbox_records_total", "Outbox rows that this node has relayed", "source");
    public static final Metric OUTBOX_BACKLOG = Metric.gauge(
            "rowlock_outbox_backlog_records",
            "Outbox rows that wait for the relay, counted up to 100,000. Only the active node reports more than 0",
            "source");
    public static final Metric CONSUMER_LAG = Metric.gauge(
            "rowlock_consumer_lag_records",
            "Offsets that a consumer of any kind has not processed. The first active node reports the 200 largest",
            "consumer",
            "topic",
            "kind",
            "source");
    public static final Metric CONSUMER_LAG_SECONDS = Metric.gauge(
            "rowlock_consumer_lag_seconds",
            "Age of the oldest record that a consumer has not processed. The first active node reports the 200 largest",
            "consumer",
            "topic",
            "kind",
            "source");
    public static final Metric OUTBOX_AGE = Metric.gauge(
            "rowlock_outbox_backlog_age_seconds",
            "Age of the oldest waiting outbox row. Only the active node reports more than 0",
            "source");
    public static final Metric OUTBOX_PARKED = Metric.gauge(
            "rowlock_outbox_parked_records",
            "Parked outbox rows, counted up to 100,000. Only the active node reports more than 0",
            "source");
    public static final Metric OUTBOX_SINK_PROBLEMS = Metric.gauge(
            "rowlock_outbox_sink_problems",
            "Sinks of the source that have a problem. Only the active node reports more than 0",
            "source");
    public static final Metric OUTBOX_SINK_PARKED = Metric.counter(
            "rowlock_outbox_sink_parked_records_total",
            "Records that this node has parked for the source's sinks",
            "source");
    public static final Metric LINK_LAG_RECORDS = Metric.gauge(
            "rowlock_link_lag_records",
            "Offsets of the source that the link has not copied yet. Only the links' coordinator reports it",
            "link");
    public static final Metric LINK_LAG_SECONDS = Metric.gauge(
            "rowlock_link_lag_seconds",
            "Time since the link's slowest partition had all records of the source. Only the links' coordinator reports it",
            "link");
    public static final Metric LINK_PROBLEMS = Metric.gauge(
            "rowlock_link_problems",
            "Problems that rowlock link status lists. Only the links' coordinator reports it",
            "link");
    public static final Metric LINK_COPIED_BYTES = Metric.counter(
            "rowlock_link_copied_bytes_total", "Bytes that this node has copied from the source", "link");
    public static final Metric BACKUP_AGE = Metric.gauge(
            "rowlock_backup_age_seconds", "Age of the newest state that a restore from the bucket has completely");
    public static final Metric BUCKET_REQUESTS = Metric.counter(
            "rowlock_bucket_requests_total", "Requests that this node has sent to the bucket", "operation");
    public static final Metric BUCKET_FAILURES =
            Metric.counter("rowlock_bucket_failures_total", "Requests to the bucket that have failed", "operation");
    public static final Metric BUCKET_BYTES = Metric.counter(
            "rowlock_bucket_bytes_total",
            "Bytes that this node has written to the bucket or read from it",
            "operation");
    public static final Metric SHARE_SESSIONS = Metric.gauge("rowlock_share_sessions", "Open share sessions");
    public static final Metric SHARE_PARTITIONS =
            Metric.gauge("rowlock_share_partitions", "Share-partitions that this node leads and has in memory");
    public static final Metric SHARE_ACQUIRED = Metric.counter(
            "rowlock_share_acquired_records_total", "Records that members of share groups have acquired");
    public static final Metric SHARE_ACKNOWLEDGED = Metric.counter(
            "rowlock_share_acknowledged_records_total",
            "Records acknowledged in share groups, by type: accept, release, reject, renew or gap",
            "type");
    public static final Metric SHARE_LOCK_TIMEOUTS = Metric.counter(
            "rowlock_share_lock_timeouts_total", "Records whose lock expired before their acknowledgement");
    public static final Metric SHARE_DEAD_LETTERS =
            Metric.counter("rowlock_share_dead_letters_total", "Records written to dead-letter topics");
    public static final Metric SHARE_DEAD_LETTER_FAILURES = Metric.counter(
            "rowlock_share_dead_letter_failures_total",
            "Failed attempts to write dead letters. The share-partition retries every second");
    public static final Metric TRANSACTIONS_OPEN = Metric.gauge(
            "rowlock_transactions_open",
            "Transactions that this node coordinates and that are ongoing or wait for markers");
    public static final Metric TRANSACTION_AGE = Metric.gauge(
            "rowlock_transaction_oldest_age_seconds", "Age of the oldest open transaction that this node coordinates");
    public static final Metric TRANSACTION_COMMITS =
            Metric.counter("rowlock_transaction_commits_total", "Transactions that this node has decided to commit");
    public static final Metric TRANSACTION_ABORTS = Metric.counter(
            "rowlock_transaction_aborts_total",
            "Transactions that this node has decided to abort, by reason: producer, fenced (InitProducerId for the"
                    + " same id), timeout or operator",
            "reason");
    public static final Metric MARKERS_PENDING = Metric.gauge(
            "rowlock_transaction_markers_pending", "Markers that this node is sending and that are not replicated yet");
    public static final Metric LSO_LAG = Metric.gauge(
            "rowlock_last_stable_offset_lag_records",
            "Largest distance from the last stable offset to the high watermark in a partition that this node leads");

    public static final Metric LEASE_HELD = Metric.gauge(
            "rowlock_lease_held",
            "1 while this node holds its lease, 0 if PostgreSQL did not confirm a renewal in time");
    public static final Metric LEASE_AGE = Metric.gauge(
            "rowlock_lease_age_seconds",
            "Time since the last confirmed lease renewal. Up to 1/4 of rowlock.lease.ttl is normal");
    public static final Metric LEASE_RENEWALS =
            Metric.counter("rowlock_lease_renewals_total", "Confirmed and failed lease renewals", "outcome");
    public static final Metric SUPER_USERS_ONLY = Metric.gauge(
            "rowlock_super_users_only",
            "1 while this node serves only super users, because the restored users and ACLs need confirmation");
    public static final Metric TRANSACTION_REPAIRS = Metric.counter(
            "rowlock_transaction_repairs_total",
            "Transactions that leaders ended without a coordinator, counted for each partition",
            "outcome");
    public static final Metric BROKERS_FENCED = Metric.counter(
            "rowlock_elections_total", "Nodes that this node has fenced, which starts elections for their partitions");

    public static final Metric BALANCER_MOVES =
            Metric.gauge("rowlock_balancer_moves", "Running moves of the balancer, or 0 if another node is in charge");
    public static final Metric BALANCER_REFUSALS = Metric.gauge(
            "rowlock_balancer_refusals",
            "Causes for which the balancer does not start moves, or 0 if another node is in charge");

    public static final Metric EVENT_LOOP_DELAYS = Metric.histogram(
            "rowlock_event_loop_delay_seconds", "Time that a task waits for an event loop, probed once per second");
    public static final Metric OWNER_DELAYS = Metric.histogram(
            "rowlock_owner_delay_seconds",
            "Time that a task waits for a partition owner thread, probed once per second");

    private BrokerMetrics() {}

    /** All of them. */
    public static List<Metric> all() {
        return List.of(
                PROBLEMS,
                REQUESTS,
                REQUEST_ERRORS,
                REQUEST_TIMES,
                REQUEST_WAITS,
                PRODUCE_TIMES,
                AUTHORIZATION_DENIALS,
                QUOTA_THROTTLES,
                PUSHING_CLIENTS,
                PUSHED_SERIES,
                DROPPED_SERIES,
                COLD_READS,
                CONNECTIONS,
                LOGINS,
                CERTIFICATE_EXPIRY,
                EXPIRING_CERTIFICATE,
                REQUEST_MEMORY,
                REQUEST_MEMORY_MAX,
                DIRECT_MEMORY,
                DIRECT_MEMORY_MAX,
                TOPIC_RECORDS_IN,
                TOPIC_BYTES_IN,
                TOPIC_BYTES_OUT,
                TOPIC_LOG,
                REPLAY_LIMIT,
                REPLICATION_IN,
                REPLICATION_OUT,
                PARTITIONS,
                UNDER_REPLICATED,
                UNDER_MIN_ISR,
                LEADERLESS,
                ISR_CHANGES,
                ISR_REMOVALS,
                DEMOTED,
                DISK_PROBE,
                REPLICA_LAG,
                SYNCS,
                JOURNAL_SIZE,
                JOURNAL_APPENDS,
                JOURNAL_CHECKPOINTS,
                DISK_FREE,
                DISK_FULL,
                COMPACTIONS,
                COMPACTED_BYTES,
                DAMAGED_SEGMENTS,
                SEGMENT_REPAIRS,
                SCRUBBED_BYTES,
                GROUPS,
                REBALANCES,
                OUTBOX_ACTIVE,
                OUTBOX_FAILING,
                OUTBOX_RECORDS,
                OUTBOX_BACKLOG,
                OUTBOX_AGE,
                OUTBOX_PARKED,
                OUTBOX_SINK_PROBLEMS,
                OUTBOX_SINK_PARKED,
                CONSUMER_LAG,
                CONSUMER_LAG_SECONDS,
                LINK_LAG_RECORDS,
                LINK_LAG_SECONDS,
                LINK_PROBLEMS,
                LINK_COPIED_BYTES,
                BACKUP_AGE,
                BUCKET_REQUESTS,
                BUCKET_FAILURES,
                BUCKET_BYTES,
                SHARE_SESSIONS,
                SHARE_PARTITIONS,
                SHARE_ACQUIRED,
                SHARE_ACKNOWLEDGED,
                SHARE_LOCK_TIMEOUTS,
                SHARE_DEAD_LETTERS,
                SHARE_DEAD_LETTER_FAILURES,
                TRANSACTIONS_OPEN,
                TRANSACTION_AGE,
                TRANSACTION_COMMITS,
                TRANSACTION_ABORTS,
                MARKERS_PENDING,
                LSO_LAG,
                LEASE_HELD,
                LEASE_AGE,
                LEASE_RENEWALS,
                SUPER_USERS_ONLY,
                TRANSACTION_REPAIRS,
                BROKERS_FENCED,
                BALANCER_MOVES,
                BALANCER_REFUSALS,
                EVENT_LOOP_DELAYS,
                OWNER_DELAYS);
    }
}
