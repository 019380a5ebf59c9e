package io.rowlock.broker.simulation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkRequest.LinkSetting;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DescribeProblemsRequest;
import io.rowlock.protocol.message.DescribeProblemsResponse;
import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A link says what it does not copy. */
class LinkReportsTest extends LinkScenario {
    LinkReportsTest() {
        super(Map.of());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void recordsThatTheSourceDeletesDuringAPauseAreAProblemUntilAcknowledged(int copied) {
        start();
        IntStream.range(0, copied).forEach(any -> first().write(1, -1, false));
        advance(2);
        alter(LinkOperation.PAUSE);
        advance(1);
        first().write(5, -1, false);
        first().deleteBefore(first().end());
        alter(LinkOperation.RESUME);
        advance(5);

        String skipped = "skipped the offsets " + copied + " to " + (copied + 4);
        assertThat(problems()).singleElement().asString().contains("topic-0", skipped);
        assertThat(alter(LinkOperation.PROMOTE).findings().toString()).contains(skipped);
        update(entries -> Loss.acknowledge(entries, entries.get(Loss.STORED).keySet()));
        advance(1);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aPromotionWaitsWhileTheSourceMayHideGroups() {
        source.deniesDescribe = true;
        startWithOffset(5);

        assertThat(alter(LinkOperation.PROMOTE).waitingFor())
                .singleElement()
                .asString()
                .contains("Name each group");

        alter(
                LinkOperation.UPDATE,
                new LinkSetting().setName(LinkSettingNames.GROUPS).setValue(SimSource.GROUP));
        advance(5);
        assertThat(alter(LinkOperation.PROMOTE).waitingFor()).isEmpty();
    }

    @Test
    void whatAnAddedPartitionHasDeletedIsALoss() {
        start();
        source.addPartition(7);
        advance(10);

        assertThat(problems()).singleElement().asString().contains("topic-3", "offsets 0 to 6");
    }

    @Test
    void whatWasDeletedBeforeTheLinkIsNoLoss() {
        source.createTopic(source.topic, cluster.topic.partitions(), 100);
        start();

        assertThat(leader().endOffset()).isEqualTo(100);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aGroupThatCommitsInTheSourceReplacesTheOffsetsOfALocalReader() {
        startWithOffset(5);
        commitHere(9);
        advance(10);
        assertThat(groupOffset()).as("the group may just have moved").isEqualTo(9);

        first().write(10, -1, false);
        source.commit();
        advance(10);

        assertThat(groupOffset()).isNotEqualTo(9);
        assertThat(status().groups()).isOne();
        assertThat(problems()).isEmpty();
    }

    @Test
    void aFailoverNamesAGroupWithOtherOffsetsThanInTheSource() {
        startWithOffset(5);
        commitHere(9);
        advance(40);
        cluster.nodes.forEach(node -> source.setReachable(node, false));
        cluster.node(1).kill();
        advance(60);

        assertThat(alter(LinkOperation.FAILOVER).findings().toString()).contains("used here too");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 9})
    void anotherOffsetThanThatOfAnIdleSourceIsAProblemUntilTheGroupIsDeleted(long local) {
        startWithOffset(5);
        commitHere(local);
        advance(40);
        assertThat(problems()).singleElement().asString().contains("group group", "used here too");
        assertThat(status().groups()).isZero();

        cluster.node(1).kill();
        cluster.node(1).start();
        advance(30);
        assertThat(problems()).singleElement().asString().contains("used here too");
        assertThat(alerts()).anyMatch(alert -> alert.contains("used here too"));

        deleteGroup();
        advance(10);
        assertThat(groupOffset()).isEqualTo(5);
        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "6, 0"})
    void afterAPromotionOnlyAGroupThatIsBehindIsAProblem(long local, int problems) {
        startWithOffset(5);
        alter(LinkOperation.PROMOTE);
        commitHere(local);
        advance(40);

        assertThat(problems()).hasSize(problems);
    }

    @Test
    void deletedOffsetsAreCopiedAgainAlthoughTheSourceIsIdle() {
        startWithOffset(5);
        deleteGroup();
        advance(40);

        assertThat(world.groupStore.contents().offsets())
                .map(OffsetCommit::offset)
                .containsExactly(5L);
    }

    @Test
    void offsetsFollowAfterARestoreOfTheStore() {
        startWithOffset(5);
        Runnable backup = world.groupStore.backUp();
        first().write(4, -1, false);
        source.commit();
        advance(10);

        cluster.restoreStore(backup);
        advance(60);

        assertThat(groupOffset()).isEqualTo(9);
        assertThat(problems()).isEmpty();
    }

    @Test
    void anOffsetBeyondTheSourcesEndIsAProblem() {
        startWithOffset(5);
        source.commits.add(new SimSource.Commit(900, source.lastCommit().outputEnds()));
        advance(10);
        assertThat(problems()).singleElement().asString().contains("group group", "offset 900 is not copied");

        source.commit();
        advance(10);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aLongPauseIsReportedAlthoughNoRecordIsMissing() {
        start();
        alter(LinkOperation.PAUSE);
        advance(30);
        assertThat(alerts()).noneMatch(alert -> alert.contains("is paused"));
        advance(40);
        assertThat(alerts()).anyMatch(alert -> alert.contains("is paused, and copies no group offsets"));

        alter(LinkOperation.RESUME);
        advance(5);
        assertThat(alerts()).noneMatch(alert -> alert.contains("is paused"));
    }

    @Test
    void aSourceWithMetadataVersion7HasNoBlockingFinding() {
        source.metadataVersionMax = 7;
        start();

        assertThat(alter(LinkOperation.CHECK).findings())
                .noneMatch(LinkFinding::blocking)
                .anyMatch(each -> each.message().contains("cannot say whether"));
    }

    @Test
    void aCollidingNameBlocksTheCheckAndTheCopy() {
        start();
        source.createTopic("a_b", 1, 0);
        advance(15);
        source.createTopic("a.b", 1, 0);
        advance(15);

        assertThat(problems()).anyMatch(problem -> problem.contains("collides with existing topic: a_b"));
        assertThat(alter(LinkOperation.CHECK).findings())
                .anyMatch(each -> each.blocking() && each.message().contains("collides"));
    }

    private void startWithOffset(int offset) {
        start();
        first().write(offset, -1, false);
        source.commit();
        advance(10);
        assertThat(groupOffset()).isEqualTo(offset);
    }

    private void commitHere(long offset) {
        OffsetCommit local =
                new OffsetCommit(new OffsetKey(SimSource.GROUP, cluster.topic.id(), 0), offset, -1, "", null);
        world.groupStore.restore(new InMemoryCoordinatorStore.Contents(
                List.of(local),
                List.of(),
                List.of(),
                world.groupStore.contents().lastEpoch()));
    }

    /** Only the group's coordinator accepts the request. */
    private void deleteGroup() {
        cluster.nodes.forEach(node -> call(
                node.id, ApiKey.DELETE_GROUPS, new DeleteGroupsRequest().setGroupsNames(List.of(SimSource.GROUP))));
    }

    private List<String> alerts() {
        return ((DescribeProblemsResponse) call(ApiKey.DESCRIBE_PROBLEMS, new DescribeProblemsRequest()))
                .problems().stream().map(DescribedProblem::message).toList();
    }
}
