package io.rowlock.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.StageResult;
import io.rowlock.log.SyncRequest;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.TruncationPostponedException;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.compaction.CompactionRun;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.PowerLoss;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimulatedCrashException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes or truncates records, and checks that the log and its checkpoints agree after a power loss. */
class RemovedRecordsTest {
    private static final Path ROOT = Path.of("/data");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    /** Each power loss keeps another subset of the unsynced changes. */
    private static final int POWER_LOSSES = 100;

    private final QuietLog quiet = new QuietLog("io.rowlock.log");
    private SimDisk disk = new SimDisk(0);
    private LogEnvironment environment;
    private LogDirectory directory;
    private PartitionLog log;

    @BeforeEach
    void createLog() throws IOException {
        open();
    }

    @AfterEach
    void restoreLogging() {
        quiet.close();
    }

    @Test
    void aLogThatRecoveryEmptiedOpensAfterACleanShutdownAndAPowerLoss() throws IOException {
        for (int seed = 0; seed < POWER_LOSSES; seed++) {
            create(seed);
            checkpoint();
            append(Batches.plain(7, 1));
            deleteBefore(6);
            losePower();
            long end = log.view().logEndOffset();

            log.close(true);
            directory.registry().writeCheckpoints(Map.of(PARTITION, Checkpoint.of(log, 0)));
            directory.markCleanShutdown(1);
            losePower();

            assertThat(log.view().logStartOffset()).isEqualTo(6);
            assertThat(log.view().logEndOffset()).isEqualTo(end);
        }
    }

    @Test
    void recoveryEmptiesALogOnADiskWithoutRoomForAFileName() throws IOException {
        appendAndCheckpoint(2);
        directory.registry().raiseLogStarts(List.of(new LogStartUpdate(PARTITION, 6, log.truncationCount())));
        disk.refuseNamesWhenFull();
        disk.setCapacity(disk.usedBytes());

        losePower();

        assertThat(log.view().logEndOffset()).isEqualTo(6);
    }

