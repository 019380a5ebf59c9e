package io.rowlock.broker.coordinator.store;

import static io.rowlock.broker.coordinator.store.GroupStoreFixture.assertDefect;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.commit;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.committed;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.emptied;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.member;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.slots;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupWrite;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writing, loading and deleting groups. */
public interface GroupStateContract extends GroupStoreFixture {

    @Test
    default void everyStringOfAGroupMayContainNul() {
        Map<Integer, Long> held = held();
        List<GroupSnapshot> written = new ArrayList<>();
        for (String odd : oddTexts()) {
            Bytes none = Bytes.of(new byte[0]);
            MemberSnapshot member =
                    new MemberSnapshot(odd, odd, odd, odd, 1, 2, List.of(new JoinProtocol(odd, none)), none);
            written.add(
                    new GroupSnapshot(odd, ClassicGroupState.STABLE, odd, 1, odd, odd, Set.of(odd), List.of(member)));
        }
        Wait.result(groups().writeGroups(held, written));
        assertThat(allGroups()).containsExactlyInAnyOrderElementsOf(written);

        Wait.result(groups().deleteGroups(held, Set.of(written.remove(0).groupId())));
        assertThat(allGroups()).containsExactlyInAnyOrderElementsOf(written);
    }

    @Test
    default void groupIdAndMetadataOfAnOffsetMayContainNul() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        List<OffsetCommit> commits = oddTexts().stream()
                .map(odd -> new OffsetCommit(new OffsetKey(odd, topic, 0), 1, -1, odd, null))
                .toList();
        Wait.result(groups().commitOffsets(held, commits));
        for (String odd : oddTexts()) {
            assertThat(offsetsOf(odd)).containsExactly(new CommittedOffset(topic, 0, 1, -1, odd));

            // A single commit under a single slot has its own statement.
            int slot = CoordinatorSlots.of(odd);
            OffsetKey key = new OffsetKey(odd, topic, 0);
            Wait.result(groups().commitOffsets(
                            Map.of(slot, Objects.requireNonNull(held.get(slot))),
                            List.of(new OffsetCommit(key, 2, -1, odd + "\0", null))));
            assertThat(Wait.result(groups().fetchOffsets(List.of(new CommittedOffsetQuery(odd, Set.of(topic))))))
                    .containsExactly(List.of(new CommittedOffset(topic, 0, 2, -1, odd + "\0")));

            Wait.result(groups().deleteOffsets(held, List.of(key)));
            assertThat(offsetsOf(odd)).isEmpty();
        }
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactlyInAnyOrderElementsOf(oddTexts());
    }

    @Test
    default void theLongestIdOfAGroupFits() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        // Incompressible characters.
        StringBuilder random = new StringBuilder();
        for (int i = 0; random.length() < WriteValidator.GROUP_ID_BYTES_MAX; i++) {
            random.append(UUID.nameUUIDFromBytes(new byte[] {(byte) i}));
        }
        String longest = random.substring(0, WriteValidator.GROUP_ID_BYTES_MAX - 3) + "\u20ac";
        assertThat(longest.getBytes(StandardCharsets.UTF_8)).hasSize(WriteValidator.GROUP_ID_BYTES_MAX);
        String longer = longest.substring(1) + "xx";
        GroupSnapshot group = stable(longest, Set.of(), member(longer.repeat(10), longer.repeat(10)));
        Wait.result(groups().writeGroups(held, List.of(group)));
        Wait.result(groups().commitOffsets(held, List.of(commit(longest, topic, 0, 1))));
        assertThat(allGroups()).containsExactly(group);
        assertThat(offsetsOf(longest)).hasSize(1);
        assertDefect(groups().writeGroups(held, List.of(GroupSnapshot.empty(longer))));
        assertDefect(groups().commitOffsets(held, List.of(commit(longer, topic, 0, 1))));
        assertThat(allGroups()).hasSize(1);
    }

    @Test
    default void aGroupIsFoundAsItWasWritten() {
        GroupSnapshot group = stable("g", Set.of("a", "b"), member("m1", "instance"), member("m2", null));
        Wait.result(groups().writeGroups(held(), List.of(group)));
        assertThat(allGroups()).containsExactly(group);
    }

    @Test
    default void everyPhaseIsFoundAsItWasWritten() {
        Map<Integer, Long> held = held();
        List<GroupSnapshot> written = new ArrayList<>();
        for (ClassicGroupState phase : ClassicGroupState.values()) {
            written.add(new GroupSnapshot("g-" + phase, phase, "connect", 7, null, null, null, List.of()));
        }
        Wait.result(groups().writeGroups(held, written));
        assertThat(allGroups()).containsExactlyInAnyOrderElementsOf(written);
    }

    @Test
    default void aGroupIsRewrittenWhole() {
        Map<Integer, Long> held = held();
        Wait.result(groups().writeGroups(
                        held,
                        List.of(
                                stable("g", Set.of("a"), member("gone", "i1"), member("stays", "i2")),
                                stable("untouched", null, member("gone", "i1")))));
        // The instance of the member that went comes back with another member id.
        GroupSnapshot rewritten = stable("g", null, member("stays", null), member("came", "i1"));
        Wait.result(groups().writeGroups(held, List.of(rewritten)));
        assertThat(allGroups()).containsExactlyInAnyOrder(rewritten, stable("untouched", null, member("gone", "i1")));
        Wait.result(groups().writeGroups(held, List.of(emptied("g"))));
        assertThat(allGroups())
                .containsExactlyInAnyOrder(emptied("g"), stable("untouched", null, member("gone", "i1")));
    }

    @Test
    default void onlyTheGroupsOfTheseSlotsAreLoaded() {
        List<GroupSnapshot> written = IntStream.range(0, 200)
                .mapToObj(i -> GroupSnapshot.empty("group-" + i))
                .toList();
        Wait.result(groups().writeGroups(held(), written));
        List<StoredGroup> some = Wait.result(secondGroups().loadGroups(slots(10, 30)));
        assertThat(some)
                .containsExactlyInAnyOrderElementsOf(written.stream()
                        .filter(group -> slots(10, 30).contains(CoordinatorSlots.of(group.groupId())))
                        .toList());
        assertThat(some).isNotEmpty();
        assertThat(Wait.result(groups().loadGroups(Set.of()))).isEmpty();
    }

    @Test
    default void rewritingAGroupKeepsItsOffsets() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 5))));
        Wait.result(groups().writeGroups(held, List.of(stable("g", null, member("m", null)))));
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 5));
    }

    @Test
    default void aDeletedGroupIsGoneWithItsOffsets() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().writeGroups(held, List.of(stable("g", null, member("m", null)), emptied("other"))));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 5), commit("other", topic, 0, 6))));
        assertThat(Wait.result(groups().deleteGroups(held, Set.of("g", "unknown"))))
                .isEmpty();
        assertThat(allGroups()).containsExactly(emptied("other"));
        assertThat(offsetsOf("g")).isEmpty();
        assertThat(offsetsOf("other")).hasSize(1);
    }

    @Test
    default void namesInEveryScriptArePersisted() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        String id = "gruppe äöü 組 \ud83d\udd12 \"quoted\" \\ {a,b} NULL";
        GroupSnapshot group = stable(id, Set.of("a", "NULL", "b,c", "\"\\"), member("m\t\n" + id, id));
        Wait.result(groups().writeGroups(held, List.of(group)));
        OffsetCommit commit = new OffsetCommit(new OffsetKey(id, topic, 0), 1, 2, id, null);
        Wait.result(groups().commitOffsets(held, List.of(commit)));
        assertThat(allGroups()).containsExactly(group);
        assertThat(offsetsOf(id)).containsExactly(new CommittedOffset(topic, 0, 1, 2, id));
    }

    @Test
    default void anEpochGroupIsLoadedAsItWasWritten() {
        Map<Integer, Long> held = held();
        List<EpochGroupSnapshot> written = oddTexts().stream()
                .map(odd -> EpochGroups.group(
                        odd, GroupType.STREAMS, odd, EpochGroups.member(0, odd), EpochGroups.member(7, "m")))
                .toList();
        Wait.result(groups().writeGroups(
                        held, written.stream().map(EpochGroupWrite::of).toList()));
        assertThat(allGroups()).containsExactlyInAnyOrderElementsOf(written);
    }

    @Test
    default void aWriteOfAnEpochGroupChangesOnlyItsListedMembers() {
        Map<Integer, Long> held = held();
        EpochMemberSnapshot unchanged = EpochGroups.member(0, "unchanged");
        EpochGroupSnapshot other = EpochGroups.group("other", GroupType.SHARE, "t", EpochGroups.member(2, "stays"));
        EpochGroupSnapshot before = EpochGroups.group(
                "g", GroupType.CONSUMER, "t", unchanged, EpochGroups.member(1, "old"), EpochGroups.member(2, "leaves"));
        EpochGroupSnapshot after = EpochGroups.group(
                "g", GroupType.CONSUMER, "u", unchanged, EpochGroups.member(1, "new"), EpochGroups.member(3, "joins"));
        Wait.result(groups().writeGroups(held, List.of(EpochGroupWrite.of(before), EpochGroupWrite.of(other))));

        EpochGroupWrite write = EpochGroupWrite.between(before, after, null);
        assertThat(write.changed().members())
                .extracting(EpochMemberSnapshot::number)
                .containsExactly(1, 3);
        for (int attempt = 0; attempt < 2; attempt++) {
            Wait.result(groups().writeGroups(held, List.of(write)));
            assertThat(allGroups()).containsExactlyInAnyOrder(after, other);
        }

        // The write is lost or not. Its successor repeats it.
        Wait.result(groups().writeGroups(held, List.of(EpochGroupWrite.of(before))));
        Wait.result(groups().writeGroups(held, List.of(EpochGroupWrite.between(after, after, write))));
        assertThat(allGroups()).containsExactlyInAnyOrder(after, other);
    }

    @Test
    default void aGroupChangesItsTypeAndKeepsItsOffsets() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        GroupSnapshot classic = stable("g", Set.of("t"), member("a", null), member("b", "i"));
        EpochGroupSnapshot consumer =
                EpochGroups.group("g", GroupType.CONSUMER, "t", EpochGroups.member(1, "b"), EpochGroups.member(5, "c"));
        Wait.result(groups().writeGroups(held, List.of(classic)));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1))));

        Wait.result(groups().writeGroups(held, List.of(EpochGroupWrite.of(consumer), emptied("h"))));
        assertThat(allGroups()).containsExactlyInAnyOrder(consumer, emptied("h"));
        Wait.result(groups().writeGroups(held, List.of(classic)));
        assertThat(allGroups()).containsExactlyInAnyOrder(classic, emptied("h"));
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 1));
    }

    @Test
    default void aFormerCoordinatorCannotWriteAnEpochGroup() {
        Map<Integer, Long> stale = held();
        EpochGroupSnapshot group = EpochGroups.group("g", GroupType.CONSUMER, "t", EpochGroups.member(0, "m"));
        Wait.result(groups().writeGroups(held(), List.of(EpochGroupWrite.of(group))));
        assertThat(Wait.result(groups().writeGroups(stale, List.of(EpochGroupWrite.of(group.withMembers(List.of()))))))
                .contains(CoordinatorSlots.of("g"));
        assertThat(allGroups()).containsExactly(group);
    }

    private static List<String> oddTexts() {
        return List.of("a\0b", "\0", "a\\0b", "\\\0", StoredText.encode("a\0b"), StoredText.encodeGroupId("a\0b"));
    }
}
