package io.rowlock.broker.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureUpgrade;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.loss.UncleanPartitions;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The {@link RecoveryStore} contract for a store that is restored to an older state. A store's test extends it and
 * gives each test an empty cluster.
 *
 * @param <S> the store under test
 */
public abstract class RecoveryContract<S extends MetadataStore & LeadershipStore> extends RestoredRightsContract<S> {

    @Test
    void aDetectedRestoreMakesAllPartitionsLeaderless() {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1, 2);
        Runnable restore = backUp();
        two.join();
        one.join();
        MetadataImage lost = two.look();
        long producerId = Wait.result(one.store.allocateProducerIds(1000));
        restore.run();
        MetadataImage now = two.look();
        assertNobodyLeads(two.look(id));
        assertThat(now.version()).isGreaterThan(lost.version());
        assertThat(two.look(id).leaderEpoch())
                .isGreaterThan(Objects.requireNonNull(lost.topic(id.topicId()))
                        .partitions()
                        .get(0)
                        .leaderEpoch());
        long lostEpoch = one.brokerEpoch;
        one.join();
        assertThat(one.brokerEpoch).isGreaterThan(lostEpoch);
        assertThat(Wait.result(one.store.allocateProducerIds(1))).isGreaterThanOrEqualTo(producerId + 1000);
        assertNobodyLeads(one.look(id));
    }

    /** Else a new producer's first records would pass for those of another. */
    @Test
    void producerIdsAreNotGivenOutTwiceThoughNothingElseWasLost() {
        Node one = join(1);
        one.create(1);
        one.look();
        Runnable restore = backUp();
        long first = Wait.result(one.store.allocateProducerIds(1000));
        one.look();
        restore.run();
        one.look();
        assertThat(Wait.result(one.store.allocateProducerIds(1))).isGreaterThanOrEqualTo(first + 1000);
    }

    @Test
    void producerIdsAreNotGivenOutTwiceAfterTwoRestoresOfOneBackup() {
        Node one = join(1);
        one.create(1);
        Runnable restore = backUp();
        Runnable restoreAgain = backUp();
        one.create(1);
        one.look();
        restore.run();
        one.look();
        long first = Wait.result(one.store.allocateProducerIds(1000));
        one.look();

        restoreAgain.run();
        one.restart();

        assertThat(Wait.result(one.store.allocateProducerIds(1))).isGreaterThanOrEqualTo(first + 1000);
    }

    @Test
    void leaderEpochsRiseAfterTheRestoreOfAnAbandonedTimeline() {
        Node one = join(1);
        PartitionId id = one.create(1);
        List<Runnable> oldest = List.of(backUp(), backUp(), backUp());
        one.create(1);
        one.follow();
        for (Runnable restore : oldest.subList(0, 2)) {
            restore.run();
            one.follow();
        }
        Runnable abandoned = backUp();
        oldest.get(2).run();
        one.restart();
        int seen = one.look(id).leaderEpoch();

        abandoned.run();
        one.restart();

        assertThat(one.look(id).leaderEpoch()).isGreaterThan(seen);
    }

    @Test
    void aReaderOfTheOldTimelineGetsEverything() {
        Node one = join(1);
        one.create(1);
        Runnable restore = backUp();
        long old = one.look().version();
        PartitionId lost = one.create(1);
        long latest = one.look().version();
        restore.run();
        for (long version : List.of(old, latest)) {
            MetadataDelta delta = Wait.result(one.store.changesSince(version));
            assertThat(delta.complete()).isTrue();
            assertThat(delta.topics()).noneMatch(topic -> topic.id().equals(lost.topicId()));
        }
    }

    @Test
    void aReusedVersionNumberIsDetected() {
        Node one = join(1);
        PartitionId id = one.create(1, 2);
        Node away = join(2);
        Runnable restore = backUp();
        one.create(1);
        long version = one.look().version();
        restore.run();
        away.create(2);
        assertThat(away.look().version()).isEqualTo(version);
        assertThat(away.look(id).leader()).isEqualTo(1);
        assertNobodyLeads(one.look(id));
    }

    @Test
    void aLaterVersionOfADivergedStoreIsDetected() {
        Node one = join(1);
        PartitionId id = one.create(1, 2);
        Node away = join(2);
        Runnable restore = backUp();
        one.create(1);
        restore.run();
        away.create(2);
        away.create(2);
        one.join();
        assertNobodyLeads(away.look(id));
    }

    @Test
    void aStoreWithEverythingSeenStartsNoRecovery() {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1, 2);
        two.look();
        Runnable restore = backUp();
        restore.run();
        for (int i = 0; i < 5; i++) {
            one.create(1);
        }
        assertThat(two.look(id).leader()).isEqualTo(1);
        assertThat(two.recovering().replicas()).isEmpty();
    }

    @Test
    void aLossNamesItsTimeAndTheTopicsThatAUserMayDescribe() {
        Node one = join(1);
        UUID deleted = new UUID(0, 7);
        one.create(1);
        Wait.result(
                one.store.createTopics(List.of(new NewTopic(deleted, "drafts", false, List.of(List.of(1)), Map.of()))));
        Runnable restore = backUp();
        Wait.result(one.store.deleteTopics(List.of(deleted)));
        Wait.result(one.store.createTopics(
                List.of(new NewTopic(new UUID(0, 8), "salaries", false, List.of(List.of(1)), Map.of()))));
        one.follow();
        restore.run();

        assertThat(Loss.in(one.look())).singleElement().satisfies(loss -> {
            assertThat(loss.describe())
                    .containsPattern("T\\d\\d:\\d\\d")
                    .doesNotContain("version", "salaries", "drafts");
            assertThat(loss.describe(topic -> true, group -> false))
                    .contains("lost all committed offsets: salaries.", "are back: drafts.");
            assertThat(loss.describe("drafts"::equals, group -> true)).doesNotContain("salaries");
        });
    }

    @Test
    void aTopicThatItsPredecessorReplacesIsALoss() {
        Node one = join(1);
        UUID deleted = one.create(1).topicId();
        Runnable restore = backUp();
        String name = Objects.requireNonNull(one.look().topic(deleted)).name();
        Wait.result(one.store.deleteTopics(List.of(deleted)));
        Wait.result(one.store.createTopics(
                List.of(new NewTopic(new UUID(0, 7), name, false, List.of(List.of(1)), Map.of()))));
        one.follow();
        restore.run();

        assertThat(Loss.in(one.look()))
                .anyMatch(loss -> loss.topic().equals(name) && loss.message().contains("AAAAAAAAAAAAAAAAAAAABw"));
    }

    @Test
    void topicsAndConfigsAreRestoredFromANodesImage() {
        Node one = join(1);
        PartitionId id = one.create(1);
        PartitionId unknown = one.create(1);
        Runnable restore = backUp();
        PartitionId lost = one.create(1, 2);
        String name = Objects.requireNonNull(one.look().topic(id.topicId())).name();
        set(one, new ConfigResource.Topic(name), Map.of("retention.ms", "7"));
        set(one, new ConfigResource.AllNodes(), Map.of("log.retention.ms", "8"));
        Wait.result(one.store.addPartitions(List.of(new NewPartitions(id.topicId(), 1, List.of(List.of(2, 1))))));
        Wait.result(one.store.deleteTopics(List.of(unknown.topicId())));
        one.follow();
        restore.run();
        MetadataImage now = one.look();
        TopicInfo topic = Objects.requireNonNull(now.topic(id.topicId()));
        assertThat(topic.configs()).isEqualTo(Map.of("retention.ms", "7"));
        assertThat(topic.partitions()).hasSize(2).allSatisfy(RecoveryContract::assertNobodyLeads);
        assertThat(topic.partitions().get(1).replicas()).containsExactly(2, 1);
        assertThat(now.brokerOverrides().allNodes()).isEqualTo(Map.of("log.retention.ms", "8"));
        TopicInfo back = Objects.requireNonNull(now.topic(lost.topicId()));
        assertThat(back.partitions()).singleElement().satisfies(RecoveryContract::assertNobodyLeads);
        assertThat(Wait.result(one.store.recoveryAssignment(2, 0)).replicas())
                .containsKeys(lost, new PartitionId(id.topicId(), 1));
        // Nobody can say whether it is new or was deleted.
        assertThat(now.topic(unknown.topicId())).isNotNull();
    }

    private void set(Node node, ConfigResource resource, Map<String, String> values) {
        Wait.result(node.store.alterConfigs(
                List.of(new ConfigChange(resource, (current, brokers) -> new ConfigChange.Decision.Replace(values)))));
    }

    /** Two replicas of three, and what they had when the store was put back. */
    private PartitionId putBack(Node one, Node two, Node three) {
        PartitionId id = one.create(1, 2, 3);
        Runnable restore = backUp();
        two.create(2);
        two.follow();
        restore.run();
        two.look();
        one.join();
        two.join();
        three.join();
        return id;
    }

    @Test
    void theLogWithTheNewestEpochLeadsOnceAllAreKnown() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        one.report(id, 4, 900);
        three.report(id, 5, 100);
        assertNobodyLeads(one.look(id));
        int epoch = one.look(id).leaderEpoch();
        two.report(id, 5, 101);
        PartitionInfo now = one.look(id);
        assertThat(now.leader()).isEqualTo(2);
        assertThat(now.inSyncReplicas()).containsExactly(2);
        assertThat(now.leaderEpoch()).isGreaterThan(epoch);
        assertThat(one.recovering().replicas()).isEmpty();
    }

    @Test
    void replicasWithEqualLogsFormTheIsr() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        three.report(id, 5, 100);
        two.report(id, 5, 100);
        one.report(id, 5, 99);
        PartitionInfo now = one.look(id);
        assertThat(now.leader()).isEqualTo(2);
        assertThat(now.inSyncReplicas()).containsExactly(2, 3);
    }

    @ParameterizedTest
    @CsvSource({"5, 100, false", "-1, 200, true", "-1, 50, true"})
    void aPartitionIsUncleanIfALogDiffersFromTheWinner(int lastEpoch, long end, boolean unclean) {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        one.report(id, 5, 100);
        two.report(id, 5, 100);
        three.report(id, lastEpoch, end);
        assertThat(one.look().entries().get(UncleanPartitions.STORED)).isEqualTo(unclean ? Set.of(id) : Set.of());
    }

    @Test
    void theNextLeaderEpochIsAboveAllInTheLogs() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        one.report(id, 1_000_000, 7);
        two.report(id, 0, 7);
        three.report(id, 0, 7);
        assertThat(one.look(id).leader()).isEqualTo(1);
        assertThat(one.look(id).leaderEpoch()).isGreaterThan(1_000_000);
    }

    @Test
    void aNewRegistrationVoidsEarlierReports() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        one.report(id, 5, 100);
        one.join();
        two.report(id, 5, 90);
        three.report(id, 5, 90);
        assertNobodyLeads(one.look(id));
        one.report(id, 5, 80);
        assertThat(one.look(id).leader()).isEqualTo(2);
    }

    @Test
    void theRecoveryWaitsForTheLongestLogIfItsNodeDies() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        one.report(id, 5, 100);
        Wait.result(one.store.releaseLease(1, one.brokerEpoch));
        two.report(id, 5, 90);
        three.report(id, 5, 90);
        assertNobodyLeads(two.look(id));
        one.join();
        one.report(id, 5, 100);
        assertThat(two.look(id).leader()).isEqualTo(1);
    }

    @Test
    void anOperatorCanContinueWithoutANode() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        two.report(id, 5, 90);
        three.report(id, 5, 95);
        goOnWithout(1);
        Wait.result(two.store.reportLogEnds(2, two.brokerEpoch, List.of()));
        assertThat(two.look(id).leader()).isEqualTo(3);
        one.join();
        assertThat(one.recovering().replicas()).isEmpty();
        assertThat(one.look(id).leader()).isEqualTo(3);
    }

    @Test
    void theReplicasOfALiveNodeAreNotGivenUp() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        three.report(id, 5, 100);
        // Another partition of node 3 cannot be served, say, and so an operator does not wait for the node.
        goOnWithout(3);
        one.report(id, 5, 80);
        two.report(id, 5, 80);
        assertThat(two.look(id).leader()).isEqualTo(3);
    }

    @Test
    void aReplicaBeingAddedStaysDuringARecovery() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        PartitionId id = putBack(one, two, three);
        Reassignment away = new Reassignment(List.of(4), true);
        Node four = join(4);
        assertThat(Wait.result(one.store.reassign(Map.of(id, away))).outcomes())
                .containsEntry(id, ReassignmentOutcome.ACCEPTED);
        assertThat(Wait.result(one.store.reassign(Map.of(id, new Reassignment(null, true))))
                        .outcomes())
                .containsEntry(id, ReassignmentOutcome.CANNOT_CANCEL);
        assertThat(four.look(id).replicas()).contains(4);
    }

    @Test
    void aLateNodeOfTheLostTimelineStartsNoNewOne() {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1);
        Runnable restore = backUp();
        one.create(1);
        two.follow();
        one.create(1);
        one.look();
        restore.run();
        two.look();
        // One has seen a version that two has not.
        int epoch = two.look(id).leaderEpoch();
        one.join();
        assertThat(two.look(id).leaderEpoch()).isEqualTo(epoch);
        one.reportDirectories();
        two.reportDirectories();
        one.report(id, 0, 1);
        assertThat(two.look(id).leader()).isEqualTo(1);
    }

    @Test
    void aSecondRestoreDuringARecoveryIsHandled() {
        Node one = join(1);
        Node two = join(2);
        Node three = join(3);
        Runnable restore = backUp();
        PartitionId id = one.create(1, 2, 3);
        Runnable second = backUp();
        one.create(1);
        restore.run();
        assertThat(one.look().topic(id.topicId())).isNull();
        second.run();
        assertNobodyLeads(one.look(id));
        one.join();
        two.join();
        three.join();
        one.report(id, 1, 10);
        two.report(id, 1, 10);
        int epoch = one.look(id).leaderEpoch();
        second.run();
        assertNobodyLeads(three.look(id));
        assertThat(three.look(id).leaderEpoch()).isGreaterThan(epoch);
        one.join();
        two.join();
        three.join();
        List.of(one, two, three).forEach(Node::reportDirectories);
        three.report(id, 1, 9);
        assertNobodyLeads(one.look(id));
        one.report(id, 1, 10);
        two.report(id, 1, 11);
        assertThat(one.look(id).leader()).isEqualTo(2);
    }

    @Test
    void theNewestImageReplacesTheRestoredEntries() {
        EntryKind<Set<List<String>>> kind = new EntryKind<>("sample", Map::keySet);
        Node one = join(1);
        BiConsumer<String, String> replace = (removed, added) -> Wait.result(one.store.updateEntries(entries -> {
            entries.update(kind, Map.of(List.of(added), List.of()), Set.of(List.of(removed)));
            return true;
        }));
        replace.accept("none", "old");
        Runnable restore = backUp();
        replace.accept("old", "new");
        one.follow();
        restore.run();

        assertThat(one.look().entries().get(kind)).containsExactly(List.of("new"));
        assertThat(FeatureLevels.finalizedIn(one.look())).isEqualTo(FeatureLevels.SUPPORTED);
    }

    @Test
    void aRestoreFromBeforeTheUpgradeKeepsTheFloor() {
        Node one = joinBelowFloor(1);
        Runnable restore = backUp();
        one.join();
        one.follow();
        restore.run();

        assertThat(FeatureLevels.finalizedIn(one.look())).isEqualTo(FeatureLevels.SUPPORTED);
    }

    @Test
    void aNodeThatRemembersNoLevelsRaisesThemAgainAfterARestore() {
        Node one = joinBelowFloor(1);
        Runnable restore = backUp();
        one.join();
        one.look();
        restore.run();
        one.restart();

        assertThat(FeatureLevels.finalizedIn(one.look())).isEqualTo(FeatureLevels.SUPPORTED);
    }

    /** Node 2 does not notice the restore, and node 1 then writes back an image from before the upgrade. */
    @Test
    void anImageFromBeforeTheUpgradeDoesNotLowerTheLevels() {
        Node one = joinBelowFloor(1);
        Wait.result(one.store.releaseLease(1, one.brokerEpoch));
        Runnable restore = backUp();
        for (int i = 0; i < 5; i++) {
            one.create(1);
        }
        one.follow();
        restore.run();
        join(2);

        assertThat(FeatureLevels.finalizedIn(one.look())).isEqualTo(FeatureLevels.FLOOR);
    }

    private Node joinBelowFloor(int id) {
        Node node = new Node(id);
        node.features = new NodeFeatures(FeatureLevels.NONE, FeatureUpgrade.AUTO);
        node.join();
        node.features = NodeFeatures.DEFAULT;
        return node;
    }

    /** Node 1 has led epoch 3, and has records of epoch 1. Node 2 has 5 committed records, and its log ends at 20 in epoch 2. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"the logs diverge, 11, 1", "node 2 continues the log, 10, 2", "node 1 has lost its end, 3, 2"})
    void theLastLeaderWinsUnlessAnotherLogContinuesItsOwn(String what, long end, int leader) {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1, 2);
        Runnable restore = backUp();
        one.create(1);
        one.follow();
        restore.run();
        int epoch = one.look(id).leaderEpoch();
        Wait.result(one.store.reportLogEnds(
                1, one.brokerEpoch, List.of(new ReplicaReport(id, epoch, 1, end, 3, 0, Map.of(1, end)))));
        Wait.result(two.store.reportLogEnds(
                2, two.brokerEpoch, List.of(new ReplicaReport(id, epoch, 2, 20, 2, 5, Map.of(1, 10L, 2, 20L)))));
        assertThat(one.look(id).inSyncReplicas()).containsExactly(leader);
    }
}
