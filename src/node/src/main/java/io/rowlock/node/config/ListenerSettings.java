package io.rowlock.node.config;

import io.rowlock.broker.cluster.image.Endpoint;

/**
 * The validated settings of a listener.
 *
 * @param host address to bind
 * @param port to bind, 1 to 65535
 * @param advertised the endpoint that clients and peers connect to
 */
public record ListenerSettings(String name, String host, int port, Endpoint advertised) {

    /** The name of the inter-node listener. */
    public static final String PEER = "peer";

    public boolean isForPeers() {
        return name.equals(PEER);
    }

    /** Whether the advertised address works only through a proxy on this machine. */
    public boolean needsProxy() {
        return Hosts.isLoopback(host) && !Hosts.isLoopback(advertised.host());
    }
}
