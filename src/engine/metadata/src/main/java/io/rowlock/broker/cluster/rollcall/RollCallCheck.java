package io.rowlock.broker.cluster.rollcall;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the stored roll call with the server that a connection has reached.
 *
 * <p>An open full roll call stays full in the next incarnation, or a restart of the server would end the wait. A
 * promotion is trusted only if the server has replayed a commit from after its own start. A point-in-time recovery
 * would otherwise pass for a synchronous standby.
 *
 * @param wasStandby whether the server replayed commits as they happened, unlike one that was recovered from an archive
 * @param now the server's clock
 */
public record RollCallCheck(RollCall stored, Incarnation current, boolean wasStandby, Instant now) {

    /** Whether no node has noticed this incarnation yet. */
    public boolean isNew() {
        return !stored.incarnation().isSameAs(current);
    }

    public boolean blocksChanges() {
        return isNew() || stored.isOpen();
    }

    /** A node that was fenced in the lost changes must not get its lease back. */
    public boolean blocksLeases() {
        return isNew() || stored.isOpenAndFull();
    }

    /** Whether {@link #answer} may change the stored roll call. */
    public boolean needs(Respondent node) {
        return !stored.incarnation().equals(current)
                || stored.waitsFor().contains(node.nodeId())
                || (stored.isOpen() && (stored.waitsFor().isEmpty() || hasPassed(stored.waitsUntil())))
                || stored.givenUp().contains(node.nodeId());
    }

    private boolean hasPassed(@Nullable Instant deadline) {
        return deadline != null && !now.isBefore(deadline);
    }

    /**
     * Adds the answer of a node that has compared its position with the store, under the same lock. Opens the roll call if it is the first.
     *
     * @param members the data directory of each registered node that answers roll calls
     * @param foundLoss whether the comparison has started a new timeline
     */
    public RollCall answer(Respondent node, Map<Integer, UUID> members, boolean foundLoss) {
        RollCall call = isNew() ? open(node, members.keySet()) : stored;
        Set<Integer> waitsFor = new TreeSet<>(hasPassed(call.waitsUntil()) ? Set.of() : call.waitsFor());
        waitsFor.retainAll(members.keySet());
        Set<Integer> givenUp = new TreeSet<>(call.givenUp());
        RollCall.Finding finding = foundLoss ? RollCall.Finding.RECOVERY : call.finding();
        boolean full = call.waitsUntil() == null;
        boolean sameDirectory = node.directoryId().equals(members.get(node.nodeId()));
        // An empty directory cannot answer for the registered one, whose volume may only be unmounted.
        boolean mayAnswer = !full || sameDirectory || node.hasRegistered();
        if (mayAnswer && (waitsFor.remove(node.nodeId()) || givenUp.remove(node.nodeId()))) {
            boolean certain = sameDirectory && node.remembersAll();
            if (full && !certain && finding == RollCall.Finding.NONE) {
                finding = RollCall.Finding.DOUBT;
            }
        }
        return new RollCall(current, waitsFor, call.waitsUntil(), givenUp, finding);
    }

    /** Earlier answers do not count, because this incarnation may lack what the previous one had. */
    private RollCall open(Respondent node, Set<Integer> members) {
        boolean full = stored.isOpenAndFull() || mayLackCommits(node.mode());
        return new RollCall(
                current, members, full ? null : now.plus(node.leaseTtl()), Set.of(), firstFinding(node.mode()));
    }

    private RollCall.Finding firstFinding(FailoverMode mode) {
        if (stored.finding() == RollCall.Finding.RECOVERY) {
            return stored.finding();
        }
        boolean trusted = mode == FailoverMode.AUTO
                && stored.incarnation().synchronous()
                && stored.incarnation().origin().equals(current.origin())
                && (!stored.isOpenAndFull() || stored.finding() == RollCall.Finding.TRUSTED);
        return trusted ? RollCall.Finding.TRUSTED : RollCall.Finding.NONE;
    }

    /** For a node that knows that commits had stopped waiting for a standby. A promoted standby can lack the commit that recorded it. */
    public RollCallCheck afterAsynchronousCommits() {
        Incarnation was = stored.incarnation();
        Incarnation asynchronous = new Incarnation(was.origin(), was.walTimeline(), was.startedAt(), false);
        return new RollCallCheck(
                new RollCall(asynchronous, stored.waitsFor(), stored.waitsUntil(), stored.givenUp(), stored.finding()),
                current,
                wasStandby,
                now);
    }

    private boolean mayLackCommits(FailoverMode mode) {
        Incarnation previous = stored.incarnation();
        if (mode == FailoverMode.LOSSY || !previous.origin().equals(current.origin())) {
            return true;
        }
        boolean restarted =
                !current.walTimeline().isEmpty() && current.walTimeline().equals(previous.walTimeline());
        if (restarted) {
            return false;
        }
        // Replicated storage does not cover a read replica, which receives the WAL asynchronously.
        return wasStandby ? !previous.synchronous() : mode == FailoverMode.AUTO;
    }

    /** Says whom the cluster waits for, and what the operator can do. */
    public String describe() {
        if (isNew() || stored.waitsFor().isEmpty()) {
            return "PostgreSQL has restarted or failed over, and the nodes are checking it for lost commits.";
        }
        String nodes = (stored.waitsFor().size() == 1 ? "node " : "nodes ")
                + stored.waitsFor().stream().map(String::valueOf).collect(Collectors.joining(", "));
        if (stored.waitsUntil() != null) {
            return "PostgreSQL has restarted or failed over. The roll call waits for " + nodes
                    + ", for at most one lease.";
        }
        return "PostgreSQL may have lost commits in a failover or restore. The roll call waits for " + nodes
                + ", and so do elections, leases and topic changes. Start each missing node with its data directory. If that is lost, give up"
                + " the records that only it has with SELECT rowlock.go_on_without("
                + stored.waitsFor().iterator().next() + ").";
    }

    /** Reports a full roll call, and what the next failover would lose. */
    public void report(AlertSink alerts, FailoverMode mode) {
        if (!isNew() && stored.isOpenAndFull()) {
            alerts.report(AlertKind.ROLL_CALL, "", describe());
        }
        String risk = risk(mode);
        if (risk != null) {
            alerts.report(AlertKind.RISKY_SETTING, "", risk);
        }
    }

    private @Nullable String risk(FailoverMode mode) {
        String effect =
                " A failover would keep the records, but could lose the latest committed offsets, queue acknowledgements,"
                        + " transaction decisions and outbox rows. The cluster would then wait for every node.";
        String remedy =
                " If your service replicates its storage synchronously, set rowlock.database.failover=lossless on all nodes.";
        return switch (mode) {
            case LOSSLESS -> null;
            case LOSSY -> "rowlock.database.failover is lossy." + effect;
            case AUTO -> {
                if (current.walTimeline().isEmpty()) {
                    yield "PostgreSQL does not show its WAL timeline, as on Aurora. After each of its restarts, the cluster waits without"
                            + " a limit for any node that is down." + remedy
                            + " Otherwise let their role call pg_current_wal_lsn and pg_walfile_name.";
                }
                yield current.synchronous() ? null : "PostgreSQL has no synchronous standby." + effect + remedy;
            }
        };
    }
}
