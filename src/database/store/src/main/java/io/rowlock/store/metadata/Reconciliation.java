package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.rollcall.Respondent;
import io.rowlock.broker.cluster.rollcall.RollCall;
import io.rowlock.broker.cluster.rollcall.RollCallCheck;
import io.rowlock.broker.cluster.rules.DrainedNodes;
import io.rowlock.broker.cluster.rules.RestoreRules;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.broker.cluster.store.WritePriority;
import io.rowlock.store.jdbc.Sql;
import java.util.List;

/** Starts or joins a new timeline, and answers the roll call, in one transaction that holds the cluster's lock. */
record Reconciliation(Sql sql, StoreCheck check, LastSeenMetadata node) {

    /** Operators know these messages under this name. */
    private static final System.Logger LOG = System.getLogger("io.rowlock.store.metadata.RollbackGuard");

    /**
     * @param sawNoStandby see {@link RollCallCheck#afterAsynchronousCommits}
     */
    void run(boolean sawNoStandby) {
        boolean foundLoss = reconcileTimeline();
        Respondent respondent = node.respondent();
        RollCallCheck call = check.rollCall();
        if (respondent == null || !call.needs(respondent)) {
            return;
        }
        RollCall answered = (sawNoStandby ? call.afterAsynchronousCommits() : call)
                .answer(respondent, RollCallRows.members(sql), foundLoss);
        RollCall next = DrainedNodes.excuse(answered, new PostgresReader(sql, null));
        if (next.endsInDoubt()) {
            TimelinePosition current = StoreCheck.read(sql, null, List.of()).current();
            ClusterLock.transact(
                    sql, WritePriority.ELECTION, tx -> RestoreRules.startTimelineInDoubt(tx, current, node));
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Not every node could confirm that PostgreSQL has all commits. Each partition has no leader"
                            + " until its replicas have reported their logs (see rowlock.v_recovering).");
        }
        RollCallRows.write(sql, next);
    }

    /** Returns whether it has started a new timeline. */
    private boolean reconcileTimeline() {
        TimelinePosition seen = check.seen();
        if (seen == null || check.isSameTimeline()) {
            return false;
        }
        List<String> nameTaken = ClusterLock.transact(
                sql,
                WritePriority.ELECTION,
                tx -> RestoreRules.reconcile(
                        tx, seen, check.rollback(), check.rollCall().stored(), node));
        if (!nameTaken.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot restore these topics, because other topics now have their names: " + nameTaken
                            + ". Their directories stay on the nodes.");
        }
        if (check.rollback().continues(seen)) {
            return false;
        }
        logRestore(seen, check.rollback());
        return true;
    }

    private static void logRestore(TimelinePosition seen, RollbackCheck check) {
        LOG.log(
                System.Logger.Level.WARNING,
                "PostgreSQL was restored to an older state: it has metadata version "
                        + check.current().version() + ", but this node has seen version " + seen.version()
                        + (check.lacksMark() ? " and later transactions" : "")
                        + ". Each partition has no leader until all of its replicas have reported their logs (see"
                        + " rowlock.v_recovering). The logs keep their records. The latest offsets and outbox rows may be lost,"
                        + " so consumers may read some records again.");
    }
}
