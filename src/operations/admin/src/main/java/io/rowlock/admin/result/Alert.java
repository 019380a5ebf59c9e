package io.rowlock.admin.result;

import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import org.jspecify.annotations.Nullable;

/** A problem of the cluster, or a risky setting. */
@Schema(name = "Attention")
public record Alert(
        @Schema(oneOf = {"critical", "warning"}) String severity,

        @Schema(
                oneOf = {
                    "node-down",
                    "node-unreachable",
                    "lease-lost",
                    "roll-call",
                    "commits-failing",
                    "requests-failing",
                    "task-failing",
                    "conflicting-settings",
                    "disk-full",
                    "disk-filling",
                    "slow-disk",
                    "node-demoted",
                    "node-restarting",
                    "super-users-only",
                    "ineffective-acl",
                    "offline-partitions",
                    "offline-replicas",
                    "under-min-isr",
                    "under-replicated-partitions",
                    "long-transaction",
                    "too-many-producers",
                    "compaction-failing",
                    "damaged-replica",
                    "unrepairable-records",
                    "scrub-overdue",
                    "deletion-delayed",
                    "consumer-stalled",
                    "consumer-near-retention",
                    "consumer-overtaken",
                    "consumer-beyond-end",
                    "too-many-offsets",
                    "unknown-retention-consumer",
                    "dead-letters-failing",
                    "unhandled-dead-letters",
                    "database-login-failing",
                    "certificate-expiring",
                    "certificate-expired",
                    "connection-limit",
                    "sql-rights",
                    "database-paused",
                    "outbox-failing",
                    "outbox-delayed",
                    "outbox-parked",
                    "sink-problem",
                    "sink-parked",
                    "inbox-full",
                    "inbox-stalled",
                    "inbox-keys-held",
                    "inbox-keys-waiting",
                    "link-problems",
                    "link-delayed",
                    "backup-problem",
                    "bucket-failing",
                    "topic-restore-failing",
                    "topic-awaits-restore",
                    "partition-downloading",
                    "dropping-records",
                    "data-loss",
                    "hidden-problems"
                })
        String kind,

        String message,
        @Schema("What to do.") String remedy,
        @Nullable Integer node,

        @Schema("The id with which a loss is acknowledged.") @Nullable
        String id)
        implements Result {

    public static Alert of(DescribedProblem problem) {
        return new Alert(
                problem.severity(),
                problem.kind(),
                problem.message(),
                problem.remedy(),
                problem.node() < 0 ? null : problem.node(),
                problem.lossId().isEmpty() ? null : problem.lossId());
    }
}
