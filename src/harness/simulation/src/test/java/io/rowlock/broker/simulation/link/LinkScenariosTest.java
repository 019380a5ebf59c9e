package io.rowlock.broker.simulation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.CopiedAcls;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.CopyHistory;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkRequest.LinkSetting;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedPartition;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.testkit.tier.SafetyTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single events in the life of a link that take minutes. */
@SafetyTier
class LinkScenariosTest extends LinkScenario {

    LinkScenariosTest() {
        super(Map.of());
    }

    @Test
    void aTransactionOfTheSourceStaysOpenUntilTheSourceEndsIt() {
        start();
        first().write(2, PRODUCER, true);
        advance(100);

        assertThat(problems()).singleElement().asString().contains("groups", "topic-0 since offset 0");
        assertThat(leader().endOffset()).isEqualTo(2);
        assertThat(leader().lastStableOffset()).isZero();
        assertThat(alter(LinkOperation.PROMOTE).waitingFor())
                .singleElement()
                .asString()
                .contains("transaction");

        first().endTransaction(PRODUCER, true);
        advance(1);
        assertThat(leader().lastStableOffset()).isEqualTo(3);
        assertIsCopy();
    }

    @Test
    void aFailoverAbortsOpenTransactionsAndReportsWhatIsLost() {
        start();
        first().write(2, PRODUCER, true);
        advance(1);
        alter(LinkOperation.PAUSE);
        advance(1);
        first().write(5, -1, false);
        advance(5);
        cluster.nodes.forEach(node -> source.setReachable(node, false));

        assertThat(alter(LinkOperation.FAILOVER).waitingFor()).isEmpty();

        DescribedPartition report = status().topics().get(0).partitions().get(0);
        assertThat(List.of(report.copiedEnd(), report.boundary(), report.lagRecords()))
                .containsExactly(2L, 3L, 5L);
        assertThat(report.abortedProducers()).containsExactly(PRODUCER);
        assertThat(leader().lastStableOffset()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyThatMayHaveMissedTombstonesStops(boolean tooLate) {
        source.settings.putAll(Map.of("cleanup.policy", "compact", "delete.retention.ms", "60000"));
        start();
        first().write(1, -1, false);
        advance(20);
        alter(LinkOperation.PAUSE);
        advance(1);
        first().write(1, -1, false);
        first().write(1, -1, false);
        first().compact(1);
        advance(tooLate ? 60 : 20);
        alter(LinkOperation.RESUME);
        advance(3);

        assertThat(leader().endOffset()).isEqualTo(tooLate ? 1 : 3);
        assertThat(problems()).hasSize(tooLate ? 1 : 0).allMatch(problem -> problem.contains("missed tombstones"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecreatedTopicStopsItsCopyUntilThatIsDeleted(boolean withoutTopicIds) {
        source.isOld = withoutTopicIds;
        source.createTopic("other", 1, 0);
        start();
        first().write(2, -1, false);
        advance(2);

        source.createTopic(source.topic, cluster.topic.partitions(), 0);
        first().write(3, -1, false);
        first().write(2, -1, false);
        source.logsOf("other").get(0).write(4, -1, false);
        advance(10);

        assertThat(leader().endOffset()).isEqualTo(2);
        assertThat(problems()).singleElement().asString().contains("Delete the topic " + source.topic);
        assertThat(copiedEnds()).containsEntry("other", 4L);

        world.store
                .deleteTopics(List.of(cluster.topic.id()))
                .toCompletableFuture()
                .join();
        advance(10);
        assertThat(copiedEnds()).containsEntry(source.topic, 5L);
        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aCopyThatHasLostItsEpochsStopsIfTheSourceLacksItsLastRecord(int count) {
        start();
        first().write(1, -1, false);
        first().write(1, -1, false);
        advance(2);
        update(entries -> entries.update(
                CopyHistory.STORED,
                Map.of(),
                entries.get(CopyHistory.STORED).keySet().stream()
                        .map(CopyHistory.Key::encode)
                        .collect(Collectors.toSet())));
        advance(1);

        first().truncate(count, false);
        advance(10);
        assertThat(problems()).noneMatch(problem -> problem.contains("Delete the topic"));
        advance(25);

        assertThat(problems()).singleElement().asString().contains("offset 1", "truncated", "Delete the topic");
    }

    @Test
    void theLogStartFollowsTheSourceAndNotTheRetentionSettings() {
        source.settings.putAll(Map.of("retention.ms", "1", "segment.ms", "1"));
        start();
        for (int i = 0; i < 3; i++) {
            first().write(2, -1, false);
            advance(1);
        }
        advance(40);
        assertThat(leader().leaderLog().startOffset()).isZero();

        first().deleteBefore(3);
        advance(2);
        assertThat(leader().leaderLog().startOffset()).isEqualTo(3);
    }

    @Test
    void recordsThatTheSourceHasDeletedAreSkippedAlsoAfterAPowerLoss() {
        source.createTopic(source.topic, cluster.topic.partitions(), SourceWorkload.LARGE_OFFSET);
        start();
        first().write(2, -1, false);
        advance(2);
        cluster.nodes.forEach(SimNode::losePower);
        first().write(2, -1, false);
        cluster.nodes.forEach(SimNode::start);
        advance(15);

        assertThat(leader().leaderLog().startOffset()).isEqualTo(SourceWorkload.LARGE_OFFSET);
        assertThat(leader().highWatermark()).isEqualTo(SourceWorkload.LARGE_OFFSET + 4);
        assertIsCopy();
    }

    @Test
    void aFullDiskDoesNotTurnARepeatedSequenceIntoADuplicate() {
        start();
        first().write(1, PRODUCER, false);
        advance(1);
        leaderNode().fillDisk(0);
        first().write(1, PRODUCER, false);
        advance(3);
        leaderNode().freeDiskSpace();
        advance(10);

        assertIsCopy();
    }

    @Test
    void aLeaderThatLacksTheBatchAtItsLogStartCopiesThatBatch() {
        start();
        SimNode late = followerNode();
        late.kill();
        first().write(3, -1, false);
        first().write(3, -1, false);
        advance(8);
        first().deleteBefore(4);
        advance(2);

        late.start();
        while (cluster.view(late.id, 0) == null || cluster.view(late.id, 0).endOffset() != 4) {
            world.scheduler.advance(Duration.ofNanos(100_000));
        }
        electUncleanly(late);

        assertThat(problems()).isEmpty();
        assertThat(leader().leaderLog().startOffset()).isEqualTo(4);
        assertThat(leader().highWatermark()).isEqualTo(6);
        assertIsCopy();
    }

    @Test
    void recordsThatCannotBeVerifiedAreDeletedBeforeOthersFollow() {
        source.isOld = true;
        start();
        first().write(1, -1, false);
        first().write(1, -1, false);
        advance(2);

        first().truncate(1, false);
        first().write(1, -1, false);
        first().write(2, -1, false);
        first().deleteBefore(3);
        LinkInvariants invariants = new LinkInvariants(cluster, source);
        for (int millis = 0; millis < 5_000; millis++) {
            world.scheduler.advance(Duration.ofMillis(1));
            invariants.check();
        }

        assertThat(leader().highWatermark()).isEqualTo(4);
    }

    @Test
    void withoutTopicIdsALowerEpochStopsTheCopyOnlyIfItLasts() {
        source.isOld = true;
        first().elect(1);
        start();
        first().write(2, -1, false);
        advance(2);

        source.createTopic(source.topic, cluster.topic.partitions(), 0);
        advance(20);
        assertThat(problems()).noneMatch(problem -> problem.contains("Delete the topic"));
        advance(30);
        assertThat(problems()).anyMatch(problem -> problem.contains("Delete the topic"));
    }

    @Test
    void aMissingTopicStopsTheCopyOnlyIfThatLasts() {
        start();
        source.hidden.add(source.topic);

        world.scheduler.advance(Duration.ofMillis(1_500));
        assertThat(status().topics().get(0).partitions().get(0).problem()).isNull();

        advance(3);
        assertThat(status().topics().get(0).partitions().get(0).problem()).contains("has deleted the topic");
    }

    @Test
    void aThrottledLinkCopiesAtItsRate() {
        start();
        alter(
                LinkOperation.UPDATE,
                new LinkSetting().setName(LinkSettingNames.BYTES_PER_SECOND).setValue("2000"));
        advance(1);
        for (int i = 0; i < 1_000; i++) {
            first().write(1, -1, false);
        }
        advance(10);

        int bytes = LinkInvariants.read(leader().leaderLog()).copied().stream()
                .mapToInt(RecordBatch::sizeInBytes)
                .sum();
        assertThat(bytes).isBetween(15_000, 23_000);
        DescribedLink status = status();
        assertThat(status.lagRecords()).isBetween(600L, 900L);
        assertThat(status.lagMs()).isBetween(8_000L, 14_000L);
    }

    @Test
    void writesInTheSourceAfterAPromotionAreReportedAndNotCopied() {
        start();
        first().write(2, -1, false);
        advance(5);
        assertThat(alter(LinkOperation.PROMOTE).waitingFor()).isEmpty();

        first().write(4, -1, false);
        advance(5);

        assertThat(leader().endOffset()).isEqualTo(3);
        assertThat(problems()).singleElement().asString().contains("grown by 4 offsets");
    }

    @Test
    void offsetsStopFollowingInAllPromotedTopicsOnceOneHasGrown() {
        source.createTopic("output", 1, 0);
        start();
        first().write(2, -1, false);
        advance(10);
        assertThat(alter(LinkOperation.PROMOTE).waitingFor()).isEmpty();

        source.logsOf("output").get(0).write(1, -1, false);
        source.commit();
        advance(20);

        assertThat(groupOffset()).isZero();
    }

    @Test
    void offsetsWaitForATopicThatCannotBeCreated() {
        start();
        configureAllNodes("cordoned.node.ids", "3");
        source.createTopic("output", 1, 0);
        alter(
                LinkOperation.UPDATE,
                new LinkSetting().setName(LinkSettingNames.REPLICATION_FACTOR).setValue("3"));
        first().write(2, -1, false);
        source.logsOf("output").get(0).write(2, -1, false);
        source.commit();
        advance(20);

        assertThat(copiedEnds()).containsExactly(Map.entry(source.topic, 2L));
        assertThat(groupOffset()).isZero();

        configureAllNodes("cordoned.node.ids", "");
        advance(30);
        assertThat(copiedEnds()).containsEntry("output", 2L);
        assertThat(groupOffset()).isEqualTo(2);
    }

    @Test
    void aNewLinkWithTheOldNameReportsTheTopicsThatHaveFailedOver() {
        start();
        LinkDefinition definition =
                Objects.requireNonNull(LinkDefinition.in(image()).get(SimSource.LINK));
        alter(LinkOperation.FAILOVER);
        alter(LinkOperation.DELETE);
        update(definition::storeIn);
        advance(10);

        assertThat(problems()).singleElement().asString().contains(source.topic, "no longer copied");
    }

    @Test
    void aTopicThatACopiedAllowCoversIsNotCreatedWhileTheAclsCannotBeRead() {
        start();
        alter(
                LinkOperation.UPDATE,
                new LinkSetting().setName(LinkSettingNames.COPY_ACLS).setValue("true"));
        Acl wide = new Acl(
                ResourceType.TOPIC, PatternType.PREFIXED, "shop.", "User:*", "*", AclOperation.READ, Permission.ALLOW);
        update(entries -> {
            new CopiedAcls(SimSource.LINK).replace(entries, Set.of(wide));
            AuthorizationMode.declare(entries, 1, true);
        });
        advance(5);

        source.createTopic("shop.payroll", 1, 0);
        source.createTopic("other", 1, 0);
        advance(20);

        assertThat(image().topics()).extracting(TopicInfo::name).containsExactlyInAnyOrder(source.topic, "other");
    }

    /** The backlog needs about a minute, and the first fetch has 10 s. */
    @Test
    void aBacklogArrivesOverASlowNetwork() {
        source.brokers.forEach(broker -> world.network.limitResponses(broker.machine(), 2_000));
        first().write(5_000, -1, false);
        start();
        advance(200);

        assertIsCopy();
    }

    private void configureAllNodes(String name, String value) {
        world.store
                .alterConfigs(List.of(new ConfigChange(
                        new ConfigResource.AllNodes(),
                        (current, overrides) -> new ConfigChange.Decision.Replace(Map.of(name, value)))))
                .toCompletableFuture()
                .join();
        advance(1);
    }
}
