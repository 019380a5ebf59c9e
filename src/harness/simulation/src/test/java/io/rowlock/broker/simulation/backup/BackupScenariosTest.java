package io.rowlock.broker.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkWriter;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.cluster.loss.UncleanPartitions;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.simulation.BackupScenarios;
import io.rowlock.broker.simulation.BackupSimulation;
import io.rowlock.broker.simulation.Records;
import io.rowlock.broker.simulation.SimBrokerProcess;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single events in the life of a backup, in a simulated cluster without other faults. */
@SafetyTier
class BackupScenariosTest extends BackupScenarios {

    @Test
    void anIdlePartitionCostsNoRequests() {
        start(BackupSimulation.TIERED);
        for (int i = 0; i < 20; i++) {
            produce("key", "value");
            advance(1);
        }
        advance(20);

        bucket.requests.clear();
        advance(20);

        assertThat(bucket.requests)
                .isNotEmpty()
                .noneMatch(key -> key.contains(cluster.topic.id().toString()));
    }

    @Test
    void aDeletedKeyStaysDeletedAlthoughTheBucketWasDown() throws IOException {
        start(COMPACTED);
        produce("deleted", "value");
        advance(3);
        setBucketDown(true);
        produce("deleted", null);
        overwrite(10);
        assertThat(keys(local())).as("compaction waits for the upload").contains("deleted=null");

        setBucketDown(false);
        overwrite(30);

        assertThat(keys(local())).noneMatch(record -> record.startsWith("deleted"));
        assertThat(keys(backup()))
                .noneMatch(record -> record.startsWith("deleted"))
                .hasSizeLessThan(15)
                .endsWith("other=29");
    }

    @Test
    void aLeaderWithoutItsDiskWaitsForTheBucketAndContinuesTheOffsets() {
        start(Map.of());
        produce("a", "1");
        advance(3);
        setBucketDown(true);
        loseAllDisks();

        assertThat(send("b", "2").errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());

        setBucketDown(false);
        advance(5);
        produce("b", "2");
        assertThat(keys(local())).containsExactly("a=1", "b=2");
    }

