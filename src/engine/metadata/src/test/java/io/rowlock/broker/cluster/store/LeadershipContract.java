package io.rowlock.broker.cluster.store;

import static io.rowlock.broker.cluster.store.MetadataStoreContract.TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.store.IsrChange.Member;
import io.rowlock.broker.cluster.store.IsrChangeResult.Altered;
import io.rowlock.broker.cluster.store.IsrChangeResult.Reason;
import io.rowlock.broker.cluster.store.IsrChangeResult.Rejected;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The {@link LeadershipStore} contract for ISR changes, requested elections and controlled shutdown. A store's test
 * extends it and gives each test an empty cluster.
 */
@Timeout(180)
public abstract class LeadershipContract {

    protected static final int NONE = PartitionInfo.NO_LEADER;

    private final Map<Integer, Long> epochs = new HashMap<>();

    /** The store under test: the same cluster for the whole of one test, empty at its beginning. */
    public abstract MetadataStore store();

    /** The other side of {@link #store}. */
    public abstract LeadershipStore leadership();

    /** Lets that much time pass for leases and testimonies, without waiting for it. */
    public abstract void elapse(Duration time);

    // What tests say

    public final void join(int... ids) {
        for (int id : ids) {
            register(registration(id, new UUID(id, id), false));
        }
    }

    protected static NodeRegistration registration(int id, UUID directory, boolean mayLackAcknowledged) {
        return new NodeRegistration(id, directory, null, Map.of(), TTL)
                .with(DirectoryState.mayLack(mayLackAcknowledged, Set.of()));
    }

    protected final void register(NodeRegistration node) {
        epochs.put(node.nodeId(), ((Registered) Wait.result(store().register(node))).brokerEpoch());
    }

    /** Of the node's last registration in this test. */
    public final long epoch(int id) {
        return Objects.requireNonNull(epochs.get(id));
    }

    public final LeaseRenewal renew(int id) {
        return Wait.result(store().renewLease(id, epoch(id), TTL));
    }

    protected final UUID create(List<List<Integer>> replicas) {
        NewTopic topic = MetadataStoreContract.topic("t" + UUID.randomUUID(), replicas);
        Wait.result(store().createTopics(List.of(topic)));
        return topic.id();
    }

    protected final PartitionId create(Integer... replicas) {
        return new PartitionId(create(List.of(List.of(replicas))), 0);
    }

    protected final MetadataImage image() {
        return MetadataImage.EMPTY.apply(Wait.result(store().changesSince(0)));
    }

    protected final PartitionInfo now(PartitionId id) {
        return Objects.requireNonNull(image().topic(id.topicId())).partitions().get(id.index());
    }

    protected final NodeState state(int id) {
        return Objects.requireNonNull(image().node(id)).state();
    }

    protected static void assertIs(PartitionInfo p, int leader, int leaderEpoch, Integer... inSync) {
        assertThat(p.leader()).isEqualTo(leader);
        assertThat(p.leaderEpoch()).isEqualTo(leaderEpoch);
        assertThat(p.inSyncReplicas()).containsExactly(inSync);
    }

    protected final IsrChange change(PartitionId id, Integer... members) {
        PartitionInfo p = now(id);
        return new IsrChange(
                id,
                p.leaderEpoch(),
                p.partitionEpoch(),
                Arrays.stream(members)
                        .map(node ->
                                new Member(node, p.inSyncReplicas().contains(node) ? Member.UNCHECKED : epoch(node)))
                        .toList());
    }

    protected final IsrChangeResult alter(int leader, IsrChange change) {
        List<IsrChangeResult> results = Wait.result(leadership().alterIsr(leader, epoch(leader), List.of(change)));
        assertThat(results).hasSize(1);
        return results.get(0);
    }

    private void assertRefused(int leader, IsrChange change, Reason reason) {
        PartitionInfo before = now(change.partition());
        long version = image().version();
        assertThat(alter(leader, change)).isEqualTo(new Rejected(reason, before));
        assertThat(image().version()).isEqualTo(version);
        assertThat(now(change.partition())).isEqualTo(before);
    }

    // In-sync replicas

