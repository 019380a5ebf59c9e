package io.rowlock.broker.coordinator.store;

import static io.rowlock.broker.coordinator.store.GroupStoreFixture.commit;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.committed;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.lost;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.member;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.OffsetPage;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Committing, fetching and deleting offsets. */
public interface CommittedOffsetContract extends GroupStoreFixture {

    @Test
    default void aCommittedOffsetIsFoundAsItWasWritten() {
        UUID topic = topic("t");
        OffsetCommit commit = new OffsetCommit(new OffsetKey("g", topic, 3), Long.MAX_VALUE, 9, "note", null);
        Wait.result(groups().commitOffsets(held(), List.of(commit)));
        assertThat(Wait.result(secondGroups().fetchOffsets(List.of(new CommittedOffsetQuery("g", null)))))
                .containsExactly(List.of(new CommittedOffset(topic, 3, Long.MAX_VALUE, 9, "note")));
    }

    @Test
    default void aScanReturnsEachOffsetOnceWithAnyPageSize() {
        UUID one = topic("one");
        UUID two = topic("two");
        List<OffsetCommit> commits = new ArrayList<>();
        for (String group : List.of("", "B", "a", "with\0nul", "\u00e4")) {
            commits.add(commit(group, one, 0, 1));
            commits.add(commit(group, one, 1, 2));
            commits.add(new OffsetCommit(new OffsetKey(group, two, 0), 3, 9, "note\0", null));
        }
        Wait.result(groups().commitOffsets(held(), commits));
        for (int limit : List.of(1, 4, commits.size(), 100)) {
            List<OffsetPage.Entry> found = new ArrayList<>();
            OffsetKey after = null;
            do {
                OffsetPage page = Wait.result(secondGroups().scanOffsets(after, limit));
                assertThat(page.entries()).hasSizeLessThanOrEqualTo(limit);
                found.addAll(page.entries());
                after = page.next();
            } while (after != null);
            assertThat(found)
                    .allMatch(each -> each.committedAtMillis() > 0)
                    .map(each -> new OffsetCommit(
                            new OffsetKey(
                                    each.groupId(),
                                    each.offset().topicId(),
                                    each.offset().partition()),
                            each.offset().offset(),
                            each.offset().leaderEpoch(),
                            each.offset().metadata(),
                            null))
                    .containsExactlyInAnyOrderElementsOf(commits);
        }
    }

