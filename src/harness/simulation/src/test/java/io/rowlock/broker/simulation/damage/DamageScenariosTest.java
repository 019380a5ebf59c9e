package io.rowlock.broker.simulation.damage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.log.file.LogFiles;
import io.rowlock.protocol.message.DropDamagedRequest;
import io.rowlock.protocol.message.DropDamagedResponse;
import io.rowlock.protocol.message.ScrubResponse;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@SafetyTier
class DamageScenariosTest extends DamageScenarios {

    /** One partition on each node, so that the balancer leaves the first one on node 1. */
    private static final List<List<Integer>> SINGLE_REPLICAS = List.of(List.of(1), List.of(2), List.of(3));

    private final SimNode one = cluster.node(1);
    private final SimNode three = cluster.node(3);

    DamageScenariosTest() {
        super(1);
    }

    private void fill(Map<String, String> configs) {
        start(configs);
        write(40);
        cool();
    }

    private void assertAllHave(List<String> records) {
        assertThat(cluster.nodes)
                .allSatisfy(
                        node -> assertThat(keys(cluster.batches(0, log(node)))).isEqualTo(records));
    }

    private boolean drop(SimNode node, long from, long to) {
        return call(
                        node,
                        new DropDamagedRequest()
                                .setTopic("topic")
                                .setFirstOffset(from)
                                .setLastOffset(to),
                        DropDamagedResponse.class)
                .accepted();
    }

    @Test
    void aDamagedLeaderHandsOverAndStaysInTheIsr() throws IOException {
        fill(PLAIN);
        SimNode damaged = cluster.node(leader().leader());
        damage(damaged, DiskDamage.FLIPPED_BIT, 5);

        assertThat(read(damaged, 5)).isNull();
        advance(1);

        assertThat(leader().leader()).isNotEqualTo(damaged.id);
        assertThat(problems()).isEmpty();
        assertAllHave(written);
    }

    @Test
    void aFollowerMakesTheLeaderVerifyItsTail() throws IOException {
        fill(with(PLAIN, "segment.ms", "1000000"));
        three.kill();
        advance(6);
        write(5);
        damage(cluster.node(leader().leader()), DiskDamage.FLIPPED_BIT, 42);

        three.start();
        advance(5);

        assertThat(problems()).isEmpty();
        assertAllHave(written);
    }

    @Test
    void theUploadFindsDamageInsteadOfCopyingIt() throws IOException {
        start(WITH_BUCKET);
        setBucketDown(true);
        write(40);
        damage(cluster.node(leader().leader()), DiskDamage.WRONG_EPOCH, 39);

        setBucketDown(false);
        advance(20);

        assertThat(keys(backup())).isEqualTo(written);
        assertThat(backup()).allMatch(batch -> batch.partitionLeaderEpoch() == log(one).epochOf(batch.baseOffset()));
    }

    @Test
    void compactionFindsDamageOnAllReplicasAndContinuesAfterTheRepair() throws IOException {
        fill(PLAIN);
        for (SimNode node : cluster.nodes) {
            damage(node, DiskDamage.FLIPPED_BIT, 7L * node.id);
        }

        configure(with(COMPACTED, "remote.log.copy.disable", "true"));
        advance(15);

        assertThat(problems()).isEmpty();
        for (SimNode node : cluster.nodes) {
            List<String> records = keys(cluster.batches(0, log(node)));
            assertThat(records).hasSizeLessThan(written.size());
            assertThat(latest(records)).isEqualTo(latest(written));
        }
    }

