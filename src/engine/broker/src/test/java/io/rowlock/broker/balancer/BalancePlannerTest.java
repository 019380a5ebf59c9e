package io.rowlock.broker.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.balance.BalancerMove;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.placement.ReplicaPlacer;
import io.rowlock.broker.topic.Placement;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalancePlannerTest {

    private static final int SEEDS = 40;

    /** Places random topics as a node would. */
    private static PlannedCluster filled(Random random, int nodes, int factorMax) {
        PlannedCluster cluster = PlannedCluster.of(nodes);
        SimRandom placement = new SimRandom(random.nextLong());
        for (int topic = 1 + random.nextInt(6); topic >= 0; topic--) {
            int factor = 1 + random.nextInt(factorMax);
            cluster.create(
                    "t" + topic,
                    new ReplicaPlacer(
                                    cluster.image().nodes().stream()
                                            .sorted(Comparator.comparingInt(NodeInfo::id))
                                            .toList(),
                                    placement)
                            .place(List.of(), 6 + random.nextInt(30), factor));
        }
        cluster.clock.advance(Duration.ofHours(1));
        cluster.settle();
        cluster.copies = 0;
        return cluster;
    }

    private static void assertEven(List<Integer> counts, int seed) {
        assertThat(Collections.max(counts) - Collections.min(counts))
                .as("seed %d: %s", seed, counts)
                .isLessThanOrEqualTo(1);
    }

    @Test
    void fillsNewNodesWithFewMoves() {
        for (int seed = 0; seed < SEEDS; seed++) {
            PlannedCluster cluster = filled(new Random(seed), 3, 3);
            cluster.start(3, "");
            if (seed % 2 == 0) {
                cluster.check();
                cluster.catchUp(any -> true);
            }
            cluster.start(4, "");
            cluster.settle();

            assertEven(cluster.counts(), seed);
            assertEven(
                    IntStream.range(0, 5)
                            .mapToObj(node -> (int) cluster.partitions().stream()
                                    .filter(each -> each.replicas().get(0) == node)
                                    .count())
                            .toList(),
                    seed);
            if (seed % 2 == 1) {
                assertThat(cluster.copies).as("seed %d", seed).isEqualTo(cluster.replicasOn(3) + cluster.replicasOn(4));
            }
        }
    }

    @Test
    void emptiesRetiringNodesEvenly() {
        for (int seed = 0; seed < SEEDS; seed++) {
            PlannedCluster cluster = filled(new Random(seed), 6, 3);
            int fewest = cluster.replicasOn(4) + cluster.replicasOn(5);
            cluster.set("retiring.node.ids", "4,5");
            cluster.settle();

            assertThat(cluster.counts()).endsWith(0, 0);
            assertEven(cluster.counts().subList(0, 4), seed);
            assertThat(cluster.copies).as("seed %d", seed).isBetween(fewest, fewest * 6 / 5);
        }
    }

    @Test
    void startsNoMoreMovesThanAllowed() {
        PlannedCluster cluster = PlannedCluster.of(2);
        cluster.settings.put("balancer.max.moves", "3");
        cluster.create("t", 30, 0, 1);
        cluster.start(2, "");
        cluster.check();
        cluster.check();
        assertThat(cluster.partitions())
                .filteredOn(PartitionInfo::isReassigning)
                .hasSize(3);
    }

    @Test
    void aManualPlacementRestsAndAnExcludedTopicStays() {
        PlannedCluster cluster = PlannedCluster.of(3);
        cluster.settings.put("balancer.excluded.topics", "pinned");
        cluster.create("manual", 6, 0);
        cluster.create("pinned", 6, 1);
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(6, 6, 0);

        cluster.clock.advance(Duration.ofHours(1));
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(2, 8, 2);
    }

    @Test
    void whileOffItEmptiesOnlyRetiringNodes() {
        PlannedCluster cluster = PlannedCluster.of(4);
        cluster.settings.put("balancer.enable", "false");
        cluster.create("a", 2, 0, 1);
        cluster.create("b", 2, 0, 2);
        cluster.lose(1);
        cluster.start(4, "");
        assertThat(cluster.check()).isFalse();

        cluster.set("retiring.node.ids", "2");
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(4, 2, 0, 1, 1);
    }

    @Test
    void replacesANodeOnlyOnceItIsDeadAndRefillsItLater() {
        PlannedCluster cluster = PlannedCluster.of(3);
        cluster.create("t", 6, 0, 1);
        cluster.stop(1);
        cluster.settle();
        assertThat(cluster.refusals()).contains("Node 1 is down. Its replicas are replaced after 15 min.");
        assertThat(cluster.copies).isZero();

        cluster.dead.add(1);
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(6, 0, 6);
        assertThat(cluster.refusals()).isEmpty();

        cluster.start(1, "");
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(4, 4, 4);
    }

    @Test
    void neverLowersAReplicationFactorOrMovesWithoutALeader() {
        PlannedCluster cluster = PlannedCluster.of(3);
        cluster.create("everywhere", 2, 0, 1, 2);
        cluster.create("only", 1, 2);
        cluster.lose(2);
        cluster.settle();

        assertThat(cluster.copies).isZero();
        assertThat(cluster.state().refusals())
                .anyMatch(each -> each.partitions() == 2
                        && each.topic().equals("everywhere")
                        && each.explanation().endsWith("Add a node."))
                .anyMatch(each ->
                        each.topic().equals("only") && each.explanation().contains("no leader"));
    }

    @Test
    void doesNotEvacuateAWholeRack() {
        PlannedCluster cluster = new PlannedCluster("a", "a", "b", "b", "c", "c");
        cluster.create("a", 1, 0, 2, 4);
        cluster.create("b", 1, 1, 3, 5);
        cluster.lose(4, 5);
        cluster.settle();
        assertThat(cluster.copies).isZero();
        assertThat(cluster.refusals())
                .anyMatch(text -> text.startsWith("The nodes [4, 5] are down, which is their whole rack."));

        cluster.start(5, "c");
        cluster.settle();
        assertThat(cluster.partition("a", 0).replicas()).contains(5).doesNotContain(4);
    }

    @Test
    void doesNotEvacuateOverAThirdOfTheNodes() {
        PlannedCluster cluster = PlannedCluster.of(5);
        cluster.create("t", 2, 0, 3, 4);
        cluster.lose(3, 4);
        cluster.settle();
        assertThat(cluster.copies).isZero();
        assertThat(cluster.refusals()).anyMatch(text -> text.contains("over a third"));
    }

    @Test
    void repairsRacksAndWaitsForTheRightRack() {
        PlannedCluster cluster = new PlannedCluster("a", "a", "b");
        cluster.create("t", 1, 0, 1, 2);
        cluster.start(3, "c");
        cluster.start(4, "c");
        cluster.settle();
        assertThat(cluster.partition("t", 0).replicas()).contains(2, 3);
        assertThat(cluster.state().moves())
                .extracting(BalancerMove::explanation)
                .first()
                .asString()
                .endsWith("has 2 of the 3 replicas.");

        cluster.stop(4);
        cluster.set("retiring.node.ids", "3");
        cluster.settle();
        assertThat(cluster.refusals()).anyMatch(text -> text.endsWith("the nodes in the right rack are down or full."));
        cluster.start(4, "c");
        cluster.settle();
        assertThat(cluster.partition("t", 0).replicas()).contains(2, 4);
    }

    @Test
    void relievesAFullDiskWithoutFillingAnother() {
        PlannedCluster cluster = PlannedCluster.of(2);
        cluster.sizes.put("t", 50L);
        cluster.otherBytes.put(1, 580L);
        cluster.create("t", 19, 0);
        cluster.check();
        cluster.check();
        assertThat(cluster.copies)
                .as("a third running move would fill node 1 to 73 %")
                .isEqualTo(2);
        cluster.settle();
        assertThat(cluster.refusals())
                .anyMatch(text -> text.startsWith("The disk of node 0 is over 80 % full. No other node"));

        cluster.otherBytes.clear();
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(16, 3);
        assertThat(cluster.refusals()).isEmpty();
    }

    @Test
    void aNewNodeIsFilledOnlyToTheLimit() {
        PlannedCluster cluster = PlannedCluster.of(1);
        cluster.sizes.put("t", 50L);
        cluster.create("t", 14, 0);
        cluster.otherBytes.put(1, 560L);
        cluster.start(1, "");
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(12, 2);
        assertThat(cluster.refusals())
                .containsExactly("Node 1 gets no more replicas, because its disk would be 70 % full or more.");
    }

    @Test
    void cancelsItsOwnMoveToADeadNodeButNotThatOfAnOperator() {
        PlannedCluster cluster = PlannedCluster.of(4);
        cluster.create("own", 1, 0, 3);
        cluster.create("manual", 1, 0, 2);
        cluster.set("retiring.node.ids", "3");
        cluster.check();
        assertThat(cluster.partition("own", 0).addingReplicas()).containsExactly(1);
        cluster.reassign("manual", 0, 1);
        cluster.lose(1);
        cluster.settle();

        assertThat(cluster.partition("own", 0).replicas()).containsExactly(0, 2);
        assertThat(cluster.partition("manual", 0).addingReplicas()).containsExactly(1);
        assertThat(cluster.state().moves().get(0).explanation())
                .isEqualTo("Node 3 is retiring. Cancelled, because node 1 is down.");
    }

    @Test
    void aStuckMoveKeepsTheReplicaThatIsInSync() {
        PlannedCluster cluster = PlannedCluster.of(6);
        cluster.create("t", 1, 0, 4, 5);
        cluster.set("retiring.node.ids", "4,5");
        cluster.check();
        assertThat(cluster.partition("t", 0).addingReplicas()).containsExactly(1, 2);
        cluster.catchUp(node -> node == 1);
        cluster.lose(2);

        cluster.check();
        assertThat(cluster.partition("t", 0).inSyncReplicas()).containsExactlyInAnyOrder(0, 1, 4, 5);
        cluster.settle();
        assertThat(cluster.partition("t", 0).replicas()).containsExactlyInAnyOrder(0, 1, 3);
    }

    @Test
    void aTargetWithABrokenDiskDoesNotBlockADrain() {
        PlannedCluster cluster = PlannedCluster.of(4);
        cluster.settings.putAll(Map.of("balancer.enable", "false", "balancer.max.moves", "1"));
        cluster.create("t", 1, 0, 3);
        cluster.set("retiring.node.ids", "3");
        cluster.check();
        assertThat(cluster.partition("t", 0).addingReplicas()).containsExactly(1);
        cluster.failDisk(1);

        cluster.check();
        cluster.check();
        assertThat(cluster.partition("t", 0).addingReplicas()).containsExactly(2);
    }

    @Test
    void smallPartitionsMoveWhereLargeOnesDoNotFit() {
        PlannedCluster cluster = PlannedCluster.of(1);
        cluster.sizes.putAll(Map.of("a", 400L, "b", 1L, "c", 1L, "d", 1L));
        cluster.sizes.keySet().forEach(topic -> cluster.create(topic, 1, 0));
        cluster.otherBytes.put(1, 500L);
        cluster.start(1, "");
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(2, 2);
    }

    @Test
    void namesAMoveThatDoesNotEnd() {
        PlannedCluster cluster = PlannedCluster.of(3);
        cluster.create("t", 1, 0, 2);
        cluster.set("retiring.node.ids", "2");
        cluster.check();
        cluster.clock.advance(Duration.ofMinutes(61));
        cluster.check();
        assertThat(cluster.refusals()).anyMatch(text -> text.contains("raise balancer.throttled.rate"));
    }

    @Test
    void aRetiredNodeThatRestartsGetsNoReplicas() {
        PlannedCluster cluster = PlannedCluster.of(3);
        cluster.create("t", 6, 0, 2);
        cluster.set("retiring.node.ids", "2");
        cluster.settle();
        assertThat(Placement.problem(cluster.image(), List.of(0, 2), List.of(0, 1)))
                .contains("which is retiring");
        cluster.stop(2);
        cluster.settle();
        assertThat(cluster.image().node(2)).isNull();

        cluster.start(2, "");
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(6, 6, 0);

        cluster.lose(2);
        cluster.settle();
        cluster.start(2, "");
        cluster.settle();
        assertThat(cluster.counts()).containsExactly(4, 4, 4);
    }

    @Test
    void timeWithoutASteadyLeaseDoesNotCountAsDeadTime() {
        PlannedCluster cluster = PlannedCluster.of(2);
        cluster.stop(1);
        DownNodes down = new DownNodes();
        Duration limit = Duration.ofNanos(10);
        assertThat(down.update(cluster.image(), 100, limit)).isEmpty();
        assertThat(down.update(cluster.image(), 9, limit)).isEmpty();
        assertThat(down.update(cluster.image(), 0, limit)).isEmpty();
        assertThat(down.update(cluster.image(), 1, limit)).containsExactly(1);

        cluster.start(1, "");
        cluster.stop(1);
        assertThat(down.update(cluster.image(), 100, limit)).isEmpty();
    }
}
