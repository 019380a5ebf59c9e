package io.rowlock.node.config;

import io.netty.handler.ssl.ClientAuth;
import org.jspecify.annotations.Nullable;

/**
 * The validated TLS settings of a listener.
 *
 * @param configurationName in Quarkus' TLS registry; null for its default configuration
 */
public record TlsSettings(@Nullable String configurationName, ClientAuth clientAuth, Engine engine) {

    /** The TLS implementation. */
    public enum Engine {
        /** BoringSSL where it loads and supports the configuration, and otherwise the JDK. */
        AUTO,
        BORINGSSL,
        JDK
    }

    /** Returns the prefix of the configuration's settings, such as {@code quarkus.tls.kafka}. */
    public String prefix() {
        return configurationName == null ? "quarkus.tls" : "quarkus.tls." + configurationName;
    }
}
