package io.rowlock.broker.partition.storage;

import static io.rowlock.broker.partition.SimulatedPartitions.ALL;
import static io.rowlock.broker.partition.SimulatedPartitions.batch;
import static io.rowlock.broker.partition.SimulatedPartitions.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.AppendOutcome;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.SimulatedPartitions;
import io.rowlock.broker.partition.SimulatedPartitions.Append;
import io.rowlock.ports.DiskFile;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.DiskFaults;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The disk reserve, to the byte. */
class DiskReserveTest {

    private static final int RESERVE = 1_000;
    private static final int MARGIN = 1 << 20;

    private final SimulatedPartitions sim = new SimulatedPartitions();

    @AfterEach
    void nothingLeaks() {
        sim.assertNoBufferLeaks();
    }

    private final SimDisk disk = new SimDisk(1);
    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final ArrayDeque<Runnable> looks = new ArrayDeque<>();
    private final DiskReserve reserve = new DiskReserve(disk, Path.of("/"), RESERVE, clock, scheduler, looks::add);

    private void lookAgain() {
        scheduler.advance(DiskReserve.CHECK_INTERVAL);
        while (!looks.isEmpty()) {
            looks.remove().run();
        }
    }

    @Test
    void allSpaceAboveTheReserveCanBeReservedBetweenChecks() {
        disk.setCapacity(RESERVE + 100);
        reserve.start();
        assertThat(reserve.tryReserve(101)).isFalse();
        assertThat(reserve.tryReserve(99)).isTrue();
        assertThat(reserve.tryReserve(2)).isFalse();
        assertThat(reserve.tryReserve(1)).isTrue();
        assertThat(reserve.tryReserve(1)).isFalse();
    }

    @Test
    void onlyAFollowerInTheIsrUsesHalfOfTheReserve() {
        disk.setCapacity(RESERVE);
        reserve.start();
        assertThat(reserve.tryReserve(1)).isFalse();
        assertThat(reserve.tryReserveInSync(RESERVE / 2)).isTrue();
        assertThat(reserve.tryReserveInSync(1)).isFalse();
    }

    @Test
    void discardedFetchesShareOneRate() {
        long first = reserve.scheduleRefetch(1);
        assertThat(Duration.ofNanos(reserve.scheduleRefetch(10_000_000) - first))
                .hasSeconds(1);
    }

    @Test
    void aRejectedAppendCountsAsALackOfSpaceForAWhile() {
        disk.setCapacity(RESERVE + 2 * MARGIN);
        reserve.start();
        assertThat(reserve.lacksSpace()).isFalse();
        assertThat(reserve.tryReserve(3 * MARGIN)).isFalse();
        lookAgain();
        lookAgain();
        assertThat(reserve.lowSpaceMessage()).isNull();
        assertThat(reserve.lacksSpace()).isTrue();
        scheduler.advance(Duration.ofMinutes(1));
        assertThat(reserve.lacksSpace()).isFalse();
    }

    @Test
    void reservedButUnwrittenBytesCountAtTheNextCheck() throws IOException {
        disk.setCapacity(RESERVE + 100);
        reserve.start();
        assertThat(reserve.tryReserve(60)).isTrue();
        lookAgain();
        assertThat(reserve.tryReserve(41)).isFalse();
        // The others are written, by somebody else as well.
        write(60);
        reserve.release(60);
        assertThat(reserve.tryReserve(40)).isTrue();
        write(40);
        reserve.release(40);
        lookAgain();
        assertThat(reserve.tryReserve(1)).isFalse();
    }

    @Test
    void aDiskWithPlentyOfSpaceIsCheckedRarelyUntilAnAppend() {
        rest(RESERVE + DiskReserve.PLENTY_BYTES);
        disk.setCapacity(RESERVE);
        lookAgain();
        assertThat(reserve.lowSpaceMessage()).isNull();
        assertThat(reserve.tryReserve(1)).isTrue();
        looks.remove().run();
        assertThat(reserve.lowSpaceMessage()).isNotNull();
    }

