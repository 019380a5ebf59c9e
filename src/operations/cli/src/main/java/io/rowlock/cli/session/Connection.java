package io.rowlock.cli.session;

import io.rowlock.admin.CommandException;
import io.rowlock.client.ClientConfig;
import io.rowlock.client.SecurityProperties;
import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.ports.settings.InvalidConfigException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/** The settings with which a command reaches a cluster. Not a record, whose text would show the passwords. */
public final class Connection {

    public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    public static final String PROTOCOL = "security.protocol";
    public static final String JAAS_CONFIG = "sasl.jaas.config";
    public static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";
    public static final String REGISTRY_URL = "schema.registry.url";

    private final Map<String, String> properties;
    private final Duration timeout;

    /** @param properties under the names of Kafka's clients and Confluent's serializers */
    public Connection(Map<String, String> properties, Duration timeout) {
        this.properties = Map.copyOf(properties);
        this.timeout = timeout;
    }

    public Map<String, String> properties() {
        return properties;
    }

    public Duration timeout() {
        return timeout;
    }

    public ClientConfig clientConfig() {
        return ClientConfig.of(properties.getOrDefault(BOOTSTRAP_SERVERS, "localhost:9092"))
                .withClientId(properties.getOrDefault("client.id", "rowlock-cli"))
                .withRequestTimeout(timeout);
    }

    /** Throws an {@link IllegalArgumentException} if a setting is invalid. Connects to nothing. */
    void validate() {
        if (!properties.containsKey(BOOTSTRAP_SERVERS)) {
            throw new IllegalArgumentException("the address is missing: pass --bootstrap-server");
        }
        BrokerAddress.bootstrap(clientConfig());
        SecurityProperties.parse(properties, null);
        if (!properties.getOrDefault(REGISTRY_URL, "").isBlank()) {
            registryUrl(properties.getOrDefault(REGISTRY_URL, "").strip());
        }
    }

    public ClientSession open() {
        return checked(() -> new ClientSession(this, clientConfig(), SecurityProperties.parse(properties, null)));
    }

    /**
     * Returns a registry's URL without a final slash.
     *
     * @throws IllegalArgumentException if it is invalid. The message omits the URL, which may have a password
     */
    public static String registryUrl(String url) {
        String advice = "write the registry's URL as in http://localhost:8080/registry, without a login or a query";
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException mayQuoteAPassword) {
            throw new IllegalArgumentException(advice);
        }
        if (!url.matches("https?://[^/@?#,]+(/[^?#,]*)?") || uri.getPort() > 65_535) {
            throw new IllegalArgumentException(advice);
        }
        return url.replaceFirst("/+$", "");
    }

    /** Runs code that reads settings, and reports an invalid one as a usage error. */
    public static <T> T checked(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException | InvalidConfigException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE, "Invalid connection settings: " + e.getMessage(), e);
        }
    }
}
