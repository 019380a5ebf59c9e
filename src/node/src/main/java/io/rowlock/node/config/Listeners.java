package io.rowlock.node.config;

import io.rowlock.broker.cluster.image.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the listeners, and checks that they can be bound and reached. */
final class Listeners {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,62}");
    private static final Map<String, Integer> DEFAULT_PORTS = Map.of("client", 9092, ListenerSettings.PEER, 9093);

    private Listeners() {}

    /** Returns the listeners in the order of their names. */
    static List<ListenerSettings> read(ListenersConfig config) {
        List<ListenerSettings> listeners = new TreeMap<>(config.byName())
                .entrySet().stream()
                        .map(entry -> listener(entry.getKey(), entry.getValue()))
                        .toList();
        for (int i = 0; i < listeners.size(); i++) {
            ListenerSettings one = listeners.get(i);
            listeners.subList(i + 1, listeners.size()).forEach(other -> checkPair(one, other));
        }
        return listeners;
    }

    /** Checks Quarkus' HTTP address, which must not take a listener's port. Port 0 or -1 selects a free port. */
    static void checkHttp(String writtenHost, String writtenPort, List<ListenerSettings> listeners) {
        String host = Hosts.checked("quarkus.http.host", writtenHost);
        int port = writtenPort.equals("-1") ? 0 : ValueParser.wholeNumber("quarkus.http.port", writtenPort, 0, 65_535);
        for (ListenerSettings listener : listeners) {
            if (listener.port() == port && Hosts.overlap(listener.host(), host)) {
                throw new InvalidConfigException("quarkus.http.port and " + KnownKeys.LISTENERS + listener.name()
                        + ".port are both " + port + ": write different ports.");
            }
        }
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

    private static ListenerSettings listener(String name, ListenersConfig.Listener config) {
        String prefix = KnownKeys.LISTENERS + name + ".";
        if (!NAME.matcher(name).matches()) {
            throw new InvalidConfigException(
                    "'" + name + "' is not a valid listener name: write a lower-case letter, and then"
                            + " up to 62 lower-case letters, digits and hyphens.");
        }
        String portText = config.port().orElse(DEFAULT_PORTS.containsKey(name) ? "" + DEFAULT_PORTS.get(name) : "");
        int port = ValueParser.wholeNumber(prefix + "port", portText, 1, 65_535);
        String host = Hosts.checked(prefix + "host", config.host());
        ListenerProtocols security = new ListenerProtocols(name, config);
        String advertisedKey = prefix + "advertised-host";
        String advertisedHost = config.advertisedHost()
                .filter(text -> !text.isBlank())
                .map(text -> Hosts.checked(advertisedKey, text))
                .orElseGet(() -> Hosts.isWildcard(host) ? machineName(advertisedKey) : host);
        if (!Hosts.isConnectable(advertisedHost)) {
            throw ValueParser.invalid(
                    advertisedKey, advertisedHost, "a name or an address that clients can connect to");
        }
        int advertisedPort = config.advertisedPort()
                .map(text -> ValueParser.wholeNumber(prefix + "advertised-port", text, 1, 65_535))
                .orElse(port);
        return new ListenerSettings(
                name,
                host,
                port,
                new Endpoint(advertisedHost, advertisedPort, security.protocol().name()),
                security.saslMechanisms(),
                security.tls());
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
