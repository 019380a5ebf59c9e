package io.rowlock.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.check.DirectoryCheck;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.file.InconsistentTopicIdException;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.DiskFile;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts on a data directory in which files were removed or damaged. */
class AlteredDirectoryTest {

    private static final Path ROOT = Path.of("/data");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Path LOG = ROOT.resolve("t-0");
    private static final UUID TOPIC = new UUID(1, 2);
    private static final MissingLog MISSING = new MissingLog(PARTITION, TOPIC);

    private final SimDisk disk = new SimDisk(1);
    private final LogEnvironment environment = new LogEnvironment(disk, new SimClock(), new SimRandom(2));

    /** Writes the segments 0, 10 and 20 with 10 records each, and ends the process. Returns the directory's id. */
    private UUID run(boolean cleanShutdown) throws IOException {
        LogDirectory directory = start();
        new DirectoryOwner("cluster", 7, directory.id()).store(disk, ROOT);
        PartitionLog log = open(directory);
        for (int segment = 0; segment < 3; segment++) {
            log.roll();
            log.stage(Batches.ofProducer(5, 0, 10 * segment, 10), 1, AppendOrigin.CLIENT);
            log.write();
        }
        if (cleanShutdown) {
            log.close(true);
            directory.registry().writeCheckpoints(Map.of(PARTITION, Checkpoint.of(log, 30)));
            directory.markCleanShutdown(1);
        }
        return directory.id();
    }

    private LogDirectory start() throws IOException {
        disk.killProcess();
        return LogDirectory.open(environment, ROOT);
    }

