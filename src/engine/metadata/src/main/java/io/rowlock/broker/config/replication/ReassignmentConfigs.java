package io.rowlock.broker.config.replication;

import static io.rowlock.broker.config.definition.SettingType.LIST;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.definition.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The broker settings that hold the state of {@code rowlock cluster drain}, {@code rebalance} and {@code scale}. Kafka does not have them. They exist
 * only as dynamic settings for all nodes, so that they can change while a node is down.
 */
public final class ReassignmentConfigs {

    public static final Setting CORDONED_NODE_IDS = Setting.named("cordoned.node.ids", LIST, "")
            .validatedBy(ReassignmentConfigs::checkIds)
            .documented("The nodes that get no replicas of new partitions. rowlock cluster drain adds a node."
                    + " Only at run time, for all nodes.");

    public static final Setting RETIRING_NODE_IDS = Setting.named("retiring.node.ids", LIST, "")
            .validatedBy(ReassignmentConfigs::checkIds)
            .documented("The nodes that get no replicas, and that the balancer empties and unregisters. rowlock cluster"
                    + " scale sets it. Only at run time, for all nodes.");

    public static final Setting THROTTLED_RATE = Setting.named("reassignment.throttled.rate", LONG, null)
            .validatedBy(atLeast(0))
            .documented("The maximum rate at which a node sends or fetches records for the replicas that reassignments"
                    + " add, in bytes per second. rowlock cluster drain and rebalance set and remove it."
                    + " Only at run time, for all nodes.");

    public static final List<Setting> ALL = List.of(CORDONED_NODE_IDS, RETIRING_NODE_IDS, THROTTLED_RATE);

    private ReassignmentConfigs() {}

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }

    /**
     * Returns the nodes that get no new replicas, including the retiring ones.
     *
     * @param allNodes the dynamic settings for all nodes
     */
    public static Set<Integer> cordoned(Map<String, String> allNodes) {
        Set<Integer> nodes = nodes(allNodes, CORDONED_NODE_IDS);
        nodes.addAll(retiring(allNodes));
        return nodes;
    }

    public static Set<Integer> retiring(Map<String, String> allNodes) {
        return nodes(allNodes, RETIRING_NODE_IDS);
    }

    /** Returns the settings in which a list of node ids lacks the node. */
    public static BrokerOverrides without(BrokerOverrides overrides, Setting list, int nodeId) {
        Set<Integer> nodes = nodes(overrides.allNodes(), list);
        if (!nodes.remove(nodeId)) {
            return overrides;
        }
        Map<String, String> next = new HashMap<>(overrides.allNodes());
        next.put(list.name(), nodes.stream().map(String::valueOf).collect(Collectors.joining(",")));
        return overrides.withAllNodes(next);
    }

    /** Returns the settings in which the node is neither cordoned nor retiring. */
    public static BrokerOverrides uncordon(BrokerOverrides overrides, int nodeId) {
        return without(without(overrides, CORDONED_NODE_IDS, nodeId), RETIRING_NODE_IDS, nodeId);
    }

    private static Set<Integer> nodes(Map<String, String> allNodes, Setting list) {
        return ids(allNodes.getOrDefault(list.name(), ""))
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static @Nullable String checkIds(String list) {
        return ids(list).allMatch(ReassignmentConfigs::isId) ? null : "node ids, such as 3,4";
    }

    /** Returns the rate in bytes per second, or {@link Long#MAX_VALUE} for no limit. */
    public static long throttledRate(Map<String, String> allNodes) {
        String rate = allNodes.get(THROTTLED_RATE.name());
        return rate == null ? Long.MAX_VALUE : Long.parseLong(rate);
    }

    /** @throws InvalidSettingException if these static or per-node values include one of the settings */
    public static void rejectIn(Map<String, String> values) {
        for (Setting setting : ALL) {
            if (values.containsKey(setting.name())) {
                throw new InvalidSettingException(
                        setting.name(),
                        setting.name() + " can be set only at run time, for all nodes: use rowlock cluster, or"
                                + " kafka-configs with --entity-default");
            }
        }
    }

    private static Stream<String> ids(String list) {
        return Stream.of(list.split(",")).filter(id -> !id.isEmpty());
    }

    private static boolean isId(String text) {
        return text.matches("0|[1-9]\\d{0,9}") && Long.parseLong(text) <= Integer.MAX_VALUE;
    }
}
