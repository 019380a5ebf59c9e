package io.rowlock.broker.cluster.store;

import static io.rowlock.broker.cluster.store.MetadataStoreContract.TTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.membership.ReplicaNodes;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.broker.cluster.store.IsrChange.Member;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.testkit.wait.Wait;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The part of the {@link RecoveryContract} in which the restore lost a reassignment.
 *
 * @param <S> the store under test
 */
@Timeout(180)
public abstract class MovedReplicasContract<S extends MetadataStore & LeadershipStore> {

    /** The store as a node reaches it. */
    public abstract S access(LastSeenMetadata witness);

    /** Keeps a copy of the store; running what this returns puts it back. */
    public abstract Runnable backUp();

    /** What an operator does where a node is missing. */
    public abstract void goOnWithout(int nodeId);

    /** What a node remembers, also while it is down. */
    private static final class Memory implements LastSeenMetadata {
        private @Nullable TimelinePosition latest;
        private MetadataImage image = MetadataImage.EMPTY;
        private MetadataImage snapshot = MetadataImage.EMPTY;
        private Set<Integer> nodes = Set.of();

        @Override
        public MetadataImage imageOrSnapshot() {
            return image.version() > 0 ? image : snapshot;
        }

        @Override
        public @Nullable TimelinePosition latest() {
            return latest;
        }

        @Override
        public void advanceTo(TimelinePosition mark) {
            if (latest == null || mark.version() > latest.version()) {
                latest = mark;
            }
        }

        @Override
        public MetadataImage image() {
            return image;
        }

        @Override
        public Set<Integer> nodes() {
            return nodes;
        }
    }

    final class Node {
        final int id;
        private final Memory memory = new Memory();
        final S store = access(memory);
        long brokerEpoch;
        NodeSecurity security = NodeSecurity.NONE;
        NodeFeatures features = NodeFeatures.DEFAULT;

        Node(int id) {
            this.id = id;
        }

        Node join() {
            brokerEpoch = ((Registered)
                            Wait.result(store.register(new NodeRegistration(id, new UUID(id, id), null, Map.of(), TTL)
                                    .with(security)
                                    .with(features))))
                    .brokerEpoch();
            return this;
        }

        MetadataImage look() {
            return MetadataImage.EMPTY.apply(Wait.result(store.changesSince(0)));
        }

        /** Follows the metadata, and so knows topics and settings. */
        void follow() {
            memory.image = look();
            memory.nodes = new ReplicaNodes().of(memory.image);
        }

        void writeSnapshot() {
            memory.snapshot = look();
        }

        PartitionInfo look(PartitionId partition) {
            return Objects.requireNonNull(look().topic(partition.topicId()))
                    .partitions()
                    .get(partition.index());
        }

        /** Only the file in its data directory is left of it. */
        void restart() {
            memory.image = MetadataImage.EMPTY;
            join();
        }

        RecoveryAssignment recovering() {
            return Wait.result(store.recoveryAssignment(id, brokerEpoch));
        }

        void reportDirectories(PartitionId... partitions) {
            Wait.result(store.reportDirectories(id, brokerEpoch, Set.of(partitions)));
        }

        /** Says what its replica has; of one record at least. */
        void report(PartitionId partition, int lastEpoch, long end) {
            int epoch = Objects.requireNonNull(recovering().replicas().get(partition), "it does not recover");
            Wait.result(
                    store.reportLogEnds(id, brokerEpoch, List.of(new ReplicaReport(partition, epoch, lastEpoch, end))));
        }

        PartitionId create(Integer... replicas) {
            NewTopic topic = MetadataStoreContract.topic("t" + UUID.randomUUID(), List.of(Arrays.asList(replicas)));
            Wait.result(store.createTopics(List.of(topic)));
            return new PartitionId(topic.id(), 0);
        }
    }

    Node join(int id) {
        return new Node(id).join();
    }

