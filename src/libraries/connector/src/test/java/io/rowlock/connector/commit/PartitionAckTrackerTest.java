package io.rowlock.connector.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PartitionAckTrackerTest {

    private final PartitionAckTracker partition =
            new PartitionAckTracker(new TopicPartition("topic", 0), Integer.MAX_VALUE, Runnable::run);

    /** The log may have gaps of its own. */
    private List<DeliveredRecord> deliver(long... offsets) {
        List<DeliveredRecord> deliveries = new ArrayList<>();
        LongStream.of(offsets).forEach(offset -> deliveries.add(partition.deliver(offset, 0)));
        return deliveries;
    }

    private long due() {
        OffsetAndMetadata due = partition.nextThrottledCommit();
        if (due == null) {
            return -1;
        }
        partition.committed(due);
        return due.offset();
    }

    @Test
    void commitsUpToTheFirstUnackedRecord() {
        List<DeliveredRecord> records = deliver(10, 11, 14, 15, 20);
        assertThat(partition.nextThrottledCommit()).isNull();
        records.get(0).markDone();
        assertThat(due()).isEqualTo(11);
        assertThat(partition.nextThrottledCommit()).isNull();
        records.get(1).markDone();
        records.get(2).markDone();
        assertThat(due()).isEqualTo(15);
        records.get(3).markDone();
        records.get(4).markDone();
        assertThat(due()).isEqualTo(21);
    }

    @Test
    void acksBeyondAnUnackedRecordGoIntoTheMetadata() {
        List<DeliveredRecord> records = deliver(10, 11, 12, 13);
        records.get(1).markDone();
        records.get(3).markDone();
        OffsetAndMetadata due = Objects.requireNonNull(partition.nextThrottledCommit());
        assertThat(due.offset()).isEqualTo(10);
        AckedOffsetRanges done = AckedOffsetRanges.decode(due);
        assertThat(LongStream.range(0, 20)
                        .filter(offset -> done.contains(offset, RecordOrigin.NONE))
                        .toArray())
                .containsExactly(11, 13);
        assertThat(Objects.requireNonNull(partition.nextLatestCommit()).offset())
                .isEqualTo(14);
    }

    @Test
    void commitNeverPassesAReleasedRecord() {
        List<DeliveredRecord> records = deliver(0, 1, 2);
        records.get(0).markDone();
        records.get(1).release();
        records.get(2).markDone();
        assertThat(due()).isEqualTo(1);
    }

    @Test
    void aTrailingCommitHasOnlyTheAcksFromBeforeTheHorizon() {
        deliver(0, 1).forEach(DeliveredRecord::markDone);
        assertThat(partition.nextTrailingCommit(100, 40)).isNull();
        deliver(2).forEach(DeliveredRecord::markDone);
        assertThat(partition.nextTrailingCommit(150, 99)).isNull();
        assertThat(partition.nextTrailingCommit(160, 100)).isEqualTo(OffsetAndMetadata.of(2));
        assertThat(partition.nextTrailingCommit(170, 149))
                .as("after a failed commit")
                .isEqualTo(OffsetAndMetadata.of(2));
        partition.committed(OffsetAndMetadata.of(2));
        assertThat(partition.nextTrailingCommit(180, 149)).isNull();
        assertThat(partition.nextTrailingCommit(210, 150)).isEqualTo(OffsetAndMetadata.of(3));
    }

    /** Its topic was re-created, or the application went back. */
    @Test
    void commitsLowerOffsetsAfterARewind() {
        List<DeliveredRecord> before = deliver(1_000, 1_001);
        before.get(0).markDone();
        assertThat(due()).isEqualTo(1_001);
        List<DeliveredRecord> after = deliver(5, 6);
        assertThat(due()).isEqualTo(5);
        after.get(0).markDone();
        assertThat(due()).isEqualTo(6);
        before.get(1).markDone();
        assertThat(partition.nextThrottledCommit()).isNull();
        assertThat(partition.nextLatestCommit()).isNull();
    }

    /** The first record was never done, and is in process again when the topic is re-created. */
    @Test
    void rewindDiscardsThePreviousOwnersAcks() {
        OffsetAndMetadata last =
                new OffsetAndMetadata(0, -1, AckedOffsetRanges.encode(List.of(0L), 501, RecordOrigin.NONE));
        PartitionAckTracker next = new PartitionAckTracker(partition.id(), Integer.MAX_VALUE, Runnable::run);
        next.resume(AckedOffsetRanges.decode(last));
        assertThat(next.wasAckedByPreviousOwner(0, RecordOrigin.NONE)).isFalse();
        assertThat(next.wasAckedByPreviousOwner(1, RecordOrigin.NONE)).isTrue();
        assertThat(next.wasAckedByPreviousOwner(0, RecordOrigin.NONE)).isFalse();
        assertThat(next.wasAckedByPreviousOwner(1, RecordOrigin.NONE)).isFalse();
        assertThat(next.wasAckedByPreviousOwner(500, RecordOrigin.NONE)).isFalse();
    }

    @Test
    void aRevokedPartitionIsIdleOnceNothingIsInProcess() {
        List<DeliveredRecord> records = deliver(0, 1, 2);
        records.get(1).markDone();
        partition.revoke();
        CompletableFuture<Void> idle = partition.idle().toCompletableFuture();
        records.get(0).markDone();
        assertThat(idle).isNotDone();
        records.get(2).release();
        assertThat(idle).isDone();
        assertThat(due()).isEqualTo(2);
    }

    @Test
    void reportsTheOldestRecordInProcess() {
        List<DeliveredRecord> records = deliver(0, 1, 2);
        records.get(0).markDone();
        assertThat(partition.oldest()).isSameAs(records.get(1));
        records.forEach(DeliveredRecord::markDone);
        assertThat(partition.oldest()).isNull();
    }

    /** What waits in a lane is nobody's fault. */
    @Test
    void queuedRecordAgesFromItsDispatch() {
        List<DeliveredRecord> records = deliver(0, 1);
        records.get(0).release();
        records.get(0).begin(5);
        assertThat(records.get(0).startNanos()).isEqualTo(5);
        assertThat(partition.oldest()).isSameAs(records.get(1));
    }

    /** For applications that never acknowledge, and have nothing committed. */
    @Test
    void limitsTheNumberOfTrackedRecords() {
        PartitionAckTracker forgetful = new PartitionAckTracker(partition.id(), 10, Runnable::run);
        for (int offset = 0; offset < 5_000; offset++) {
            forgetful.deliver(offset, 0);
        }
        assertThat(forgetful.inProcess().map(DeliveredRecord::offset))
                .containsExactlyElementsOf(
                        LongStream.range(4_990, 5_000).boxed().toList());
    }
}
