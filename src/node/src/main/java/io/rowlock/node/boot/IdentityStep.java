package io.rowlock.node.boot;

import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.store.metadata.RegisteredNode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stops the start before the registration if the data directory is another node's, or a copy of a running node's directory. */
final class IdentityStep implements Step {

    /** Reads the nodes that have this node's id or its data directory. */
    interface Registrations {
        List<RegisteredNode> read() throws SQLException;
    }

    /**
     * The node id and the data directory of this process.
     *
     * @param lockedAtNanos when it locked the directory. Any earlier process on the same directory had ended by then
     */
    record Claim(int nodeId, Path path, UUID directoryId, long lockedAtNanos) {}

    private static final System.Logger LOG = System.getLogger(IdentityStep.class.getName());
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A restart waits no longer than this after locking its directory for a renewal that would reveal another process. */
    private static final Duration QUIET_MAX = Duration.ofSeconds(2);

    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    private final Claim claim;
    private final Registrations registrations;
    private final Clock clock;
    private final StartupWait startupWait;

    IdentityStep(Claim claim, Registrations registrations, Clock clock, Scheduler scheduler) {
        this.claim = claim;
        this.registrations = registrations;
        this.clock = clock;
        this.startupWait = new StartupWait(clock, scheduler, WAIT_MAX);
    }

    @Override
    public String name() {
        return "node identity";
    }

    @Override
    public void start() throws InterruptedException {
        List<RegisteredNode> nodes = read();
        RegisteredNode own = own(nodes);
        boolean sameDirectory = own != null && own.directoryId().equals(claim.directoryId());
        for (RegisteredNode other : nodes) {
            // The first release let a directory register under two ids. The one with the replicas is its own.
            boolean otherHasIt = own == null || !sameDirectory || (other.hasReplicas() && !own.hasReplicas());
            if (other.nodeId() != claim.nodeId() && otherHasIt) {
                throw otherNode(claim.path(), other.nodeId(), claim.nodeId());
            }
        }
        if (sameDirectory) {
            rejectRunningOriginal();
        } else if (own != null && own.hasReplicas() && !own.isRenewedOnTime()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Node " + claim.nodeId() + " last ran on another data directory than " + claim.path()
                            + ". It leaves the ISR of its partitions, and leads again only those that this directory"
                            + " holds and that have had no leader since it left. If a volume is not mounted, stop the"
                            + " node and mount it.");
        }
    }

    static StartupException otherNode(Path directory, int owner, int configured) {
        return new StartupException(
                ExitCode.NODE_ID,
                "The data directory " + directory + " belongs to node " + owner + ", but this is node " + configured
                        + ": set rowlock.node-id=" + owner + ", or set rowlock.data-dir to the directory of node "
                        + configured + " (an empty one for a new node, never a copy).");
    }

    /** A killed process may have one renewal on its way. Two renewals since the lock was taken come from a live process. */
    private void rejectRunningOriginal() throws InterruptedException {
        Instant firstRenewal = null;
        startupWait.begin();
        do {
            Duration locked = Duration.ofNanos(clock.monotonicNanos() - claim.lockedAtNanos());
            RegisteredNode own = own(read());
            if (own == null || !own.isRenewedOnTime()) {
                return;
            }
            if (own.leaseAge().compareTo(locked) >= 0) {
                if (locked.compareTo(QUIET_MAX) >= 0
                        || locked.compareTo(own.leaseTtl().dividedBy(3)) >= 0) {
                    return;
                }
            } else if (firstRenewal == null) {
                firstRenewal = own.renewedAt();
            } else if (!firstRenewal.equals(own.renewedAt())) {
                throw new StartupException(
                        ExitCode.NODE_ID,
                        "Node " + claim.nodeId() + " is already running on a copy of the data directory " + claim.path()
                                + ", or on its original: stop that process first, or give this one an empty"
                                + " rowlock.data-dir and another rowlock.node-id.");
            }
        } while (!startupWait.isExpired() && startupWait.pause(POLL_INTERVAL));
    }

    private @Nullable RegisteredNode own(List<RegisteredNode> nodes) {
        return nodes.stream()
                .filter(node -> node.nodeId() == claim.nodeId())
                .findFirst()
                .orElse(null);
    }

    private List<RegisteredNode> read() {
        try {
            return registrations.read();
        } catch (SQLException e) {
            throw new StartupException(
                    ExitCode.DATABASE,
                    "PostgreSQL did not list the registered nodes (SQLSTATE " + e.getSQLState()
                            + "): check PostgreSQL, and start the node again.",
                    e);
        }
    }

    @Override
    public void giveUp() {
        startupWait.giveUp();
    }

    @Override
    public void stop() {}
}
