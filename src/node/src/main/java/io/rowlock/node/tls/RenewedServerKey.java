package io.rowlock.node.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Gives each handshake of a server the key that is current at that time. Thread-safe. */
final class RenewedServerKey extends X509ExtendedKeyManager {

    private static final String ALIAS = "key";

    /** A handshake reads the alias, the key and the chain in one thread. A renewal in between must not give it half of each pair. */
    private static final ThreadLocal<@Nullable TlsMaterial> CHOSEN = new ThreadLocal<>();

    private final Supplier<@Nullable TlsMaterial> current;

    /** @param current supplies null until the key is loaded */
    RenewedServerKey(Supplier<@Nullable TlsMaterial> current) {
        this.current = current;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        TlsMaterial material = current.get();
        CHOSEN.set(material);
        return material != null && material.key().getAlgorithm().equals(keyType) ? ALIAS : null;
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        TlsMaterial material = CHOSEN.get();
        return material == null ? null : material.key();
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        TlsMaterial material = CHOSEN.get();
        return material == null ? null : material.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    /** Netty uses engines, not sockets. */
    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return null;
    }
}
