package io.rowlock.broker.wire;

import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.net.tls.ClientTls;
import org.jspecify.annotations.Nullable;

/**
 * The address of a listener.
 *
 * @param name the listener's name in the registration
 * @param outgoingTls only for the peer listener: how this node connects to peer listeners that have a configured certificate
 * @param unverifiedTls only for the peer listener: how it connects to those whose certificate it cannot verify
 */
public record ListenerAddress(
        String name,
        String host,
        int port,
        ListenerSecurity security,
        @Nullable ClientTls outgoingTls,
        @Nullable ClientTls unverifiedTls) {
    public ListenerAddress(String name, String host, int port, ListenerSecurity security) {
        this(name, host, port, security, null, null);
    }

    public ListenerAddress(String name, String host, int port) {
        this(name, host, port, ListenerSecurity.PLAINTEXT);
    }
}