    @Test
    void aLeaderShrinksAndExpandsTheIsr() {
        join(1, 2, 3);
        PartitionId id = create(1, 2, 3);
        MetadataImage followed = image();
        PartitionInfo without = new PartitionInfo(0, 1, 0, 1, List.of(1, 2, 3), List.of(1, 3));
        assertThat(alter(1, change(id, 1, 3))).isEqualTo(new Altered(without));
        assertThat(now(id)).isEqualTo(without);
        PartitionInfo with = new PartitionInfo(0, 1, 0, 2, List.of(1, 2, 3), List.of(1, 3, 2));
        assertThat(alter(1, change(id, 1, 3, 2))).isEqualTo(new Altered(with));
        MetadataDelta delta = Wait.result(store().changesSince(followed.version()));
        assertThat(delta.complete()).isFalse();
        followed = followed.apply(delta);
        assertThat(Objects.requireNonNull(followed.topic(id.topicId())).partitions())
                .containsExactly(with);
        assertThat(followed.version()).isEqualTo(image().version());
    }

    @Test
    void theDeltaOfAnIsrChangeHasOnlyThatPartition() {
        join(1, 2);
        UUID topic = create(List.of(List.of(1, 2), List.of(1, 2), List.of(1, 2)));
        long version = image().version();
        alter(1, change(new PartitionId(topic, 1), 1));
        MetadataDelta delta = Wait.result(store().changesSince(version));
        assertThat(delta.topics()).isEmpty();
        assertThat(delta.partitions()).isEqualTo(Map.of(topic, List.of(now(new PartitionId(topic, 1)))));
    }

    @Test
    void onlyTheLeaderWithCurrentEpochsChangesTheIsr() {
        join(1, 2, 3);
        PartitionId id = create(1, 2);
        IsrChange right = change(id, 1);
        assertRefused(2, new IsrChange(id, 0, 0, List.of(new Member(2, Member.UNCHECKED))), Reason.NOT_LEADER);
        assertRefused(1, new IsrChange(id, 1, 0, right.members()), Reason.NOT_LEADER);
        assertRefused(1, new IsrChange(id, 0, 1, right.members()), Reason.STALE);
        assertRefused(1, new IsrChange(id, 0, -1, right.members()), Reason.STALE);
        // Its own former registration.
        long before = epoch(1);
        join(1);
        assertThat(Wait.result(leadership().alterIsr(1, before, List.of(change(id, 1)))))
                .containsExactly(new Rejected(Reason.NOT_LEADER, now(id)));
        assertRefused(1, right, Reason.NOT_LEADER);
        assertThat(alter(1, change(id, 1))).isInstanceOf(Altered.class);
    }

    @Test
    void anIsrChangeOfAnUnknownPartitionIsRejected() {
        join(1);
        PartitionId known = create(1);
        for (PartitionId id : List.of(
                new PartitionId(known.topicId(), 1),
                new PartitionId(known.topicId(), -1),
                new PartitionId(UUID.randomUUID(), 0))) {
            IsrChange change = new IsrChange(id, 0, 0, List.of(new Member(1, Member.UNCHECKED)));
            assertThat(alter(1, change)).isEqualTo(new Rejected(Reason.NOT_LEADER, null));
        }
    }

    @Test
    void onlyLiveReplicasUnderTheEpochTheyFetchedWithJoin() {
        join(1, 2, 3);
        PartitionId id = create(1, 2);
        alter(1, change(id, 1));
        long fetchedUnder = epoch(2);
        assertRefused(1, withMember(id, 3, epoch(3)), Reason.INELIGIBLE);
        assertRefused(1, withMember(id, 2, Member.UNCHECKED), Reason.INELIGIBLE);
        assertRefused(1, withMember(id, 2, fetchedUnder + 10), Reason.INELIGIBLE);
        join(2);
        assertRefused(1, withMember(id, 2, fetchedUnder), Reason.INELIGIBLE);
        elapse(TTL);
        renew(1);
        assertRefused(1, withMember(id, 2, epoch(2)), Reason.INELIGIBLE);
        renew(2);
        Wait.result(leadership().beginControlledShutdown(2, epoch(2)));
        assertRefused(1, withMember(id, 2, epoch(2)), Reason.INELIGIBLE);
        join(2);
        assertThat(alter(1, withMember(id, 2, epoch(2)))).isInstanceOf(Altered.class);
    }

