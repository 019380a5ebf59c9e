package io.rowlock.broker.coordinator.store;

import static io.rowlock.broker.coordinator.store.GroupStoreFixture.commit;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.committed;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.LibraryOffsets;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The offsets that groups get in added partitions and in re-created topics. */
public interface FirstOffsetContract extends GroupStoreFixture {

    private static OffsetCommit marked(String group, UUID topic, int partition, String metadata) {
        return new OffsetCommit(new OffsetKey(group, topic, partition), 5, -1, metadata, null);
    }

    private Set<String> expire(Map<Integer, Long> held) {
        return Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION)));
    }

    private void addPartition(UUID topic, int index) {
        Wait.result(metadata()
                .addPartitions(List.of(new NewPartitions(topic, index, List.of(List.of(1))).withOffsets())));
    }

    @Test
    default void anAddedPartitionGetsAnOffsetForEachGroupOfItsTopic() {
        UUID topic = topic("t");
        UUID other = topic("other");
        Wait.result(groups().commitOffsets(
                        held(),
                        List.of(
                                commit("stock", topic, 0, 5),
                                commit("elsewhere", other, 0, 5),
                                new OffsetCommit(new OffsetKey("sql", topic, 0), 5, 0, LibraryOffsets.SQL, null))));

        Wait.result(metadata()
                .addPartitions(List.of(
                        new NewPartitions(topic, 1, List.of(List.of(1))).withOffsets(),
                        new NewPartitions(other, 1, List.of(List.of(1))))));

        assertThat(offsetsOf("stock"))
                .containsExactlyInAnyOrder(committed(topic, 0, 5), new CommittedOffset(topic, 1, 0, -1, ""));
        assertThat(offsetsOf("sql")).contains(new CommittedOffset(topic, 1, 0, -1, LibraryOffsets.SQL));
        assertThat(offsetsOf("elsewhere")).hasSize(1);
    }

    @Test
    default void aLibrarysGroupStartsAtTheBeginningOfARecreatedTopic() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(
                        held,
                        Stream.of("sql", "deleted")
                                .map(group -> new OffsetCommit(
                                        new OffsetKey(group, topic, 0), 5, 0, LibraryOffsets.SQL, null))
                                .toList()));

        Wait.result(metadata().deleteTopics(List.of(topic)));
        Wait.result(groups().deleteGroups(held, Set.of("deleted")));
        Wait.result(groups().expireOffsets(held, OffsetRetention.of(Duration.ofDays(1))));
        UUID next = topic("t");

        assertThat(offsetsOf("sql")).contains(new CommittedOffset(next, 0, 0, -1, LibraryOffsets.SQL));
        assertThat(offsetsOf("deleted")).isEmpty();
    }

    @Test
    default void aFirstOffsetHasTheLibrarysMarkAlthoughAToolCommittedLater() {
        UUID topic = topic("t");
        addPartition(topic, 1);
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(marked("g", topic, 0, LibraryOffsets.SQL))));
        elapse(Duration.ofMinutes(1));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 1, 7))));

        addPartition(topic, 2);

        assertThat(offsetsOf("g")).contains(new CommittedOffset(topic, 2, 0, -1, LibraryOffsets.SQL));
    }

    @Test
    default void aFirstOffsetReplacesNoCommit() {
        UUID topic = topic("t");
        Wait.result(groups().commitOffsets(held(), List.of(commit("g", topic, 1, 7))));

        addPartition(topic, 1);

        assertThat(offsetsOf("g")).containsExactly(committed(topic, 1, 7));
    }

    @Test
    default void theOffsetOfAnAddedPartitionExpiresWithTheGroupsOthers() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(marked("g", topic, 0, LibraryOffsets.KEEP))));
        elapse(RETENTION);

        addPartition(topic, 1);

        assertThat(offsetsOf("g")).hasSize(2);
        assertThat(expire(held)).containsExactly("g");
    }

    @Test
    default void aLibrarysRetentionStartsAgainInARecreatedTopic() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(marked("g", topic, 0, LibraryOffsets.KEEP))));
        elapse(RETENTION);
        Wait.result(metadata().deleteTopics(List.of(topic)));
        UUID next = topic("t");

        assertThat(expire(held)).isEmpty();
        assertThat(offsetsOf("g")).containsExactly(new CommittedOffset(next, 0, 0, -1, LibraryOffsets.KEEP));
        elapse(RETENTION);
        assertThat(expire(held)).containsExactly("g");
    }

    @Test
    default void theGroupOfADeletedTopicIsKeptForAMonth() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(marked("g", topic, 0, LibraryOffsets.KEEP))));
        Wait.result(metadata().deleteTopics(List.of(topic)));
        assertThat(offsetsOf("g")).isEmpty();

        elapse(Duration.ofDays(29));
        assertThat(expire(held)).isEmpty();
        elapse(Duration.ofDays(2));
        assertThat(expire(held)).containsExactly("g");
        topic("t");
        assertThat(offsetsOf("g")).isEmpty();
    }
}
