package io.rowlock.client;

import io.rowlock.client.internal.properties.Options;
import io.rowlock.client.internal.properties.SaslProperties;
import io.rowlock.client.internal.properties.TlsProperties;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the security settings of Kafka's clients: {@code security.protocol}, {@code ssl.*} and {@code sasl.*}. */
public final class SecurityProperties {

    private static final String PROTOCOL = "security.protocol";

    private SecurityProperties() {}

    /** Returns the supported properties. {@link #parse} ignores all others. */
    public static Set<String> names() {
        Set<String> names = new HashSet<>(Set.of(PROTOCOL));
        names.addAll(TlsProperties.NAMES);
        names.addAll(SaslProperties.NAMES);
        return names;
    }

    /**
     * Returns the properties with which a pod logs in as its Kubernetes service account.
     *
     * @param directory has the file {@code token}, and {@code ca.crt} unless the JVM trusts the nodes' certificate
     */
    public static Map<String, String> ofServiceAccount(Path directory) {
        Map<String, String> properties = new HashMap<>();
        properties.put(PROTOCOL, "SASL_SSL");
        properties.put("sasl.mechanism", "OAUTHBEARER");
        properties.put(
                "sasl.oauthbearer.token.endpoint.url",
                directory.resolve("token").toUri().toString());
        Path authority = directory.resolve("ca.crt");
        if (authority.toFile().exists()) {
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.location", authority.toAbsolutePath().toString());
        }
        return properties;
    }

    /**
     * Maps the properties. Reads the files that they name, so it must not run on an event loop.
     *
     * @param material the trust and key material for TLS, or null to take it from the properties
     * @throws IllegalArgumentException if a value is missing or invalid. The message has no secret
     */
    public static ClientSecurity parse(Map<String, String> properties, @Nullable TlsConfig material) {
        return parse(new Options(properties), material);
    }

    static ClientSecurity parse(Options options, @Nullable TlsConfig material) {
        String protocol = options.text(PROTOCOL).orElse("PLAINTEXT");
        return switch (protocol.toUpperCase(Locale.ROOT)) {
            case "PLAINTEXT" -> ClientSecurity.plaintext();
            case "SSL" -> ClientSecurity.ssl(TlsProperties.map(options, material));
            case "SASL_PLAINTEXT" -> ClientSecurity.saslPlaintext(SaslProperties.map(options));
            case "SASL_SSL" ->
                ClientSecurity.saslSsl(TlsProperties.map(options, material), SaslProperties.map(options));
            default ->
                throw new IllegalArgumentException(
                        PROTOCOL + " must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, not " + protocol);
        };
    }
}
