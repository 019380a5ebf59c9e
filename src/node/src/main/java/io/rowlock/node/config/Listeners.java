package io.rowlock.node.config;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.ports.settings.InvalidConfigException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;

/** Reads the listeners, and checks that they can be bound and reached. */
final class Listeners {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,62}");

    private Listeners() {}

    /** Returns the listeners in the order of their names. */
    static List<ListenerSettings> read(Config config) {
        List<ListenerSettings> listeners = new ArrayList<>();
        Map<String, String> segments = NodeKeys.namesBelow(NodeKeys.LISTENERS, config);
        boolean clientsUseTls = segments.entrySet().stream()
                .anyMatch(each -> !each.getKey().equals(ListenerSettings.PEER)
                        && NodeKeys.LISTENER_PROTOCOL
                                .of(each.getValue())
                                .read(config)
                                .usesTls());
        segments.forEach((name, segment) -> listeners.add(listener(config, name, segment, clientsUseTls)));
        for (int i = 0; i < listeners.size(); i++) {
            ListenerSettings one = listeners.get(i);
            listeners.subList(i + 1, listeners.size()).forEach(other -> checkPair(one, other));
        }
        return listeners;
    }

    private static void checkPair(ListenerSettings one, ListenerSettings other) {
        String both = "Listeners " + one.name() + " and " + other.name() + " both ";
        if (one.port() == other.port()) {
            throw new InvalidConfigException(both + "have port " + one.port() + ": write different ports.");
        }
        // Listeners for clients may share an advertised address, as in Kafka.
        if ((one.isForPeers() || other.isForPeers()) && one.advertised().equals(other.advertised())) {
            throw new InvalidConfigException(
                    both + "advertise " + one.advertised().host() + ":"
                            + one.advertised().port() + ": write different values for advertised-port.");
        }
    }

    private static ListenerSettings listener(Config config, String name, String segment, boolean clientsUseTls) {
        if (!NAME.matcher(name).matches()) {
            throw new InvalidConfigException(
                    "'" + name + "' is not a valid listener name: write a lower-case letter, and then"
                            + " up to 62 lower-case letters, digits and hyphens.");
        }
        NodeKey<Integer> portKey = NodeKeys.LISTENER_PORT.of(segment);
        int port = portKey.parse(portKey.text(config).orElse(NodeKeys.DEFAULT_PORTS.getOrDefault(name, "")));
        String host = host(config, NodeKeys.LISTENER_HOST.of(segment));
        ListenerProtocols security = new ListenerProtocols(config, name, segment, clientsUseTls);
        NodeKey<String> advertisedKey = NodeKeys.ADVERTISED_HOST.of(segment);
        String advertisedHost = advertisedKey
                .text(config)
                .filter(text -> !text.isBlank())
                .map(text -> Hosts.checked(advertisedKey.displayName(), text))
                .orElseGet(() -> Hosts.isWildcard(host) ? machineName(advertisedKey.displayName()) : host);
        if (!Hosts.isConnectable(advertisedHost)) {
            throw ValueParser.invalid(
                    advertisedKey.displayName(), advertisedHost, "a name or an address that clients can connect to");
        }
        int advertisedPort = NodeKeys.ADVERTISED_PORT.of(segment).find(config).orElse(port);
        return new ListenerSettings(
                name,
                host,
                port,
                new Endpoint(advertisedHost, advertisedPort, security.registeredProtocol()),
                security.saslMechanisms(),
                security.tls(),
                security.engine());
    }

    private static String host(Config config, NodeKey<String> key) {
        return Hosts.checked(key.displayName(), key.read(config));
    }

    private static String machineName(String advertisedKey) {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            throw new InvalidConfigException("This machine's host name cannot be resolved (" + e.getMessage()
                    + "): write the host that clients connect to in " + advertisedKey + ".");
        }
    }
}