    @Test
    void aLogThatRecoveryEmptiedOpensAfterUnsyncedRollsAndAPowerLoss() throws IOException {
        for (int seed = 0; seed < POWER_LOSSES; seed++) {
            create(seed);
            for (int segment = 0; segment < 2; segment++) {
                appendAndCheckpoint(2);
                log.roll();
            }
            append(Batches.plain(5, 1));
            deleteBefore(8);
            losePower();
            for (int segment = 0; segment < 3; segment++) {
                append(Batches.plain(2, 1));
                log.roll();
            }

            losePower();

            assertThat(log.view().logStartOffset()).isEqualTo(8);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogOpensIfThePowerFailsWhileAllItsSyncedSegmentsAreDeleted(boolean byTheNextProcess) throws IOException {
        for (int seed = 0; seed < POWER_LOSSES; seed++) {
            create(seed);
            for (int segment = 0; segment < 2; segment++) {
                appendAndCheckpoint(2);
                log.roll();
            }
            deleteBefore(4);
            if (byTheNextProcess) {
                disk.killProcess();
                open();
            } else {
                Objects.requireNonNull(log.cleanup().takeDeletion()).run();
            }

            losePower();

            assertThat(log.view().logStartOffset()).isEqualTo(4);
            assertThat(log.view().logEndOffset()).isEqualTo(4);
        }
    }

    /** A full truncation lowers the checkpointed log start offset, which no longer hides a segment that returns. */
    @Test
    void aSegmentThatRecoveryDeletedDoesNotReturnAfterAnInterruptedTruncation() throws IOException {
        int crashes = 0;
        for (int seed = 0; seed < POWER_LOSSES; seed++) {
            create(seed);
            appendAndCheckpoint(2);
            log.roll();
            appendAndCheckpoint(2);
            deleteBefore(2);
            losePower();
            disk.crashAtOperation(1 + seed % 25);
            crashes += catchThrowable(() -> log.truncateFullyAndStartAt(9)) instanceof SimulatedCrashException ? 1 : 0;

            losePower();

            assertThat(log.view().segmentBaseOffset(0) == 0 && log.view().logEndOffset() > 0)
                    .as("the deleted segment is in %s", log.view())
                    .isFalse();
        }
        assertThat(crashes).isGreaterThan(POWER_LOSSES / 2);
    }

    @Test
    void anInterruptedFullTruncationLeavesNoLaterSegmentAlone() throws IOException {
        for (int seed = 0; seed < 4 * POWER_LOSSES; seed++) {
            create(seed);
            append(Batches.plain(2, 1));
            log.roll();
            appendAndCheckpoint(2);
            disk.crashAtOperation(1 + seed % 50);
            Throwable crash = catchThrowable(() -> log.truncateFullyAndStartAt(1));

            losePower();

            assertThat(log.view().logStartOffset()).as("after %s", crash).isLessThanOrEqualTo(1);
        }
    }

    @Test
    void aPowerLossInTheFirstSyncIsNotTakenForARemovedSegment() throws IOException {
        int operation = 0;
        do {
            crashInFirstSync(0, ++operation);
        } while (!disk.exists(log.directory().resolve(LogFiles.EPOCHS)));
        for (int seed = 0; seed < 3 * POWER_LOSSES; seed++) {
            crashInFirstSync(seed, operation);

            losePower();

            assertThat(log.view().logStartOffset()).isZero();
        }
    }

    private void crashInFirstSync(int seed, int operation) throws IOException {
        create(seed);
        disk.syncDirectory(ROOT);
        append(Batches.plain(2, 1));
        log.roll();
        append(Batches.plain(2, 1));
        SyncRequest request = Objects.requireNonNull(log.durability().captureSync());
        disk.crashAtOperation(operation);
        assertThat(catchThrowable(request::run)).isInstanceOf(SimulatedCrashException.class);
        disk.killProcess();
    }

    @Test
    void aSyncFromBeforeAFullTruncationLeavesNoEpochsOfTheOldSegments() throws IOException {
        append(Batches.plain(2, 1));
        SyncRequest request = Objects.requireNonNull(log.durability().captureSync());
        log.truncateFullyAndStartAt(9);
        request.run();

        losePower();

        assertThat(log.view().logStartOffset()).isEqualTo(9);
    }

    /** Compaction ignores transactions below the log start offset, so their records must never return. */
    @Test
    void theDeletedRecordsOfAnOpenTransactionStayDeletedAfterACompaction() throws IOException {
        for (int seed = 0; seed < POWER_LOSSES; seed++) {
            create(seed);
            append(keyed().producer(7, (short) 0, 0).transactional().build());
            append(keyed().build());
            append(keyed().build());
            log.roll();
            appendAndCheckpoint(1);
            deleteBefore(1);
            log.stage(new EndTransactionMarker(true, 0).toBatch(7, (short) 0, 1), 1, AppendOrigin.COORDINATOR);
            log.write();
            CompactionRun run =
                    CompactionRun.begin(environment, log, 0, new CompactionConfig(0, 0, Long.MAX_VALUE, 0), 1 << 16);
            long sizeBefore = log.view().sizeInBytes();
            run.runToEnd();
            assertThat(log.view().sizeInBytes()).isLessThan(sizeBefore);

            losePower();

            assertThat(log.view().logStartOffset()).isEqualTo(1);
            assertThat(log.view().logEndOffset()).isGreaterThanOrEqualTo(4);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTruncationOnAFullDiskUsesTheSpareSpace(boolean fully) throws IOException {
        appendForTruncation();
        disk.setCapacity(disk.usedBytes());

        truncate(fully);

        losePower();
        assertThat(log.view().logEndOffset()).isEqualTo(2);
    }

    /** The retry must write the checkpoint, although the first attempt has already lowered it in memory. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTruncationWithoutAnySpaceIsPostponed(boolean fully) throws IOException {
        appendForTruncation();
        disk.setCapacity(0);

        assertThatThrownBy(() -> truncate(fully)).isInstanceOf(TruncationPostponedException.class);
        assertThat(log.isFailed()).isFalse();
        assertThat(log.view().logEndOffset()).isEqualTo(4);

        disk.setCapacity(Long.MAX_VALUE);
        truncate(fully);
        losePower();
        assertThat(log.view().logEndOffset()).isEqualTo(2);
    }

    /** The other partition keeps the checkpoint file from being empty. */
    private void appendForTruncation() throws IOException {
        appendAndCheckpoint(2);
        appendAndCheckpoint(2);
        directory.registry().writeCheckpoints(Map.of(new TopicPartition("other", 0), new Checkpoint(9, 0, 0, 0)));
    }

    private void truncate(boolean fully) throws IOException {
        if (fully) {
            log.truncateFullyAndStartAt(2);
        } else {
            log.truncateTo(2);
        }
    }

    private void create(int seed) throws IOException {
        disk = new SimDisk(seed);
        disk.setPowerLoss(PowerLoss.WORST);
        open();
    }

    private void losePower() throws IOException {
        disk.losePower();
        open();
    }

    private void open() throws IOException {
        environment = new LogEnvironment(disk, new SimClock(), new SimRandom(1));
        directory = LogDirectory.open(environment, ROOT);
        log = directory.openLog(PARTITION, new UUID(1, 2), LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
    }

    private static RecordBatchBuilder keyed() {
        return new RecordBatchBuilder(CompressionType.NONE).add(1, new byte[] {'k'}, new byte[] {'v'});
    }

    private void append(ByteBuf batch) throws IOException {
        assertThat(log.stage(batch, 1, AppendOrigin.CLIENT)).isInstanceOf(StageResult.Staged.class);
        log.write();
    }

    private void appendAndCheckpoint(int records) throws IOException {
        append(Batches.plain(records, 1));
        checkpoint();
    }

    private void checkpoint() throws IOException {
        SyncRequest request = Objects.requireNonNull(log.durability().captureCheckpoint());
        request.run();
        log.durability().completeSync(request, null);
        directory.registry().writeCheckpoints(Map.of(PARTITION, Checkpoint.of(log, 0)));
    }

    private void deleteBefore(long offset) throws IOException {
        directory.registry().raiseLogStarts(List.of(new LogStartUpdate(PARTITION, offset, log.truncationCount())));
        log.cleanup().advanceLogStart(offset);
    }
}
