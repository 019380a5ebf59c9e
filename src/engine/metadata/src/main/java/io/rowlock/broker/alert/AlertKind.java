package io.rowlock.broker.alert;

import java.util.Locale;

/** The conditions that {@code rowlock doctor} lists. Scripts and alert rules rely on the labels. */
public enum AlertKind {
    NODE_DOWN(
            Severity.WARNING,
            "Start the node. If it is gone for good, run rowlock cluster drain and rowlock cluster unregister."),
    NODE_UNREACHABLE(
            Severity.WARNING,
            "Check the node's log, and the network to its peer listener. Its own problems are not listed."),
    LEASE_LOST(
            Severity.CRITICAL,
            "Check PostgreSQL, and the node's connection to it. Sessions that wait for SyncRep in pg_stat_activity mean that its synchronous standby is down."),
    ROLL_CALL(
            Severity.CRITICAL,
            "Resolve this first: it also causes lease-lost and offline-partitions. See docs/manage/postgresql-failover.md."),
    COMMITS_FAILING(
            Severity.CRITICAL,
            "End the PostgreSQL session that holds the lock, or reduce the load. See docs/manage/troubleshooting.md."),
    CONFLICTING_SETTINGS(Severity.WARNING, "Correct the node's settings. See docs/manage/doctor.md."),
    DISK_FULL(Severity.CRITICAL, "Enlarge the disk, or move partitions. See docs/manage/troubleshooting.md."),
    SLOW_DISK(Severity.WARNING, "Check the disk and its limits, or replace it. See docs/manage/sick-nodes.md."),
    NODE_DEMOTED(
            Severity.WARNING,
            "Fix the cause, and the node returns by itself. Until then, stopping another node can interrupt writes. See docs/manage/sick-nodes.md."),
    NODE_RESTARTING(Severity.WARNING, "Find the cause in that node's log, or stop it. See docs/manage/sick-nodes.md."),
    SUPER_USERS_ONLY(Severity.CRITICAL, "Review the users and ACLs, and confirm them. See docs/security/nodes.md."),
    OFFLINE_PARTITIONS(Severity.CRITICAL, "See docs/manage/troubleshooting-partitions.md."),
    OFFLINE_REPLICAS(
            Severity.CRITICAL,
            "Repair the disk or the file that the node's log names. See docs/manage/troubleshooting-files.md."),
    UNDER_MIN_ISR(Severity.CRITICAL, "Start or repair the nodes of the other replicas."),
    UNDER_REPLICATED_PARTITIONS(
            Severity.WARNING, "Start or repair the nodes of those replicas, or wait until they have caught up."),
    LONG_TRANSACTION(Severity.WARNING, "Find it with rowlock transaction list. Stop its producer, or abort it."),
    TOO_MANY_PRODUCERS(Severity.WARNING, "Reuse producers, or enlarge the heap. See docs/deploy/sizing.md."),
    COMPACTION_FAILING(Severity.WARNING, "See docs/manage/troubleshooting-partitions.md."),
    DAMAGED_REPLICA(
            Severity.WARNING, "Check the disk, and fix what the repair waits for. See docs/manage/damaged-records.md."),
    UNREPAIRABLE_RECORDS(
            Severity.CRITICAL,
            "Restore the segment from a copy, or drop the records. See docs/manage/damaged-records.md."),
    SCRUB_OVERDUE(Severity.WARNING, "Raise log.scrub.bytes.per.second. See docs/manage/damaged-records.md."),
    DELETION_DELAYED(Severity.WARNING, "Fix what it waits for. See docs/manage/delete-personal-data.md."),
    DEAD_LETTERS_FAILING(
            Severity.WARNING, "Fix the cause, and the group continues. See docs/develop/queue-delivery.md."),
    DATABASE_LOGIN_FAILING(
            Severity.CRITICAL,
            "Correct the password or the role before the open connections end. See docs/deploy/postgresql.md."),
    CERTIFICATE_EXPIRING(Severity.WARNING, "Renew it. See docs/security/tls.md."),
    OUTBOX_FAILING(Severity.WARNING, "Check that database and the source's settings. The relay retries by itself."),
    OUTBOX_DELAYED(Severity.WARNING, "Query rowlock.v_outbox_backlog in that database for the blocked partitions."),
    OUTBOX_PARKED(Severity.WARNING, "Query rowlock.v_outbox_parked in that database, and retry or discard the rows."),
    SINK_PROBLEM(Severity.WARNING, "Fix the cause, and the sink continues. See docs/manage/sinks.md."),
    SINK_PARKED(Severity.WARNING, "Query rowlock.v_sink_parked in that database, and retry or discard the rows."),
    INBOX_FULL(
            Severity.WARNING,
            "Add workers, or resolve the keys with the most records in rowlock.v_inbox_keys. See docs/manage/inboxes.md."),
    INBOX_STALLED(
            Severity.WARNING,
            "Start or add workers, or end the transaction of a frozen one. See docs/manage/inboxes.md."),
    INBOX_KEYS_HELD(Severity.WARNING, "Fix the cause, and retry or discard the records. See docs/manage/inboxes.md."),
    INBOX_KEYS_WAITING(Severity.WARNING, "Fix the cause, and the keys continue. See docs/manage/inboxes.md."),
    LINK_PROBLEMS(Severity.WARNING, "Run rowlock link status for all problems. See docs/manage/links.md."),
    LINK_DELAYED(
            Severity.WARNING,
            "Run rowlock link status. Resume the link if it is paused, or check its source and its throttle."),
    BACKUP_PROBLEM(
            Severity.WARNING, "Fix the cause, and the backup catches up. See docs/manage/backup-and-restore.md."),
    BUCKET_FAILING(
            Severity.WARNING,
            "Fix the cause, and the node retries. For a damaged object, see docs/manage/restore-drill.md."),
    TOPIC_RESTORE_FAILING(
            Severity.WARNING,
            "Fix the cause, or run rowlock topic restore with --cancel. See docs/manage/restore-topic.md."),
    PARTITION_DOWNLOADING(Severity.CRITICAL, "Wait for the download. If it fails, see docs/manage/restore-drill.md."),
    DROPPING_RECORDS(
            Severity.CRITICAL,
            "Repair the bucket, raise the topic's local limits, or remove remote.log.outage.policy."),
    DATA_LOSS(
            Severity.WARNING,
            "Recover what your applications need, and then run rowlock doctor --acknowledge with the id."),
    HIDDEN_PROBLEMS(Severity.WARNING, "Run rowlock doctor as a user with Describe on all topics."),
    RISKY_SETTING(Severity.RISK, "See docs/deploy/production-checklist.md.");

    /** In the order of a listing. */
    public enum Severity {
        CRITICAL,
        WARNING,
        /** Nothing is wrong yet. */
        RISK;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Severity severity;
    private final String remedy;

    AlertKind(Severity severity, String remedy) {
        this.severity = severity;
        this.remedy = remedy;
    }

    public Severity severity() {
        return severity;
    }

    public String remedy() {
        return remedy;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