    private IsrChange withMember(PartitionId id, int node, long brokerEpoch) {
        PartitionInfo p = now(id);
        return new IsrChange(
                id,
                p.leaderEpoch(),
                p.partitionEpoch(),
                List.of(new Member(1, Member.UNCHECKED), new Member(node, brokerEpoch)));
    }

    @Test
    void isrChangesAreIndependentAndReturnedInOrder() {
        join(1, 2, 3);
        UUID topic = create(List.of(List.of(1, 2), List.of(1, 2), List.of(2, 1), List.of(1, 2)));
        IsrChange stale = change(new PartitionId(topic, 1), 1);
        alter(1, stale);
        IsrChange notLed = new IsrChange(
                new PartitionId(topic, 2), 0, 0, change(pid(topic, 0), 1).members());
        long version = image().version();
        List<IsrChangeResult> results = Wait.result(leadership()
                .alterIsr(1, epoch(1), List.of(change(pid(topic, 3), 1), notLed, stale, change(pid(topic, 0), 1))));
        assertThat(results)
                .containsExactly(
                        new Altered(now(pid(topic, 3))),
                        new Rejected(Reason.NOT_LEADER, now(pid(topic, 2))),
                        new Rejected(Reason.STALE, now(pid(topic, 1))),
                        new Altered(now(pid(topic, 0))));
        assertThat(now(pid(topic, 0)).inSyncReplicas()).containsExactly(1);
        assertThat(image().version()).isEqualTo(version + 1);
        assertThat(Wait.result(leadership().alterIsr(1, epoch(1), List.of()))).isEmpty();
    }

    private static PartitionId pid(UUID topic, int index) {
        return new PartitionId(topic, index);
    }

    @Test
    void anIsrWithoutTheLeaderOrWithADuplicateIsABug() {
        join(1, 2);
        PartitionId id = create(1, 2);
        for (IsrChange change : List.of(change(id, 2), change(id, 1, 1), change(id))) {
            assertThatThrownBy(() -> alter(1, change)).hasRootCauseInstanceOf(IllegalArgumentException.class);
        }
    }

    // Elections that somebody asks for

    private ElectionOutcome elect(ElectionType type, PartitionId id) {
        Map<PartitionId, ElectionOutcome> outcomes = Wait.result(leadership().elect(type, Set.of(id)));
        assertThat(outcomes).containsOnlyKeys(id);
        return Objects.requireNonNull(outcomes.get(id));
    }

    @Test
    void thePreferredReplicaLeadsAgainOnceItIsInSyncAndLives() {
        join(1, 2);
        PartitionId id = create(1, 2);
        assertThat(elect(ElectionType.PREFERRED, id)).isEqualTo(ElectionOutcome.NOT_NEEDED);
        Wait.result(leadership().beginControlledShutdown(1, epoch(1)));
        assertIs(now(id), 2, 1, 2);
        join(1);
        long version = image().version();
        assertThat(elect(ElectionType.PREFERRED, id)).isEqualTo(ElectionOutcome.PREFERRED_NOT_AVAILABLE);
        alter(2, change(id, 2, 1));
        elapse(TTL);
        renew(2);
        assertThat(elect(ElectionType.PREFERRED, id)).isEqualTo(ElectionOutcome.PREFERRED_NOT_AVAILABLE);
        renew(1);
        assertThat(image().version()).isEqualTo(version + 1);
        assertThat(elect(ElectionType.PREFERRED, id)).isEqualTo(ElectionOutcome.ELECTED);
        assertIs(now(id), 1, 2, 2, 1);
        assertThat(image().version()).isEqualTo(version + 2);
    }

