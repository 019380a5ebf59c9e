package io.rowlock.node.config;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.SecurityProtocol;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the security settings of a listener. A setting that the protocol would ignore is an error, because the operator
 * would otherwise believe that the listener is secured.
 */
final class ListenerProtocols {

    private static final String DEFAULT_MECHANISMS = "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN";

    private final ListenersConfig.Listener config;
    private final String prefix;
    private final boolean forPeers;
    private final SecurityProtocol protocol;

    ListenerProtocols(String name, ListenersConfig.Listener config) {
        this.config = config;
        this.prefix = KnownKeys.LISTENERS + name + ".";
        this.forPeers = name.equals(ListenerSettings.PEER);
        String written = config.protocol().strip();
        this.protocol = Arrays.stream(SecurityProtocol.values())
                .filter(known -> known.name().equalsIgnoreCase(written))
                .findFirst()
                .orElseThrow(() -> ValueParser.invalid(
                        prefix + "protocol", written, "PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL"));
        if (forPeers && protocol.usesSasl()) {
            throw ValueParser.invalid(
                    prefix + "protocol",
                    written,
                    "PLAINTEXT or SSL, because nodes authenticate each other without SASL");
        }
    }

    SecurityProtocol protocol() {
        return protocol;
    }

    List<SaslMechanism> saslMechanisms() {
        if (!protocol.usesSasl()) {
            requireUnset("sasl-mechanisms", config.saslMechanisms(), "SASL_PLAINTEXT or SASL_SSL");
            return List.of();
        }
        String written = config.saslMechanisms().orElse(DEFAULT_MECHANISMS);
        return Arrays.stream(written.split(",", -1))
                .map(
                        name -> SaslMechanism.named(name.strip().toUpperCase(Locale.ROOT))
                                .orElseThrow(
                                        () -> ValueParser.invalid(
                                                prefix + "sasl-mechanisms",
                                                written,
                                                "one or more of PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 and OAUTHBEARER, separated by commas")))
                .distinct()
                .toList();
    }

    /** A plaintext peer listener may name a configuration, with which it connects to nodes that already use TLS. */
    @Nullable
    TlsSettings tls() {
        Optional<String> name = config.tlsConfigurationName().map(String::strip);
        if (!protocol.usesTls()) {
            String withTls = forPeers ? "SSL" : "SSL or SASL_SSL";
            requireUnset(
                    "client-auth",
                    Optional.of(config.clientAuth()).filter(value -> !value.equalsIgnoreCase("none")),
                    withTls);
            if (!forPeers || name.isEmpty()) {
                requireUnset("tls-configuration-name", name, withTls);
                return null;
            }
        }
        return new TlsSettings(
                name.orElse(null),
                clientAuth(config.clientAuth()),
                ValueParser.oneOf(prefix + "tls-engine", config.tlsEngine(), TlsSettings.Engine.class));
    }

    private ClientAuth clientAuth(String written) {
        return switch (written.strip().toLowerCase(Locale.ROOT)) {
            case "none" -> ClientAuth.NONE;
            case "requested" -> ClientAuth.OPTIONAL;
            case "required" -> ClientAuth.REQUIRE;
            default -> throw ValueParser.invalid(prefix + "client-auth", written, "none, requested or required");
        };
    }

    private void requireUnset(String key, Optional<String> value, String protocols) {
        if (value.isPresent()) {
            throw new InvalidConfigException(prefix + key + " has no effect, because " + prefix + "protocol is "
                    + protocol + ": remove it, or set the protocol to " + protocols + ".");
        }
    }
}
