package io.rowlock.connector.security;

import io.rowlock.client.ClientSecurity;
import io.rowlock.client.TlsConfig;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The security protocol of a channel, and the attributes that belong to it. */
public final class SecurityAttributes {

    public static final String PROTOCOL = "security.protocol";
    static final String TLS_CONFIGURATION = "tls-configuration-name";

    private SecurityAttributes() {}

    /** The supported attributes. */
    public static Set<String> names() {
        Set<String> names = new HashSet<>(Set.of(PROTOCOL, TLS_CONFIGURATION));
        names.addAll(TlsAttributes.NAMES);
        names.addAll(SaslAttributes.NAMES);
        return names;
    }

    /** Whether an attribute is about security, supported or not. */
    public static boolean covers(String name) {
        return isForTls(name) || name.startsWith("sasl.") || name.equals(PROTOCOL) || name.equals("security.providers");
    }

    private static boolean isForTls(String name) {
        return name.startsWith("ssl.") || name.equals(TLS_CONFIGURATION);
    }

    /** Whether Kafka's clients would read a {@linkplain #covers security attribute} with this protocol. */
    public static boolean appliesTo(String name, String protocol) {
        String upper = protocol.strip().toUpperCase(Locale.ROOT);
        if (isForTls(name)) {
            return upper.endsWith("SSL");
        }
        return name.startsWith("sasl.")
                ? upper.startsWith("SASL")
                : name.equals(PROTOCOL) || !upper.equals("PLAINTEXT");
    }

    /**
     * Reads the key material, so it blocks.
     *
     * @param registry looks up a {@code tls-configuration-name}
     * @throws IllegalArgumentException if a value is missing or invalid. The message has no secret
     */
    public static ClientSecurity map(
            String channel, Map<String, String> attributes, Function<String, TlsConfig> registry) {
        Options options = new Options(attributes);
        String protocol = options.text(PROTOCOL).orElse("PLAINTEXT");
        try {
            return switch (protocol.toUpperCase(Locale.ROOT)) {
                case "PLAINTEXT" -> ClientSecurity.plaintext();
                case "SSL" -> ClientSecurity.ssl(TlsAttributes.map(options, registry));
                case "SASL_PLAINTEXT" -> ClientSecurity.saslPlaintext(SaslAttributes.map(options));
                case "SASL_SSL" ->
                    ClientSecurity.saslSsl(TlsAttributes.map(options, registry), SaslAttributes.map(options));
                default ->
                    throw new IllegalArgumentException(
                            PROTOCOL + " must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, not " + protocol);
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Channel " + channel + ": " + e.getMessage(), e);
        }
    }
}
