package io.rowlock.node.boot;

import io.quarkus.runtime.Quarkus;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.RollCallException;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Logs changes of the node's lease and registration. Stops the node if another process takes its id. */
public final class MembershipLogger implements Membership.Listener {

    private static final System.Logger LOG = System.getLogger(MembershipLogger.class.getName());

    private final int nodeId;

    public MembershipLogger(int nodeId) {
        this.nodeId = nodeId;
    }

    @Override
    public void onLeaseExpired(@Nullable Throwable lastFailure) {
        if (lastFailure != null && Stages.cause(lastFailure) instanceof RollCallException rollCall) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The lease of node " + nodeId + " has lapsed during a roll call. " + rollCall.getMessage());
            return;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "The lease of node " + nodeId + " has lapsed because PostgreSQL did not confirm its renewal; the node"
                        + " continues to serve requests that need no metadata change"
                        + (lastFailure == null ? "" : " (" + lastFailure.getMessage() + ")"));
    }

    @Override
    public void onLeaseRestored(Duration outage) {
        LOG.log(
                System.Logger.Level.INFO,
                "The lease of node " + nodeId + " is confirmed again, " + outage.toMillis() + " ms after it lapsed");
    }

    @Override
    public void onFenced(long brokerEpoch) {
        LOG.log(
                System.Logger.Level.WARNING,
                "The other nodes fenced node " + nodeId + " (broker epoch " + brokerEpoch
                        + "), or PostgreSQL lost its registration: it registers again");
    }

    @Override
    public void onRejoined(RegistrationResult.Registered registered, Duration absence) {
        LOG.log(
                System.Logger.Level.INFO,
                "Node " + nodeId + " is a member again (broker epoch " + registered.brokerEpoch() + "), "
                        + absence.toMillis() + " ms after it detected that it was fenced");
    }

    @Override
    public void onReplaced() {
        LOG.log(
                System.Logger.Level.ERROR,
                "Another process took over node id " + nodeId + ": this one stops. Give every node its own"
                        + " rowlock.node-id.");
        Quarkus.asyncExit(ExitCode.NODE_ID.code());
    }

    @Override
    public void onOlderNodesRunning(RegistrationResult.OlderNodesRunning older) {
        LOG.log(System.Logger.Level.ERROR, "Node " + nodeId + " stops. " + older.advice());
        Quarkus.asyncExit(ExitCode.DATABASE.code());
    }
}