    @Test
    void anIdleDiskIsStillChecked() {
        rest(RESERVE + DiskReserve.PLENTY_BYTES);
        disk.setCapacity(RESERVE);
        scheduler.advance(DiskReserve.IDLE_INTERVAL);
        looks.remove().run();
        assertThat(reserve.lowSpaceMessage()).isNotNull();
    }

    @Test
    void aDiskWithLessSpaceIsCheckedAtTheNormalRate() {
        rest(RESERVE + DiskReserve.PLENTY_BYTES - 1);
        disk.setCapacity(RESERVE);
        lookAgain();
        assertThat(reserve.lowSpaceMessage()).isNotNull();
    }

    private void rest(long capacity) {
        disk.setCapacity(capacity);
        reserve.start();
        for (int look = 1; look < DiskReserve.CHECKS_UNTIL_IDLE; look++) {
            lookAgain();
        }
    }

    private void write(int bytes) throws IOException {
        try (DiskFile file = disk.openOrCreate(Path.of("/other"))) {
            file.write(file.size(), ByteBuffer.allocate(bytes));
        }
    }

    @Test
    void spaceIsLowOnlyWithNoByteAboveTheReserve() {
        disk.setCapacity(RESERVE + 1);
        reserve.start();
        assertThat(reserve.lowSpaceMessage()).isNull();
        assertThat(reserve.tryReserve(1)).isTrue();
        disk.setCapacity(RESERVE);
        lookAgain();
        assertThat(reserve.lowSpaceMessage()).contains("0.0 MiB");
        assertThat(reserve.tryReserve(0)).isFalse();
    }

    @Test
    void spaceStaysLowUntilThereIsAMarginAboveTheReserve() {
        disk.setCapacity(RESERVE);
        reserve.start();
        disk.setCapacity(RESERVE + MARGIN - 1);
        lookAgain();
        assertThat(reserve.lowSpaceMessage()).isNotNull();
        disk.setCapacity(RESERVE + MARGIN);
        lookAgain();
        assertThat(reserve.lowSpaceMessage()).isNull();
        assertThat(reserve.tryReserve(MARGIN)).isTrue();
    }

    @Test
    void spaceIsAlsoLowIfTheNextBatchDoesNotFit() {
        disk.setCapacity(RESERVE + 100);
        reserve.start();
        assertThat(reserve.tryReserve(101)).isFalse();
        lookAgain();
        assertThat(reserve.lowSpaceMessage()).isNotNull();
    }

    @Test
    void usingHalfOfTheBudgetTriggersAnEarlyCheck() {
        disk.setCapacity(RESERVE + 100);
        reserve.start();
        disk.setCapacity(RESERVE + 200);
        assertThat(reserve.tryReserve(50)).isTrue();
        assertThat(looks).isEmpty();
        assertThat(reserve.tryReserve(1)).isTrue();
        assertThat(looks).hasSize(1);
        assertThat(reserve.tryReserve(1)).isTrue();
        assertThat(looks).as("one at a time").hasSize(1);
        looks.remove().run();
        assertThat(reserve.tryReserve(148)).isTrue();
    }

