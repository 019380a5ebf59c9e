package io.rowlock.broker.security;

import java.util.List;

/**
 * The encryption and authentication of one listener.
 *
 * @param saslMechanisms empty unless the protocol uses SASL
 */
public record ListenerSecurity(SecurityProtocol protocol, List<SaslMechanism> saslMechanisms) {

    public static final ListenerSecurity PLAINTEXT = new ListenerSecurity(SecurityProtocol.PLAINTEXT, List.of());

    public ListenerSecurity {
        saslMechanisms = List.copyOf(saslMechanisms);
    }

    /** Whether a client can have a principal other than {@link Principal#ANONYMOUS}. */
    public boolean authenticates() {
        return protocol.usesSasl();
    }
}