    private static PartitionLog open(LogDirectory directory) throws IOException {
        return directory.openLog(PARTITION, TOPIC, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
    }

    private void remove(String nameContains) throws IOException {
        for (String name : disk.list(LOG)) {
            if (name.contains(nameContains)) {
                disk.deleteIfExists(LOG.resolve(name));
            }
        }
        if (disk.list(LOG).isEmpty()) {
            disk.deleteIfExists(LOG);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRemovedDirectoryIsReportedByEachStartUntilItsLogIsOpened(boolean cleanShutdown) throws IOException {
        run(cleanShutdown);
        assertThat(disk.list(LOG)).isNotEmpty();
        remove("");
        assertThat(start().missingLogs()).containsExactly(MISSING);
        LogDirectory directory = start();
        assertThat(directory.missingLogs()).containsExactly(MISSING);
        assertThat(open(directory).view().logEndOffset()).isZero();
        assertThat(start().missingLogs()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDirectoryWithoutSegmentsCountsAsRemoved(boolean cleanShutdown) throws IOException {
        run(cleanShutdown);
        remove(".log");
        LogDirectory directory = start();
        assertThat(directory.missingLogs()).containsExactly(MISSING);
        assertThat(open(directory).producers().producerCount()).isZero();
        assertThat(open(start()).view().logEndOffset()).isZero();
    }

    @Test
    void withoutAnInventoryTheCheckpointRevealsARemovedDirectory() throws IOException {
        run(true);
        disk.deleteIfExists(ROOT.resolve(PartitionInventory.FILE));
        remove("");
        assertThat(start().missingLogs()).containsExactly(MISSING);
    }

    @Test
    void afterAPowerLossOnlyASyncedLogCountsAsRemoved() throws IOException {
        run(true);
        start().openLog(new TopicPartition("new", 0), TOPIC, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
        remove("");
        disk.syncDirectory(ROOT);
        disk.losePower();
        assertThat(start().missingLogs()).containsExactly(MISSING);
    }

    @Test
    void aDeletedTopicIsNotTakenForTheNextOfItsName() throws IOException {
        run(true);
        start().delete(PARTITION);
        assertThat(start().missingLogs()).noneMatch(log -> log.belongsTo(new UUID(3, 4)));
        open(start());
        assertThat(start().missingLogs()).isEmpty();
    }

    /** An emptied directory of the same topic keeps its log start offset, as it does at a start. */
    @ParameterizedTest
    @CsvSource({"false, false, 0", "false, true, 0", "true, false, 0", "true, true, 12"})
    void aLogInheritsNothingFromFilesThatWereRemovedWhileTheNodeRan(
            boolean keepsDirectory, boolean sameTopic, long logStart) throws IOException {
        run(true);
        LogDirectory directory = start();
        directory.registry().raiseLogStarts(List.of(new LogStartUpdate(PARTITION, 12, 0)));
        directory.registry().writeCleanerCheckpoint(PARTITION, 20);
        remove("");
        if (keepsDirectory) {
            disk.createDirectories(LOG);
        }

        UUID topicId = sameTopic ? TOPIC : new UUID(3, 4);
        PartitionLog log = directory.openLog(PARTITION, topicId, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
        log.stage(Batches.ofProducer(6, 0, 0, 3), 2, AppendOrigin.CLIENT);
        log.write();

        LogDirectory restarted = start();
        PartitionLog recovered = restarted.openLog(PARTITION, topicId, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
        assertThat(recovered.view().logStartOffset()).isEqualTo(logStart);
        assertThat(recovered.view().logEndOffset()).isEqualTo(logStart + 3);
        assertThat(restarted.registry().highWatermark(PARTITION)).isEqualTo(logStart);
        assertThat(restarted.registry().cleanedUntil(PARTITION)).isEqualTo(logStart);
    }

    @Test
    void theInventoryStaysBoundedWhileTopicsComeAndGo() throws IOException {
        LogDirectory directory = start();
        for (int i = 0; i < 1_100; i++) {
            TopicPartition partition = new TopicPartition("t" + i, 0);
            directory
                    .openLog(partition, TOPIC, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT)
                    .close(false);
            directory.delete(partition);
        }
        assertThat(new String(disk.readAll(ROOT.resolve(PartitionInventory.FILE)), StandardCharsets.UTF_8).lines())
                .hasSizeLessThan(200);
    }

    @Test
    void aRemovedLastSegmentIsCorruption() throws IOException {
        run(true);
        remove("00000000000000000020.");
        assertThatThrownBy(() -> open(start()))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("the log ends at offset 20, but everything below 30 was synced");
    }

    @ParameterizedTest
    @ValueSource(strings = {"00000000000000000010.", "00000000000000000010.log"})
    void aRemovedMiddleSegmentIsCorruption(String files) throws IOException {
        run(true);
        remove(files);
        assertThatThrownBy(() -> open(start())).hasMessageContaining("offsets 10 to 19 are missing");
        remove(".index");
        assertThatThrownBy(() -> open(start())).hasMessageContaining("offsets 10 to 19 are missing");
        assertThat(disk.exists(LogFiles.log(LOG, 20))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLogWithoutItsFirstSegmentAndItsEpochsOpensOnlyAfterARepairOrADecision(boolean restores) throws IOException {
        run(true);
        byte[] segment = disk.readAll(LogFiles.log(LOG, 0));
        remove("00000000000000000000.");
        assertThat(new DirectoryCheck(disk, ROOT)
                        .run(any -> true, Runnable::run)
                        .toString())
                .contains("below offset 10 are missing");
        // A cleanup of old files removes these too.
        remove(LogFiles.EPOCHS);
        remove(LogFiles.METADATA);
        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> open(start())).hasMessageContaining("below offset 10 are missing");
        }
        if (restores) {
            disk.replace(LogFiles.log(LOG, 0), segment);
        } else {
            CheckpointFile.write(disk, ROOT.resolve("recovery-point-offset-checkpoint"), Map.of(PARTITION, 0L));
        }
        assertThat(open(start()).view().logStartOffset()).isEqualTo(restores ? 0 : 10);
    }

    @Test
    void aRemovedFirstSegmentIsDamageEvenBeforeTheFirstRecoveryPoint() throws IOException {
        run(false);
        Objects.requireNonNull(open(start()).durability().captureSync()).run();
        remove("00000000000000000000.");
        assertThat(new DirectoryCheck(disk, ROOT)
                        .run(any -> true, Runnable::run)
                        .toString())
                .contains("below offset 10 are missing");
        for (int start = 0; start < 2; start++) {
            PartitionLog log = open(start());
            List<Long> damaged = new ArrayList<>();
            log.repair().damage().listen((base, finding) -> damaged.add(base));
            assertThat(damaged).containsExactly(0L);
            assertThat(log.view().logStartOffset()).isZero();
            assertThat(log.view().logEndOffset()).isGreaterThan(20);
        }
        remove(LogFiles.EPOCHS);
        assertThat(open(start()).view().logEndOffset()).isGreaterThan(20);
    }

    @Test
    void missingFirstSegmentsWithoutAnySnapshotNeedADecision() throws IOException {
        run(true);
        remove("00000000000000000000.");
        for (String name : disk.list(LOG)) {
            if (name.endsWith(LogFiles.SNAPSHOT)) {
                remove(name);
            }
        }
        assertThatThrownBy(() -> open(start())).hasMessageContaining("so is the next producer snapshot");

        remove("00000000000000000000.");
        remove(LogFiles.EPOCHS);
        CheckpointFile.write(disk, ROOT.resolve("recovery-point-offset-checkpoint"), Map.of(PARTITION, 0L));
        assertThat(open(start()).view().logStartOffset()).isEqualTo(10);
    }

    @Test
    void noFlippedBitInItsCheckpointRaisesTheLogStart() throws IOException {
        run(true);
        start().registry().raiseLogStarts(List.of(new LogStartUpdate(PARTITION, 12, 0)));
        open(start()).close(true);
        Path file = ROOT.resolve(CheckpointFile.LOG_STARTS);
        try (QuietLog quiet = new QuietLog("io.rowlock")) {
            for (int bit = 0; bit < 8 * disk.readAll(file).length; bit++) {
                SimDisk copy = disk.copy(3);
                copy.flipBit(file, bit / 8, bit % 8);
                LogDirectory directory =
                        LogDirectory.open(new LogEnvironment(copy, new SimClock(), new SimRandom(4)), ROOT);
                assertThat(open(directory).view().logStartOffset()).isIn(10L, 12L);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLogWithoutItsTopicIdIsNotTakenForTheNextTopicOfItsName(boolean cleanShutdown) throws IOException {
        run(cleanShutdown);
        remove(LogFiles.METADATA);
        assertThatThrownBy(() ->
                        start().openLog(PARTITION, new UUID(3, 4), LogConfig.DEFAULT, ProducerStateConfig.DEFAULT))
                .isInstanceOf(InconsistentTopicIdException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCheckpointsOfAFormerTopicDoNotApplyToTheNextOfItsName(boolean hasInventory) throws IOException {
        run(true);
        LogDirectory directory = start();
        open(directory).close(true);
        directory.registry().raiseLogStarts(List.of(new LogStartUpdate(PARTITION, 12, 0)));
        Map<Path, byte[]> former = new HashMap<>();
        for (String name : disk.list(ROOT)) {
            if (name.endsWith("-checkpoint")) {
                former.put(ROOT.resolve(name), disk.readAll(ROOT.resolve(name)));
            }
        }
        UUID next = new UUID(3, 4);
        directory.delete(PARTITION);
        PartitionLog log = directory.openLog(PARTITION, next, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
        log.stage(Batches.plain(15, 1), 0, AppendOrigin.CLIENT);
        log.write();
        log.close(true);
        for (Map.Entry<Path, byte[]> file : former.entrySet()) {
            disk.replace(file.getKey(), file.getValue());
        }
        if (!hasInventory) {
            disk.deleteIfExists(ROOT.resolve(PartitionInventory.FILE));
        }

        directory = start();
        log = directory.openLog(PARTITION, next, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);

        assertThat(log.view().logStartOffset()).isZero();
        assertThat(log.view().logEndOffset()).isEqualTo(15);
        assertThat(directory.registry().highWatermark(PARTITION)).isZero();
    }

    @Test
    void theFilesOfAnotherTopicDoNotRestartAPartition() throws IOException {
        run(true);
        disk.deleteIfExists(LOG.resolve(LogFiles.METADATA));
        PartitionMetadataFile.createOrVerify(disk, LOG, new UUID(3, 4));
        assertThatThrownBy(() -> open(start()))
                .isNotInstanceOf(InconsistentTopicIdException.class)
                .hasMessageContaining("was replaced");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "meta.properties",
                "directory-owner",
                "partition-inventory",
                ".kafka_cleanshutdown",
                ".lock",
                "page-cache-id",
                "spare-space",
                "recovery-point-offset-checkpoint",
                "log-start-offset-checkpoint",
                "replication-offset-checkpoint",
                "t-0/partition.metadata",
                "t-0/leader-epoch-checkpoint",
                "t-0/00000000000000000010.index",
                "t-0/00000000000000000010.timeindex",
                "t-0/00000000000000000020.index",
                "t-0/00000000000000000020.timeindex",
                "t-0/00000000000000000030.snapshot"
            })
    void aDamagedFileThatCanBeRebuiltCostsNoRecord(String name) throws IOException {
        UUID id = run(true);
        byte[] whole = disk.readAll(ROOT.resolve(name));
        byte[] garbage = new byte[100];
        Arrays.fill(garbage, (byte) 0x9c);
        for (byte[] content : List.of(new byte[0], Arrays.copyOf(whole, whole.length / 2), garbage)) {
            SimDisk copy = disk.copy(3);
            copy.replace(ROOT.resolve(name), content);
            LogDirectory directory =
                    LogDirectory.open(new LogEnvironment(copy, new SimClock(), new SimRandom(4)), ROOT);
            assertThat(directory.id()).isEqualTo(id);
            assertThat(directory.missingLogs()).isEmpty();
            PartitionLog log = open(directory);
            assertThat(log.view().logStartOffset()).isZero();
            assertThat(log.view().logEndOffset()).isEqualTo(30);
            assertThat(log.producers().producerCount()).isOne();
            assertThat(directory.partitions()).isEqualTo(Map.of(PARTITION, TOPIC));
        }
    }

    @Test
    void aCleanShutdownDoesNotVouchForALogThatItsProcessNeverOpened() throws IOException {
        run(false);
        try (DiskFile last = disk.openOrCreate(LogFiles.log(LOG, 20))) {
            last.truncate(last.size() - 1);
        }
        start().markCleanShutdown(2);
        assertThat(open(start()).view().logEndOffset()).isEqualTo(20);
    }

    @Test
    void theOwnerIsReadBackWholeOrNotAtAll() throws IOException {
        UUID id = run(true);
        assertThat(DirectoryOwner.read(disk, ROOT)).isEqualTo(new DirectoryOwner("cluster", 7, id));
        byte[] whole = disk.readAll(ROOT.resolve(DirectoryOwner.FILE));
        for (int length = 0; length < whole.length; length++) {
            disk.replace(ROOT.resolve(DirectoryOwner.FILE), Arrays.copyOf(whole, length));
            assertThat(DirectoryOwner.read(disk, ROOT)).isNull();
        }
    }
}
