package io.rowlock.broker.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class IsrReadinessTest {
    private static final int SELF = 1;
    private static final int OTHER = 2;
    private static final UUID TOPIC = new UUID(3, 4);

    private long registration = 10;
    private MetadataImage image = MetadataImage.EMPTY;
    private final Set<PartitionId> offline = new HashSet<>();
    private final IsrReadiness catchingUp = new IsrReadiness(SELF, () -> image, () -> registration, offline::contains);

    private void show(NodeState other, PartitionInfo partition) {
        image = MetadataImage.EMPTY.apply(new MetadataDelta(
                1,
                true,
                "c",
                List.of(node(SELF, registration, NodeState.ACTIVE), node(OTHER, 5, other)),
                List.of(new TopicInfo(TOPIC, "orders", false, List.of(partition), Map.of())),
                Set.of()));
    }

    private static NodeInfo node(int id, long brokerEpoch, NodeState state) {
        return new NodeInfo(id, brokerEpoch, new UUID(0, id), null, Map.of(), state);
    }

    private static PartitionInfo led(int leader, Integer... inSync) {
        return new PartitionInfo(0, leader, 1, 1, List.of(OTHER, SELF), List.of(inSync));
    }

    @Test
    void staysReadyOnceItHasCaughtUp() {
        show(NodeState.ACTIVE, led(OTHER, OTHER));
        assertThat(catchingUp.notReadyReason())
                .endsWith("1, such as one that node 2 leads")
                .doesNotContain("orders");
        show(NodeState.ACTIVE, led(OTHER, OTHER, SELF));
        assertThat(catchingUp.notReadyReason()).isNull();
        show(NodeState.ACTIVE, led(OTHER, OTHER));
        assertThat(catchingUp.notReadyReason()).isNull();
    }

    @Test
    void aNewRegistrationResetsReadinessAndIgnoresOlderImages() {
        show(NodeState.ACTIVE, led(OTHER, OTHER, SELF));
        assertThat(catchingUp.notReadyReason()).isNull();
        registration++;
        assertThat(catchingUp.notReadyReason()).contains("registration");
        show(NodeState.ACTIVE, led(OTHER, OTHER));
        assertThat(catchingUp.notReadyReason()).contains("not in sync yet: 1");
    }

    @Test
    void ignoresPartitionsWhoseLeaderIsDown() {
        show(NodeState.FENCED, led(OTHER, OTHER));
        assertThat(catchingUp.notReadyReason()).isNull();
        registration++;
        show(NodeState.ACTIVE, led(PartitionInfo.NO_LEADER, OTHER));
        assertThat(catchingUp.notReadyReason()).isNull();
    }

    /** Or a broken disk would keep all else that the node has from clients, also after a restart. */
    @Test
    void ignoresOfflineReplicas() {
        show(NodeState.ACTIVE, led(OTHER, OTHER));
        assertThat(catchingUp.notReadyReason()).contains("not in sync yet: 1");
        offline.add(new PartitionId(TOPIC, 0));
        assertThat(catchingUp.notReadyReason()).isNull();
    }

    @Test
    void ignoresReplicasThatAReassignmentAdds() {
        show(
                NodeState.ACTIVE,
                led(OTHER, OTHER).withReplicas(OTHER, List.of(SELF, OTHER), List.of(OTHER), List.of(SELF), List.of()));
        assertThat(catchingUp.notReadyReason()).isNull();
    }
}