    @Test
    void aPartitionRejectsBeforeWritingAndResumesWhenThereIsSpace() throws IOException {
        ByteBuf first = batch(1);
        int bytes = first.readableBytes();
        sim.diskReserveBytes = 10_000;
        sim.start();
        Partition partition = sim.assign(topic("t", 1, 0));
        sim.syncAll();
        sim.disk.setCapacity(sim.disk.usedBytes() + sim.diskReserveBytes + bytes);
        sim.pass(DiskReserve.CHECK_INTERVAL);
        Append fits = sim.append(partition, ALL, first);
        sim.syncAll();
        long before = sim.disk.usedBytes();
        Append refused = sim.append(partition, ALL);
        sim.pass(DiskReserve.CHECK_INTERVAL);
        assertThat(error(fits)).isEqualTo(ErrorCode.NONE);
        assertThat(error(refused)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(sim.disk.usedBytes()).isEqualTo(before);
        assertThat(partition.view().highWatermark()).isEqualTo(1);
        Append stillRefused = sim.append(partition, ALL);
        assertThat(Objects.requireNonNull(stillRefused.outcome).message()).contains("reserve");

        sim.disk.setCapacity(Long.MAX_VALUE);
        sim.pass(DiskReserve.CHECK_INTERVAL);
        Append served = sim.append(partition, ALL);
        sim.syncAll();
        assertThat(served.outcome).isEqualTo(new AppendOutcome(ErrorCode.NONE, null, 1, -1, 0));
    }

    /** Its answer was lost: refused now, the application would write it again. */
    @Test
    void aDuplicateNeedsNoSpace() throws IOException {
        ByteBuf once = batch(7L, 0);
        sim.diskReserveBytes = 10_000;
        sim.start();
        Partition partition = sim.assign(topic("t", 1, 0));
        sim.append(partition, ALL, once.copy());
        sim.syncAll();
        sim.disk.setCapacity(sim.disk.usedBytes());
        sim.pass(DiskReserve.CHECK_INTERVAL);
        Append again = sim.append(partition, ALL, once);
        sim.syncAll();
        assertThat(again.outcome).isEqualTo(new AppendOutcome(ErrorCode.NONE, null, 0, -1, 0));
        assertThat(error(sim.append(partition, ALL, batch(7L, 1)))).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
    }

    @Test
    void aRejectedBatchReservesNoSpace() throws IOException {
        ByteBuf unknown = batch(7L, 5);
        sim.diskReserveBytes = 10_000;
        sim.start();
        Partition partition = sim.assign(topic("t", 1, 0));
        sim.syncAll();
        Append first = sim.append(partition, ALL, batch(7L, 0));
        sim.syncAll();
        assertThat(error(first)).isEqualTo(ErrorCode.NONE);
        sim.disk.setCapacity(sim.disk.usedBytes() + sim.diskReserveBytes + unknown.readableBytes());
        sim.pass(DiskReserve.CHECK_INTERVAL);
        for (int i = 0; i < 3; i++) {
            assertThat(error(sim.append(partition, ALL, unknown.retainedDuplicate())))
                    .isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
            sim.pass(DiskReserve.CHECK_INTERVAL);
        }
        unknown.release();
        Append duplicate = sim.append(partition, ALL, batch(7L, 0));
        assertThat(error(duplicate)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aFullDiskFailsOnlyTheCurrentWriteAndAppendsResumeLater() throws IOException {
        sim.start();
        Partition partition = sim.assign(topic("t", 1, 0));
        sim.syncAll();
        Append before = sim.append(partition, ALL);
        sim.syncAll();
        // Somebody else fills the disk, and nobody has looked since.
        sim.disk.setCapacity(sim.disk.usedBytes() + 10);
        Append torn = sim.append(partition, ALL, batch(3));
        assertThat(error(before)).isEqualTo(ErrorCode.NONE);
        assertThat(error(torn)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(partition.view().leaderLog().endOffset()).isEqualTo(1);
        assertThat(error(sim.append(partition, ALL))).as("pauses").isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

        sim.disk.setCapacity(Long.MAX_VALUE);
        sim.pass(Duration.ofMillis(999));
        assertThat(error(sim.append(partition, ALL))).as("pauses").isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        sim.pass(Duration.ofMillis(1));
        Append after = sim.append(partition, ALL);
        sim.syncAll();
        assertThat(after.outcome).isEqualTo(new AppendOutcome(ErrorCode.NONE, null, 1, -1, 0));
        assertThat(partition.view().highWatermark()).isEqualTo(2);
    }

    @Test
    void appendsThatWaitForASyncAreStillAcknowledgedOnAFullDisk() throws IOException {
        sim.start();
        Partition partition = sim.assign(topic("t", 1, 0));
        sim.syncAll();
        Append written = sim.append(partition, ALL, batch(7L, 0));
        sim.disk.setCapacity(sim.disk.usedBytes());
        Append refused = sim.append(partition, ALL, batch(7L, 1));
        assertThat(error(refused)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        sim.syncAll();
        assertThat(partition.view().highWatermark()).isEqualTo(1);
        assertThat(written.outcome).isEqualTo(new AppendOutcome(ErrorCode.NONE, null, 0, -1, 0));
        sim.disk.setCapacity(Long.MAX_VALUE);
        sim.pass(Duration.ofSeconds(1));
        Append again = sim.append(partition, ALL, batch(7L, 0));
        Append next = sim.append(partition, ALL, batch(7L, 1));
        sim.syncAll();
        assertThat(again.outcome).isEqualTo(new AppendOutcome(ErrorCode.NONE, null, 0, -1, 0));
        assertThat(next.outcome).isEqualTo(new AppendOutcome(ErrorCode.NONE, null, 1, -1, 0));
    }

    @Test
    void aTaskThatWaitsForARollbackEndsWhenTheTopicIsDeleted() throws IOException {
        sim.start();
        TopicInfo topic = topic("t", 1, 0);
        Partition partition = sim.assign(topic);
        sim.append(partition, ALL, batch(2));
        sim.syncAll();
        sim.handOver(partition, ALL, batch(1));
        CompletionStage<Void> raised =
                sim.logStarts().raise(partition, partition.view().leaderLog(), 1);
        sim.announceDeletion(topic);
        sim.disk.setCapacity(sim.disk.usedBytes());
        assertTimeoutPreemptively(Duration.ofSeconds(10), sim.owner::runAll);
        assertThat(raised.toCompletableFuture()).isDone();
    }

    @Test
    void aTaskThatWaitsForARollbackEndsWhenTheRollbackFails() throws IOException {
        sim.start();
        Partition partition = sim.assign(topic("t", 1, 0));
        sim.append(partition, ALL, batch(2));
        sim.syncAll();
        sim.handOver(partition, ALL, batch(1));
        CompletionStage<Void> raised =
                sim.logStarts().raise(partition, partition.view().leaderLog(), 1);
        sim.disk.setCapacity(sim.disk.usedBytes());
        sim.disk.setFaults(new DiskFaults(0, 1000));
        assertTimeoutPreemptively(Duration.ofSeconds(10), sim.owner::runAll);
        assertThat(raised.toCompletableFuture()).isDone();
        assertThat(partition.view().status()).isEqualTo(PartitionView.Status.OFFLINE);
    }

    @Test
    void aNewEpochOnAFullDiskIsLedAndServed() throws IOException {
        sim.start();
        Partition partition = sim.assign(topic("t", 1, 0));
        sim.syncAll();
        sim.append(partition, ALL);
        sim.syncAll();
        sim.die(true);
        sim.disk.setCapacity(sim.disk.usedBytes());
        sim.start();
        Partition restarted = sim.assign(topic("t", 1, 1));
        sim.syncAll();
        assertThat(restarted.view().status()).isEqualTo(PartitionView.Status.LEADING);
        assertThat(restarted.view().highWatermark()).isEqualTo(1);
        assertThat(error(sim.append(restarted, ALL))).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        sim.pass(SimulatedPartitions.CHECKPOINT_INTERVAL);
        sim.syncAll();
        assertThat(restarted.view().status()).isEqualTo(PartitionView.Status.LEADING);

        sim.disk.setCapacity(Long.MAX_VALUE);
        sim.pass(DiskReserve.CHECK_INTERVAL);
        Append served = sim.append(restarted, ALL);
        sim.syncAll();
        assertThat(served.outcome).isEqualTo(new AppendOutcome(ErrorCode.NONE, null, 1, -1, 0));
    }

    private static ErrorCode error(Append append) {
        return Objects.requireNonNull(append.outcome).error();
    }
}
