package io.rowlock.broker.cluster.image;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.RetentionDefaults;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@link RetentionDefaults} that the nodes were started with. Each node applies the safest of them.
 *
 * <p>Three nodes retain records for a year, and a fourth one starts without that setting. Once it leads, it would delete all but
 * 7 days on every replica. A stopped node counts until it is unregistered.
 */
public final class NodeDefaults {

    private static final Layout<Map<String, String>> VALUE =
            Layout.of(f -> f.map(Layout.pair("name", FieldType.TEXT, "value", FieldType.TEXT), all -> all));

    /** By node id. A node that sets none of the values has no entry. */
    private static final EntryKind<Map<Integer, Map<String, String>>> STORED =
            new EntryKind<>("node-defaults", NodeDefaults::decode);

    private NodeDefaults() {}

    private static Map<Integer, Map<String, String>> decode(Map<List<String>, List<String>> rows) {
        Map<Integer, Map<String, String>> byNode = new TreeMap<>();
        rows.forEach((key, value) -> byNode.put(NodeInfo.KEY.decode(key), VALUE.decode(value)));
        return byNode;
    }

    public static Map<String, String> of(int nodeId, MetadataImage image) {
        return image.entries().get(STORED).getOrDefault(nodeId, Map.of());
    }

    public static void store(EntryEditor entries, int nodeId, Map<String, String> values) {
        List<String> key = NodeInfo.KEY.encode(nodeId);
        entries.update(
                STORED,
                values.isEmpty() ? Map.of() : Map.of(key, VALUE.encode(values)),
                values.isEmpty() ? Set.of(key) : Set.of());
    }

    public static boolean differ(MetadataImage previous, MetadataImage next) {
        return !previous.entries().get(STORED).equals(next.entries().get(STORED));
    }

    /** The values that other nodes impose on one with these static settings. */
    public static Map<String, String> imposedOn(BrokerSettings own, int nodeId, MetadataImage image) {
        Map<Integer, Map<String, String>> others = new TreeMap<>(image.entries().get(STORED));
        others.remove(nodeId);
        return RetentionDefaults.saferThan(own, others.values());
    }

    /** Returns a node's static settings with the values that the others impose. */
    public static BrokerSettings applyTo(BrokerSettings own, int nodeId, MetadataImage image) {
        return own.withStatic(imposedOn(own, nodeId, image));
    }
}