    @Test
    void recordsWithoutACopyAreNamedUntilAnOperatorDropsThem() throws IOException {
        fill(PLAIN);
        awaitFirstCheckpoint();
        for (SimNode node : cluster.nodes) {
            damage(node, DiskDamage.FLIPPED_BIT, 5);
        }
        three.kill();
        scrub(one, true);
        advance(5);
        assertThat(problems())
                .anyMatch(each -> each.startsWith("damaged-replica on 1") && each.contains("waits for node 3"));
        assertThat(drop(one, 5, 5)).as("while a replica may have a copy").isFalse();

        three.start();
        cluster.nodes.forEach(SimNode::losePower);
        cluster.nodes.forEach(SimNode::start);
        advance(20);
        assertThat(problems())
                .hasSize(3)
                .allMatch(each -> each.startsWith("unrepairable-records") && each.endsWith("drop-damaged topic 0 5 5"));
        for (int offset = 0; offset < written.size(); offset++) {
            assertThat(read(one, offset) == null).isEqualTo(offset == 5);
        }
        write(1);

        assertThat(drop(one, 6, 9)).isFalse();
        assertThat(cluster.nodes).allMatch(node -> drop(node, 5, 5));
        awaitRepairs();
        written.remove(5);
        assertAllHave(written);
        assertThat(problems()).singleElement().asString().contains("data-loss", "offsets 5 to 5 of partition topic-0");
    }

    @Test
    void theScrubIsThrottledAndResumesAfterARestart() throws IOException {
        fill(PLAIN);
        write(200);
        awaitFirstCheckpoint();
        setOnNode(one, "log.scrub.bytes.per.second", "16384");
        damage(one, DiskDamage.FLIPPED_BIT, 215);
        scrub(one, true);
        advance(12);
        ScrubResponse before = scrub(one, false);
        assertThat(before.replicasLeft()).isEqualTo(3);
        Path passed = log(one).latestView().segmentFile(1).path();
        long bytesRead = one.disk().bytesRead(passed);

        one.losePower();
        one.start();
        advance(5);
        awaitRepairs();

        assertThat(scrub(one, false).startedAtMs()).isEqualTo(before.startedAtMs());
        assertThat(one.disk().bytesRead(passed)).isEqualTo(bytesRead);
        assertAllHave(written);
    }

    @Test
    void theScrubRepeatsByItself() throws IOException {
        fill(PLAIN);
        setOnNode(one, "log.scrub.interval.ms", "15000");
        for (int pass = 0; pass < 2; pass++) {
            damage(one, DiskDamage.BAD_SECTOR, 5);
            advance(21);
            assertAllHave(written);
        }
    }

    @Test
    void aWrongEpochAloneNeedsNoCopy() throws IOException {
        fill(PLAIN);
        for (SimNode node : cluster.nodes) {
            damage(node, DiskDamage.WRONG_EPOCH, 5);
        }
        for (SimNode node : cluster.nodes) {
            assertThat(read(node, 5)).isNull();
        }
        awaitRepairs();
        assertAllHave(written);
    }

    @Test
    void aLeaderWithoutASuccessorHandsOverLater() throws IOException {
        fill(PLAIN);
        SimNode damaged = cluster.node(leader().leader());
        List<SimNode> others =
                cluster.nodes.stream().filter(node -> node.id != damaged.id).toList();
        others.forEach(SimNode::kill);
        advance(10);
        damage(damaged, DiskDamage.FLIPPED_BIT, 5);
        assertThat(read(damaged, 5)).isNull();
        advance(20);
        others.forEach(SimNode::start);
        advance(4);
        // They follow the leader, but it cannot connect to them, so the repair stays blocked.
        others.forEach(node -> world.network.stopListening(node.machine(), SimWorld.PEER_PORT));
        advance(30);
        assertThat(problems()).anyMatch(each -> each.startsWith("damaged-replica"));
        assertThat(leader().leader()).isEqualTo(damaged.id);

        for (int second = 0;
                second < 45 && cluster.topicInfo().partitions().get(0).leader() == damaged.id;
                second++) {
            advance(1);
        }
        assertThat(leader().leader()).isNotEqualTo(damaged.id);
    }

