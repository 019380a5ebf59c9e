package io.rowlock.broker.security;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.access.Principal;
import io.rowlock.net.tls.ServerTls;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The encryption and authentication of one listener.
 *
 * @param saslMechanisms empty unless the protocol uses SASL
 * @param tls required if the protocol uses TLS, and otherwise null
 * @param principalMapping turns a client's certificate into its principal on an {@code SSL} listener
 */
public record ListenerSecurity(
        SecurityProtocol protocol,
        List<SaslMechanism> saslMechanisms,
        @Nullable ServerTls tls,
        PrincipalMappingRules principalMapping) {

    public static final ListenerSecurity PLAINTEXT = new ListenerSecurity(SecurityProtocol.PLAINTEXT, List.of());

    public ListenerSecurity {
        saslMechanisms = List.copyOf(saslMechanisms);
        if (protocol.usesTls() != (tls != null)) {
            throw new IllegalArgumentException(
                    "A " + protocol + " listener " + (tls == null ? "needs a" : "takes no") + " TLS key");
        }
    }

    /** Creates the security of a listener without TLS. */
    public ListenerSecurity(SecurityProtocol protocol, List<SaslMechanism> saslMechanisms) {
        this(protocol, saslMechanisms, null);
    }

    /** Uses a certificate's whole distinguished name as the user name. */
    public ListenerSecurity(SecurityProtocol protocol, List<SaslMechanism> saslMechanisms, @Nullable ServerTls tls) {
        this(protocol, saslMechanisms, tls, PrincipalMappingRules.DEFAULT);
    }

    /** Whether this is a peer listener with a key of its own. No other listener's TLS is optional. */
    public boolean isSelfSigned() {
        return tls != null && tls.optional();
    }

    /** Whether a client can have a principal other than {@link Principal#ANONYMOUS}. */
    public boolean authenticates() {
        return protocol.usesSasl() || (tls != null && tls.clientAuth() != ClientAuth.NONE);
    }
}