    /** kafkajs commits -2 to send a group back to the beginning, and Kafka keeps any number. */
    @Test
    default void sentinelOffsetsArePersisted() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        List<OffsetCommit> commits = List.of(commit("g", topic, 0, -2), commit("g", topic, 1, -1));
        assertThat(lost(groups().commitOffsets(held, commits))).isEmpty();
        assertThat(offsetsOf("g")).containsExactlyInAnyOrder(committed(topic, 0, -2), committed(topic, 1, -1));
    }

    @Test
    default void aCommitMakesAGroupWithoutMembers() {
        UUID topic = topic("t");
        Wait.result(groups().commitOffsets(held(), List.of(commit("g", topic, 0, 1))));
        assertThat(allGroups()).containsExactly(GroupSnapshot.empty("g"));
    }

    @Test
    default void aCommitLeavesAGroupAsItIs() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        GroupSnapshot group = stable("g", Set.of("t"), member("m", null));
        Wait.result(groups().writeGroups(held, List.of(group)));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1))));
        assertThat(allGroups()).containsExactly(group);
    }

    @Test
    default void theLastCommitWins() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(
                        held,
                        List.of(
                                commit("g", topic, 0, 7),
                                commit("g", topic, 1, 1),
                                commit("h", topic, 0, 3),
                                commit("g", topic, 0, 5))));
        assertThat(offsetsOf("g")).containsExactlyInAnyOrder(committed(topic, 0, 5), committed(topic, 1, 1));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 2))));
        assertThat(offsetsOf("g")).containsExactlyInAnyOrder(committed(topic, 0, 2), committed(topic, 1, 1));
        assertThat(offsetsOf("h")).containsExactly(committed(topic, 0, 3));
    }

    @Test
    default void anOffsetOfAMissingTopicIsSkippedAndReported() {
        UUID topic = topic("t");
        UUID gone = topic("gone");
        UUID unknown = UUID.randomUUID();
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1), commit("g", gone, 0, 1))));
        Wait.result(metadata().deleteTopics(List.of(gone)));
        GroupStore.CommitResult kept = Wait.result(groups().commitOffsets(
                        held,
                        List.of(
                                commit("g", unknown, 0, 1),
                                commit("g", gone, 0, 1),
                                commit("g", topic, 0, 2),
                                commit("only-unknown", unknown, 0, 3))));
        assertThat(kept).isEqualTo(new GroupStore.CommitResult(Set.of(), Set.of(unknown, gone)));
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 2));
        assertThat(offsetsOf("only-unknown")).isEmpty();
        Map<Integer, Long> one = Map.of(CoordinatorSlots.of("g"), held.getOrDefault(CoordinatorSlots.of("g"), 0L));
        assertThat(Wait.result(groups().commitOffsets(one, List.of(commit("g", gone, 0, 1)))))
                .isEqualTo(new GroupStore.CommitResult(Set.of(), Set.of(gone)));
        assertThat(Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 3)))))
                .isEqualTo(new GroupStore.CommitResult(Set.of(), Set.of()));
    }

    @Test
    default void theOffsetsOfADeletedTopicAreGone() {
        UUID gone = topic("gone");
        UUID stays = topic("stays");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(commit("g", gone, 0, 1), commit("g", stays, 0, 2))));
        Wait.result(metadata().deleteTopics(List.of(gone)));
        assertThat(offsetsOf("g")).containsExactly(committed(stays, 0, 2));
        topic("gone");
        assertThat(offsetsOf("g")).containsExactly(committed(stays, 0, 2));
    }

    @Test
    default void resultsAreInQueryOrder() {
        UUID t = topic("t");
        UUID u = topic("u");
        Wait.result(groups().commitOffsets(
                        held(),
                        List.of(
                                commit("g", t, 0, 1),
                                commit("g", t, 1, 2),
                                commit("g", u, 0, 3),
                                commit("h", u, 0, 4))));
        List<List<CommittedOffset>> answers = Wait.result(groups().fetchOffsets(List.of(
                new CommittedOffsetQuery("h", null),
                new CommittedOffsetQuery("unknown", null),
                new CommittedOffsetQuery("g", Set.of(t, UUID.randomUUID())),
                new CommittedOffsetQuery("g", Set.of()),
                new CommittedOffsetQuery("g", null),
                new CommittedOffsetQuery("g", Set.of(u)))));
        assertThat(answers).hasSize(6);
        assertThat(answers.get(0)).containsExactly(committed(u, 0, 4));
        assertThat(answers.get(1)).isEmpty();
        assertThat(answers.get(2)).containsExactlyInAnyOrder(committed(t, 0, 1), committed(t, 1, 2));
        assertThat(answers.get(3)).isEmpty();
        assertThat(answers.get(4))
                .containsExactlyInAnyOrder(committed(t, 0, 1), committed(t, 1, 2), committed(u, 0, 3));
        assertThat(answers.get(5)).containsExactly(committed(u, 0, 3));
        assertThat(Wait.result(groups().fetchOffsets(List.of()))).isEmpty();
    }

    @Test
    default void deletedOffsetsAreGone() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(
                        held, List.of(commit("g", topic, 0, 1), commit("g", topic, 1, 2), commit("h", topic, 0, 3))));
        Collection<Integer> lost = Wait.result(groups().deleteOffsets(
                        held,
                        List.of(
                                new OffsetKey("g", topic, 0),
                                new OffsetKey("g", topic, 9),
                                new OffsetKey("unknown", topic, 0))));
        assertThat(lost).isEmpty();
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 1, 2));
        assertThat(offsetsOf("h")).containsExactly(committed(topic, 0, 3));
    }

    @Test
    default void manyAreWrittenAtOnce() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        for (int round = 1; round <= 2; round++) {
            long offset = round;
            List<OffsetCommit> commits = IntStream.range(0, 10_000)
                    .mapToObj(i -> commit("g" + i % 100, topic, i / 100, offset))
                    .toList();
            assertThat(lost(groups().commitOffsets(held, commits))).isEmpty();
        }
        assertThat(allGroups()).hasSize(100);
        for (int group = 0; group < 100; group += 33) {
            assertThat(offsetsOf("g" + group)).hasSize(100).allMatch(one -> one.offset() == 2);
        }
        assertThat(lost(groups().commitOffsets(held, List.of()))).isEmpty();
        assertThat(Wait.result(groups().writeGroups(held, List.of()))).isEmpty();
        assertThat(Wait.result(groups().deleteOffsets(held, List.of()))).isEmpty();
        assertThat(Wait.result(groups().deleteGroups(held, Set.of()))).isEmpty();
    }

    @Test
    default void aRepeatedCommitOfAMemberUndoesEachChangeInBetween() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        OffsetCommit same = new OffsetCommit(new OffsetKey("g", topic, 0), 7, -1, "", null, true);
        OffsetCommit other = commit("g", topic, 0, 8);
        List<Supplier<CompletionStage<?>>> changes = List.of(
                () -> groups().commitOffsets(held, List.of(same)),
                () -> groups().commitOffsets(held, List.of(other)),
                () -> groups().commitOffsets(held, List.of(other, same, other)),
                () -> groups().deleteOffsets(held, List.of(same.key())),
                () -> groups().deleteGroups(held, Set.of("g")),
                () -> groups().expireOffsets(held, OffsetRetention.of(Duration.ZERO)));
        for (Supplier<CompletionStage<?>> change : changes) {
            Wait.result(change.get());
            Wait.result(groups().commitOffsets(held, List.of(same)));
            assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 7));
        }
        Wait.result(groups().commitOffsets(held, List.of(other, same)));
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 7));

        Wait.result(secondGroups().commitOffsets(held(), List.of(other)));
        assertThat(lost(groups().commitOffsets(held, List.of(same)))).contains(CoordinatorSlots.of("g"));
        Wait.result(groups().commitOffsets(held(), List.of(same)));
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 7));
    }
}