    static void assertNobodyLeads(PartitionInfo p) {
        assertThat(p.leader()).isEqualTo(PartitionInfo.NO_LEADER);
        assertThat(p.inSyncReplicas()).isEmpty();
    }

    /** From the nodes in the store to {@code to}, which has everything then. */
    private void move(Node leader, PartitionId id, Node to) {
        Wait.result(leader.store.reassign(Map.of(id, new Reassignment(List.of(to.id), true))));
        PartitionInfo p = leader.look(id);
        Member stays = new Member(leader.id, Member.UNCHECKED);
        IsrChange joined = new IsrChange(
                id, p.leaderEpoch(), p.partitionEpoch(), List.of(stays, new Member(to.id, to.brokerEpoch)));
        Wait.result(leader.store.alterIsr(leader.id, leader.brokerEpoch, List.of(joined)));
        assertThat(leader.look(id).replicas()).containsExactly(to.id);
    }

    @Test
    void theNodeWithTheRecordsLeadsAfterALostReassignment() {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1);
        PartitionId other = one.create(1);
        Runnable restore = backUp();
        move(one, id, two);
        restore.run();
        one.restart();
        assertThat(one.recovering().needsDirectoryReport()).isTrue();
        one.reportDirectories(other);
        one.report(id, -1, 0);
        one.report(other, 5, 7);
        assertNobodyLeads(one.look(id));
        assertNobodyLeads(one.look(other));
        two.restart();
        assertThat(two.recovering().needsDirectoryReport()).isTrue();
        two.reportDirectories(id);
        assertThat(two.recovering().needsDirectoryReport()).isFalse();
        assertThat(two.look(id).replicas()).containsExactly(1, 2);
        two.report(id, 5, 100);
        PartitionInfo now = one.look(id);
        assertThat(now.leader()).isEqualTo(2);
        assertThat(now.inSyncReplicas()).containsExactly(2);
        assertThat(now.targetReplicas()).containsExactly(1);
        assertThat(one.look(other).replicas()).containsExactly(1);
        assertThat(one.look(other).leader()).isEqualTo(1);
    }

    /** If the old disk was searched, its log of the partition was gone already. */
    @ParameterizedTest
    @CsvSource({"false, may have moved any partition", "true, all of them are empty"})
    void aLossNamesThePartitionThatLostCommitsHadMovedToAReplacedDisk(boolean wasSearched, String cause) {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1);
        Runnable restore = backUp();
        move(one, id, two);
        restore.run();
        one.restart();
        one.reportDirectories();
        if (wasSearched) {
            two.restart();
            two.reportDirectories();
        }

        Wait.result(one.store.releaseLease(2, two.brokerEpoch));
        Wait.result(one.store.register(new NodeRegistration(2, new UUID(7, 7), null, Map.of(), TTL)));
        one.report(id, -1, 0);

        String topic = Objects.requireNonNull(one.look().topic(id.topicId())).name();
        assertThat(Loss.in(one.look()))
                .filteredOn(loss -> loss.topic().equals(topic))
                .singleElement()
                .satisfies(loss -> {
                    assertThat(loss.partitions()).containsExactly(0);
                    assertThat(loss.message()).contains(cause);
                });
    }

    @Test
    void aLeftoverOfAnEarlierReassignmentDoesNotWin() {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1);
        Runnable restore = backUp();
        two.create(2);
        restore.run();
        one.restart();
        two.restart();
        one.reportDirectories(id);
        two.reportDirectories(id);
        two.report(id, 4, 1000);
        one.report(id, 5, 10);
        PartitionInfo now = one.look(id);
        assertThat(now.leader()).isEqualTo(1);
        assertThat(now.replicas()).containsExactly(1, 2);
        Member self = new Member(1, Member.UNCHECKED);
        IsrChange same = new IsrChange(id, now.leaderEpoch(), now.partitionEpoch(), List.of(self));
        Wait.result(one.store.alterIsr(1, one.brokerEpoch, List.of(same)));
        assertThat(one.look(id).replicas()).containsExactly(1);
    }

    @Test
    void noDirectorySearchRunsIfANodeKnowsAllReplicas() {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1);
        Runnable restore = backUp();
        move(one, id, two);
        one.follow();
        restore.run();
        assertThat(one.look(id).replicas()).containsExactly(2);
        two.restart();
        assertThat(one.recovering().needsDirectoryReport()).isFalse();
        assertThat(two.recovering().needsDirectoryReport()).isFalse();
        two.report(id, 5, 100);
        assertThat(one.look(id).leader()).isEqualTo(2);
    }

    @Test
    void aNodeThatSawMoreStartsADirectorySearch() {
        Node one = join(1);
        Node two = join(2);
        Node away = join(3);
        PartitionId id = one.create(1);
        Runnable restore = backUp();
        away.create(3);
        away.follow();
        move(one, id, two);
        restore.run();
        assertNobodyLeads(away.look(id));
        assertThat(away.recovering().needsDirectoryReport()).isFalse();
        one.restart();
        one.reportDirectories();
        one.report(id, -1, 0);
        away.reportDirectories();
        assertNobodyLeads(one.look(id));
        two.restart();
        two.reportDirectories(id);
        two.report(id, 5, 100);
        assertThat(one.look(id).leader()).isEqualTo(2);
    }

    @Test
    void aNodeThatJoinedSinceIsWaitedForAsWell() {
        Node one = join(1);
        PartitionId id = one.create(1);
        Runnable restore = backUp();
        Node two = join(2);
        one.follow();
        move(one, id, two);
        restore.run();
        one.restart();
        one.reportDirectories();
        one.report(id, -1, 0);
        assertNobodyLeads(one.look(id));
        two.restart();
        two.reportDirectories(id);
        two.report(id, 5, 100);
        assertThat(one.look(id).leader()).isEqualTo(2);
    }

    @Test
    void anOperatorCanContinueWithoutTheDirectoriesOfANode() {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1);
        Runnable restore = backUp();
        two.create(2);
        restore.run();
        two.restart();
        one.restart();
        one.reportDirectories(id);
        one.report(id, 5, 100);
        goOnWithout(2);
        Wait.result(one.store.reportLogEnds(1, one.brokerEpoch, List.of()));
        // It lives, and so it answers by itself.
        assertNobodyLeads(one.look(id));
        Wait.result(two.store.releaseLease(2, two.brokerEpoch));
        goOnWithout(2);
        Wait.result(one.store.reportLogEnds(1, one.brokerEpoch, List.of()));
        assertThat(one.look(id).leader()).isEqualTo(1);
    }

    @Test
    void aSecondRestoreNeedsNewReports() {
        Node one = join(1);
        Node two = join(2);
        PartitionId id = one.create(1, 2);
        Runnable restore = backUp();
        two.create(2);
        two.follow();
        restore.run();
        two.look();
        one.join();
        Runnable second = backUp();
        one.report(id, 5, 100);
        assertThat(one.recovering().reported()).containsExactly(id);
        second.run();
        assertThat(one.recovering().reported()).isEmpty();
        one.report(id, 5, 100);
        two.join();
        two.report(id, 5, 100);
        assertThat(one.look(id).leader()).isEqualTo(1);
        assertThat(one.recovering().replicas()).isEmpty();
    }

    @Test
    void topicsComeBackThoughTheStoreHasAsManyChangesOrMore() {
        Node one = join(1);
        Node away = join(2);
        for (int others : List.of(1, 2)) {
            Runnable restore = backUp();
            PartitionId lost = one.create(1);
            one.follow();
            restore.run();
            for (int i = 0; i < others; i++) {
                away.create(2);
            }
            assertNobodyLeads(one.look(lost));
        }
    }
}
