package io.rowlock.broker.config;

import io.rowlock.broker.config.broker.BrokerConfigs;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The dynamic broker settings, under Kafka's names. Immutable.
 *
 * @param allNodes the cluster-wide defaults
 * @param byNode the per-node values, by node id; none of the maps is empty
 */
public record BrokerOverrides(Map<String, String> allNodes, Map<Integer, Map<String, String>> byNode) {

    public static final BrokerOverrides NONE = new BrokerOverrides(Map.of(), Map.of());

    public BrokerOverrides {
        allNodes = Map.copyOf(allNodes);
        Map<Integer, Map<String, String>> copies = new HashMap<>();
        byNode.forEach((node, values) -> {
            if (!values.isEmpty()) {
                copies.put(node, Map.copyOf(values));
            }
        });
        byNode = Map.copyOf(copies);
    }

    /** The values set for one node. */
    public Map<String, String> ofNode(int nodeId) {
        return byNode.getOrDefault(nodeId, Map.of());
    }

    /**
     * Returns the settings that this version supports, in canonical form. Another version may have stored others.
     *
     * @param unusable receives an error for each unsupported setting
     */
    public BrokerOverrides supported(Consumer<InvalidSettingException> unusable) {
        Map<Integer, Map<String, String>> nodes = new HashMap<>();
        byNode.forEach((node, values) -> nodes.put(node, supported(values, unusable)));
        return new BrokerOverrides(supported(allNodes, unusable), nodes);
    }

    private static Map<String, String> supported(
            Map<String, String> values, Consumer<InvalidSettingException> unusable) {
        Map<String, String> understood = new TreeMap<>();
        new TreeMap<>(values).forEach((name, value) -> {
            try {
                String accepted = BrokerConfigs.accept(name, value);
                if (!BrokerConfigs.isDynamic(name)) {
                    throw new InvalidSettingException(name, name + " cannot be changed at run time");
                }
                understood.put(name, accepted);
            } catch (InvalidSettingException e) {
                unusable.accept(e);
            }
        });
        return understood;
    }

    /** Returns a copy with other cluster-wide values. */
    public BrokerOverrides withAllNodes(Map<String, String> values) {
        return new BrokerOverrides(values, byNode);
    }

    /** Returns a copy with other values for one node. */
    public BrokerOverrides withNode(int nodeId, Map<String, String> values) {
        Map<Integer, Map<String, String>> changed = new HashMap<>(byNode);
        changed.put(nodeId, values);
        return new BrokerOverrides(allNodes, changed);
    }
}