    @Test
    void anElectionHasAnOutcomeForEachPartition() {
        join(1, 2);
        PartitionId led = create(1, 2);
        PartitionId unknown = new PartitionId(led.topicId(), 1);
        PartitionId moved = create(1, 2);
        Wait.result(leadership().beginControlledShutdown(1, epoch(1)));
        join(1);
        alter(2, change(moved, 2, 1));
        assertThat(Wait.result(leadership().elect(ElectionType.PREFERRED, Set.of(led, unknown, moved))))
                .isEqualTo(Map.of(
                        led, ElectionOutcome.PREFERRED_NOT_AVAILABLE,
                        unknown, ElectionOutcome.UNKNOWN_PARTITION,
                        moved, ElectionOutcome.ELECTED));
        assertThat(Wait.result(leadership().elect(ElectionType.UNCLEAN, Set.of())))
                .isEmpty();
    }

    @Test
    void anUncleanElectionTakesAnyLiveReplicaWhereThereIsNoLeader() {
        join(1, 2, 3);
        PartitionId id = create(1, 2, 3);
        alter(1, change(id, 1));
        assertThat(elect(ElectionType.UNCLEAN, id)).isEqualTo(ElectionOutcome.NOT_NEEDED);
        Wait.result(store().releaseLease(1, epoch(1)));
        assertIs(now(id), NONE, 1, 1);
        elapse(TTL);
        assertThat(elect(ElectionType.UNCLEAN, id)).isEqualTo(ElectionOutcome.NONE_ELIGIBLE);
        renew(3);
        assertThat(elect(ElectionType.UNCLEAN, id)).isEqualTo(ElectionOutcome.ELECTED);
        assertIs(now(id), 3, 2, 3);
        // Who was in sync before is not any more.
        join(1);
        assertIs(now(id), 3, 2, 3);
    }

    @Test
    void eachUncleanElectionIsALossOfItsOwnWithAllPartitions() {
        join(1, 2);
        List<Integer> indexes = IntStream.range(0, 300).boxed().toList();
        UUID topic = create(Collections.nCopies(indexes.size(), List.of(1, 2)));
        Wait.result(store().releaseLease(2, epoch(2)));
        for (int leader = 1; leader <= 2; leader++) {
            Wait.result(store().releaseLease(leader, epoch(leader)));
            join(3 - leader);
            Wait.result(leadership()
                    .elect(
                            ElectionType.UNCLEAN,
                            indexes.stream()
                                    .map(index -> new PartitionId(topic, index))
                                    .collect(Collectors.toSet())));
        }
        assertThat(image().entries().get(Loss.STORED)).hasSize(2).allSatisfy((id, loss) -> {
            assertThat(loss.id()).isEqualTo(id);
            assertThat(loss.describe()).endsWith(indexes.toString());
        });
    }

    // A stop by plan

    @Test
    void aControlledShutdownMovesLeaderships() {
        join(1, 2, 3);
        UUID topic = create(List.of(List.of(1, 2), List.of(2, 1), List.of(1), List.of(1, 3, 2), List.of(3, 1)));
        elapse(TTL);
        renew(1);
        renew(2);
        long version = Wait.result(leadership().beginControlledShutdown(1, epoch(1)));
        assertThat(image().version()).isEqualTo(version);
        assertThat(state(1)).isEqualTo(NodeState.STOPPING);
        assertIs(now(pid(topic, 0)), 2, 1, 2);
        assertIs(now(pid(topic, 1)), 2, 0, 2);
        assertIs(now(pid(topic, 2)), 1, 0, 1);
        // Node 3 does not live, as far as anybody knows.
        assertIs(now(pid(topic, 3)), 2, 1, 3, 2);
        assertIs(now(pid(topic, 4)), 3, 0, 3, 1);
        assertThat(renew(1)).isEqualTo(LeaseRenewal.CONFIRMED);
        // Repeated, it changes nothing more, and goes on where somebody lives now.
        assertThat(Wait.result(leadership().beginControlledShutdown(1, epoch(1))))
                .isEqualTo(version);
        renew(3);
        assertThat(Wait.result(leadership().beginControlledShutdown(1, epoch(1))))
                .isEqualTo(version + 1);
        assertIs(now(pid(topic, 4)), 3, 0, 3);
    }

