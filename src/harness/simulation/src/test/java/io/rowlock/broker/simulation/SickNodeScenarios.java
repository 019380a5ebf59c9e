package io.rowlock.broker.simulation;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.NewTopic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** One sick node with only scripted faults, so that deadlines hold. The seed selects the scenario, the node and the timing. */
public final class SickNodeScenarios extends SeededSimulation {
    private static final Duration SLOW = Duration.ofMillis(500);
    private static final int DETECTION_SECONDS = 8;

    /** A seed runs the scenario at its remainder. */
    public enum Scenario {
        RELAPSE,
        HUNG,
        HUNG_BUT_NEEDED,
        HUNG_AND_SILENT,
        BUSY,
        MIN_ISR,
        SECOND_FAILURE,
        TWO_RACKS,
        RESTARTS,
        SECOND_VOLUME,
        DEAD_PEER,
        SLOW_PEERS,
        HEALED_IN_OUTAGE,
        RESTARTS_IN_OUTAGES,
        FAILING_PROBE,
        RESTARTS_IN_SECOND_RACK
    }

    @Override
    public EventCounts run(long seed) {
        Scenario scenario = Scenario.values()[Math.floorMod(seed, Scenario.values().length)];
        int nodes = switch (scenario) {
            case DEAD_PEER -> 5;
            case TWO_RACKS, RESTARTS -> 4;
            default -> 3;
        };
        ObservedCluster test = new ObservedCluster(seed, nodes, scenario == Scenario.MIN_ISR ? 3 : 2);
        SimNode sick = test.cluster.node(1 + test.world.random.nextInt(3));
        SimNode other = test.cluster.node(1 + sick.id % 3);
        switch (scenario) {
            case RELAPSE -> relapse(test, sick);
            case HUNG -> hung(test, sick, false);
            case HUNG_BUT_NEEDED -> hung(test, sick, true);
            case HUNG_AND_SILENT -> hungAndSilent(test, sick);
            case BUSY -> busy(test, sick);
            case MIN_ISR -> minIsr(test, sick);
            case SECOND_FAILURE -> secondFailure(test, sick, other);
            case TWO_RACKS -> twoRacks(test, sick, other);
            case RESTARTS -> restarts(test, sick);
            case SECOND_VOLUME -> secondVolume(test, sick);
            case DEAD_PEER -> deadPeer(test, sick, other);
            case SLOW_PEERS -> slowPeers(test, sick);
            case HEALED_IN_OUTAGE -> healedInOutage(test, sick);
            case RESTARTS_IN_OUTAGES -> restartsInOutages(test, sick);
            case FAILING_PROBE -> failingProbe(test, sick);
            case RESTARTS_IN_SECOND_RACK -> restartsInSecondRack(test, sick, other);
        }
        return test.finish();
    }

    private static void slowUntilDemoted(ObservedCluster test, SimNode sick) {
        sick.diskDelay.slow(SLOW);
        test.within(DETECTION_SECONDS, "the slow node leaves the ISRs", () -> test.isOutsideIsrs(sick));
        test.run(1);
        test.requireReports(sick, "is slow");
    }

    private static void relapse(ObservedCluster test, SimNode sick) {
        for (int factor = 1; factor <= 2; factor++) {
            slowUntilDemoted(test, sick);
            test.requireFastWrites();
            sick.diskDelay.heal();
            test.always(
                    factor * ObservedCluster.PROBATION_SECONDS - 1,
                    "the probation lasts",
                    () -> test.isOutsideIsrs(sick));
            test.within(
                    5,
                    "the node returns",
                    () -> test.allPartitions(p -> p.inSyncReplicas().contains(sick.id)));
        }
    }

