package io.rowlock.broker.assembly;

import io.rowlock.broker.cluster.election.PeerObserver;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.net.peer.PeerNetwork;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * What features need to work with other nodes.
 *
 * @param observer passes the fetchers' observations of other nodes to the elections
 * @param reached completes when other nodes have connected to this one. Until then it joins only ISRs that need it
 * @param probeThread times the disk for comparison with the peers' disks, and runs nothing else
 */
public record PeerContext(
        Membership membership,
        PeerNetwork network,
        PeerObserver observer,
        CompletionStage<Void> reached,
        Executor probeThread) {}
