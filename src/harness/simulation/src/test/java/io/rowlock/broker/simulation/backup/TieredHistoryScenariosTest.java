package io.rowlock.broker.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.outbox.source.PositionEpoch;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.simulation.BackupScenarios;
import io.rowlock.broker.simulation.BackupSimulation;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse;
import io.rowlock.protocol.message.SinkReadRequest;
import io.rowlock.protocol.message.SinkReadRequest.SinkPartition;
import io.rowlock.protocol.message.SinkReadResponse.SinkResult;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequences of events in which a tiered partition could lose records, or mix two histories. */
@SafetyTier
class TieredHistoryScenariosTest extends BackupScenarios {

    private static final Map<String, String> NOT_EVICTING = tiered(Map.of("local.retention.ms", "3600000"));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaThatHasEvictedAnEarlierHistoryFollowsTheBucket(boolean hasLocalRecord) throws IOException {
        replaceTheHistoryOfNodeOne(hasLocalRecord, List.of("x"));

        electAlone(1);
        produce("n", "3");
        advance(5);

        assertThat(keys(backup())).containsExactly("a=1", "x=2", "n=3");
        assertThat(keys(local())).containsExactly("a=1", "x=2", "n=3");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void aLeaderWithAnOutdatedManifestDropsALaterHistoryBelowItsLocalStart(int laterRecords) throws IOException {
        replaceTheHistoryOfNodeOne(true, List.of("v", "w", "x", "y", "z").subList(0, laterRecords));

        setBucketDown(true);
        electAlone(1);
        produce("n", "3");
        setBucketDown(false);
        advance(5);

        assertThat(keys(backup())).containsExactly("a=1", "d=1", "n=3");
        assertThat(listing().index().epochs().epochOf(3))
                .isEqualTo(backup().get(1).partitionLeaderEpoch());
    }

    @Test
    void newRecordsInAGapAtTheEndOfTheIndexAreUploaded() throws IOException {
        FailingSection beforeFlush = addSection(true);
        start(BackupSimulation.TIERED);
        produce("a", "1");
        advance(3);
        setBucketDown(true);
        advance(1);
        List.of("b", "c").forEach(key -> produce(key, "expired"));
        configure(tiered(Map.of("remote.log.copy.disable", "true", "retention.ms", "200")));
        await(() -> leader().leaderLog().startOffset() == 3);
        configure(BackupSimulation.TIERED);
        advance(1);
        setBucketDown(false);
        advance(3);
        assertThat(listing().index())
                .extracting(PartitionIndex::recordsEnd, PartitionIndex::end)
                .containsExactly(1L, 3L);

        beforeFlush.failing = true;
        loseAllDisks(cluster::reuseLostOffsets);
        List.of("x", "y", "z").forEach(key -> produce(key, "2"));
        beforeFlush.failing = false;
        await(() -> leader().leaderLog().startOffset() == 4);

        assertThat(keys(backup())).containsExactly("a=1", "x=2", "y=2", "z=2");
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 90})
    void aTopicThatIsWrittenBackLateKeepsItsEvictedRecords(int seconds) throws IOException {
        restoreTheStoreToBeforeTheTopic();
        cluster.node(1).kill();
        cluster.node(1).start();
        advance(seconds);

        List.of(2, 3).forEach(world.conditions::reach);
        await(() -> cluster.image().topic(cluster.topic.id()) != null);
        awaitLeader();
        produce("b", "2");
        advance(5);

        assertThat(keys(backup())).containsExactly("a=1", "b=2");
        assertThat(Loss.in(cluster.image())).noneMatch(loss -> loss.origin().equals("the backup"));
    }