    @Test
    void aSegmentWithoutAnyFileIsRepairedAfterARestart() throws IOException {
        fill(PLAIN);
        awaitFirstCheckpoint();
        cluster.node(2).kill();
        three.kill();
        for (String suffix : List.of(LogFiles.LOG, LogFiles.INDEX, LogFiles.TIME_INDEX)) {
            one.disk().deleteIfExists(LogFiles.file(log(one).repair().directory(), 0, suffix));
        }
        log(one).latestView().segmentFile(0).tryClose(true);
        assertThat(read(one, 0)).isNull();
        advance(2);
        one.losePower();
        cluster.nodes.forEach(SimNode::start);
        advance(15);
        awaitRepairs();
        assertAllHave(written);
    }

    private void damageASingleReplica() throws IOException {
        cluster.createTopic(1, SINGLE_REPLICAS, PLAIN);
        cluster.nodes.forEach(SimNode::start);
        advance(5);
        write(40);
        damage(one, DiskDamage.FLIPPED_BIT, 5);
        assertThat(read(one, 5)).isNull();
        advance(5);
    }

    @Test
    void aDropWaitsUntilItsLossCanBeStored() throws IOException {
        damageASingleReplica();
        world.conditions.setDown(true);
        assertThat(drop(one, 5, 5)).isTrue();
        advance(3);

        assertThat(read(one, 5)).isNull();
        assertThat(scrub(one, false).damagedReplicas()).isOne();
    }

    @Test
    void attemptsWithoutACopyBecomeRareUntilADrop() throws IOException {
        damageASingleReplica();
        advance(70);
        Path segment = log(one).latestView().segmentFile(0).path();
        long bytesRead = one.disk().bytesRead(segment);
        advance(40);
        assertThat(one.disk().bytesRead(segment)).isEqualTo(bytesRead);

        assertThat(drop(one, 5, 5)).isTrue();
        advance(3);
        assertThat(read(one, 5)).isNotNull();
    }

    @Test
    void aWrongEpochFileIsAProblemUntilItIsRebuilt() throws IOException {
        fill(PLAIN);
        Path file = log(three).repair().directory().resolve(LogFiles.EPOCHS);
        int first = log(three).epochOf(0);
        SimNode former = cluster.node(leader().leader());
        former.kill();
        advance(8);
        former.start();
        advance(5);
        write(80);
        awaitFirstCheckpoint();
        int second = log(three).epochOf(40);
        three.kill();
        three.disk().replace(file, ("0\n2\n" + first + " 0\n" + second + " 45\n").getBytes(UTF_8));
        three.start();
        advance(8);
        scrub(three, true);
        advance(3);
        three.kill();
        three.start();
        advance(8);
        assertThat(problems())
                .anyMatch(each -> each.startsWith("damaged-replica on 3") && each.contains("delete " + file));

        three.kill();
        three.disk().deleteIfExists(file);
        three.start();
        advance(8);
        awaitRepairs();
        assertThat(log(three).epochOf(40)).isEqualTo(second);
    }

    @Test
    void aCompactedLogWaitsForUploadsThatAreBehind() throws IOException {
        cluster.createTopic(1, SINGLE_REPLICAS, with(COMPACTED, "min.compaction.lag.ms", "3000"));
        cluster.nodes.forEach(SimNode::start);
        advance(5);
        writeKey("twice");
        writeKey("twice");
        writeUniqueKeys();
        advance(10);
        assertThat(keys(cluster.batches(0, log(one)))).hasSizeLessThan(written.size());
        damage(one, DiskDamage.SHORT_FILE, 0);
        scrub(one, true);
        for (int i = 0; i < 10; i++) {
            writeUniqueKeys();
            assertThat(problems()).noneMatch(each -> each.startsWith("unrepairable-records"));
        }

        assertThat(scrub(one, false).damagedReplicas()).isZero();
        assertThat(latest(keys(cluster.batches(0, log(one))))).isEqualTo(latest(written));
    }

    /** The bucket keeps the uncompacted log as long as compaction removes little. */
    private void writeUniqueKeys() {
        for (int i = 0; i < 10; i++) {
            writeKey("unique-" + written.size());
        }
    }

    private void writeKey(String key) {
        produce(key, "value");
        written.add(key + "=value");
        world.scheduler.advance(Duration.ofMillis(100));
    }
}
