package io.rowlock.log.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.check.RepairCommand.Loss;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.directory.MissingLog;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.recovery.LogRecovery;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repair gives up only what it was allowed to, and a log that has lost records never opens without leaving the ISR. */
class RepairCommandTest {

    private static final Path ROOT = Path.of("/data");
    private static final TopicPartition DAMAGED = new TopicPartition("orders", 0);
    private static final TopicPartition INTACT = new TopicPartition("orders", 1);
    private static final Path FILES = ROOT.resolve("orders-0");
    private static final UUID TOPIC = new UUID(7, 8);
    private static final int BATCH = batch(0).readableBytes();
    private static final LogConfig CONFIG =
            new LogConfig(10 * BATCH, 100_000, 0, 0, 1 << 20, TimestampType.CREATE_TIME);
    private static final ProducerStateConfig PRODUCERS = new ProducerStateConfig(60_000, 10);

    private final SimClock clock = new SimClock();
    private final SimRandom random = new SimRandom(1);
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private SimDisk disk = new SimDisk(1);

    private static ByteBuf batch(int number) {
        return new RecordBatchBuilder(CompressionType.NONE)
                .producer(5, (short) 0, number)
                .add(1_000 + number, null, new byte[] {1, 2, 3, 4})
                .build();
    }

    private LogEnvironment environment() {
        return new LogEnvironment(disk, clock, random);
    }

    /** Two logs with segments at 0, 10 and 20, which end at 23. */
    @BeforeEach
    void writeAndStop() throws IOException {
        try (LogDirectory directory = LogDirectory.open(environment(), ROOT)) {
            for (TopicPartition partition : List.of(DAMAGED, INTACT)) {
                PartitionLog log = directory.openLog(partition, TOPIC, CONFIG, PRODUCERS);
                for (int n = 0; n < 23; n++) {
                    ByteBuf batch = batch(n);
                    log.stage(batch, 0, AppendOrigin.CLIENT);
                    log.write();
                    batch.release();
                }
                log.close(true);
                directory.registry().writeCheckpoints(Map.of(partition, LogDirectory.Checkpoint.of(log, 23)));
            }
            directory.markCleanShutdown(3);
        }
    }

    private int repair(@Nullable Runnable confirmation, Loss... accepted) {
        PrintStream out = new PrintStream(printed, true, UTF_8);
        return new RepairCommand(environment(), Runnable::run, out, out)
                .run(ROOT, new CheckCommand.Options("orders", 0, false, false), Set.of(accepted), confirmation);
    }

    /** Starts as a node does, and describes the damaged log. */
    private String start() throws IOException {
        try (LogDirectory directory = LogDirectory.open(environment(), ROOT)) {
            assertThat(directory.missingLogs()).map(MissingLog::partition).doesNotContain(INTACT);
            PartitionLog log = directory.openLog(DAMAGED, TOPIC, CONFIG, PRODUCERS);
            String state = log.view().logStartOffset() + " to " + log.view().logEndOffset()
                    + (directory.missingLogs().isEmpty() ? "" : ", leaves the ISR");
            log.close(true);
            return state;
        }
    }

    private void damageOffset12() throws IOException {
        disk.flipBit(LogFiles.log(FILES, 10), 3 * BATCH - 2, 1);
    }

    @Test
    void rebuildsWrongDerivedFilesWithoutALoss() throws IOException {
        disk.flipBit(LogFiles.index(FILES, 10), 7, 1);
        disk.replace(FILES.resolve(LogFiles.EPOCHS), new byte[] {'x'});

        assertThat(repair(() -> {})).isZero();

        assertThat(start()).isEqualTo("0 to 23");
        assertThat(new DirectoryCheck(disk, ROOT)
                        .run(any -> true, Runnable::run)
                        .isIntact())
                .isTrue();
    }

    @Test
    void truncatesOnlyWithPermissionAndConfirmation() throws IOException {
        damageOffset12();
        long used = disk.usedBytes();

        assertThat(repair(() -> {})).isEqualTo(CheckCommand.DAMAGED);
        assertThat(repair(null, Loss.LOG_END)).isEqualTo(CheckCommand.DAMAGED);
        Runnable decline = () -> {
            throw new IllegalStateException("declined");
        };
        assertThatThrownBy(() -> repair(decline, Loss.LOG_END)).hasMessage("declined");
        assertThat(disk.usedBytes()).isEqualTo(used);
        assertThat(printed.toString(UTF_8))
                .contains(
                        "Truncate orders-0 at offset 12. It loses the offsets 12 to 22, in " + 11 * BATCH + " bytes.");

        assertThat(repair(() -> {}, Loss.LOG_END)).isZero();
        assertThat(start()).isEqualTo("0 to 12, leaves the ISR");
        assertThat(start()).isEqualTo("0 to 12");
    }

