package io.rowlock.broker.coordinator.store;

import static io.rowlock.broker.coordinator.store.GroupStoreFixture.commit;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.committed;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.emptied;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.idOutsideOf;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.member;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupWrite;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.LibraryOffsets;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The expiry of offsets and of empty groups. */
public interface GroupExpiryContract extends GroupStoreFixture {

    Duration MOMENT = Duration.ofMinutes(1);
    String GENERATED = "3f2b8c1e-7d4a-4e9b-a6c5-0918d7e6f5a4";

    @Test
    default void offsetsOfStandaloneConsumersExpireAfterTheirCommit() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1))));
        elapse(RETENTION.minus(MOMENT));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 1, 2))));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        assertThat(offsetsOf("g")).hasSize(2);
        elapse(MOMENT);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 1, 2));
        elapse(RETENTION);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly("g");
        assertThat(allGroups()).isEmpty();
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
    }

    @Test
    default void offsetsOfAnEmptiedGroupExpireAfterItWasLeft() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().writeGroups(held, List.of(stable("g", Set.of("t"), member("m", null)))));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1))));
        elapse(RETENTION);
        Wait.result(groups().writeGroups(held, List.of(emptied("g"))));
        elapse(RETENTION.minus(MOMENT));
        // Rewriting an empty group does not restart its retention.
        Wait.result(groups().writeGroups(held, List.of(emptied("g"))));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        assertThat(offsetsOf("g")).hasSize(1);
        elapse(MOMENT);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly("g");
        assertThat(offsetsOf("g")).isEmpty();
    }

    @Test
    default void anOffsetCommittedAfterItsGroupWasLeftExpiresLater() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().writeGroups(held, List.of(emptied("g"))));
        elapse(RETENTION);
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1))));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        assertThat(offsetsOf("g")).hasSize(1);
    }

    @Test
    default void membersKeepTheOffsetsOfTheTopicsThatTheySubscribeTo() {
        UUID subscribed = topic("subscribed");
        UUID other = topic("other");
        Map<Integer, Long> held = held();
        Wait.result(groups().writeGroups(held, List.of(stable("g", Set.of("subscribed"), member("m", null)))));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", subscribed, 0, 1), commit("g", other, 0, 2))));
        elapse(RETENTION.minus(MOMENT));
        Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION)));
        assertThat(offsetsOf("g")).hasSize(2);
        elapse(MOMENT);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        assertThat(offsetsOf("g")).containsExactly(committed(subscribed, 0, 1));
        Wait.result(groups().deleteOffsets(held, List.of(new OffsetKey("g", subscribed, 0))));
        // Without offsets, but not without members.
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        assertThat(allGroups()).hasSize(1);
    }

    @Test
    default void epochGroupsExpireLikeClassicOnesExceptShareGroups() {
        UUID subscribed = topic("t");
        UUID other = topic("other");
        Map<Integer, Long> held = held();
        Wait.result(groups().writeGroups(
                        held,
                        Stream.of(
                                        EpochGroupSnapshot.empty("consumer", GroupType.CONSUMER),
                                        EpochGroupSnapshot.empty("share", GroupType.SHARE),
                                        EpochGroups.group("live", GroupType.CONSUMER, "t", EpochGroups.member(0, "m")))
                                .map(EpochGroupWrite::of)
                                .toList()));
        Wait.result(groups().commitOffsets(
                        held,
                        List.of(
                                commit("consumer", other, 0, 1),
                                commit("live", other, 0, 2),
                                commit("live", subscribed, 0, 3))));
        elapse(RETENTION);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly("consumer");
        assertThat(offsetsOf("live")).containsExactly(committed(subscribed, 0, 3));
    }

    @Test
    default void nothingExpiresWhileSubscriptionsAreUnknown() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        GroupSnapshot rebalancing = new GroupSnapshot(
                "rebalancing",
                ClassicGroupState.PREPARING_REBALANCE,
                "consumer",
                3,
                null,
                null,
                Set.of(),
                List.of(member("m", null)));
        Wait.result(groups().writeGroups(held, List.of(stable("unknown", null, member("m", null)), rebalancing)));
        Wait.result(groups().commitOffsets(
                        held, List.of(commit("unknown", topic, 0, 1), commit("rebalancing", topic, 0, 1))));
        elapse(RETENTION.multipliedBy(2));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        assertThat(offsetsOf("unknown")).hasSize(1);
        assertThat(offsetsOf("rebalancing")).hasSize(1);
    }

    @Test
    default void aCommitCanSetItsRetention() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Duration shorter = Duration.ofHours(1);
        Duration longer = RETENTION.multipliedBy(2);
        Wait.result(groups().commitOffsets(
                        held,
                        List.of(
                                keptFor("g", topic, 0, shorter),
                                keptFor("g", topic, 1, longer),
                                keptFor("g", topic, 2, shorter),
                                keptFor("left", topic, 0, shorter))));
        elapse(shorter.minus(MOMENT));
        // The next commit of the partition may omit the retention, and a group may have become empty only now.
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 2, 1))));
        Wait.result(groups().writeGroups(held, List.of(stable("left", Set.of("t"), member("m", null)))));
        Wait.result(groups().writeGroups(held, List.of(emptied("left"))));
        Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION)));
        assertThat(offsetsOf("g")).hasSize(3);
        elapse(MOMENT);
        Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION)));
        assertThat(offsetsOf("g")).extracting(CommittedOffset::partition).containsExactlyInAnyOrder(1, 2);
        assertThat(offsetsOf("left")).hasSize(1);
        elapse(shorter);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly("left");
        elapse(RETENTION);
        Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION)));
        assertThat(offsetsOf("g")).extracting(CommittedOffset::partition).containsExactly(1);
        elapse(RETENTION);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly("g");
    }

    @Test
    default void aGroupWithoutMembersAndOffsetsIsDeleted() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().writeGroups(held, List.of(emptied("empty"), stable("members", null, member("m", null)))));
        Wait.result(groups().commitOffsets(held, List.of(commit("deleted-topic", topic, 0, 1))));
        Wait.result(metadata().deleteTopics(List.of(topic)));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactlyInAnyOrder("empty", "deleted-topic");
        assertThat(allGroups()).extracting(StoredGroup::groupId).containsExactly("members");
    }

    @Test
    default void onlyTheHeldSlotsExpire() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        String other = idOutsideOf("g");
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1), commit(other, topic, 0, 1))));
        elapse(RETENTION);
        Map<Integer, Long> one = Map.of(CoordinatorSlots.of("g"), held.getOrDefault(CoordinatorSlots.of("g"), 0L));
        assertThat(Wait.result(groups().expireOffsets(one, OffsetRetention.of(RETENTION))))
                .containsExactly("g");
        assertThat(offsetsOf(other)).hasSize(1);
    }

    private static OffsetCommit keptFor(String group, UUID topic, int partition, Duration retention) {
        return new OffsetCommit(new OffsetKey(group, topic, partition), 1, -1, "", retention);
    }

    private Set<String> expireByDefault(Map<Integer, Long> held) {
        return Wait.result(
                groups().expireOffsets(held, BrokerSettings.DEFAULTS.groups().offsetsRetention()));
    }

    @Test
    default void byDefaultOnlyTemporaryGroupsExpireWithinAYear() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        List<String> temporary = List.of("console-consumer-4711", "cache-" + GENERATED, GENERATED.replace("-", ""));
        List<String> permanent = List.of("assigned", "classic", "consumer", "streams", "console-consumer-of-bob");
        Wait.result(groups().writeGroups(
                        held,
                        List.of(
                                emptied("classic"),
                                EpochGroupWrite.of(EpochGroupSnapshot.empty("consumer", GroupType.CONSUMER)),
                                EpochGroupWrite.of(EpochGroupSnapshot.empty("streams", GroupType.STREAMS)),
                                stable("unsubscribed", Set.of("other"), member("m", null)))));
        Wait.result(groups().commitOffsets(
                        held,
                        Stream.of(temporary, permanent, List.of("unsubscribed"))
                                .flatMap(List::stream)
                                .map(group -> commit(group, topic, 0, 1))
                                .toList()));

        elapse(Duration.ofDays(6));
        assertThat(expireByDefault(held)).isEmpty();
        elapse(Duration.ofDays(2));
        assertThat(expireByDefault(held)).containsExactlyInAnyOrderElementsOf(temporary);
        elapse(Duration.ofDays(356));
        assertThat(expireByDefault(held)).isEmpty();
        assertThat(offsetsOf("unsubscribed")).hasSize(1);
        elapse(Duration.ofDays(2));
        assertThat(expireByDefault(held)).containsExactlyInAnyOrderElementsOf(permanent);
        assertThat(offsetsOf("unsubscribed")).isEmpty();
    }

    @Test
    default void aGroupWithAUuidIsPermanentOnceItIsJoinedAgainOrHasLivedLong() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        String once = "once-" + GENERATED;
        String classic = "classic-" + GENERATED;
        String consumer = "consumer-" + GENERATED;
        String lasting = "lasting-" + GENERATED;
        Wait.result(groups().commitOffsets(held, List.of(commit(lasting, topic, 0, 1))));
        elapse(Duration.ofDays(8));
        for (String group : List.of(once, classic, consumer)) {
            Wait.result(groups().writeGroups(held, List.of(stable(group, Set.of("t"), member("m", null)))));
            Wait.result(
                    groups().commitOffsets(held, List.of(commit(group, topic, 0, 1), commit(lasting, topic, 0, 2))));
            Wait.result(groups().writeGroups(held, List.of(emptied(group))));
        }
        Wait.result(groups().writeGroups(
                        held,
                        List.of(
                                stable(classic, Set.of("t"), member("m", null)),
                                EpochGroupWrite.of(EpochGroups.group(
                                        consumer, GroupType.CONSUMER, "t", EpochGroups.member(0, "m"))))));
        Wait.result(groups().writeGroups(held, List.of(emptied(classic), emptied(consumer))));

        elapse(Duration.ofDays(8));

        assertThat(expireByDefault(held)).containsExactly(once);
    }

    @Test
    default void aCommitInADeletedTopicDoesNotMakeAGroupPermanent() {
        UUID kept = topic("kept");
        UUID deleted = topic("deleted");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(commit(GENERATED, kept, 0, 1))));
        elapse(Duration.ofDays(8));
        Wait.result(groups().commitOffsets(held, List.of(commit(GENERATED, deleted, 0, 1))));
        Wait.result(metadata().deleteTopics(List.of(deleted)));

        assertThat(expireByDefault(held)).containsExactly(GENERATED);
    }

    @Test
    default void eachOffsetOfALibraryExpiresByItsOwnCommit() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1))));
        elapse(Duration.ofDays(366));
        Wait.result(groups().commitOffsets(
                        held,
                        List.of(new OffsetCommit(new OffsetKey("g", topic, 1), 5, 0, LibraryOffsets.KEEP, null))));

        assertThat(expireByDefault(held)).isEmpty();
        assertThat(offsetsOf("g")).extracting(CommittedOffset::partition).containsExactly(1);
    }

    @Test
    default void theYearOfALibrarysOffsetCountsFromItsLastMember() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().writeGroups(held, List.of(stable("g", Set.of("t"), member("m", null)))));
        Wait.result(groups().commitOffsets(
                        held,
                        List.of(new OffsetCommit(new OffsetKey("g", topic, 0), 5, 0, LibraryOffsets.KEEP, null))));
        elapse(Duration.ofDays(300));
        Wait.result(groups().writeGroups(held, List.of(emptied("g"))));

        elapse(Duration.ofDays(364));
        assertThat(expireByDefault(held)).isEmpty();
        elapse(Duration.ofDays(2));
        assertThat(expireByDefault(held)).containsExactly("g");
    }

    @Test
    default void theConsumersThatATopicNamesKeepTheirOffsets() {
        UUID topic = UUID.randomUUID();
        Map<Integer, Long> held = held();
        Map<String, String> configs = Map.of(RetentionConsumers.NAMES, "billing,audit-*");
        Wait.result(metadata().createTopics(List.of(new NewTopic(topic, "t", false, List.of(List.of(1)), configs))));
        Wait.result(groups().commitOffsets(
                        held,
                        Stream.of("billing", "billing-2", "audit-2", "audit")
                                .map(group -> commit(group, topic, 0, 1))
                                .toList()));
        elapse(Duration.ofDays(366));

        assertThat(expireByDefault(held)).containsExactlyInAnyOrder("billing-2", "audit");
    }

    @Test
    default void anExplicitRetentionAppliesToEveryGroup() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        OffsetRetention month = BrokerSettings.of(Map.of("offsets.retention.minutes", "43200"))
                .groups()
                .offsetsRetention();
        Wait.result(groups().commitOffsets(
                        held,
                        List.of(
                                new OffsetCommit(new OffsetKey("library", topic, 0), 5, 0, LibraryOffsets.KEEP, null),
                                commit(GENERATED, topic, 0, 1))));

        elapse(Duration.ofDays(29));
        assertThat(Wait.result(groups().expireOffsets(held, month))).isEmpty();
        elapse(Duration.ofDays(2));
        assertThat(Wait.result(groups().expireOffsets(held, month))).containsExactlyInAnyOrder("library", GENERATED);
    }
}
