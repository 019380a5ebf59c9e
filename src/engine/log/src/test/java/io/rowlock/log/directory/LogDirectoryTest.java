package io.rowlock.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogFailedException;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.SyncRequest;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import io.rowlock.ports.RealDisk;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogDirectoryTest {

    private static final Path ROOT = Path.of("/var/data");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final UUID TOPIC = new UUID(1, 2);

    private final SimDisk disk = new SimDisk(1);
    private final LogEnvironment environment = new LogEnvironment(disk, new SimClock(), new SimRandom(2));

    @Test
    void keepsItsIdAndExcludesOthers() throws IOException {
        LogDirectory directory = LogDirectory.open(environment, ROOT);
        assertThatThrownBy(() -> LogDirectory.open(environment, ROOT))
                .isInstanceOf(DirectoryLockedException.class)
                .hasMessageContaining("/var/data");
        UUID id = directory.id();
        directory.close();
        disk.losePower();
        try (LogDirectory again = LogDirectory.open(environment, ROOT)) {
            assertThat(again.id()).isEqualTo(id);
            assertThat(again.cleanShutdownEpoch()).isEmpty();
        }
        disk.replace(ROOT.resolve("meta.properties"), new byte[] {'x'});
        assertThatThrownBy(() -> LogDirectory.open(environment, ROOT)).isInstanceOf(CorruptLogException.class);
        disk.deleteIfExists(ROOT.resolve("meta.properties"));
        LogDirectory.open(environment, ROOT).close();
    }

    @Test
    void theMarkOfACleanShutdownCountsOnce() throws IOException {
        LogDirectory directory = LogDirectory.open(environment, ROOT);
        directory.markCleanShutdown(17);
        directory.close();
        LogDirectory second = LogDirectory.open(environment, ROOT);
        assertThat(second.cleanShutdownEpoch()).hasValue(17);
        second.close();
        disk.losePower();
        try (LogDirectory third = LogDirectory.open(environment, ROOT)) {
            assertThat(third.cleanShutdownEpoch()).isEmpty();
        }
    }

    @Test
    void aPossibleLossPersistsUntilItIsReported() throws IOException {
        UnsyncedTopics topic = UnsyncedTopics.of(TOPIC);
        LogDirectory first = openAndExpectLoss(UnsyncedTopics.NONE);
        first.addUnsyncedTopics(topic);
        first.close();
        disk.killProcess();
        openAndExpectLoss(UnsyncedTopics.NONE).close();
        disk.losePower();
        openAndExpectLoss(topic).close();
        disk.killProcess();
        LogDirectory told = openAndExpectLoss(topic);
        told.markLossReported();
        assertThat(told.unsyncedTopics()).isEqualTo(UnsyncedTopics.NONE);
        told.addUnsyncedTopics(topic);
        told.addUnsyncedTopics(UnsyncedTopics.ALL);
        told.addUnsyncedTopics(topic);
        disk.killProcess();
        openAndExpectLoss(UnsyncedTopics.NONE).close();
        disk.losePower();
        openAndExpectLoss(UnsyncedTopics.ALL).close();
    }

    @Test
    void topicsSyncedBeforeTheAcknowledgementAreNotLost() throws IOException {
        openAndExpectLoss(UnsyncedTopics.NONE).close();
        disk.losePower();
        openAndExpectLoss(UnsyncedTopics.NONE).close();
    }

    @Test
    void aCleanStopLosesNothingAlsoIfTheNextStartFails() throws IOException {
        LogDirectory directory = openAndExpectLoss(UnsyncedTopics.NONE);
        directory.addUnsyncedTopics(UnsyncedTopics.ALL);
        directory.markCleanShutdown(17);
        directory.close();
        disk.losePower();
        openAndExpectLoss(UnsyncedTopics.NONE).close();
        disk.losePower();
        openAndExpectLoss(UnsyncedTopics.NONE).close();
    }

    private LogDirectory openAndExpectLoss(UnsyncedTopics expected) throws IOException {
        LogDirectory directory = LogDirectory.open(environment, ROOT);
        assertThat(directory.possiblyLostTopics()).isEqualTo(expected);
        return directory;
    }

    @Test
    void lowersCheckpointsOnlyDownwards() throws IOException {
        TopicPartition other = new TopicPartition("t", 1);
        try (LogDirectory directory = LogDirectory.open(environment, ROOT)) {
            directory
                    .registry()
                    .writeCheckpoints(
                            Map.of(PARTITION, new Checkpoint(100, 50, 0, 0), other, new Checkpoint(10, 5, 0, 0)));
            directory.registry().lowerCheckpoints(Map.of(PARTITION, 70L, other, 20L));
            assertThat(CheckpointFile.read(disk, ROOT.resolve("recovery-point-offset-checkpoint")))
                    .isEqualTo(Map.of(PARTITION, 70L, other, 10L));
            assertThat(CheckpointFile.read(disk, ROOT.resolve("log-start-offset-checkpoint")))
                    .isEqualTo(Map.of(PARTITION, 50L, other, 5L));
            directory.registry().lowerCheckpoints(Map.of(PARTITION, 3L));
            assertThat(CheckpointFile.read(disk, ROOT.resolve("log-start-offset-checkpoint")))
                    .isEqualTo(Map.of(PARTITION, 3L, other, 5L));
        }
    }

    @Test
    void listsPartitionsAndPurgesDeletedOnes() throws IOException {
        try (LogDirectory directory = LogDirectory.open(environment, ROOT)) {
            PartitionLog log = open(directory);
            log.stage(Batches.plain(3, 1), 1, AppendOrigin.CLIENT);
            log.write();
            disk.createDirectories(ROOT.resolve("lost+found"));
            assertThat(directory.partitions()).isEqualTo(Map.of(PARTITION, TOPIC));

            log.close(false);
            directory.delete(PARTITION);
            assertThat(directory.partitions()).isEmpty();
            assertThat(disk.list(ROOT)).noneMatch(name -> name.startsWith("t-0"));
            assertThatThrownBy(() -> log.stage(Batches.plain(1, 1), 1, AppendOrigin.CLIENT))
                    .isInstanceOf(LogFailedException.class);
            PartitionLog recreated =
                    directory.openLog(PARTITION, new UUID(3, 4), LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
            assertThat(recreated.view().logEndOffset()).isZero();
            recreated.close(false);
            directory.delete(new TopicPartition("never-there", 0));
        }
        // As a crash leaves it that comes between renaming a directory and removing it.
        disk.move(ROOT.resolve("t-0"), ROOT.resolve("t-0.0123456789abcdef-delete"));
        LogDirectory.open(environment, ROOT).close();
        assertThat(disk.list(ROOT)).noneMatch(name -> name.endsWith("-delete"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedPartitionIsFreedInStepsUnlessItHasAReader(boolean hasReader) throws IOException {
        Set<String> calls = new HashSet<>();
        Disk observed = (Disk) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
        try (LogDirectory directory =
                LogDirectory.open(new LogEnvironment(observed, environment.clock(), environment.random()), ROOT)) {
            PartitionLog log = open(directory);
            log.stage(Batches.plain(3, 1), 1, AppendOrigin.CLIENT);
            log.write();
            assertThat(hasReader && log.view().segmentFile(0).tryRetain()).isEqualTo(hasReader);
            log.close(false);

            directory.delete(PARTITION);

            assertThat(calls.contains("deleteUnused")).isEqualTo(!hasReader);
        }
    }

    @Test
    void reportsTheSizeOfALogThatIsNotOpen() throws IOException {
        try (LogDirectory directory = LogDirectory.open(environment, ROOT)) {
            assertThat(directory.bytesOnDisk(PARTITION)).isZero();
            PartitionLog log = open(directory);
            log.stage(Batches.plain(3, 1), 1, AppendOrigin.CLIENT);
            log.write();
            log.roll();
            log.stage(Batches.plain(5, 1), 1, AppendOrigin.CLIENT);
            log.write();
            assertThat(directory.bytesOnDisk(PARTITION)).isEqualTo(log.view().sizeInBytes());
            log.close(false);
        }
    }

    @Test
    void strayAndDeletedNamesFitTheFileSystemLimit(@TempDir Path real) throws IOException {
        LogEnvironment onDisk = new LogEnvironment(new RealDisk(), new SimClock(), new SimRandom(3));
        TopicPartition longest = new TopicPartition("x".repeat(249), 99_999);
        try (LogDirectory directory = LogDirectory.open(onDisk, real)) {
            for (int round = 0; round < 2; round++) {
                UUID topic = new UUID(9, round);
                directory
                        .openLog(longest, topic, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT)
                        .close(false);
                if (round == 0) {
                    Path aside = directory.renameAsStray(longest);
                    assertThat(aside).exists();
                    assertThat(String.valueOf(aside.getFileName())).hasSize(255).endsWith("-stray");
                } else {
                    directory.delete(longest);
                }
            }
            assertThat(directory.partitions()).isEmpty();
            assertThat(onDisk.disk().list(real))
                    .filteredOn(name -> name.startsWith("x"))
                    .hasSize(1);
        }
    }

    @Test
    void aDeletedPartitionLeavesNoCheckpointToTheNextOfItsName() throws IOException {
        for (boolean dies : new boolean[] {false, true}) {
            LogDirectory directory = LogDirectory.open(environment, ROOT);
            open(directory).close(false);
            directory.registry().writeCheckpoints(Map.of(PARTITION, new Checkpoint(0, 70, 0, 0)));
            byte[] before = disk.readAll(ROOT.resolve("log-start-offset-checkpoint"));
            directory.delete(PARTITION);
            assertThat(disk.readAll(ROOT.resolve("log-start-offset-checkpoint")))
                    .isEqualTo(before);
            if (dies) {
                disk.killProcess();
                directory = LogDirectory.open(environment, ROOT);
            }
            PartitionLog next = open(directory, new UUID(5, dies ? 6 : 7));
            assertThat(next.view().logStartOffset()).isZero();
            disk.killProcess();
            directory = LogDirectory.open(environment, ROOT);
            PartitionLog again = open(directory, new UUID(5, dies ? 6 : 7));
            assertThat(again.view().logStartOffset()).isZero();
            again.close(false);
            directory.delete(PARTITION);
            directory.close();
        }
    }

    @Test
    void aRecreatedTopicDoesNotInheritTheRecoveryPoint() throws IOException {
        LogDirectory directory = LogDirectory.open(environment, ROOT);
        PartitionLog log = open(directory);
        log.stage(Batches.plain(30, 1), 1, AppendOrigin.CLIENT);
        log.write();
        directory.registry().writeCheckpoints(Map.of(PARTITION, new Checkpoint(30, 10, 0, 0)));
        log.close(false);
        directory.delete(PARTITION);
        open(directory, new UUID(5, 6));
        disk.killProcess();
        try (LogDirectory again = LogDirectory.open(environment, ROOT)) {
            PartitionLog reopened = open(again, new UUID(5, 6));
            assertThat(reopened.view().logStartOffset()).isZero();
            assertThat(reopened.view().logEndOffset()).isZero();
        }
    }

    /** A replica that moved away and came back while a checkpoint of it was on its way. */
    @Test
    void aLogDoesNotTakeTheCheckpointOfAnEarlierOneOfTheSameTopic() throws IOException {
        LogDirectory directory = LogDirectory.open(environment, ROOT);
        PartitionLog log = open(directory);
        log.stage(Batches.plain(30, 1), 1, AppendOrigin.CLIENT);
        log.write();
        SyncRequest request = Objects.requireNonNull(log.durability().captureCheckpoint());
        request.run();
        log.durability().completeSync(request, null);
        Checkpoint late = Checkpoint.of(log, 30);
        assertThat(late.recoveryPoint()).isEqualTo(30);
        log.close(false);
        directory.delete(PARTITION);
        PartitionLog next = open(directory);
        next.stage(Batches.plain(2, 1), 1, AppendOrigin.CLIENT);
        next.write();
        directory.registry().writeCheckpoints(Map.of(PARTITION, late));
        disk.killProcess();
        PartitionLog again = open(LogDirectory.open(environment, ROOT));
        assertThat(again.view().logEndOffset()).isEqualTo(2);
    }

    @Test
    void recordsAreDeletedOnADiskWithoutASingleByteLeft() throws IOException {
        LogDirectory directory = LogDirectory.open(environment, ROOT);
        PartitionLog log = open(directory);
        log.stage(Batches.plain(1, 1), 1, AppendOrigin.CLIENT);
        log.write();
        log.roll();
        SyncRequest request = Objects.requireNonNull(log.durability().captureCheckpoint());
        request.run();
        log.durability().completeSync(request, null);
        disk.setCapacity(disk.usedBytes());
        directory.registry().raiseLogStarts(List.of(new LogStartUpdate(PARTITION, 1, log.truncationCount())));
        log.cleanup().deleteSegmentsBefore(1);
        assertThat(Objects.requireNonNull(log.cleanup().takeDeletion()).run()).isTrue();
        disk.losePower();
        assertThat(open(LogDirectory.open(environment, ROOT)).view().logStartOffset())
                .isEqualTo(1);
    }

    @Test
    void spareSpaceIsReleasedOnceAndReservedAgain() throws IOException {
        LogDirectory directory = LogDirectory.open(environment, ROOT);
        Path spare = ROOT.resolve(SpareSpace.FILE);
        assertThat(disk.readAll(spare)).hasSize(SpareSpace.STEP_BYTES);
        disk.setCapacity(disk.usedBytes());
        directory.registry().raiseLogStarts(List.of(new LogStartUpdate(PARTITION, 1, 0)));
        assertThat(disk.exists(spare)).isFalse();
        disk.setCapacity(disk.usedBytes());
        assertThatThrownBy(() -> directory.registry().raiseLogStarts(List.of(new LogStartUpdate(PARTITION, 2, 0))))
                .isInstanceOf(DiskFullException.class);

        disk.setCapacity(disk.usedBytes() + SpareSpace.STEP_BYTES / 2);
        open(directory);
        directory.registry().writeCheckpoints(Map.of(PARTITION, new Checkpoint(5, 2, 0, 0)));
        assertThat(disk.exists(spare)).as("half of it is left to others").isFalse();
        disk.setCapacity(Long.MAX_VALUE);
        directory.registry().writeCheckpoints(Map.of(PARTITION, new Checkpoint(5, 2, 0, 0)));
        assertThat(disk.readAll(spare)).hasSize(SpareSpace.STEP_BYTES);
    }

    /** A directory of an earlier version, or of a node that died when it had given it up. */
    @Test
    void aStartOnAFullDiskDoesWithoutSpareSpace() throws IOException {
        LogDirectory directory = LogDirectory.open(environment, ROOT);
        directory.registry().writeCheckpoints(Map.of(PARTITION, new Checkpoint(5, 2, 0, 0)));
        disk.killProcess();
        disk.deleteIfExists(ROOT.resolve(SpareSpace.FILE));
        disk.setCapacity(disk.usedBytes() + SpareSpace.STEP_BYTES - 1);
        LogDirectory.open(environment, ROOT).close();
        assertThat(disk.exists(ROOT.resolve(SpareSpace.FILE))).isFalse();
    }

    private static PartitionLog open(LogDirectory directory) throws IOException {
        return open(directory, TOPIC);
    }

    private static PartitionLog open(LogDirectory directory, UUID topicId) throws IOException {
        return directory.openLog(PARTITION, topicId, LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
    }
}