    private static void hung(ObservedCluster test, SimNode sick, boolean needed) {
        if (needed) {
            test.world
                    .store
                    .createTopics(List.of(new NewTopic(
                            test.world.random.uuid(),
                            "pair",
                            false,
                            List.of(List.of(sick.id, 1 + sick.id % 3)),
                            Map.of())))
                    .toCompletableFuture()
                    .join();
            test.run(1);
        }
        sick.diskDelay.hang(test.world.random.chance(500));
        test.within(
                DETECTION_SECONDS,
                "the hung node sends its clients away",
                () -> test.isOutsideIsrs(sick)
                        && Objects.requireNonNull(sick.run()).shouldDisconnectClients());
        test.run(3);
        test.require("only a node that is not needed is fenced", isActive(test, sick) == needed);
        test.requireFastWrites();
        test.requireReports(sick, "hangs");
        test.always(
                3,
                "other nodes coordinate the groups",
                () -> test.world.groupStore.slotHolders().toCompletableFuture().join().stream()
                        .noneMatch(holder -> holder.nodeId() == sick.id));
    }

    /** As if a write had blocked the event loops. */
    private static void hungAndSilent(ObservedCluster test, SimNode sick) {
        sick.diskDelay.hang(true);
        test.cluster.nodes.forEach(peer -> test.world.network.cut(sick.machine(), peer.machine()));
        test.within(DETECTION_SECONDS + 3, "the lease expires", () -> !isActive(test, sick));
        test.run(3);
        test.requireFastWrites();
        test.requireReports(sick, "do not respond");
        test.world.network.healAll();
    }

    private static boolean isActive(ObservedCluster test, SimNode node) {
        return Objects.requireNonNull(test.cluster.image().node(node.id)).isActive();
    }

    private static void busy(ObservedCluster test, SimNode one) {
        BooleanSupplier untouched =
                () -> test.cluster.nodes.stream().allMatch(node -> Demotion.isHealthy(test.cluster.image(), node.id));
        one.diskDelay.slow(Duration.ofMillis(100));
        test.always(DETECTION_SECONDS, "a disk below the floor is not demoted", untouched);
        one.diskDelay.hang(false);
        test.run(2);
        one.diskDelay.heal();
        test.always(5, "one stall demotes nobody", untouched);
        test.cluster.nodes.forEach(
                node -> node.diskDelay.slow(Duration.ofMillis(300 + test.world.random.nextInt(600))));
        test.always(DETECTION_SECONDS, "load on all disks demotes nobody", untouched);
        test.requireReports(one, "not much faster");
        test.cluster.nodes.forEach(node -> node.diskDelay.hang(false));
        test.always(DETECTION_SECONDS, "a stall of all disks demotes nobody", untouched);
        test.cluster.nodes.forEach(node -> node.diskDelay.heal());
        test.always(5, "its end demotes nobody", untouched);
    }

    private static void minIsr(ObservedCluster test, SimNode sick) {
        sick.diskDelay.slow(SLOW);
        test.always(
                DETECTION_SECONDS,
                "the minimum ISR holds",
                () -> test.allPartitions(p -> p.inSyncReplicas().size() == 3));
        test.world
                .store
                .elect(ElectionType.PREFERRED, Set.of(new PartitionId(test.cluster.topic.id(), sick.id - 1)))
                .toCompletableFuture()
                .join();
        test.require("the demoted node leads nothing", test.allPartitions(p -> p.leader() != sick.id));
        test.requireReports(sick, "is slow");
    }

    private static void secondFailure(ObservedCluster test, SimNode sick, SimNode other) {
        slowUntilDemoted(test, sick);
        other.kill();
        test.within(
                15,
                "the demoted node helps out",
                () -> test.allPartitions(p -> p.inSyncReplicas().contains(sick.id)));
        other.start();
        test.within(10, "the demoted node is relieved again", () -> test.isOutsideIsrs(sick));
        test.requireFastWrites();
    }

    private static void twoRacks(ObservedCluster test, SimNode sick, SimNode other) {
        slowUntilDemoted(test, sick);
        other.diskDelay.slow(SLOW);
        test.always(DETECTION_SECONDS, "only one rack is demoted", () -> !test.isDemoted(other));
        test.requireReports(other, "another rack");
    }

