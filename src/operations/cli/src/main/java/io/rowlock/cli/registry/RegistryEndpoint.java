package io.rowlock.cli.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.session.Connection;
import io.rowlock.client.SaslConfig;
import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.net.credentials.JaasEntry;
import io.rowlock.net.credentials.KeyStores;
import io.rowlock.net.tls.PemKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Derives the registry's address, login and trusted certificates from a connection's settings. */
final class RegistryEndpoint {

    private static final int DEFAULT_KAFKA_PORT = 9092;
    private static final int DEFAULT_HTTP_PORT = 8080;
    private static final int DEFAULT_HTTPS_PORT = 8443;

    private RegistryEndpoint() {}

    /**
     * Returns the URL without a final slash. A default exists only where it is safe. With another Kafka port, port 8080 may belong
     * to another cluster, whose schema ids differ. With security, plain HTTP would expose the password to the network.
     */
    static String url(Connection connection) {
        String url = configuredUrl(connection);
        if (!url.isEmpty()) {
            return Connection.registryUrl(url);
        }
        BrokerAddress node = firstNode(connection);
        if (defaultsToHttps(connection)) {
            return "https://" + new BrokerAddress(node.host(), DEFAULT_HTTPS_PORT) + "/registry";
        }
        if (node.port() != DEFAULT_KAFKA_PORT || (isSecured(connection) && !isLocal(node.host()))) {
            throw CommandException.usage(
                    "The schema registry of " + node + " has no default address: pass"
                            + " --registry-url with the node's HTTP port, as in https://HOST:8443/registry or http://HOST:8080/registry.");
        }
        return "http://" + new BrokerAddress(node.host(), DEFAULT_HTTP_PORT) + "/registry";
    }

    /** Whether the user has named the registry, or its default address would receive no login in clear text. */
    static boolean isUsableByDefault(Connection connection) {
        return !configuredUrl(connection).isEmpty()
                || defaultsToHttps(connection)
                || (firstNode(connection).port() == DEFAULT_KAFKA_PORT && !isSecured(connection));
    }

    /** A node with a TLS listener serves HTTPS with the same certificate. */
    private static boolean defaultsToHttps(Connection connection) {
        BrokerAddress node = firstNode(connection);
        return node.port() == DEFAULT_KAFKA_PORT
                && !isLocal(node.host())
                && protocol(connection.properties()).endsWith("SSL");
    }

    private static boolean isLocal(@Nullable String host) {
        return host != null && host.matches("(?i)localhost|127(\\.\\d+){3}|::1|\\[::1]");
    }

    /** Returns the Authorization header for a URL. A login that Kafka's connections encrypt is not sent to another host in clear text. */
    static @Nullable String authorization(Map<String, String> properties, String url) {
        return withholdsLogin(properties, url) ? null : authorization(properties);
    }

    static boolean withholdsLogin(Map<String, String> properties, String url) {
        return protocol(properties).equals("SASL_SSL")
                && !properties.containsKey("bearer.auth.token")
                && !properties.containsKey("basic.auth.user.info")
                && !url.startsWith("https:")
                && !isLocal(URI.create(url).getHost());
    }

    private static String configuredUrl(Connection connection) {
        return connection.properties().getOrDefault(Connection.REGISTRY_URL, "").strip();
    }

    private static BrokerAddress firstNode(Connection connection) {
        return BrokerAddress.bootstrap(connection.clientConfig()).get(0);
    }

    private static boolean isSecured(Connection connection) {
        return !protocol(connection.properties()).equals("PLAINTEXT") || authorization(connection.properties()) != null;
    }

    private static String protocol(Map<String, String> properties) {
        return properties.getOrDefault(Connection.PROTOCOL, "PLAINTEXT").strip().toUpperCase(Locale.ROOT);
    }

    /** Returns the Authorization header: from the settings of Confluent's serializers, or else from the Kafka login. */
    static @Nullable String authorization(Map<String, String> properties) {
        String token = properties.get("bearer.auth.token");
        if (token != null) {
            if (!token.strip().matches("[!-~]+")) {
                throw new IllegalArgumentException("bearer.auth.token is empty, or has a space or control character");
            }
            return "Bearer " + token.strip();
        }
        String login = properties.get("basic.auth.user.info");
        if (login == null && protocol(properties).startsWith("SASL")) {
            String tokenUrl = properties.getOrDefault(Connection.TOKEN_URL, "").strip();
            if (tokenUrl.startsWith("file:")
                    && properties.getOrDefault("sasl.mechanism", "").strip().equals("OAUTHBEARER")) {
                return "Bearer " + SaslConfig.readToken(Path.of(URI.create(tokenUrl)));
            }
            String entry = properties.getOrDefault(Connection.JAAS_CONFIG, "");
            Map<String, String> jaas =
                    entry.isBlank() ? Map.of() : JaasEntry.parse(entry).options();
            login = jaas.containsKey("password") ? jaas.get("username") + ":" + jaas.get("password") : null;
        }
        return login == null ? null : "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }

    /** Returns sockets that trust what the Kafka connections trust, or null for the JVM's certificate authorities. */
    static @Nullable SSLSocketFactory tlsSockets(Map<String, String> properties) {
        String file = properties.getOrDefault("ssl.truststore.location", "").strip();
        String pem = properties.getOrDefault("ssl.truststore.certificates", "").strip();
        if (file.isEmpty() && pem.isEmpty()) {
            return null;
        }
        boolean isPem = file.isEmpty()
                || properties.getOrDefault("ssl.truststore.type", "").strip().equalsIgnoreCase("PEM");
        try {
            return KeyStores.sockets(
                    isPem
                            ? KeyStores.trustManagers(
                                    PemKeys.certificates(file.isEmpty() ? pem : Files.readString(Path.of(file))))
                            : KeyStores.trustManagers(Path.of(file), properties.get("ssl.truststore.password")));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("cannot read the trusted certificates: " + e, e);
        }
    }
}
