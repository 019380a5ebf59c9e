package io.rowlock.broker.cluster.feature;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.NodeInfo;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Raises the finalized feature levels. A level above the {@linkplain FeatureLevels#FLOOR floor} needs the support of
 * every registered node, and stopped nodes count too. Levels never go down, because stored data may depend on them.
 */
public final class FeatureRules {

    private FeatureRules() {}

    /** The finalized levels that a node lacks. It may register only if there are none. */
    public static FeatureLevels missingIn(NodeFeatures node, EntryEditor entries) {
        return entries.get(FeatureLevels.FINALIZED).above(node.supported());
    }

    /** Stores a registration's declaration, and raises the levels if they waited only for this node. */
    public static void onRegistered(EntryEditor entries, int nodeId, long brokerEpoch, NodeFeatures features) {
        entries.update(
                NodeFeatures.DECLARED, Map.of(NodeInfo.KEY.encode(nodeId), features.encode(brokerEpoch)), Set.of());
        Map<Integer, NodeFeatures> nodes = declarations(entries);
        nodes.put(nodeId, features);
        raise(entries, automaticLevels(nodes.values()));
    }

    /** Removes a node's declaration, and raises the levels if they waited only for this node. */
    public static void onUnregistered(EntryEditor entries, int nodeId) {
        entries.update(NodeFeatures.DECLARED, Map.of(), Set.of(NodeInfo.KEY.encode(nodeId)));
        Map<Integer, NodeFeatures> nodes = declarations(entries);
        nodes.remove(nodeId);
        raise(entries, automaticLevels(nodes.values()));
    }

    private static FeatureLevels automaticLevels(Collection<NodeFeatures> nodes) {
        return nodes.stream()
                .map(node -> node.upgrade() == FeatureUpgrade.AUTO ? node.supported() : FeatureLevels.NONE)
                .reduce(FeatureLevels::limitTo)
                .orElse(FeatureLevels.NONE);
    }

    /** Applies an operator's request: all of it or nothing. Returns the reason if it is rejected. */
    public static Optional<String> update(EntryEditor entries, FeatureLevels wanted, boolean validateOnly) {
        FeatureLevels finalized = entries.get(FeatureLevels.FINALIZED);
        Map<Integer, NodeFeatures> nodes = declarations(entries);
        Optional<String> rejection = wanted.byName().entrySet().stream()
                .flatMap(feature -> check(feature.getKey(), feature.getValue(), finalized, nodes)
                        .map(reason -> "Invalid update version " + feature.getValue() + " for feature "
                                + feature.getKey() + ". " + reason)
                        .stream())
                .findFirst();
        if (rejection.isEmpty() && !validateOnly) {
            raise(entries, wanted);
        }
        return rejection;
    }

    private static Optional<String> check(
            String name, int level, FeatureLevels finalized, Map<Integer, NodeFeatures> nodes) {
        if (level < finalized.level(name)) {
            return Optional.of("Its level is " + finalized.level(name) + ", and levels cannot be lowered.");
        }
        if (level > FeatureLevels.SUPPORTED.level(name)) {
            return Optional.of("The highest supported levels are " + FeatureLevels.SUPPORTED.byName() + ".");
        }
        List<Integer> older = nodes.entrySet().stream()
                .filter(node -> node.getValue().supported().level(name) < level)
                .map(Map.Entry::getKey)
                .toList();
        return level == finalized.level(name) || older.isEmpty()
                ? Optional.empty()
                : Optional.of("Nodes " + older + " do not support it. Upgrade or unregister them first.");
    }

    /** Raises the levels that are lower, without checking the nodes. */
    public static void raise(EntryEditor entries, FeatureLevels levels) {
        Map<List<String>, List<String>> raised = new HashMap<>();
        levels.above(entries.get(FeatureLevels.FINALIZED))
                .byName()
                .forEach(
                        (name, level) -> raised.put(FeatureLevels.KEY.encode(name), FeatureLevels.VALUE.encode(level)));
        entries.update(FeatureLevels.FINALIZED, raised, Set.of());
    }

    private static Map<Integer, NodeFeatures> declarations(EntryEditor entries) {
        Map<Integer, NodeFeatures> nodes = new TreeMap<>();
        entries.nodes().forEach(node -> nodes.put(node.id(), NodeFeatures.of(node, entries)));
        return nodes;
    }
}
