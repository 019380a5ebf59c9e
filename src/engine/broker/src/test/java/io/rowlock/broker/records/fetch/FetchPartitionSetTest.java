package io.rowlock.broker.records.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import java.lang.management.ManagementFactory;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FetchPartitionSetTest {

    private final FetchPartitionSet interest = new FetchPartitionSet(new FetchSessionQuota(1, 1 << 20));
    private final CachedPartition target = interest.add(new UUID(1, 1), "", 0);
    private final AtomicInteger wakes = new AtomicInteger();

    @Test
    void aChangeBetweenTheCheckAndTheWaitWakesImmediately() {
        assertThat(interest.pending()).containsExactly(target);
        interest.markIdle(target);
        notified(target);
        interest.awaitChange(wakes::incrementAndGet);
        assertThat(wakes).hasValue(1);
    }

    @Test
    void aChangeWakesOnlyTheCurrentWaiter() {
        interest.awaitChange(wakes::incrementAndGet);
        assertThat(wakes).hasValue(0);
        notified(target);
        assertThat(wakes).hasValue(1);
        interest.awaitChange(null);
        notified(target);
        assertThat(wakes).hasValue(1);
        interest.pending();
        interest.awaitChange(wakes::incrementAndGet);
        assertThat(wakes).hasValue(1);
    }

    @ParameterizedTest
    @EnumSource
    void aFollowerThatListsAPartitionAgainReceivesItsOffsetsAgain(FetcherKind kind) {
        CachedPartition listed =
                new FetchPartitionSet(new FetchSessionQuota(1, 1 << 20), kind).add(new UUID(1, 1), "", 0);
        PartitionFetchResult offsets = new PartitionFetchResult(
                listed, ErrorCode.NONE, 7, 7, 3, null, null, false, ReadReplicaSelector.NONE, null);
        listed.recordSent(offsets);

        listed.update(new FetchPartition().setFetchOffset(7));

        assertThat(listed.wasSent(offsets)).isEqualTo(kind == FetcherKind.CONSUMERS);
    }

    @Test
    void aPartitionTakesNoMoreOfTheHeapThanItCountsFor() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int partitions = 10_000;
        want(partitions);
        long before = threads.getCurrentThreadAllocatedBytes();
        FetchPartitionSet kept = want(partitions);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(kept.size()).isEqualTo(partitions);
        assertThat(allocated / partitions).isLessThanOrEqualTo(FetchSessionQuota.PARTITION_BYTES);
    }

    private void notified(CachedPartition changed) {
        interest.onChanged(changed);
        interest.wake();
    }

    private static FetchPartitionSet want(int partitions) {
        FetchPartitionSet many = new FetchPartitionSet(new FetchSessionQuota(1, 1));
        for (int i = 0; i < partitions; i++) {
            many.add(new UUID(1, 1), "", i);
        }
        return many;
    }
}
