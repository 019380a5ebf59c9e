package io.rowlock.broker.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.broker.simulation.SteppedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Cuts links between nodes that all reach the store, mostly without other faults. */
class IsolatedLeaderSimulationTest extends SteppedCluster {

    private static final Duration LONG = SimWorld.LEASE_TTL.multipliedBy(3);

    @BeforeEach
    void start() {
        cluster.createTopic(2);
        cluster.nodes.forEach(SimNode::start);
        step(Duration.ofSeconds(3));
        produce();
        step(Duration.ofSeconds(1));
        assertThat(partition().inSyncReplicas()).hasSize(3);
    }

    private long acknowledged() {
        return world.events.of("records acknowledged by all");
    }

    private PartitionView view(int nodeId) {
        return Objects.requireNonNull(cluster.view(nodeId, 0));
    }

    private void cut(SimNode one, SimNode other) {
        world.network.cut(one.machine(), other.machine());
        world.network.cut(other.machine(), one.machine());
    }

    private List<SimNode> followers(PartitionInfo p) {
        return cluster.nodes.stream().filter(node -> node.id != p.leader()).toList();
    }

    @Test
    void theFollowersTakeOver() {
        PartitionInfo before = partition();
        followers(before).forEach(node -> cut(cluster.node(before.leader()), node));
        step(LONG);
        PartitionInfo after = partition();
        assertThat(after.leader()).isPositive().isNotEqualTo(before.leader());
        assertThat(after.inSyncReplicas()).hasSize(2).doesNotContain(before.leader());
        long then = acknowledged();
        step(LONG);
        assertThat(acknowledged()).isGreaterThan(then);
        assertThat(partition()).isEqualTo(after);

        world.network.healAll();
        step(LONG);
        assertThat(partition().inSyncReplicas()).hasSize(3);
    }

    @Test
    void aFormerLeaderOnAFullDiskTruncatesOnceItHasSpace() {
        step(Duration.ofSeconds(30));
        PartitionInfo before = partition();
        SimNode former = cluster.node(before.leader());
        followers(before).forEach(node -> cut(former, node));
        step(Duration.ofMillis(500));
        // Another process takes all space that the node frees.
        former.fillDisk(Integer.MIN_VALUE);
        step(LONG);
        assertThat(partition().leader()).isPositive().isNotEqualTo(former.id);

        world.network.healAll();
        step(LONG);
        assertThat(partition().offlineReplicas()).isEmpty();
        assertThat(view(former.id).endOffset())
                .as("the end of the diverging log")
                .isGreaterThan(view(partition().leader()).epochStartOffset());
        assertThat(partition().inSyncReplicas()).doesNotContain(former.id);

        // Enough for the checkpoints, but not for appends.
        former.fillDisk(10_000);
        step(LONG);
        assertThat(view(former.id).endOffset())
                .isLessThanOrEqualTo(view(partition().leader()).epochStartOffset());

        former.freeDiskSpace();
        step(LONG.plus(BrokerSettings.of(Map.of()).demotion().probation()));
        assertThat(partition().inSyncReplicas()).hasSize(3);
        assertThat(former.runs()).isEqualTo(1);
    }

    /** The followers do not replicate from each other, and are not neighbours. */
    @Test
    void itsFollowersFindEachOtherAmongManyNodes() {
        SimWorld many = new SimWorld(1, Durability.FSYNC, Map.of());
        SimCluster eight = new SimCluster(many, 8);
        eight.createTopic(2, List.of(List.of(1, 2, 6)));
        eight.nodes.forEach(SimNode::start);
        many.scheduler.advance(Duration.ofSeconds(3));
        for (int follower : List.of(2, 6)) {
            many.network.cut(eight.node(1).machine(), eight.node(follower).machine());
            many.network.cut(eight.node(follower).machine(), eight.node(1).machine());
        }
        many.scheduler.advance(LONG);
        many.requireNoFailure();
        PartitionInfo after = eight.topicInfo().partitions().get(0);
        assertThat(after.leader()).isIn(2, 6);
        assertThat(after.inSyncReplicas()).containsExactly(2, 6);
    }

    @Test
    void anIsolatedFollowerMovesNoLeadership() {
        PartitionInfo before = partition();
        SimNode alone = followers(before).get(0);
        cut(cluster.node(before.leader()), alone);
        step(LONG);
        assertThat(partition()).isEqualTo(before);
        cut(followers(before).get(1), alone);
        step(LONG);
        assertThat(partition()).isEqualTo(before);
    }

    @Test
    void aTotalPartitionMovesNoLeadership() {
        PartitionInfo before = partition();
        cut(cluster.node(1), cluster.node(2));
        cut(cluster.node(1), cluster.node(3));
        cut(cluster.node(2), cluster.node(3));
        step(LONG);
        step(LONG);
        assertThat(partition().leaderEpoch()).isEqualTo(before.leaderEpoch());
    }
}
