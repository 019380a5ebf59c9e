package io.rowlock.broker.coordinator.store;

import static io.rowlock.broker.coordinator.store.GroupStoreFixture.commit;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.committed;
import static io.rowlock.broker.coordinator.store.group.OffsetCopy.Outcome.COMMITTED_LOCALLY;
import static io.rowlock.broker.coordinator.store.group.OffsetCopy.Outcome.STALE;
import static io.rowlock.broker.coordinator.store.group.OffsetCopy.Outcome.STORED;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Storing the offsets that links copy. */
public interface CopiedOffsetContract extends GroupStoreFixture {

    private static OffsetCopy copy(long readAtMillis, OffsetCommit... offsets) {
        return new OffsetCopy(offsets[0].key().groupId(), List.of(offsets), readAtMillis, Map.of());
    }

    private List<OffsetCopy.Outcome> store(Map<Integer, Long> held, OffsetCopy... copies) {
        OffsetCopy.Result result = Wait.result(groups().copyOffsets(held, List.of(copies)));
        assertThat(result.lostSlots()).isEmpty();
        return result.outcomes();
    }

    @Test
    default void aCopyKeepsTheMetadataButNoLeaderEpoch() {
        UUID topic = topic("t");
        OffsetCommit offset = new OffsetCommit(new OffsetKey("g", topic, 0), 7, 9, "no\0te", null);
        assertThat(store(held(), copy(1, offset, commit("g", UUID.randomUUID(), 0, 1))))
                .containsExactly(STORED);
        assertThat(offsetsOf("g")).containsExactly(new CommittedOffset(topic, 0, 7, -1, "no\0te"));
        assertThat(allGroups()).containsExactly(GroupSnapshot.empty("g"));
    }

    @Test
    default void aLateCopyWritesNothing() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        store(held, copy(10, commit("g", topic, 0, 9)));
        assertThat(store(held, copy(20, commit("g", topic, 0, 5)))).containsExactly(STORED);
        assertThat(store(held, copy(19, commit("g", topic, 0, 7), commit("g", topic, 1, 7))))
                .containsExactly(STALE);
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 5));
    }

    @Test
    default void theOffsetOfADeletedTopicMakesNoCopyStale() {
        UUID topic = topic("t");
        UUID deleted = topic("deleted");
        Map<Integer, Long> held = held();
        store(held, copy(20, commit("g", deleted, 0, 9)));
        Wait.result(metadata().deleteTopics(List.of(deleted)));

        assertThat(store(held, copy(19, commit("g", deleted, 0, 7), commit("g", topic, 0, 7))))
                .containsExactly(STORED);
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 7));
    }

    @Test
    default void aLocalCommitStopsTheCopiesThatIncludeItsTopic() {
        UUID topic = topic("t");
        UUID other = topic("other");
        Map<Integer, Long> held = held();
        store(held, copy(1, commit("g", topic, 0, 1), commit("g", topic, 1, 1)));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1), commit("h", other, 0, 3))));
        assertThat(store(
                        held(),
                        copy(2, commit("g", topic, 1, 2), commit("g", other, 0, 2)),
                        copy(2, commit("h", topic, 0, 2))))
                .containsExactly(COMMITTED_LOCALLY, STORED);
        assertThat(offsetsOf("g")).containsExactlyInAnyOrder(committed(topic, 0, 1), committed(topic, 1, 1));
        assertThat(offsetsOf("h")).containsExactlyInAnyOrder(committed(topic, 0, 2), committed(other, 0, 3));
    }

    @Test
    default void aFailbackReplacesOnlyEarlierCommits() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(
                        held, List.of(new OffsetCommit(new OffsetKey("g", topic, 0), 1, 4, "old", Duration.ZERO))));
        List<OffsetCommit> offsets = List.of(commit("g", topic, 0, 8));
        long inTheFarFuture = Duration.ofDays(365_000).toMillis();
        assertThat(store(held, new OffsetCopy("g", offsets, 1, Map.of(topic, 0L))))
                .containsExactly(COMMITTED_LOCALLY);
        assertThat(store(held, new OffsetCopy("g", offsets, 1, Map.of(topic, inTheFarFuture))))
                .containsExactly(STORED);
        Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION)));
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 8));
    }

    @Test
    default void aCopyUnderALostSlotWritesNothing() {
        UUID topic = topic("t");
        Map<Integer, Long> former = held();
        held();
        assertThat(Wait.result(groups().copyOffsets(former, List.of(copy(1, commit("g", topic, 0, 1)))))
                        .lostSlots())
                .contains(CoordinatorSlots.of("g"));
        assertThat(allGroups()).isEmpty();
    }

    @Test
    default void aCopyOutlivesAShortRetentionWhileItIsRefreshed() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Duration retention = Duration.ofMinutes(1);
        for (int hour = 0; hour < 3; hour++) {
            store(held, copy(hour, commit("g", topic, 0, 1)));
            elapse(Duration.ofMinutes(70));
            assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(retention))))
                    .isEmpty();
        }
        elapse(Duration.ofHours(1));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(retention))))
                .containsExactly("g");
    }
}
