package io.rowlock.broker.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The store contract for data directories that leave, return or lack logs. */
public abstract class DirectoryContract extends LeaderIsolationContract {

    private static final int NONE = PartitionInfo.NO_LEADER;

    private static NodeRegistration own(int id) {
        return registration(id, new UUID(id, id), false);
    }

    private void restart(NodeRegistration node) {
        Wait.result(store().releaseLease(node.nodeId(), epoch(node.nodeId())));
        register(node);
    }

    private void restartWithoutVolume(int id) {
        restart(registration(id, UUID.randomUUID(), false));
    }

    private NodeRegistration without(int node, PartitionId id, @Nullable UUID topicId) {
        String name = Objects.requireNonNull(image().topic(id.topicId())).name();
        return own(node)
                .with(DirectoryState.INTACT.withMissingLogs(
                        List.of(new DirectoryState.MissingReplica(name, id.index(), topicId))));
    }

    private void electUncleanly(PartitionId id) {
        assertThat(Wait.result(leadership().elect(ElectionType.UNCLEAN, Set.of(id))))
                .containsEntry(id, ElectionOutcome.ELECTED);
    }

    @Test
    void aReturningDirectoryLeadsAgainAfterSeveralStartsWithoutIt() {
        join(1);
        PartitionId id = create(1);
        long lastEpoch = epoch(1);
        restartWithoutVolume(1);
        restartWithoutVolume(1);
        assertIs(now(id), NONE, 1);
        MetadataImage before = image();
        restart(own(1).with(DirectoryState.INTACT.returningFrom(lastEpoch)));
        assertIs(now(id), 1, 2, 1);
        assertThat(before.apply(Wait.result(store().changesSince(before.version())))
                        .topics())
                .containsExactlyElementsOf(image().topics());
    }

    @Test
    void anUncleanElectionLeavesAGapAboveTheReportedOffsets() {
        join(1);
        PartitionId id = create(1);
        Wait.result(store().reportProgress(List.of(new PartitionProgress(id.topicId(), id.index(), 0, 0, 500, 0))));
        restartWithoutVolume(1);
        electUncleanly(id);
        OffsetGap gap =
                Objects.requireNonNull(image().entries().get(OffsetGap.STORED).get(id));
        assertThat(gap.nextOffset(0, -1)).isEqualTo(500 + OffsetGap.MARGIN);
        assertThat(gap.nextOffset(700, 0)).as("beyond an outdated report").isEqualTo(700 + OffsetGap.MARGIN);
        assertThat(gap.nextOffset(gap.floor(), now(id).leaderEpoch()))
                .as("only once")
                .isEqualTo(gap.floor());
    }

    @Test
    void aReplicaThatMovedWhileItsNodeWasDownIsObsoleteUntilRecordsAreLost() {
        join(1, 2);
        PartitionId id = create(1, 2);
        Wait.result(store().releaseLease(2, epoch(2)));
        Wait.result(leadership().reassign(Map.of(id, new Reassignment(List.of(1), true))));
        assertThat(new MovedReplica(2, id).isObsolete(image())).isTrue();

        restartWithoutVolume(1);
        electUncleanly(id);
        assertThat(new MovedReplica(2, id).isObsolete(image())).isFalse();
    }

    @Test
    void aReturningDirectoryDoesNotLeadWhatHadAnotherLeaderMeanwhile() {
        join(1);
        PartitionId elected = create(1);
        PartitionId untouched = create(1);
        restartWithoutVolume(1);
        electUncleanly(elected);
        PartitionId created = create(1);
        restart(own(1));
        assertIs(now(untouched), 1, 2, 1);
        assertIs(now(elected), NONE, 3);
        assertIs(now(created), NONE, 1);
    }

    @Test
    void theLastReplicaInSyncLeadsAgainAfterAllNodesStartedWithoutTheirVolumes() {
        join(1, 2);
        PartitionId id = create(1, 2);
        restartWithoutVolume(1);
        restartWithoutVolume(2);
        restart(own(1));
        assertIs(now(id), NONE, 2);
        restart(own(2));
        assertIs(now(id), 2, 3, 2);
    }

    @Test
    void anOlderCopyOfTheDirectoryNeedsAnUncleanElectionWhichPrefersIt() {
        join(1, 2);
        PartitionId id = create(2, 1);
        long olderEpoch = epoch(1);
        restartWithoutVolume(2);
        restart(own(1));
        restartWithoutVolume(1);
        restart(own(1).with(DirectoryState.INTACT.returningFrom(olderEpoch)));
        assertThat(now(id).leader()).isEqualTo(NONE);
        electUncleanly(id);
        assertThat(now(id).leader()).isEqualTo(1);
    }

    @Test
    void aDirectoryThatLostUnsyncedRecordsIsNotRestoredLaterEither() {
        join(1);
        PartitionId id = create(1);
        restartWithoutVolume(1);
        restart(registration(1, new UUID(1, 1), true));
        restartWithoutVolume(1);
        restart(own(1));
        assertIs(now(id), NONE, 1);
    }

    @Test
    void aReturningDirectoryDoesNotLeadWithoutTheLog() {
        join(1);
        PartitionId id = create(1);
        restartWithoutVolume(1);
        restart(without(1, id, id.topicId()));
        assertIs(now(id), NONE, 1);
    }

    @Test
    void aReturningOfflineReplicaLeadsOnceItsLogIsOpen() {
        join(1);
        PartitionId id = create(1);
        restartWithoutVolume(1);
        Wait.result(leadership().reportReplicas(1, epoch(1), Map.of(id, ReplicaCondition.DISK_FULL)));
        restart(own(1));
        assertIs(now(id), NONE, 1, 1);
        Wait.result(leadership().reportReplicas(1, epoch(1), Map.of(id, ReplicaCondition.ONLINE)));
        assertIs(now(id), 1, 2, 1);
    }

    @Test
    void aNodeWithoutALogLeavesThatPartitionAlone() {
        join(1, 2);
        UUID topic = create(List.of(List.of(1, 2), List.of(1, 2)));
        PartitionId lost = new PartitionId(topic, 0);
        register(without(1, lost, topic));
        assertIs(now(lost), 2, 1, 2);
        assertIs(now(new PartitionId(topic, 1)), 1, 1, 1, 2);
    }

    @Test
    void theOnlyReplicaDoesNotLeadWithoutItsLogUntilAnUncleanElection() {
        join(1);
        PartitionId id = create(1);
        restart(without(1, id, null));
        restart(own(1));
        assertIs(now(id), NONE, 1);
        electUncleanly(id);
        assertIs(now(id), 1, 2, 1);
    }

    @Test
    void theMissingLogOfADeletedTopicDoesNotAffectTheNextOfItsName() {
        join(1);
        PartitionId id = create(1);
        restart(without(1, id, UUID.randomUUID()));
        assertIs(now(id), 1, 2, 1);
    }
}
