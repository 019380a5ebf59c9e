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
            "Fix that error in PostgreSQL. After a timeout, end the session that holds the lock, or reduce the load. See docs/manage/troubleshooting.md#commits-fail."),
    REQUESTS_FAILING(
            Severity.CRITICAL,
            "Fix that error, or find the cause in the node's log. The problem ends within a minute."),
    TASK_FAILING(Severity.WARNING, "Fix that error, which is also in the node's log. The node retries by itself."),
    CONFLICTING_SETTINGS(
            Severity.WARNING, "Correct the node's settings. See docs/manage/troubleshooting.md#run-rowlock-doctor."),
    DISK_FULL(
            Severity.CRITICAL,
            "Enlarge the disk, trim a large topic or lower its retention, or move partitions. See docs/manage/troubleshooting.md#the-disk-is-full."),
    DISK_FILLING(Severity.WARNING, DISK_FULL.remedy),
    SLOW_DISK(
            Severity.WARNING,
            "Check the disk and its limits, or replace it. See docs/manage/troubleshooting.md#a-node-is-slow-or-keeps-restarting."),
    NODE_DEMOTED(
            Severity.WARNING,
            "Fix the cause, and the node returns by itself. Until then, stopping another node can interrupt writes. See docs/manage/troubleshooting.md#a-node-is-slow-or-keeps-restarting."),
    NODE_RESTARTING(
            Severity.WARNING,
            "Find the cause in that node's log, or stop it. See docs/manage/troubleshooting.md#a-node-is-slow-or-keeps-restarting."),
    SUPER_USERS_ONLY(
            Severity.CRITICAL,
            "Review the users and ACLs, and confirm them. See docs/security/secure-a-cluster.md#after-a-restore-of-postgresql."),
    INEFFECTIVE_ACL(
            Severity.WARNING,
            "Create the ACL that was meant, and then delete this one with rowlock acl delete. With allow.everyone.if.no.acl.found=true, deleting the last ACL of a resource opens it to everyone. See docs/security/authorization.md#acls-that-cannot-match."),
    OFFLINE_PARTITIONS(Severity.CRITICAL, "See docs/manage/troubleshooting.md#a-partition-has-no-leader."),
    OFFLINE_REPLICAS(
            Severity.CRITICAL,
            "Fix that cause, which is also in the node's log, and restart the node. See docs/manage/troubleshooting.md#a-replica-is-offline."),
    UNDER_MIN_ISR(Severity.CRITICAL, "Start the nodes of the other replicas, or resolve their problems."),
    UNDER_REPLICATED_PARTITIONS(
            Severity.WARNING,
            "Resolve the other problems of those nodes. If they have none, their replicas are catching up."),
    LONG_TRANSACTION(
            Severity.WARNING,
            "Stop its producer, or run rowlock transaction abort with the id. rowlock transaction list shows all."),
    TOO_MANY_PRODUCERS(Severity.WARNING, "Reuse producers, or enlarge the heap. See docs/deploy/sizing.md."),
    COMPACTION_FAILING(Severity.WARNING, "See docs/manage/troubleshooting.md#compaction-fails."),
    DAMAGED_REPLICA(
            Severity.WARNING,
            "Check the disk, and fix what the repair waits for. See docs/manage/troubleshooting.md#repair-damaged-records."),
    UNREPAIRABLE_RECORDS(
            Severity.CRITICAL,
            "Restore the segment from a copy, or drop the records. See docs/manage/troubleshooting.md#repair-damaged-records."),
    SCRUB_OVERDUE(
            Severity.WARNING,
            "Raise log.scrub.bytes.per.second. See docs/manage/troubleshooting.md#repair-damaged-records."),
    DELETION_DELAYED(Severity.WARNING, "Fix what it waits for. See docs/manage/delete-personal-data.md."),
    CONSUMER_STALLED(
            Severity.WARNING,
            "Find what blocks it with rowlock topic describe, or in its log. Delete a group that is no longer used. If it commits rarely, raise consumer.stall.timeout.ms. See docs/manage/consumers.md#problems."),
    CONSUMER_NEAR_RETENTION(
            Severity.WARNING,
            "Let it catch up, raise the topic's retention, or name it in retention.consumers. See docs/manage/consumers.md#let-retention-wait."),
    CONSUMER_OVERTAKEN(
            Severity.CRITICAL,
            "Restore the records from a backup if you need them, and then fix the consumer or reset its offsets. See docs/manage/consumers.md#problems."),
    CONSUMER_BEYOND_END(
            Severity.WARNING,
            "Stop it, and reset its offsets, or it skips records. See docs/manage/consumers.md#problems."),
    TOO_MANY_OFFSETS(
            Severity.WARNING, "Delete the groups that you no longer use, with rowlock group delete or delete-offsets."),
    UNKNOWN_RETENTION_CONSUMER(
            Severity.WARNING,
            "Start that consumer, or correct retention.consumers. rowlock topic describe lists the names."),
    DEAD_LETTERS_FAILING(Severity.WARNING, "Fix the cause, and the group continues. See docs/develop/queues.md."),
    UNHANDLED_DEAD_LETTERS(
            Severity.WARNING,
            "Fix the cause, and run rowlock redrive. To discard them, run rowlock topic trim with --before latest. See docs/manage/consumers.md#handle-dead-letters."),
    DATABASE_LOGIN_FAILING(
            Severity.CRITICAL,
            "Correct the password or the role before the open connections end. See docs/deploy/postgresql.md."),
    CERTIFICATE_EXPIRING(Severity.WARNING, "Renew it. See docs/security/secure-a-cluster.md#renew-a-certificate."),
    CERTIFICATE_EXPIRED(Severity.CRITICAL, CERTIFICATE_EXPIRING.remedy),
    CONNECTION_LIMIT(
            Severity.CRITICAL,
            "Stop the client that leaks connections, or raise the broker setting max.connections. See docs/manage/troubleshooting.md#the-node-closes-connections."),
    SQL_RIGHTS(
            Severity.WARNING,
            "Run rowlock install-sql, or restart a node for the cluster's database. Then repeat your grants. See docs/manage/outbox.md."),
    DATABASE_PAUSED(Severity.WARNING, "Resume or detach it. See docs/manage/outbox.md#pause-or-detach-the-database."),
    OUTBOX_FAILING(Severity.WARNING, "Check that database and the nodes' login to it. The relay retries by itself."),
    OUTBOX_DELAYED(Severity.WARNING, "Query rowlock.v_outbox_backlog in that database for the blocked partitions."),
    OUTBOX_PARKED(
            Severity.WARNING,
            "Query rowlock.v_outbox_parked in that database. Fix the cause, or retry or discard the rows."),
    SINK_PROBLEM(
            Severity.WARNING,
            "Fix the cause, and the sink continues. See docs/manage/outbox.md#topics-that-are-copied-into-a-database."),
    SINK_PARKED(Severity.WARNING, "Query rowlock.v_sink_parked in that database, and retry or discard the rows."),
    INBOX_FULL(
            Severity.WARNING,
            "Add workers, or resolve the keys with the most records in rowlock.v_inbox_keys. See docs/manage/outbox.md#operate-inboxes."),
    INBOX_STALLED(
            Severity.WARNING,
            "Check that the workers run, and do not crash on one record. Add workers, or end the transaction of a frozen one. See docs/manage/outbox.md#operate-inboxes."),
    INBOX_KEYS_HELD(
            Severity.WARNING,
            "Fix the cause, and retry or discard the records. See docs/manage/outbox.md#operate-inboxes."),
    INBOX_KEYS_WAITING(
            Severity.WARNING, "Fix the cause, and the keys continue. See docs/manage/outbox.md#operate-inboxes."),
    LINK_PROBLEMS(
            Severity.WARNING,
            "Run rowlock link status for all problems. See docs/deploy/standby-cluster.md#manage-links."),
    LINK_DELAYED(
            Severity.WARNING,
            "Run rowlock link status. Resume the link if it is paused, or check its source and its throttle."),
    BACKUP_PROBLEM(
            Severity.WARNING, "Fix the cause, and the backup catches up. See docs/manage/backup-and-restore.md."),
    BUCKET_FAILING(
            Severity.WARNING,
            "Fix the cause, and the node retries. For a damaged object, see docs/manage/backup-and-restore.md#monitor-and-test-the-backup."),
    TOPIC_RESTORE_FAILING(
            Severity.WARNING,
            "Fix the cause, or run rowlock topic restore with --cancel. See docs/manage/backup-and-restore.md#restore-a-topic."),
    TOPIC_AWAITS_RESTORE(
            Severity.WARNING,
            "Run rowlock topic restore, or rowlock topic create if the deletion was intended. See docs/manage/backup-and-restore.md#restore-a-topic."),
    PARTITION_DOWNLOADING(
            Severity.CRITICAL,
            "Wait for the download. If it fails, see docs/manage/backup-and-restore.md#monitor-and-test-the-backup."),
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
