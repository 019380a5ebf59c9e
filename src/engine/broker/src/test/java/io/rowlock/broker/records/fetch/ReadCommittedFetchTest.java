package io.rowlock.broker.records.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.SimulatedPartitions;
import io.rowlock.broker.partition.transaction.TransactionMarker;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReadCommittedFetchTest {

    private final SimulatedPartitions sim = new SimulatedPartitions();
    private final FetchPartitionSet session = new FetchPartitionSet(new FetchSessionQuota(1, 1 << 20));

    @Test
    void aWaitingSessionReceivesAnAbortedTransactionOnceItEnds() throws IOException {
        sim.policy = SimulatedPartitions.ASYNC;
        sim.start();
        TopicInfo topic = SimulatedPartitions.topic("t", 1, 0);
        Partition partition = sim.assign(topic);
        sim.append(
                partition,
                1,
                new RecordBatchBuilder(CompressionType.NONE)
                        .producer(7, (short) 0, 0)
                        .transactional()
                        .add(1, null, null)
                        .build());
        sim.syncAll();
        CachedPartition target = session.add(topic.id(), "", 0);
        target.update(new FetchRequest.FetchPartition().setPartitionMaxBytes(1000));
        target.resolve(sim.partitions(), Access.UNRESTRICTED);

        FetchResponse.PartitionData open = fetch(FetchVisibility.COMMITTED_CONSUMER);
        assertThat(open.highWatermark()).isEqualTo(1);
        assertThat(open.lastStableOffset()).isZero();
        assertThat(open.abortedTransactions()).isEmpty();
        assertThat(session.pending()).isEmpty();

        AtomicInteger wakes = new AtomicInteger();
        session.awaitChange(wakes::incrementAndGet);
        partition
                .transactions()
                .writeMarker(new TransactionMarker(7, (short) 0, false, 0, false, -1, -1), -1, Duration.ofSeconds(1));
        sim.owner.runAll();
        sim.syncAll();
        assertThat(wakes).hasValue(1);
        FetchResponse.PartitionData ended = fetch(FetchVisibility.COMMITTED_CONSUMER);
        assertThat(ended.lastStableOffset()).isEqualTo(2);
        assertThat(ended.abortedTransactions())
                .containsExactly(
                        new FetchResponse.AbortedTransaction().setProducerId(7).setFirstOffset(0));
        assertThat(fetch(FetchVisibility.CONSUMER).abortedTransactions()).isNull();
    }

    private FetchResponse.PartitionData fetch(FetchVisibility visibility) {
        FetchLimits limits = new FetchLimits(1, 1000, visibility, any -> false, null, false);
        FetchPlan plan = FetchPlan.of(session.pending(), limits);
        FetchResponse response = FetchResponseBuilder.incremental(1, limits, session, plan);
        plan.release();
        return response.responses().get(0).partitions().get(0);
    }
}