    @Test
    void aNodeInControlledShutdownGetsNothingNew() {
        join(1, 2);
        Wait.result(leadership().beginControlledShutdown(1, epoch(1)));
        PartitionId id = create(1, 2);
        assertThat(now(id)).isEqualTo(new PartitionInfo(0, 2, 0, 0, List.of(1, 2), List.of(2)));
        PartitionId alone = create(1);
        assertThat(now(alone)).isEqualTo(new PartitionInfo(0, NONE, 0, 0, List.of(1), List.of(1)));
        join(1);
        assertThat(state(1)).isEqualTo(NodeState.ACTIVE);
        assertIs(now(alone), 1, 1, 1);
    }

    @Test
    void onlyTheCurrentRegistrationStartsAControlledShutdown() {
        join(1, 2);
        PartitionId id = create(1, 2);
        long before = epoch(1);
        join(1);
        long version = image().version();
        assertThat(Wait.result(leadership().beginControlledShutdown(1, before))).isEqualTo(version);
        assertThat(Wait.result(leadership().beginControlledShutdown(7, 1))).isEqualTo(version);
        assertThat(state(1)).isEqualTo(NodeState.ACTIVE);
        assertIs(now(id), 1, 1, 1, 2);
    }

    @Test
    void aShutdownOfTheLastIsrMemberLeavesNoLeader() {
        join(1, 2);
        PartitionId shared = create(1, 2);
        PartitionId alone = create(1);
        Wait.result(leadership().beginControlledShutdown(1, epoch(1)));
        Wait.result(store().releaseLease(1, epoch(1)));
        assertThat(state(1)).isEqualTo(NodeState.STOPPED);
        assertIs(now(shared), 2, 1, 2);
        assertIs(now(alone), NONE, 1, 1);
        join(1);
        assertIs(now(alone), 1, 2, 1);
    }

    private List<PartitionId> tryShutdown(int node, UUID topic, int minIsr) {
        return Wait.result(leadership().tryControlledShutdown(node, epoch(node), Map.of(topic, minIsr)));
    }

    @Test
    void aShutdownThatWouldBreakTheMinimumIsrChangesNothing() {
        join(1, 2, 3);
        UUID topic = create(List.of(List.of(1, 2, 3), List.of(1, 2), List.of(2)));
        assertThat(tryShutdown(1, topic, 2)).isEmpty();
        assertThat(state(1)).isEqualTo(NodeState.STOPPING);
        assertIs(now(pid(topic, 0)), 2, 1, 2, 3);
        long version = image().version();

        assertThat(tryShutdown(2, topic, 2)).containsExactly(pid(topic, 0));
        assertThat(tryShutdown(1, topic, 2))
                .as("a repeat after a lost response")
                .isEmpty();
        assertThat(image().version()).isEqualTo(version);

        join(1);
        assertThat(tryShutdown(2, topic, 2)).as("node 1 has not caught up").containsExactly(pid(topic, 0));
        alter(2, change(pid(topic, 0), 2, 3, 1));
        assertThat(tryShutdown(2, topic, 2)).isEmpty();
        assertThat(state(2)).isEqualTo(NodeState.STOPPING);
    }

    @Test
    void anIsrMemberWithAnExpiredLeaseDoesNotCountForAShutdown() {
        join(1, 2);
        PartitionId id = create(1, 2);
        elapse(TTL);
        renew(1);
        assertThat(tryShutdown(1, id.topicId(), 1)).containsExactly(id);
    }

    @Test
    void onlyOneOfSeveralConcurrentShutdownsPassesTheMinimumIsrCheck() {
        join(1, 2, 3);
        PartitionId id = create(1, 2, 3);
        List<CompletionStage<List<PartitionId>>> attempts = Stream.of(1, 2, 3)
                .map(node -> leadership().tryControlledShutdown(node, epoch(node), Map.of(id.topicId(), 2)))
                .toList();

        assertThat(attempts.stream().map(Wait::result)).containsExactlyInAnyOrder(List.of(), List.of(id), List.of(id));
        assertThat(now(id).inSyncReplicas()).hasSize(2);
    }
}
