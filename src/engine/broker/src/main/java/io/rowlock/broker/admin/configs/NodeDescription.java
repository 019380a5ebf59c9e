package io.rowlock.broker.admin.configs;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.config.SettingSource;
import io.rowlock.broker.config.SettingValue;
import io.rowlock.broker.config.broker.NodeConfigs;
import io.rowlock.broker.config.definition.Setting;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of {@link NodeConfigs} for this node, in Kafka's syntax. Thread-safe. */
public final class NodeDescription {

    /** The release whose message schemas the node is built from. */
    private static final String KAFKA_RELEASE = "4.4";

    private final int id;
    private final String logDirectory;
    private final Map<String, String> boundAddresses = new ConcurrentHashMap<>();
    private volatile @Nullable String peerListener;

    /** @param logDirectory as DescribeLogDirs reports it */
    public NodeDescription(int id, String logDirectory) {
        this.id = id;
        this.logDirectory = logDirectory;
    }

    public void addClientListener(String name, String host, int port) {
        boundAddresses.put(name, address(host, port));
    }

    public void addPeerListener(String name, String host, int port) {
        peerListener = name;
        boundAddresses.put(name, address(host, port));
    }

    int id() {
        return id;
    }

    /** @param registration null while this node is not in the metadata */
    List<SettingValue> values(@Nullable NodeInfo registration) {
        Map<String, Endpoint> advertised = registration == null ? Map.of() : registration.endpoints();
        String peer = peerListener;
        return List.of(
                value(NodeConfigs.NODE_ID, Integer.toString(id)),
                value(NodeConfigs.BROKER_ID, Integer.toString(id)),
                value(NodeConfigs.BROKER_RACK, registration == null ? null : registration.rack()),
                value(NodeConfigs.LISTENERS, perListener(boundAddresses, address -> "://" + address)),
                value(
                        NodeConfigs.ADVERTISED_LISTENERS,
                        perListener(advertised, endpoint -> "://" + address(endpoint.host(), endpoint.port()))),
                value(
                        NodeConfigs.LISTENER_SECURITY_PROTOCOL_MAP,
                        perListener(advertised, endpoint -> ":" + endpoint.kafkaProtocol())),
                value(NodeConfigs.INTER_BROKER_LISTENER_NAME, peer == null ? null : peer.toUpperCase(Locale.ROOT)),
                value(NodeConfigs.INTER_BROKER_PROTOCOL_VERSION, KAFKA_RELEASE),
                value(NodeConfigs.LOG_DIRS, logDirectory),
                value(NodeConfigs.LOG_DIR, logDirectory));
    }

    /** The peer listener comes last, because some tools connect to the first one. */
    private <T> String perListener(Map<String, T> listeners, Function<T, String> suffix) {
        return listeners.entrySet().stream()
                .sorted(Comparator.<Map.Entry<String, T>, Boolean>comparing(
                                entry -> entry.getKey().equals(peerListener))
                        .thenComparing(Map.Entry::getKey))
                .map(entry -> entry.getKey().toUpperCase(Locale.ROOT) + suffix.apply(entry.getValue()))
                .collect(Collectors.joining(","));
    }

    private static String address(String host, int port) {
        boolean bareIpv6 = host.contains(":") && !host.startsWith("[");
        return (bareIpv6 ? "[" + host + "]" : host) + ":" + port;
    }

    private static SettingValue value(Setting setting, @Nullable String value) {
        return new SettingValue(
                setting,
                value,
                value == null
                        ? List.of()
                        : List.of(
                                new SettingValue.Candidate(setting.name(), value, SettingSource.STATIC_BROKER_CONFIG)));
    }
}
