package io.rowlock.broker.cluster.image;

import static io.rowlock.broker.cluster.image.FieldType.INT;

import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A registered node as the cluster sees it.
 *
 * @param brokerEpoch of its latest registration
 * @param endpoints advertised address of every listener, by listener name
 * @param state ACTIVE after every registration
 */
public record NodeInfo(
        int id,
        long brokerEpoch,
        UUID directoryId,
        @Nullable String rack,
        Map<String, Endpoint> endpoints,
        NodeState state) {

    public static final String PEER_LISTENER = "peer";

    /** The key of an entry about one node. */
    public static final Layout<Integer> KEY = Layout.of("nodeId", INT);

    public NodeInfo {
        endpoints = Map.copyOf(endpoints);
    }

    /** Whether the node may get new leaderships and replicas, and join ISRs. */
    public boolean isActive() {
        return state == NodeState.ACTIVE;
    }

    /** Whether the node serves requests, as it still does during a controlled shutdown. */
    public boolean isServing() {
        return state == NodeState.ACTIVE || state == NodeState.STOPPING;
    }

    /** What fails together with this node: its rack, or else the host at which its peers reach it. Empty if neither is known. */
    public String failureDomain() {
        if (rack != null) {
            return rack;
        }
        Endpoint peer = endpoints.get(PEER_LISTENER);
        return peer == null ? "" : peer.host();
    }

    /** The same registration in another state. */
    public NodeInfo withState(NodeState next) {
        return new NodeInfo(id, brokerEpoch, directoryId, rack, endpoints, next);
    }
}