    @Test
    void aTopicThatIsNeverWrittenBackLeavesTheBucketOnceItsLossIsAcknowledged() {
        restoreTheStoreToBeforeTheTopic();

        List.of(2, 3).forEach(id -> cluster.node(id).kill());
        advance(90);
        assertThat(bucket.objects.keys()).anyMatch(key -> key.endsWith(".chunk"));
        List<String> ids = Loss.in(cluster.image()).stream()
                .filter(loss -> loss.message().contains(cluster.topic.id().toString()))
                .map(Loss::id)
                .toList();
        CompletableFuture<?> acknowledged = world.store
                .updateEntries(entries -> {
                    Loss.acknowledge(entries, ids);
                    return true;
                })
                .toCompletableFuture();
        await(acknowledged::isDone);
        advance(60);

        assertThat(bucket.objects.keys()).noneMatch(key -> key.endsWith(".chunk"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void turningTieringOffAndOnKeepsTheLocalRecords(int manifestsBetween) throws IOException {
        FailingSection afterFlush = addSection(false);
        startWithAnEvictedAndALocalRecord();

        afterFlush.failing = manifestsBetween == 0;
        turnTieringOff(manifestsBetween);
        afterFlush.failing = true;
        advance(2);
        setBucketDown(true);
        advance(1);
        configure(BackupSimulation.TIERED);
        advance(2);
        afterFlush.failing = false;
        setBucketDown(false);
        advance(5);

        assertThat(keys(backup())).containsExactly("b=2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aLeaderDoesNotEvictByAManifestFromBeforeTieringWasOff(int manifestsBetween) throws IOException {
        startWithAnEvictedAndALocalRecord();
        bucket.setFailures(cluster.node(3), 1_000);

        turnTieringOff(manifestsBetween);
        cluster.node(2).kill();
        await(() -> cluster.topicInfo().partitions().get(0).leader() == 3);
        configure(BackupSimulation.TIERED);
        advance(2);
        setBucketDown(false);
        advance(5);

        assertThat(keys(backup())).endsWith("b=2");
    }

    @Test
    void aConsumerLearnsOfATruncationAmongEvictedRecords() throws IOException {
        replaceTheHistoryOfNodeOne(true, List.of("x", "y", "z"));
        evictUpTo(4);
        produce("n", "2");
        OffsetForLeaderEpochRequest request = new OffsetForLeaderEpochRequest()
                .setTopics(List.of(new OffsetForLeaderTopic()
                        .setTopic(cluster.topic.name())
                        .setPartitions(List.of(new OffsetForLeaderPartition()
                                .setLeaderEpoch(backup().get(0).partitionLeaderEpoch())))));

        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        new SimClient(world, "consumer", 3, cluster.topic)
                .ask(leader().leader(), ApiKey.OFFSET_FOR_LEADER_EPOCH, 4, request, response::complete);
        world.scheduler.advance(Duration.ofSeconds(1));

        assertThat(((OffsetForLeaderEpochResponse) response.getNow(null))
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .endOffset())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1, -1", "2, 1", "3, 1", "4, 1", "5, 1"})
    void aSinkLearnsOfATruncationAmongEvictedRecords(long position, long divergingOffset) throws IOException {
        replaceTheHistoryOfNodeOne(true, List.of("x", "y", "z"));
        evictUpTo(4);
        produce("n", "2");

        int firstEpoch = backup().get(0).partitionLeaderEpoch();
        SinkResult result = readAsSink(position, firstEpoch);

        assertThat(result.errorCode()).isZero();
        assertThat(result.divergingOffset()).isEqualTo(divergingOffset);
        assertThat(result.divergingEpoch()).isEqualTo(divergingOffset < 0 ? -1 : firstEpoch);
        assertThat(readAsSink(position, PositionEpoch.atMost(firstEpoch)).divergingOffset())
                .isEqualTo(divergingOffset);
        assertThat(readAsSink(position, PositionEpoch.atMost(leader().leaderEpoch()))
                        .divergingOffset())
                .isEqualTo(-1);
        assertThat(readAsSink(3, leader().leaderEpoch()).divergingOffset()).isEqualTo(-1);
    }

    /** Without the bound, the sink would not notice an unclean election that replaces the records before its position. */
    @Test
    void aSinkPositionWithoutAnEpochGetsTheLeadersEpochAsItsBound() {
        start(NOT_EVICTING);
        produce("a", "1");

        SinkResult result = readAsSink(1, PositionEpoch.UNKNOWN);

        assertThat(result.lastEpoch()).isEqualTo(PositionEpoch.atMost(leader().leaderEpoch()));
    }

    @Test
    void aSinkWaitsWhileTheLeadersManifestLacksItsPosition() {
        start(NOT_EVICTING);
        bucket.setFailures(cluster.node(2), 1_000);
        produce("a", "1");
        int firstEpoch = leader().leaderEpoch();
        evictUpTo(1);
        cluster.node(1).kill();
        await(() -> cluster.topicInfo().partitions().get(0).leader() == 2);
        awaitLeader();
        produce("b", "2");

        assertThat(readAsSink(1, firstEpoch).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        assertThat(readAsSink(2, leader().leaderEpoch()).errorCode()).isZero();

        setBucketDown(false);
        await(() -> readAsSink(1, firstEpoch).errorCode() == 0);
        assertThat(readAsSink(1, firstEpoch).nextOffset()).isEqualTo(2);
    }

    /** Node 1 evicts offsets 0 to 2. Node 3 has only offset 0, and its records replace the others in the backup. */
    private void replaceTheHistoryOfNodeOne(boolean hasLocalRecord, List<String> laterKeys) throws IOException {
        start(BackupSimulation.TIERED);
        cluster.node(2).kill();
        configure(NOT_EVICTING);
        advance(6);
        produce("a", "1");
        advance(3);
        cluster.node(3).kill();
        advance(6);
        List.of("b", "c").forEach(key -> produce(key, "1"));
        evictUpTo(3);
        if (hasLocalRecord) {
            produce("d", "1");
        }
        advance(3);

        setBucketDown(true);
        electAlone(3);
        laterKeys.forEach(key -> produce(key, "2"));
        setBucketDown(false);
        advance(5);
        assertThat(keys(backup())).hasSize(1 + laterKeys.size()).doesNotContain("b=1");
    }

    private void evictUpTo(long offset) {
        configure(BackupSimulation.TIERED);
        await(() -> leader().leaderLog().startOffset() == offset);
        configure(NOT_EVICTING);
        advance(1);
    }

    private void electAlone(int node) {
        cluster.nodes.forEach(SimNode::kill);
        cluster.node(node).start();
        advance(10);
        cluster.reuseLostOffsets();
        cluster.electUncleanly(any -> true);
        awaitLeader();
    }

    private void awaitLeader() {
        await(() -> {
            PartitionView view =
                    cluster.view(cluster.topicInfo().partitions().get(0).leader(), 0);
            return view != null && view.status() == PartitionView.Status.LEADING;
        });
    }

    private void await(BooleanSupplier condition) {
        for (int step = 0; !condition.getAsBoolean(); step++) {
            assertThat(step).as("steps of 20 ms until the condition holds").isLessThan(1_500);
            world.scheduler.advance(Duration.ofMillis(20));
            world.requireNoFailure();
        }
    }

    private Manifest.Listing listing() throws IOException {
        MetadataImage image = cluster.image();
        return bucket.of(image.clusterId())
                .readManifest(BackupState.in(image).manifest())
                .listing(first);
    }

    private static Map<String, String> tiered(Map<String, String> overrides) {
        Map<String, String> configs = new HashMap<>(BackupSimulation.TIERED);
        configs.putAll(overrides);
        return configs;
    }

    /** Node 1 has never seen the topic, and publishes manifests while the other nodes cannot reach the store. */
    private void restoreTheStoreToBeforeTheTopic() {
        bucket.retention = Duration.ofSeconds(30);
        cluster.nodes.forEach(SimNode::start);
        advance(5);
        cluster.node(1).kill();
        advance(8);
        Runnable restore = world.groupStore.backUp();
        cluster.createTopic(1, List.of(List.of(2, 3)));
        configure(NOT_EVICTING);
        awaitLeader();
        produce("a", "1");
        evictUpTo(1);
        long newest = BackupState.in(cluster.image()).manifest().number();

        // A single late request would write the topic back.
        List.of(2, 3).forEach(world.conditions::cutOffCompletely);
        advance(1);
        restore.run();
        cluster.node(1).start();
        await(() -> BackupState.in(cluster.image()).manifest().number() > newest + 3);
        assertThat(cluster.image().topic(cluster.topic.id())).isNull();
    }

    /** Node 2 leads, and the manifest allows it to evict the second record too. */
    private void startWithAnEvictedAndALocalRecord() throws IOException {
        start(NOT_EVICTING);
        world.store
                .reassign(Map.of(first, new Reassignment(List.of(2, 3), true)))
                .toCompletableFuture()
                .join();
        advance(2);
        produce("a", "1");
        evictUpTo(1);
        produce("b", "2");
        advance(3);
        assertThat(listing().evictableEnd()).isEqualTo(2);
    }

    private void turnTieringOff(int manifestsAwaited) {
        long before = BackupState.in(cluster.image()).manifest().number();
        configure(Map.of("remote.log.delete.on.disable", "true"));
        await(() -> BackupState.in(cluster.image()).manifest().number() >= before + manifestsAwaited);
    }

    private SinkResult readAsSink(long offset, int lastEpoch) {
        SinkReadRequest request = new SinkReadRequest()
                .setTopicId(cluster.topic.id())
                .setMaxBytes(1_000)
                .setPartitions(List.of(new SinkPartition()
                        .setCurrentLeaderEpoch(leader().leaderEpoch())
                        .setOffset(offset)
                        .setLastEpoch(lastEpoch)));
        return Objects.requireNonNull(cluster.node(leader().leader()).run())
                .readAsSink(request)
                .results()
                .get(0);
    }

    private FailingSection addSection(boolean precedesRecords) {
        FailingSection section = new FailingSection(precedesRecords);
        bucket.sections.add(section);
        return section;
    }
}
