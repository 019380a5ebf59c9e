package io.rowlock.node.link;

import io.rowlock.broker.link.source.SourceNetworks;
import io.rowlock.client.SecuredNetwork;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.ports.Clock;
import io.vertx.core.Vertx;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reaches the sources of links with the client library's TLS and SASL. All links share one memory budget. Thread-safe. */
public final class SecuredSourceNetworks implements SourceNetworks {

    /** A fetch response has about 10 MiB, or one larger batch. */
    private static final int RESPONSE_BYTES_MAX = 100 << 20;

    private final Vertx vertx;
    private final Clock clock;

    /** Created for the first link. Guarded by this object's lock. */
    private @Nullable TcpPeerNetwork tcp;

    public SecuredSourceNetworks(Vertx vertx, Clock clock) {
        this.vertx = vertx;
        this.clock = clock;
    }

    @Override
    public PeerNetwork open(Map<String, String> security) {
        return SecuredNetwork.create(vertx, tcp(), security);
    }

    private synchronized TcpPeerNetwork tcp() {
        if (tcp == null) {
            tcp = new TcpPeerNetwork(vertx, clock, RESPONSE_BYTES_MAX, "rowlock-link");
        }
        return tcp;
    }
}
