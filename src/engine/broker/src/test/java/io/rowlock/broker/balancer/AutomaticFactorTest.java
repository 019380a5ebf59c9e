package io.rowlock.broker.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The balancer changes the replication factors that nobody has chosen, and no others. */
class AutomaticFactorTest {

    private final PlannedCluster cluster = PlannedCluster.of(1);

    private int factor(String topic) {
        return cluster.partition(topic, 0).replicas().size();
    }

    private void growTo(int nodes) {
        for (int id = cluster.image().nodes().size(); id < nodes; id++) {
            cluster.start(id, "");
        }
        cluster.settle();
    }

    @Test
    void followsTheNodesUpToThree() {
        cluster.createAutomatic("automatic", 30, 0);
        cluster.create("chosen", 1, 0);
        growTo(2);
        assertThat(factor("automatic")).isEqualTo(2);
        growTo(5);
        assertThat(cluster.counts().stream().mapToInt(count -> count).sum()).isEqualTo(30 * 3 + 1);
        assertThat(factor("chosen")).isEqualTo(1);
    }

    @Test
    void prefersOtherRacks() {
        cluster.start(0, "a");
        cluster.createAutomatic("t", 1, 0);
        cluster.start(1, "a");
        cluster.start(2, "b");
        cluster.start(3, "c");
        cluster.check();
        assertThat(cluster.partition("t", 0).targetReplicas()).containsExactlyInAnyOrder(0, 2, 3);
    }

    @Test
    void waitsForRoomOnAFullNode() {
        cluster.createAutomatic("t", 1, 0);
        cluster.otherBytes.put(2, PlannedCluster.CAPACITY);
        growTo(3);
        assertThat(cluster.partition("t", 0).replicas()).containsExactlyInAnyOrder(0, 1);
        assertThat(cluster.refusals()).anyMatch(text -> text.startsWith("The partition has fewer than 3 replicas."));

        cluster.otherBytes.clear();
        cluster.settle();
        assertThat(factor("t")).isEqualTo(3);
    }

    @Test
    void fallsForRetiringNodesButNotForDeadOnes() {
        cluster.createAutomatic("t", 1, 0);
        growTo(3);
        cluster.lose(2);
        cluster.settle();
        assertThat(factor("t")).isEqualTo(3);

        cluster.set("retiring.node.ids", "1,2");
        cluster.settle();
        assertThat(cluster.partition("t", 0).replicas()).containsExactly(0);
    }

    @Test
    void anOperatorsFactorHoldsButADrainChoosesNone() {
        cluster.createAutomatic("lowered", 1, 0);
        cluster.createAutomatic("drained", 1, 0);
        growTo(3);
        cluster.reassign("lowered", 0, 1);
        cluster.set("cordoned.node.ids", "2");
        cluster.reassign("drained", 0, 1);
        cluster.settle();
        assertThat(factor("drained")).isEqualTo(2);

        growTo(4);
        assertThat(factor("drained")).isEqualTo(3);
        assertThat(factor("lowered")).isEqualTo(2);
    }

    @Test
    void staysIfTheBalancerIsTurnedOff() {
        cluster.settings.put("balancer.enable", "false");
        cluster.createAutomatic("t", 1, 0);
        growTo(3);
        assertThat(factor("t")).isEqualTo(1);
    }
}
