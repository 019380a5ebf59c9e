package io.rowlock.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.SyncRequest;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.directory.UnsyncedTopics;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.DiskEvent;
import io.rowlock.testkit.DiskFaults;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A restart without a reboot after a failed sync: the data that the new process counts as synced must survive a power
 * loss.
 */
class SyncFailureMarkerTest {

    /** Each of them is told, for a hundred machines. */
    private final QuietLog quiet = new QuietLog("io.rowlock.log");

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Path DIRECTORY = Path.of("/data/t-0");
    private static final int BATCH = 200;
    private static final LogConfig CONFIG = new LogConfig(5 * BATCH, 1000, 0, 0, 1 << 20, TimestampType.CREATE_TIME);
    private static final int SEEDS = 100;
    /** In the first of three segments, the last of which ends with {@link #WRITTEN}. */
    private static final int SYNCED = 3;

    private static final int WRITTEN = 12;

    /** What one process after the other has of the same machine. */
    private static final class Machine {
        private final SimDisk disk;
        private final LogEnvironment environment;
        private LogDirectory directory;

        Machine(long seed) throws IOException {
            disk = new SimDisk(seed);
            environment = new LogEnvironment(disk, new SimClock(), new SimRandom(3));
            directory = LogDirectory.open(environment, Path.of("/data"));
        }

        PartitionLog open() throws IOException {
            return directory.openLog(PARTITION, new UUID(7, 8), CONFIG, ProducerStateConfig.DEFAULT);
        }

        void restartProcess() throws IOException {
            disk.killProcess();
            directory = LogDirectory.open(environment, Path.of("/data"));
        }

        void restartMachine() throws IOException {
            disk.losePower();
            directory = LogDirectory.open(environment, Path.of("/data"));
        }

        /** Of a log in which a sync fails after one that did not. */
        void failSync(DiskFaults faults) throws IOException {
            PartitionLog log = open();
            append(log, SYNCED);
            checkpoint(log);
            append(log, WRITTEN - SYNCED);
            SyncRequest request = Objects.requireNonNull(log.durability().captureSync());
            disk.setFaults(faults);
            assertThatThrownBy(request::run).isInstanceOf(IOException.class);
            disk.setFaults(DiskFaults.NONE);
            assertThat(disk.events().of(DiskEvent.FAILED_SYNC)).isEqualTo(1);
        }

        /** Nobody looks at the batches below a recovery point when a log is opened. */
        List<byte[]> segments() throws IOException {
            List<byte[]> all = new ArrayList<>();
            for (int base : new int[] {0, 5, 10}) {
                all.add(disk.readAll(LogFiles.log(DIRECTORY, base)));
            }
            return all;
        }

        void checkpoint(PartitionLog log) throws IOException {
            SyncRequest request = Objects.requireNonNull(log.durability().captureCheckpoint());
            request.run();
            log.durability().completeSync(request, null);
            directory.registry().writeCheckpoints(Map.of(PARTITION, LogDirectory.Checkpoint.of(log, 0)));
        }
    }

    private static void append(PartitionLog log, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            ByteBuf batch = Batches.ofSize(BATCH);
            log.stage(batch, 1, AppendOrigin.CLIENT);
        }
        log.write();
    }

    private static void assertHoldsAll(Machine machine) throws IOException {
        PartitionLog log = machine.open();
        assertThat(log.view().logEndOffset()).isEqualTo(WRITTEN);
        machine.checkpoint(log);
        List<byte[]> written = machine.segments();
        machine.restartMachine();
        assertThat(machine.open().view().logEndOffset()).isEqualTo(WRITTEN);
        assertThat(machine.segments()).containsExactlyElementsOf(written);
    }

    @AfterEach
    void restoreLogging() {
        quiet.close();
    }

    @Test
    void theNextProcessRewritesTheUnsyncedFiles() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Machine machine = new Machine(seed);
            machine.failSync(new DiskFaults(0, 1000));
            machine.restartProcess();
            assertHoldsAll(machine);
            assertThat(machine.disk.list(DIRECTORY)).doesNotContain(LogFiles.SYNC_FAILED);
        }
    }

    @Test
    void theNextProcessCanSetAMarkerThatCouldNotBeWritten() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Machine machine = new Machine(seed);
            machine.failSync(new DiskFaults(0, 1000).withFailedNames(1000));
            assertThat(machine.disk.list(DIRECTORY)).doesNotContain(LogFiles.SYNC_FAILED);
            machine.restartProcess();
            machine.directory.markSyncFailed(PARTITION);
            assertHoldsAll(machine);
        }
    }

    /** The process is killed during the sync that fails, so nothing tells the next one of the failure. */
    @Test
    void theNextProcessRewritesTheUnsyncedBatchesWithoutAMarker() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Machine machine = new Machine(seed);
            machine.failSync(new DiskFaults(0, 1000).withFailedNames(1000));
            assertThat(machine.disk.list(DIRECTORY)).doesNotContain(LogFiles.SYNC_FAILED);
            machine.restartProcess();
            assertHoldsAll(machine);
        }
    }

    @Test
    void aTopicThatDoesNotWaitForSyncsIsNotRewrittenWithoutAMarker() throws IOException {
        Machine machine = new Machine(1);
        machine.directory.addUnsyncedTopics(UnsyncedTopics.ALL);
        PartitionLog log = machine.open();
        append(log, SYNCED);
        Objects.requireNonNull(log.durability().captureSync()).run();
        machine.restartMachine();
        machine.directory.markLossReported();
        long written = machine.disk.lastModifiedMillis(LogFiles.log(DIRECTORY, 0));
        machine.disk.useClock(new SimClock());

        assertThat(machine.open().view().logEndOffset()).isEqualTo(SYNCED);

        assertThat(machine.disk.lastModifiedMillis(LogFiles.log(DIRECTORY, 0))).isEqualTo(written);
    }

    @Test
    void earlierSyncedSegmentsAreNotRewritten() throws IOException {
        Machine machine = new Machine(1);
        PartitionLog log = machine.open();
        append(log, WRITTEN);
        machine.checkpoint(log);
        machine.restartProcess();
        machine.directory.markSyncFailed(PARTITION);
        long before = machine.disk.bytesRead(LogFiles.log(DIRECTORY, 0));
        machine.open();
        assertThat(machine.disk.bytesRead(LogFiles.log(DIRECTORY, 0))).isEqualTo(before);
        assertThat(machine.disk.bytesRead(LogFiles.log(DIRECTORY, 10))).isGreaterThanOrEqualTo(2L * BATCH);
    }

    @Test
    void aPartitionWithoutALogIsNotMarked() throws IOException {
        Machine machine = new Machine(1);
        machine.directory.markSyncFailed(PARTITION);
        assertThat(machine.disk.exists(DIRECTORY)).isFalse();
    }

    @Test
    void theWarningBlamesNoSyncForAReplicaThatWasOffline() throws IOException {
        Machine machine = new Machine(1);
        append(machine.open(), WRITTEN);
        machine.restartProcess();
        machine.directory.markSyncFailed(PARTITION);
        quiet.close();
        try (LoggedWarnings warnings = new LoggedWarnings(SyncFailureMarker.class.getName())) {
            machine.open();
            assertThat(warnings.messages())
                    .singleElement()
                    .asString()
                    .contains("was offline")
                    .doesNotContain("sync");
        }
    }
}
