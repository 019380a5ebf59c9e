package io.rowlock.broker.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.simulation.ClientHistory;
import io.rowlock.broker.simulation.Records;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimProducer;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.broker.simulation.SteppedCluster;
import io.rowlock.testkit.QuietLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories in which the store loses commits, and the nodes that saw them cannot say so at once. */
class LostCommitHistoriesTest extends SteppedCluster {

    private static final Duration SEVERAL_LEASES = SimWorld.LEASE_TTL.multipliedBy(4);

    private final QuietLog quiet = new QuietLog("io.rowlock");
    private final ClientHistory history = new ClientHistory(cluster);

    /** Why the only node that saw the lost changes does not poll. */
    enum Silence {
        KILLED,
        PAUSED
    }

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    private void start(int minIsr) {
        cluster.createTopic(minIsr);
        cluster.nodes.forEach(SimNode::start);
        run(SEVERAL_LEASES);
    }

    private void run(Duration time) {
        long until = world.nowMillis() + time.toMillis();
        await(() -> world.nowMillis() >= until);
    }

    private void await(BooleanSupplier condition) {
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            assertThat(steps).as(cluster::toString).isLessThan(6_000);
            step(Duration.ofMillis(10));
        }
    }

    /** Returns a producer that has sent its only batches, and retries them. */
    private SimProducer send(String name, boolean acksAll) {
        int leader = partition().leader();
        await(() ->
                cluster.view(leader, 0) != null && cluster.view(leader, 0).status() == PartitionView.Status.LEADING);
        long before = end(leader);
        SimProducer producer =
                new SimProducer(cluster, history, new SimClient(world, name, 3, cluster.topic), name, 0, acksAll, 100);
        producer.start();
        await(() -> end(leader) > before);
        producer.finish();
        run(Duration.ofMillis(200));
        return producer;
    }

    private void write(String name) {
        await(send(name, true)::isDone);
    }

    private long end(int node) {
        return cluster.view(node, 0).endOffset();
    }

    private void awaitIsr(Integer... nodes) {
        await(() -> Set.copyOf(partition().inSyncReplicas()).equals(Set.of(nodes)));
    }

    private void cut(String one, String other) {
        world.network.cut(one, other);
        world.network.cut(other, one);
    }

    private void silence(int node, Silence how) {
        switch (how) {
            case KILLED -> cluster.node(node).kill();
            case PAUSED -> cluster.node(node).pause(SEVERAL_LEASES.multipliedBy(2));
        }
    }

    private void requireWaitsFor(int node) {
        long version = cluster.image().version();
        run(SEVERAL_LEASES);
        assertThat(cluster.image().version()).isEqualTo(version);
        assertThat(world.store.rollCall().describe())
                .contains("waits for node " + node + ",", "go_on_without(" + node + ")");
    }

    private void healAndVerify() {
        world.conditions.clear();
        world.network.healAll();
        cluster.nodes.forEach(SimNode::start);
        await(() -> !world.store.rollCall().blocksChanges());
        run(SEVERAL_LEASES);
        awaitIsr(1, 2, 3);
        for (SimNode node : cluster.nodes) {
            Map<Long, String> records = new TreeMap<>();
            cluster.batches(0, cluster.view(node.id, 0).openLog())
                    .forEach(batch -> Records.forEach(batch, records::put));
            history.verifyAgainst(0, records);
        }
    }

    /** Node 2 takes over and acknowledges alone. Returns the backup from before. */
    private Runnable leadUnseen() {
        write("before");
        Runnable backup = world.store.backUp();
        world.conditions.cutOff(1);
        world.conditions.cutOff(3);
        awaitIsr(2);
        write("lost");
        return backup;
    }

    @ParameterizedTest
    @EnumSource
    void aFormerLeaderThatRestartsDoesNotReuseALostEpoch(Silence how) {
        start(1);
        Runnable backup = leadUnseen();
        cluster.node(1).kill();
        world.conditions.clear();
        silence(2, how);
        cluster.restoreStore(backup);
        cluster.node(1).start();
        requireWaitsFor(2);
        healAndVerify();
    }

    @ParameterizedTest
    @EnumSource
    void runningNodesDoNotFenceTheOnlyWitness(Silence how) {
        start(1);
        Runnable backup = leadUnseen();
        world.conditions.clear();
        silence(2, how);
        cluster.restoreStore(backup);
        requireWaitsFor(2);
        healAndVerify();
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderlessPartitionDoesNotElectTwiceInOneEpoch(Silence how) {
        start(2);
        write("before");
        cluster.node(3).kill();
        awaitIsr(1, 2);
        cluster.node(1).kill();
        awaitIsr(2);
        cluster.node(2).stop();
        await(() -> cluster.node(2).run() == null);
        Runnable backup = world.store.backUp();
        cluster.node(1).start();
        run(SEVERAL_LEASES);
        assertThat(partition().leader()).isEqualTo(1);
        silence(1, how);
        cluster.restoreStore(backup);
        cluster.node(2).start();
        cluster.node(3).start();
        requireWaitsFor(1);
        healAndVerify();
    }

    @ParameterizedTest
    @EnumSource
    void aSuccessorDoesNotReuseTheEpochOfALostRegistration(Silence how) {
        start(1);
        Runnable backup = world.store.backUp();
        cluster.nodes.forEach(SimNode::kill);
        cluster.node(1).start();
        await(send("lost", false)::isDone);
        silence(1, how);
        cluster.restoreStore(backup);
        cluster.node(2).start();
        cluster.node(3).start();
        requireWaitsFor(1);
        healAndVerify();
    }

    private void moveAllTo(Integer... nodes) {
        TopicInfo topic = cluster.topicInfo();
        topic.partitions()
                .forEach(each -> world.store.reassign(
                        Map.of(new PartitionId(topic.id(), each.index()), new Reassignment(List.of(nodes), true))));
        await(() -> cluster.topicInfo().partitions().stream()
                .allMatch(each -> each.replicas().equals(List.of(nodes))));
    }

    private void stop(int node) {
        cluster.node(node).stop();
        await(() -> cluster.node(node).run() == null);
    }

    private void cordonNode3() {
        world.store.alterConfigs(List.of(new ConfigChange(
                new ConfigResource.AllNodes(),
                (current, overrides) -> new ConfigChange.Decision.Replace(Map.of("cordoned.node.ids", "3")))));
    }

    private void startWithNode3Drained() {
        start(1);
        cordonNode3();
        moveAllTo(1, 2);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void aDrainedNodeThatIsDownCausesNoWaitAndNoLoss(boolean killed, boolean givenUp) {
        startWithNode3Drained();
        if (killed) {
            cluster.node(3).kill();
        } else {
            stop(3);
        }
        run(SEVERAL_LEASES);
        stop(2);
        cluster.restoreStore(world.store.backUp());
        run(SEVERAL_LEASES);
        assertThat(world.store.rollCall().stored().waitsFor()).containsExactly(2, 3);
        if (givenUp) {
            world.store.goOnWithout(3);
        }
        cluster.node(2).start();

        awaitIsr(1, 2);
        assertThat(cluster.image().version()).isLessThan(RollbackCheck.MARGIN);
        assertThat(Loss.in(cluster.image())).isEmpty();
    }

    @Test
    void aDrainedNodeThatReturnedInTheLostCommitsIsAwaited() {
        startWithNode3Drained();
        stop(3);
        Runnable backup = world.store.backUp();
        cluster.node(3).start();
        run(SEVERAL_LEASES);
        moveAllTo(3);
        write("lost");
        stop(3);
        cluster.restoreStore(backup);
        run(SEVERAL_LEASES);
        requireWaitsFor(3);

        cluster.node(3).start();
        await(() -> partition().leader() == 3);
        moveAllTo(1, 2, 3);
        healAndVerify();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no cordon", "replicas", "not fenced", "a crashed witness"})
    void aNodeThatIsNotCertainlyDrainedIsAwaited(String reason) {
        start(1);
        if (!reason.equals("no cordon")) {
            cordonNode3();
        }
        if (!reason.equals("replicas")) {
            moveAllTo(1, 2);
        }
        run(SEVERAL_LEASES);
        cluster.node(3).kill();
        if (!reason.equals("not fenced")) {
            run(SEVERAL_LEASES);
        }
        if (reason.equals("a crashed witness")) {
            cluster.node(2).kill();
        }
        cluster.restoreStore(world.store.backUp());
        cluster.node(2).start();
        requireWaitsFor(3);
    }

    @Test
    void aRestartDuringAFullRollCallDoesNotShortenIt() {
        start(1);
        Runnable backup = leadUnseen();
        cluster.node(2).kill();
        world.conditions.clear();
        cluster.restoreStore(backup);
        requireWaitsFor(2);
        world.store.restart(false);
        requireWaitsFor(2);
        healAndVerify();
    }

    @Test
    void aRestartWaitsOnlyBrieflyForADeadNode() {
        start(1);
        cluster.node(1).kill();
        world.store.restart(false);
        run(SEVERAL_LEASES);
        assertThat(partition().leader()).isEqualTo(2);
        assertThat(cluster.image().version()).isLessThan(RollbackCheck.MARGIN);
    }

    @Test
    void aPromotionThatLostNothingChangesNothing() {
        start(2);
        long version = cluster.image().version();
        cluster.restoreStore(world.store.backUp());
        run(SEVERAL_LEASES);
        assertThat(world.store.rollCall().blocksChanges()).isFalse();
        assertThat(cluster.image().version()).isEqualTo(version);
    }

    @Test
    void aTopicReturnsEvenIfTheFirstNodeToNoticeDoesNotKnowIt() {
        start(1);
        Runnable backup = world.store.backUp();
        write("lost");
        cluster.node(3).kill();
        NewTopic late =
                new NewTopic(new UUID(7, 7), "late", false, List.of(List.of(1, 2)), Map.of("retention.ms", "-1"));
        world.store.createTopics(List.of(late));
        run(SEVERAL_LEASES);
        silence(1, Silence.PAUSED);
        silence(2, Silence.PAUSED);
        run(Duration.ofMillis(20));
        cluster.restoreStore(backup);
        cluster.node(3).start();
        await(() -> cluster.image().version() > RollbackCheck.MARGIN);
        assertThat(cluster.image().topic(late.id())).isNull();
        healAndVerify();
        TopicInfo restored = cluster.image().topic(late.id());
        assertThat(restored.configs()).isEqualTo(late.configs());
        assertThat(restored.partitions().get(0).inSyncReplicas()).containsExactlyInAnyOrder(1, 2);
    }

    /** Only the leader saw node 2 leave the ISR. The restored ISR would elect node 2, although node 3 has more. */
    @Test
    void withoutTheWitnessTheLongestRemainingLogLeads() {
        start(2);
        Runnable backup = world.store.backUp();
        world.conditions.cutOff(3);
        run(Duration.ofMillis(20));
        world.store.releaseLease(2, cluster.image().node(2).brokerEpoch());
        cluster.node(2).kill();
        awaitIsr(1, 3);
        write("lost");
        cluster.replaceDisk(cluster.node(1)::replaceDisk);
        cluster.restoreStore(backup);
        world.conditions.clear();
        cluster.nodes.forEach(SimNode::start);
        requireWaitsFor(1);
        world.store.goOnWithout(1);
        healAndVerify();
    }

    @ParameterizedTest
    @ValueSource(strings = {"another data directory", "waiting for an unclean election", "excluded node 2"})
    void anElectionWithoutTheOnlyCompleteLogIsALoss(String cause) {
        start(1);
        Runnable backup = leadUnseen();
        cluster.replaceDisk(cluster.node(2)::replaceDisk);
        world.conditions.clear();
        if (!cause.startsWith("excluded")) {
            cluster.node(2).start();
        }
        run(SEVERAL_LEASES);
        assertThat(partition().leader()).isNegative();
        if (cause.startsWith("waiting")) {
            backup = world.store.backUp();
            world.store.allocateProducerIds(1);
            run(SEVERAL_LEASES);
        }
        cluster.restoreStore(backup);
        await(() -> {
            if (cluster.node(2).run() == null) {
                world.store.goOnWithout(2);
            }
            return cluster.image().version() > RollbackCheck.MARGIN
                    && partition().leader() > 0;
        });

        assertThat(Loss.in(cluster.image()))
                .anySatisfy(loss -> assertThat(loss.message())
                        .contains(
                                "Acknowledged records may be lost",
                                cause,
                                "in topic topic:",
                                "New records continue above their offsets",
                                "Partitions: [0"));
        assertThat(Loss.in(cluster.image()))
                .filteredOn(loss -> loss.origin().equals(Loss.ELECTION))
                .extracting(Loss::topic)
                .containsOnly("topic");
        write("after");
        healAndVerify();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void onlyANodeThatHasRecordedEverythingConfirmsTheStore(boolean killed, boolean diskFull) {
        start(1);
        SimNode node = cluster.node(1);
        node.stop();
        await(() -> node.run() == null);
        node.start();
        if (diskFull) {
            node.fillDisk(0);
        }
        run(SEVERAL_LEASES);
        if (killed) {
            node.kill();
        } else {
            node.stop();
        }
        await(() -> node.run() == null);
        node.freeDiskSpace();
        cluster.restoreStore(world.store.backUp());
        healAndVerify();
        assertThat(cluster.image().version() > RollbackCheck.MARGIN).isEqualTo(killed || diskFull);
    }

    /** Node 3 acknowledges x from node 1's epoch. Node 2 led between them, and has y at that offset. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInheritedRecordOutranksAnUnreplicatedOne(boolean allLosePower) {
        start(2);
        write("before");
        Runnable backup = world.store.backUp();
        for (String other : List.of("node-1", "node-3", "x")) {
            cut("node-2", other);
        }
        SimProducer x = send("x", true);
        cluster.node(1).kill();
        await(() -> partition().leader() == 2);
        send("y", false).giveUp();
        cluster.node(2).kill();
        await(() -> partition().leader() == 3);
        cluster.node(1).start();
        await(x::isDone);
        assertThat(cluster.view(3, 0).openLog().lastRecordEpoch())
                .isLessThan(partition().leaderEpoch() - 1);
        if (allLosePower) {
            cluster.nodes.forEach(SimNode::losePower);
        }
        cluster.restoreStore(backup);
        healAndVerify();
        assertThat(Loss.in(cluster.image())).extracting(Loss::origin).containsOnly("PostgreSQL");
    }
}