    @Test
    void aNewReplicaRecognizesTheRetryOfAnEvictedBatch() {
        start(BackupSimulation.TIERED);
        cluster.node(2).replaceDisk();
        cluster.node(3).kill();
        advance(8);
        evictAnIdempotentBatch();
        cluster.node(2).start();
        advance(5);
        cluster.node(2).losePower();
        cluster.node(2).start();
        advance(5);

        cluster.node(1).kill();
        advance(8);

        assertThat(leader().leader()).isEqualTo(2);
        assertRetryIsRecognized();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 480})
    void theRetryOfAnEvictedBatchIsRecognizedAfterAPowerLoss(int millisAfterEviction) {
        start(BackupSimulation.TIERED);
        evictAnIdempotentBatch();
        world.scheduler.advance(Duration.ofMillis(millisAfterEviction));

        cluster.nodes.forEach(SimNode::losePower);
        cluster.nodes.forEach(SimNode::start);
        advance(10);

        assertRetryIsRecognized();
    }

    @Test
    void aPartitionIsUncleanUntilAllItsReplicasHaveFollowed() {
        start(Map.of());
        cluster.node(3).remove();
        advance(6);
        loseAllDisks();
        assertThat(cluster.image().entries().get(UncleanPartitions.STORED)).contains(first);

        cluster.node(3).add();
        advance(10);
        assertThat(cluster.image().entries().get(UncleanPartitions.STORED)).isEmpty();
    }

    @Test
    void aLostPageOfEvictedRecordsIsBuiltAgain() throws IOException {
        start(BackupSimulation.TIERED);
        overwrite(25);
        List<String> pages = bucket.objects.keys().stream()
                .filter(key -> key.endsWith(".page"))
                .toList();
        assertThat(pages).isNotEmpty();

        bucket.objects.delete(pages);
        advance(5);

        assertThat(backup()).hasSize(25);
        assertThat(BackupState.in(cluster.image()).problem()).isEmpty();
    }

    @Test
    void aLeaderThatStartsFromTheBucketRecognizesARetry() {
        start(BackupSimulation.TIERED);
        evictAnIdempotentBatch();
        overwrite(5);
        loseAllDisks();

        assertThat(leader().leaderLog().startOffset()).isPositive();
        assertThat(send(idempotentBatch()).baseOffset()).isZero();
        assertThat(leader().endOffset()).isEqualTo(6 + OffsetGap.MARGIN);
    }

    @Test
    void aFullDiskDoesNotLoseTheProducersOfEvictedBatches() {
        start(BackupSimulation.TIERED);
        assertThat(send(idempotentBatch()).errorCode()).isZero();
        cluster.nodes.forEach(node -> node.fillDisk(0));
        advance(20);
        cluster.nodes.forEach(SimNode::losePower);
        cluster.nodes.forEach(SimNode::freeDiskSpace);
        cluster.nodes.forEach(SimNode::start);
        advance(10);

        assertThat(leader().leaderLog().startOffset()).isEqualTo(1);
        assertRetryIsRecognized();
    }

    @Test
    void damagedEvictedProducersDoNotKeepAPartitionFromOpening() throws IOException {
        start(BackupSimulation.TIERED);
        evictAnIdempotentBatch();
        advance(2);
        for (SimNode node : cluster.nodes) {
            node.losePower();
            Path directory = SimBrokerProcess.DATA.resolve("topic-0");
            node.disk().flipAnyBit(directory.resolve("evicted-producers"));
            for (String name : node.disk().list(directory)) {
                if (name.endsWith(".snapshot")) {
                    node.disk().deleteIfExists(directory.resolve(name));
                }
            }
            node.start();
        }
        advance(10);

        ProduceResponse.PartitionProduceResponse next = send("a", "1");
        assertThat(next.errorCode()).isZero();
        assertThat(next.baseOffset()).isEqualTo(1);
    }

    private void evictAnIdempotentBatch() {
        assertThat(send(idempotentBatch()).errorCode()).isZero();
        while (leader().leaderLog().startOffset() == 0) {
            world.scheduler.advance(Duration.ofMillis(20));
        }
    }

    private void assertRetryIsRecognized() {
        ProduceResponse.PartitionProduceResponse retry = send(idempotentBatch());
        assertThat(retry.errorCode()).isZero();
        assertThat(retry.baseOffset()).isZero();
        assertThat(leader().endOffset()).isEqualTo(1);
    }

    private ByteBuf idempotentBatch() {
        return new RecordBatchBuilder(CompressionType.NONE)
                .producer(7, (short) 0, 0)
                .add(world.clock.wallMillis(), null, new byte[1])
                .build();
    }

    @Test
    void aLeaderWritesTheMarkersThatFollowedTheLastChunk() throws IOException {
        start(Map.of());
        cluster.nodes.forEach(SimNode::kill);
        MetadataImage image = cluster.image();
        Bucket objects = bucket.of(image.clusterId());
        ChunkWriter chunk = new ChunkWriter(PartitionIndex.EMPTY, world.clock.wallMillis());
        for (long producer : List.of(7L, 8L)) {
            RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE)
                    .baseOffset(chunk.end())
                    .leaderEpoch(0)
                    .producer(producer, (short) 0, 0)
                    .transactional();
            chunk.add(
                    ByteBufUtil.getBytes(batch.add(world.clock.wallMillis(), null, new byte[1])
                            .build()),
                    List.of(new AbortedTransaction(8, 1, 3, 4)));
        }
        ManifestId id = new ManifestId(BackupState.in(image).manifest().number() + 2, world.clock.wallMillis(), 1);
        objects.write(new Manifest(
                image.clusterId(),
                id,
                0,
                Map.of(),
                Map.of(first, new Manifest.Listing(chunk.upload(objects, first, id.number(), 1), 0))));
        store(new BackupState(id, 0, 0, 0, "", ""));

        loseAllDisks();

        assertThat(local().subList(2, 4))
                .map(marker -> marker.producerId() + ":" + Records.isCommit(marker))
                .containsExactly("7:true", "8:false");
        assertThat(leader().lastStableOffset()).isEqualTo(leader().endOffset());
    }

    @Test
    void theLogOfALeaderThatHasNotSeenTheLastManifestReplacesTheBackup() throws IOException {
        start(Map.of());
        produce("a", "1");
        advance(3);
        cluster.node(3).kill();
        advance(6);
        List.of("b", "c").forEach(key -> produce(key, "lost"));
        advance(3);
        assertThat(keys(backup())).hasSize(3);

        cluster.nodes.forEach(SimNode::kill);
        setBucketDown(true);
        cluster.node(3).start();
        advance(8);
        cluster.electUncleanly(any -> true);
        advance(2);
        List.of("x", "y", "z").forEach(key -> produce(key, "2"));
        setBucketDown(false);
        advance(5);

        assertThat(keys(backup())).containsExactly("a=1", "x=2", "y=2", "z=2");
    }

    @Test
    void aStoreThatNamesAnOldManifestLosesNoEvictedRecord() throws IOException {
        start(BackupSimulation.TIERED);
        BackupState old = BackupState.in(cluster.image());
        produce("a", "1");
        while (leader().leaderLog().startOffset() == 0) {
            world.scheduler.advance(Duration.ofMillis(50));
        }
        cluster.nodes.forEach(SimNode::kill);
        assertThat(bucket.objects.keys())
                .anyMatch(key -> key.endsWith(old.manifest().toString()));
        store(old);

        cluster.nodes.forEach(SimNode::start);
        advance(10);

        assertThat(keys(backup())).containsExactly("a=1");
    }

    @Test
    void aLeaderFromAnOldSnapshotDownloadsWhatFollowed() {
        start(Map.of());
        produce("a", "1");
        advance(3);
        SimDisk snapshot = Objects.requireNonNull(cluster.node(1).backUp());
        produce("b", "2");
        advance(5);
        cluster.nodes.forEach(SimNode::kill);
        advance(3);

        cluster.node(1).restore(snapshot);
        bucket.stall(cluster.node(1), 5_000);
        cluster.node(1).start();
        for (int i = 0; i < 10; i++) {
            advance(1);
            cluster.electUncleanly(any -> true);
        }

        assertThat(keys(local())).containsExactly("a=1", "b=2");
    }

    @Test
    void retentionInTheBucketDeletesNoLaterRecordAfterAnUncleanElection() {
        Map<String, String> configs = new HashMap<>(BackupSimulation.TIERED);
        configs.put("local.retention.ms", "3600000");
        start(configs);
        produce("a", "1");
        advance(3);
        cluster.node(3).kill();
        advance(6);
        List.of("b", "c").forEach(key -> produce(key, "expired"));
        configure(Map.of("remote.storage.enable", "true", "retention.ms", "1"));
        advance(4);
        configure(configs);
        advance(1);

        cluster.nodes.forEach(SimNode::kill);
        cluster.node(3).start();
        advance(8);
        cluster.electUncleanly(any -> true);
        while (leader().status() != PartitionView.Status.LEADING) {
            world.scheduler.advance(Duration.ofMillis(20));
        }
        List.of("x", "y", "z").forEach(key -> produce(key, "2"));
        advance(5);

        assertThat(keys(local())).endsWith("x=2", "y=2", "z=2");
    }

    @Test
    void anEmptiedBucketIsFilledAgain() throws IOException {
        start(Map.of());
        produce("a", "1");
        advance(3);

        bucket.objects.delete(bucket.objects.keys());
        advance(5);

        assertThat(keys(backup())).containsExactly("a=1");
    }

    @Test
    void aRestoredClusterWithTheWrongBucketServesNoEmptyPartition() {
        start(Map.of());
        produce("a", "1");
        advance(3);
        cluster.nodes.forEach(SimNode::kill);
        ManifestId restored = BackupState.in(cluster.image()).manifest();
        world.store
                .updateEntries(entries -> {
                    new RestoreOrigin("original", restored, true).storeIn(entries);
                    return true;
                })
                .toCompletableFuture()
                .join();

        bucket.objects.delete(bucket.objects.keys());
        loseAllDisks();

        assertThat(send("b", "2").errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(BackupState.in(cluster.image()).problem()).contains("as it was set for rowlock restore");
    }

    @Test
    void anEmptiedBucketIsAProblemIfATopicIsTiered() {
        start(BackupSimulation.TIERED);
        produce("a", "1");
        advance(3);

        bucket.objects.delete(bucket.objects.keys());
        advance(5);

        assertThat(BackupState.in(cluster.image()).problem()).contains("tiered topics need their records");
        assertThat(bucket.objects.keys()).isEmpty();
    }

    @Test
    void anOutdatedCopyOfTheBucketIsAProblemUntilItIsCompleted() throws IOException {
        start(BackupSimulation.TIERED);
        produce("a", "1");
        advance(1);
        List<String> copied = List.copyOf(bucket.objects.keys());
        produce("b", "2");
        world.scheduler.advance(Duration.ofMillis(1_600));
        cluster.nodes.forEach(SimNode::kill);
        Map<String, byte[]> missing = new HashMap<>();
        for (String key : bucket.objects.keys()) {
            if (!copied.contains(key)) {
                missing.put(key, bucket.objects.get(key, 0, Integer.MAX_VALUE));
            }
        }
        bucket.objects.delete(List.copyOf(missing.keySet()));
        cluster.nodes.forEach(SimNode::start);
        advance(5);
        assertThat(BackupState.in(cluster.image()).problem()).contains("only outdated manifests");

        for (Map.Entry<String, byte[]> object : missing.entrySet()) {
            bucket.objects.put(object.getKey(), List.of(object.getValue()));
        }
        advance(5);
        assertThat(keys(backup())).containsExactly("a=1", "b=2");
    }

    @Test
    void aLeaderWithAnotherUrlIsNotListedAndEvictsNothing() {
        start(BackupSimulation.TIERED);
        bucket.locations.put(2, "memory:other");
        world.store
                .reassign(Map.of(first, new Reassignment(List.of(2, 3), true)))
                .toCompletableFuture()
                .join();
        advance(2);
        produce("a", "1");
        advance(5);

        assertThat(BackupState.in(cluster.image()).problem())
                .contains("its rowlock.object-storage.url is memory:other");
        assertThat(leader().leaderLog().startOffset()).isZero();
    }

    /** The topic decides who sees the problem. */
    @Test
    void aProblemKeepsItsTopicWhateverItsCauseSays() {
        start(BackupSimulation.TIERED);
        bucket.locations.put(2, "memory:other; partition unknown");
        Wait.result(world.store.reassign(Map.of(first, new Reassignment(List.of(2, 3), true))));
        advance(2);
        produce("a", "1");
        advance(5);

        assertThat(Objects.requireNonNull(cluster.node(3).run()).alertTopics(AlertKind.BACKUP_PROBLEM))
                .containsExactly(cluster.topic.name());
    }

    @Test
    void anEmptyPartitionThatMovesToANewNodeDoesNotWaitForTheBucket() {
        start(Map.of());
        world.store
                .reassign(Map.of(first, new Reassignment(List.of(1), true)))
                .toCompletableFuture()
                .join();
        setBucketDown(true);
        cluster.node(2).replaceDisk();
        cluster.node(2).start();
        advance(15);

        world.store
                .reassign(Map.of(first, new Reassignment(List.of(2), true)))
                .toCompletableFuture()
                .join();
        advance(3);

        assertThat(leader().leader()).isEqualTo(2);
        assertThat(send("a", "1").errorCode()).isZero();
    }

    @Test
    void aRestoredStoreThatForgetsTheTieringKeepsTheEvictedRecords() throws IOException {
        start(BackupSimulation.TIERED);
        produce("a", "1");
        advance(5);
        assertThat(leader().leaderLog().startOffset()).isEqualTo(1);

        configure(Map.of());
        advance(5);
        assertThat(keys(backup())).containsExactly("a=1");

        configure(Map.of("remote.log.delete.on.disable", "true"));
        advance(20);
        assertThat(bucket.objects.keys()).noneMatch(key -> key.endsWith(".chunk"));
    }
}
