package io.rowlock.node.config;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.SecurityProtocol;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of a listener.
 *
 * @param host address to bind
 * @param port to bind, 1 to 65535
 * @param advertised the endpoint that clients and peers connect to
 * @param saslMechanisms empty unless the protocol uses SASL
 * @param tls null unless the listener has a configured certificate, or the peer listener names a TLS configuration
 * @param tlsEngine also for the connections between nodes that need no configuration
 */
public record ListenerSettings(
        String name,
        String host,
        int port,
        Endpoint advertised,
        List<SaslMechanism> saslMechanisms,
        @Nullable TlsSettings tls,
        TlsSettings.Engine tlsEngine) {

    /** The name of the inter-node listener. */
    public static final String PEER = "peer";

    /** Creates the settings of a listener without TLS and SASL. */
    public ListenerSettings(String name, String host, int port, Endpoint advertised) {
        this(name, host, port, advertised, List.of(), null, TlsSettings.Engine.AUTO);
    }

    public SecurityProtocol protocol() {
        return SecurityProtocol.valueOf(advertised.kafkaProtocol());
    }

    /** Whether a client can authenticate, with SASL or with a certificate. */
    public boolean authenticates() {
        return protocol().usesSasl() || (tls != null && tls.clientAuth() != ClientAuth.NONE);
    }

    /** Whether clients on other machines can connect without a login. */
    public boolean isOpen() {
        boolean needsLogin = protocol().usesSasl() || (tls != null && tls.clientAuth() == ClientAuth.REQUIRE);
        return !isForPeers() && !needsLogin && !Hosts.isLoopback(host);
    }

    public boolean isForPeers() {
        return name.equals(PEER);
    }

    /** Whether the advertised address works only through a proxy on this machine. */
    public boolean needsProxy() {
        return Hosts.isLoopback(host) && !Hosts.isLoopback(advertised.host());
    }
}