    @Test
    void aTruncationSurvivesAPowerLossAtEveryStep() throws IOException {
        damageOffset12();
        SimDisk damaged = disk;
        disk = damaged.copy(1);
        long before = disk.operations();
        repair(() -> {}, Loss.LOG_END);
        long operations = disk.operations() - before;

        for (long step = 0; step < operations; step++) {
            disk = damaged.copy(step);
            disk.crashAtOperation(step + 1);
            Throwable crash = catchThrowable(() -> repair(() -> {}, Loss.LOG_END));
            disk.losePower();
            SimDisk interrupted = disk;
            disk = interrupted.copy(step);
            try (LogDirectory directory = LogDirectory.open(environment(), ROOT)) {
                assertThat(directory.bytesOnDisk(DAMAGED) == 23L * BATCH
                                || !directory.missingLogs().isEmpty())
                        .as("step %d: %s", step, crash)
                        .isTrue();
            }
            disk = interrupted;
            assertThat(repair(() -> {}, Loss.LOG_END)).as("step %d", step).isZero();
            assertThat(start()).as("step %d", step).isEqualTo("0 to 12, leaves the ISR");
        }
    }

    @Test
    void keepsTheRecordsAfterMissingSegments() throws IOException {
        LogRecovery.deleteSegment(disk, FILES, 10);

        for (int run = 0; run < 2; run++) {
            assertThat(repair(() -> {}, Loss.LOG_END)).isZero();
            assertThat(start()).isEqualTo("0 to 23");
        }
    }

    @Test
    void truncatesAtMissingSegmentsThatNoRepairCouldVerify() throws IOException {
        LogRecovery.deleteSegment(disk, FILES, 10);
        disk.deleteIfExists(FILES.resolve(LogFiles.EPOCHS));

        assertThat(repair(() -> {}, Loss.LOG_END)).isZero();

        assertThat(start()).isEqualTo("0 to 10, leaves the ISR");
    }

    @ParameterizedTest
    @CsvSource({
        "FIRST_SEGMENTS, false, 10 to 23",
        "FIRST_SEGMENTS, true, 10 to 23",
        "LOG_END, false, 0 to 0",
        "LOG_END, true, 0 to 0"
    })
    void givesUpMissingFirstSegmentsOrTheWholeLog(Loss accepted, boolean hasPlaceholder, String range)
            throws IOException {
        LogRecovery.deleteSegment(disk, FILES, 0);
        if (hasPlaceholder) {
            assertThat(start()).isEqualTo("0 to 23");
        } else {
            disk.deleteIfExists(FILES.resolve(LogFiles.EPOCHS));
        }

        assertThat(repair(() -> {}, accepted)).isZero();

        assertThat(start()).isEqualTo(range + ", leaves the ISR");
    }

    @Test
    void trustsATransactionIndexOnlyOnRequest() throws IOException {
        damageOffset12();
        Path checksums = LogFiles.transactionChecksums(FILES, 10);
        disk.replace(checksums, new byte[] {0, 0, 0, 1, 1, 2, 3, 4});
        repair(() -> {});
        assertThat(disk.exists(checksums)).isTrue();

        assertThat(repair(() -> {}, Loss.TRANSACTION_CHECKSUMS)).isEqualTo(CheckCommand.DAMAGED);

        assertThat(disk.exists(checksums)).isFalse();
    }

    @Test
    void discardsALostJournalUnderANewDirectoryId() throws IOException {
        String id =
                new DirectoryCheck(disk, ROOT).run(any -> false, Runnable::run).id();
        disk.replace(ROOT.resolve("journal.location"), "token\n/lost".getBytes(UTF_8));
        assertThat(repair(() -> {})).isEqualTo(CheckCommand.DAMAGED);
        assertThatThrownBy(this::start).hasMessageContaining("--discard-journal");

        assertThat(repair(() -> {}, Loss.JOURNAL)).isZero();

        assertThat(start()).isEqualTo("0 to 23");
        assertThat(new DirectoryCheck(disk, ROOT)
                        .run(any -> false, Runnable::run)
                        .id())
                .isNotEqualTo(id);
    }

    @Test
    void rejectsARunningNode() throws IOException {
        try (LogDirectory running = LogDirectory.open(environment(), ROOT)) {
            assertThat(repair(() -> {}, Loss.ISR)).isEqualTo(CheckCommand.NOT_CHECKED);
        }
    }
}