    private static void restarts(ObservedCluster test, SimNode sick) {
        for (int i = 0; i < 5; i++) {
            sick.stop();
            test.within(10, "the node stops", () -> !sick.isUp());
            sick.start();
            test.always(2, "controlled shutdowns do not count", () -> !test.isDemoted(sick));
        }
        for (int crashes = 1; crashes <= 13; crashes++) {
            crash(test, sick);
            test.require("the fifth crash demotes the node", test.isDemoted(sick) == (crashes >= 5));
        }
        test.require(
                "its replicas are replaced",
                test.allPartitions(p -> !p.replicas().contains(sick.id)));
    }

    private static void secondVolume(ObservedCluster test, SimNode sick) {
        sick.secondVolume.hang(false);
        test.within(DETECTION_SECONDS, "the node is fenced", () -> !isActive(test, sick));
        test.always(5, "it stays fenced", () -> !isActive(test, sick));
        sick.secondVolume.heal();
    }

    private static void deadPeer(ObservedCluster test, SimNode sick, SimNode other) {
        slowUntilDemoted(test, sick);
        other.kill();
        test.within(
                30,
                "the dead node is replaced",
                () -> test.allPartitions(p -> !p.replicas().contains(other.id)));
        test.within(5, "the demoted node is relieved again", () -> test.isOutsideIsrs(sick));
        other.start();
    }

    private static void slowPeers(ObservedCluster test, SimNode sick) {
        slowUntilDemoted(test, sick);
        test.cluster.nodes.forEach(node -> node.diskDelay.slow(SLOW));
        test.within(
                ObservedCluster.PROBATION_SECONDS + DETECTION_SECONDS,
                "a node that equals its peers returns",
                () -> !test.isDemoted(sick));
    }

    private static void healedInOutage(ObservedCluster test, SimNode sick) {
        hung(test, sick, true);
        test.world.conditions.setDown(true);
        sick.diskDelay.heal();
        test.within(
                DETECTION_SECONDS,
                "the node serves clients again",
                () -> !Objects.requireNonNull(sick.run()).shouldDisconnectClients());
        test.world.conditions.clear();
    }

    private static void restartsInOutages(ObservedCluster test, SimNode sick) {
        for (int i = 0; i < 5; i++) {
            test.world.conditions.setDown(true);
            test.run(2);
            test.world.conditions.clear();
            crash(test, sick);
        }
        test.always(4, "registrations around outages do not count", () -> !test.isDemoted(sick));
    }

    private static void failingProbe(ObservedCluster test, SimNode sick) {
        slowUntilDemoted(test, sick);
        Path probe = SimBrokerProcess.DATA.resolve("disk-probe");
        try {
            sick.disk().deleteIfExists(probe);
            sick.disk().createDirectories(probe);
            sick.diskDelay.heal();
            test.always(
                    2 * ObservedCluster.PROBATION_SECONDS, "a failed probe is not fast", () -> test.isDemoted(sick));
            test.require("the failure is reported", reports(sick, AlertKind.SLOW_DISK));
            sick.disk().deleteIfExists(probe);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void restartsInSecondRack(ObservedCluster test, SimNode sick, SimNode other) {
        slowUntilDemoted(test, sick);
        SimNode healthy = test.cluster.node(1 + other.id % 3);
        for (int i = 0; i < 5; i++) {
            crash(test, other);
        }
        test.require(
                "the rejection is reported", !test.isDemoted(other) && reports(healthy, AlertKind.NODE_RESTARTING));
        sick.diskDelay.heal();
        test.within(2 * ObservedCluster.PROBATION_SECONDS, "the first node returns", () -> !test.isDemoted(sick));
        crash(test, other);
        test.within(
                3,
                "the demotion ends the report",
                () -> test.isDemoted(other) && !reports(healthy, AlertKind.NODE_RESTARTING));
    }

    private static boolean reports(SimNode node, AlertKind kind) {
        return Objects.requireNonNull(node.run()).alerts().containsKey(kind);
    }

    private static void crash(ObservedCluster test, SimNode node) {
        node.kill();
        node.start();
        test.run(2);
    }
}
