package io.rowlock.broker.partition;

import static io.rowlock.broker.partition.SimulatedPartitions.ALL;
import static io.rowlock.broker.partition.SimulatedPartitions.batch;
import static io.rowlock.broker.partition.SimulatedPartitions.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.partition.SimulatedPartitions.Append;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a leader writes an {@link OffsetGap}. */
class PartitionGapTest {

    private static final TopicInfo TOPIC = topic("t", 1, 0);

    private final SimulatedPartitions sim = new SimulatedPartitions();

    @BeforeEach
    void start() throws IOException {
        sim.start();
    }

    @AfterEach
    void nothingLeaks() {
        sim.assertNoBufferLeaks();
    }

    private static ErrorCode error(Append append) {
        return Objects.requireNonNull(append.outcome).error();
    }

    private Partition withDeferredGap() {
        Partition partition = sim.assign(TOPIC);
        sim.append(partition, ALL);
        sim.syncAll();
        storeGap(partition, OffsetGap.NONE.deferred(1));
        return sim.assign(topic("t", 1, 1));
    }

    private void storeGap(Partition partition, OffsetGap gap) {
        sim.setEntries(MetadataEntries.of(Map.of(
                OffsetGap.STORED.name(),
                Map.of(
                        PartitionId.FIELDS.encode(partition.key().id()),
                        List.of(Integer.toString(gap.lastEpoch()), Long.toString(gap.floor()))))));
    }

    @Test
    void aDeferredGapPrecedesOnlyTheFirstOfSeveralStagedRecords() {
        Partition partition = withDeferredGap();
        assertThat(partition.view().endOffset()).isEqualTo(1);

        List<Append> appends = List.of(sim.handOver(partition, ALL, batch(1)), sim.handOver(partition, ALL, batch(1)));
        sim.owner.runAll();
        sim.syncAll();

        assertThat(appends)
                .map(each -> Objects.requireNonNull(each.outcome).baseOffset())
                .containsExactly(OffsetGap.MARGIN + 1, OffsetGap.MARGIN + 2);
    }

    @Test
    void aDeferredGapThatHitsAFullDiskPrecedesTheNextRecord() {
        Partition partition = withDeferredGap();
        sim.disk.setCapacity(sim.disk.usedBytes());
        Append failed = sim.append(partition, ALL);
        sim.pass(Duration.ofSeconds(5));
        assertThat(error(failed)).isNotEqualTo(ErrorCode.NONE);

        sim.disk.setCapacity(Long.MAX_VALUE);
        sim.pass(Duration.ofSeconds(5));
        Append served = sim.append(partition, ALL);
        sim.syncAll();

        assertThat(Objects.requireNonNull(served.outcome).baseOffset()).isEqualTo(OffsetGap.MARGIN + 1);
    }

    /** A leader that repeated the write at once would never let its owner become idle. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLeaderWhoseOffsetGapHitsAFullDiskWaitsForSpace() {
        Partition partition = sim.assign(TOPIC);
        sim.append(partition, ALL);
        sim.syncAll();
        storeGap(partition, new OffsetGap(0, 0));
        sim.disk.setCapacity(sim.disk.usedBytes());

        sim.assign(topic("t", 1, 1));
        sim.pass(Duration.ofSeconds(5));
        assertThat(partition.view().leaderEpoch()).isNotEqualTo(1);

        sim.disk.setCapacity(Long.MAX_VALUE);
        sim.pass(Duration.ofSeconds(5));
        Append served = sim.append(partition, ALL);
        sim.syncAll();
        assertThat(error(served)).isEqualTo(ErrorCode.NONE);
        assertThat(partition.view().endOffset()).isEqualTo(OffsetGap.MARGIN + 2);
    }
}
