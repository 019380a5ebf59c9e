package io.rowlock.broker.coordinator.store;

import static io.rowlock.broker.coordinator.store.GroupExpiryContract.MOMENT;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.commit;
import static io.rowlock.broker.coordinator.store.GroupStoreFixture.committed;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The expiry of offsets and groups that a transaction writes to. */
public interface PendingOffsetExpiryContract extends GroupStoreFixture {

    @Test
    default void anOffsetDoesNotExpireWhileItsPartitionHasAPendingOne() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 1), commit("g", topic, 1, 2))));
        elapse(RETENTION);
        begin(held, commit("g", topic, 0, 10));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        write(held, TransactionState.PREPARE_ABORT);
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 1));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly("g");
    }

    @Test
    default void expiryDoesNotLetAPendingOffsetReplaceALaterOne() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        begin(held, commit("g", topic, 0, 10));
        Wait.result(groups().commitOffsets(held, List.of(commit("g", topic, 0, 20))));
        elapse(RETENTION);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        write(held, TransactionState.PREPARE_COMMIT);
        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 20));
    }

    @Test
    default void theRetentionOfATransactionalOffsetStartsWhenItIsAccepted() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        begin(held, commit("g", topic, 0, 10));
        elapse(RETENTION.minus(MOMENT));
        write(held, TransactionState.PREPARE_COMMIT);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .isEmpty();
        elapse(MOMENT);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly("g");
    }

    @Test
    default void aCommitForADeletedTopicDoesNotRecreateItsExpiredGroup() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        begin(held, commit("g", topic, 0, 10));
        Wait.result(metadata().deleteTopics(List.of(topic)));
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(RETENTION))))
                .containsExactly("g");
        write(held, TransactionState.PREPARE_COMMIT);
        assertThat(allGroups()).isEmpty();
    }

    @Test
    default void aRepeatedCommitOfAMemberIsLaterThanAPendingOffset() {
        UUID topic = topic("t");
        Map<Integer, Long> held = held();
        List<OffsetCommit> same = List.of(new OffsetCommit(new OffsetKey("g", topic, 0), 7, -1, "", null, true));
        Wait.result(groups().commitOffsets(held, same));
        begin(held, commit("g", topic, 0, 10));
        Wait.result(groups().commitOffsets(held, same));
        write(held, TransactionState.PREPARE_COMMIT);

        assertThat(offsetsOf("g")).containsExactly(committed(topic, 0, 7));
    }

    private void begin(Map<Integer, Long> held, OffsetCommit offset) {
        write(held, TransactionState.ONGOING);
        List<TransactionalOffsets> requests = List.of(new TransactionalOffsets("id", 1, (short) 0, 1, List.of(offset)));
        assertThat(Wait.result(groups().transactions().addPendingOffsets(held, requests))
                        .accepted())
                .containsExactly(0);
    }

    private void write(Map<Integer, Long> held, TransactionState state) {
        TransactionSnapshot transaction =
                new TransactionSnapshot("id", 0, ProducerEpochs.first(1), 60_000, state, 1, false, Set.of(), 0, 0);
        assertThat(Wait.result(
                        groups().transactions().write(held, List.of(transaction), TransactionStoreContract.MARK, 0)))
                .isEmpty();
    }
}
