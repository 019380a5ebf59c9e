package io.rowlock.broker;

import io.rowlock.broker.link.spi.LinkPorts;
import io.rowlock.broker.outbox.attach.DatabasePorts;
import io.rowlock.net.peer.PeerNetwork;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The listeners and networks of a broker, real or simulated. {@link Broker#start} decides when each is used, and calls
 * the methods on its executor.
 */
public interface BrokerHost {

    /** Whether any client listener authenticates. */
    boolean authenticatesClients();

    /** Without a peer listener, a broker is a cluster of one. It runs no replication, elections, balancer or demotions. */
    boolean hasPeerListener();

    /** Completes when the peer listeners accept connections. */
    CompletionStage<Peers> openPeerListeners();

    /** Completes when the client listeners accept connections. */
    CompletionStage<?> openClientListeners();

    /** Closes the connections of all clients, and keeps listening. Called on the scheduler's thread. */
    void disconnectClients();

    /** The adapters that cluster links run on. */
    LinkPorts linkPorts();

    /** The adapters for applications' databases, or null if requests cannot attach any. */
    default @Nullable DatabasePorts databasePorts() {
        return null;
    }

    /**
     * What a broker needs to work with other nodes.
     *
     * @param reached completes when other nodes have connected to this one. Until then it joins only ISRs that need it
     * @param probeThread times the disk for comparison with the peers' disks, and runs nothing else
     */
    record Peers(PeerNetwork network, CompletionStage<Void> reached, Executor probeThread) {}
}
