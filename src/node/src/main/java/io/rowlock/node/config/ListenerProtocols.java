package io.rowlock.node.config;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.ports.settings.InvalidConfigException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Reads the security settings of a listener. A setting that the protocol would ignore is an error, because the operator
 * would otherwise believe that the listener is secured.
 */
final class ListenerProtocols {

    private static final String DEFAULT_MECHANISMS = "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN";

    private final Config config;
    private final String segment;
    private final boolean forPeers;
    private final NodeKey<SecurityProtocol> protocolKey;
    private final SecurityProtocol protocol;
    private final boolean selfSigned;

    /**
     * @param segment the listener's name as it is written in keys
     * @param clientsUseTls whether any client listener has TLS
     */
    ListenerProtocols(Config config, String name, String segment, boolean clientsUseTls) {
        this.config = config;
        this.segment = segment;
        this.forPeers = name.equals(ListenerSettings.PEER);
        this.protocolKey = NodeKeys.LISTENER_PROTOCOL.of(segment);
        this.protocol = protocolKey.read(config);
        this.selfSigned = forPeers
                && clientsUseTls
                && config.getConfigValue(protocolKey.name()).getSourceOrdinal() < 0;
        if (forPeers && protocol.usesSasl()) {
            throw ValueParser.invalid(
                    protocolKey.displayName(),
                    protocolKey.text(config).orElseThrow().strip(),
                    "PLAINTEXT or SSL, because nodes authenticate each other without SASL");
        }
    }

    /** The protocol as the node registers it. */
    String registeredProtocol() {
        return selfSigned ? Endpoint.SELF_SIGNED_SSL : protocol.name();
    }

    List<SaslMechanism> saslMechanisms() {
        NodeKey<List<SaslMechanism>> mechanisms = NodeKeys.SASL_MECHANISMS.of(segment);
        if (!protocol.usesSasl()) {
            requireDefault(mechanisms, "SASL_PLAINTEXT or SASL_SSL");
            return List.of();
        }
        return mechanisms.parse(mechanisms.text(config).orElse(DEFAULT_MECHANISMS));
    }

    /** Any peer listener may name a configuration, with which it connects to nodes that use one. */
    @Nullable
    TlsSettings tls() {
        NodeKey<String> nameKey = NodeKeys.TLS_CONFIGURATION_NAME.of(segment);
        NodeKey<ClientAuth> clientAuth = NodeKeys.CLIENT_AUTH.of(segment);
        Optional<String> name = nameKey.find(config);
        if (!protocol.usesTls()) {
            String withTls = forPeers ? "SSL" : "SSL or SASL_SSL";
            requireDefault(clientAuth, withTls);
            if (!forPeers || name.isEmpty()) {
                requireDefault(nameKey, withTls);
                return null;
            }
        }
        return new TlsSettings(name.orElse(null), clientAuth.read(config), engine());
    }

    TlsSettings.Engine engine() {
        return NodeKeys.TLS_ENGINE.of(segment).read(config);
    }

    private void requireDefault(NodeKey<?> key, String protocols) {
        if (key.text(config)
                .filter(value -> !value.equalsIgnoreCase(key.defaultValue()))
                .isPresent()) {
            throw new InvalidConfigException(key.displayName() + " has no effect, because " + protocolKey.displayName()
                    + " is " + (selfSigned ? "not set" : protocol) + ": remove it, or set the protocol to " + protocols
                    + ".");
        }
    }

    static SecurityProtocol parseProtocol(String key, String value) {
        String written = value.strip();
        return Arrays.stream(SecurityProtocol.values())
                .filter(known -> known.name().equalsIgnoreCase(written))
                .findFirst()
                .orElseThrow(() -> ValueParser.invalid(key, written, "PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL"));
    }

    static List<SaslMechanism> parseMechanisms(String key, String value) {
        String instead = "one or more of PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 and OAUTHBEARER, separated by commas";
        return Arrays.stream(value.split(",", -1))
                .map(name -> SaslMechanism.named(name.strip().toUpperCase(Locale.ROOT))
                        .orElseThrow(() -> ValueParser.invalid(key, value, instead)))
                .distinct()
                .toList();
    }

    static ClientAuth parseClientAuth(String key, String value) {
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "none" -> ClientAuth.NONE;
            case "requested" -> ClientAuth.OPTIONAL;
            case "required" -> ClientAuth.REQUIRE;
            default -> throw ValueParser.invalid(key, value, "none, requested or required");
        };
    }
}
