package io.rowlock.node.config;

import io.rowlock.ports.settings.InvalidConfigException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * The address and the certificate of Quarkus' HTTP server. Those that the operator has not set follow the clients' listeners.
 *
 * @param httpsPort 0 if it is random
 * @param certified the listener whose certificate HTTPS uses; null without HTTPS, or if it has a certificate of its own
 */
public record HttpServerSettings(
        String host, int httpsPort, @Nullable ListenerSettings certified) {

    private static final String TLS_CONFIGURATION_NAME = "quarkus.http.tls-configuration-name";
    private static final int DEFAULT_HTTPS_PORT = 8443;

    /** From 8080 to 8443. Nodes on one machine have different HTTP ports, and so get different HTTPS ports. */
    private static final int HTTPS_PORT_OFFSET = 363;

    private static final int PORT_MAX = 65_535;

    /** @throws InvalidConfigException if a port is that of a listener */
    static HttpServerSettings read(Config config, List<ListenerSettings> listeners) {
        List<ListenerSettings> clients = listeners.stream()
                .filter(listener -> !listener.isForPeers())
                .sorted(Comparator.comparing(listener -> !listener.name().equals("client")))
                .toList();
        String host = NodeKeys.HTTP_HOST
                .text(config)
                .map(text -> Hosts.checked(NodeKeys.HTTP_HOST.name(), text))
                .orElseGet(() -> defaultHost(config, clients));
        int port = NodeKeys.HTTP_PORT.read(config);
        requireFree(NodeKeys.HTTP_PORT, host, port, listeners);
        String own = ownCertificate(config);
        ListenerSettings certified = certified(config, clients, host, own);
        boolean isImplied = own == null && certified != null;
        int httpsPort =
                NodeKeys.HTTPS_PORT.find(config).orElseGet(() -> isImplied ? besides(port) : DEFAULT_HTTPS_PORT);
        if (own != null || isImplied) {
            requireFree(NodeKeys.HTTPS_PORT, host, httpsPort, listeners);
        }
        return new HttpServerSettings(host, httpsPort, certified);
    }

    /** Returns the settings that Quarkus needs in addition to the operator's. */
    public Map<String, String> forQuarkus() {
        Map<String, String> settings = new HashMap<>(Map.of(NodeKeys.HTTP_HOST.name(), host));
        TlsSettings tls = certified == null ? null : certified.tls();
        if (tls != null && tls.configurationName() != null) {
            settings.put(TLS_CONFIGURATION_NAME, tls.configurationName());
            settings.put(NodeKeys.HTTPS_PORT.name(), Integer.toString(httpsPort));
        }
        return settings;
    }

    /** The widest address on which the node serves clients. */
    private static String defaultHost(Config config, List<ListenerSettings> clients) {
        List<String> hosts = clients.stream().map(ListenerSettings::host).toList();
        String narrow = hosts.stream()
                .filter(host -> !Hosts.isLoopback(host))
                .findFirst()
                .orElse(hosts.get(0));
        return hosts.stream()
                .filter(Hosts::isWildcard)
                .findFirst()
                .orElse(NodeKeys.HTTP_ALLOW_REMOTE.read(config) ? "0.0.0.0" : narrow);
    }

    /** Returns the prefix of the settings from which Quarkus itself would take a certificate, or null if it finds none. */
    private static @Nullable String ownCertificate(Config config) {
        Optional<String> name = config.getOptionalValue(TLS_CONFIGURATION_NAME, String.class);
        if (name.isPresent()) {
            return "quarkus.tls." + name.get();
        }
        if (hasValueBelow(config, "quarkus.tls.key-store.")) {
            return "quarkus.tls";
        }
        return hasValueBelow(config, "quarkus.http.ssl.certificate.key") ? "quarkus.http.ssl" : null;
    }

    /** Prefers a listener on the server's address. A listener without a key ends the start later, with a message of its own. */
    private static @Nullable ListenerSettings certified(
            Config config, List<ListenerSettings> clients, String host, @Nullable String own) {
        return clients.stream()
                .sorted(Comparator.comparing(listener -> !listener.host().equals(host)))
                .filter(listener -> {
                    TlsSettings tls = listener.tls();
                    return tls != null
                            && (own == null || own.equals(tls.prefix()))
                            && hasValueBelow(config, tls.prefix() + ".key-store.");
                })
                .findFirst()
                .orElse(null);
    }

    private static boolean hasValueBelow(Config config, String prefix) {
        return StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                .anyMatch(name -> dotted(name).startsWith(dotted(prefix))
                        && config.getOptionalValue(name, String.class).isPresent());
    }

    /** In a property from the environment, each hyphen has become a dot. */
    private static String dotted(String name) {
        return name.replace('-', '.').replace("\"", "");
    }

    private static int besides(int httpPort) {
        int port = httpPort == 0 ? 0 : httpPort + HTTPS_PORT_OFFSET;
        if (port > PORT_MAX) {
            throw new InvalidConfigException("The HTTPS port would be " + port + ", which is " + HTTPS_PORT_OFFSET
                    + " above " + NodeKeys.HTTP_PORT.name() + ": set " + NodeKeys.HTTPS_PORT.name() + ".");
        }
        return port;
    }

    private static void requireFree(NodeKey<Integer> key, String host, int port, List<ListenerSettings> listeners) {
        for (ListenerSettings listener : listeners) {
            if (listener.port() == port && Hosts.overlap(listener.host(), host)) {
                throw new InvalidConfigException(key.name() + " and "
                        + NodeKeys.LISTENER_PORT.of(listener.name()).name() + " are both " + port
                        + ": write different ports.");
            }
        }
    }
}
