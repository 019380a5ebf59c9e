package io.rowlock.log.journal;

import static io.rowlock.log.journal.JournaledNode.syncFiles;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogFailedException;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.check.DirectoryCheck;
import io.rowlock.log.check.Finding;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.compaction.CompactionRun;
import io.rowlock.log.file.LogFiles;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.RealDisk;
import io.rowlock.testkit.DiskFaults;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {

    private static final Path ROOT = Path.of("/data");
    private static final Path FIRST_FILE = ROOT.resolve("journal/0.journal");

    private final QuietLog quiet = new QuietLog("io.rowlock.log");
    private final SimDisk disk = new SimDisk(1);
    private final SimRandom random = new SimRandom(2);
    private JournaledNode node;

    @BeforeEach
    void start() throws IOException {
        node = new JournaledNode(disk, ROOT, random, 100);
    }

    @AfterEach
    void restoreLogging() {
        quiet.close();
    }

    /** Returns a log with 2 synced records. The first made its files durable, and the second made the journal create a file. */
    private PartitionLog warmLog(int index) throws IOException {
        PartitionLog log = node.open(index);
        for (int i = 0; i < 2; i++) {
            node.appendDurably(log, 100);
        }
        node.runUpkeep();
        return log;
    }

    private void appendAndCommit(PartitionLog log) throws IOException {
        node.append(log, 100);
        assertThat(log.durability().awaitsJournal()).isTrue();
        node.journal.commit();
        log.durability().confirmJournaled();
    }

    private long pendingBytes() throws IOException {
        return JournalReader.open(disk, ROOT).pendingBytes();
    }

    private List<Finding> check() throws IOException {
        return new DirectoryCheck(disk, ROOT)
                .run(partition -> true, Runnable::run)
                .findings();
    }

    @Test
    void oneWriteAndOneSyncConfirmSeveralLogs() throws IOException {
        List<PartitionLog> logs = List.of(warmLog(0), warmLog(1), warmLog(2));
        for (PartitionLog log : logs) {
            node.append(log, 100);
            assertThat(log.durability().captureSync()).isNull();
            log.durability().confirmJournaled();
            assertThat(log.durability().durableEndOffset()).isEqualTo(2);
        }
        long before = disk.operations();

        assertThat(node.journal.commit()).isEqualTo(3);

        assertThat(disk.operations() - before).isEqualTo(2);
        for (PartitionLog log : logs) {
            log.durability().confirmJournaled();
            assertThat(log.durability().durableEndOffset()).isEqualTo(3);
            assertThat(log.durability().recoveryPoint()).isZero();
        }
    }

    @Test
    void aLargeAppendIsSyncedInItsSegment() throws IOException {
        PartitionLog log = warmLog(0);
        node.append(log, JournaledNode.THRESHOLD);
        node.append(log, 100);

        assertThat(node.journal.commit()).isZero();
        syncFiles(log);
        assertThat(log.durability().durableEndOffset()).isEqualTo(4);
    }

    @Test
    void aBypassedSegmentIsSyncedItselfAndLosesNothingInEitherSwitch() throws IOException {
        PartitionLog log = warmLog(0);
        appendAndCommit(log);
        node.journal.bypass(Set.of(log.view().segmentFile(0)));

        node.append(log, 100);
        assertThat(node.journal.commit()).isZero();
        assertThat(log.durability().durableEndOffset()).isEqualTo(3);
        syncFiles(log);
        node.journal.bypass(Set.of());
        appendAndCommit(log);

        disk.losePower();
        start();
        assertThat(node.open(0).view().logEndOffset()).isEqualTo(5);
    }

    @Test
    void createsNoFileOnASmallDisk() throws IOException {
        disk.setCapacity(2 * JournaledNode.CONFIG.bytes());
        PartitionLog log = warmLog(0);
        node.append(log, 100);

        assertThat(log.durability().awaitsJournal()).isFalse();
        assertThat(node.upkeep).isEmpty();
        assertThat(disk.exists(FIRST_FILE)).isFalse();
        assertThat(node.journal.stats().overflowBytes()).isPositive();
    }

    @Test
    void recyclesItsFilesWithinItsSize() throws IOException {
        PartitionLog log = warmLog(0);
        for (int i = 0; i < 100; i++) {
            appendAndCommit(log);
            node.runUpkeep();
        }

        assertThat(node.journal.stats().checkpoints()).isGreaterThan(1);
        assertThat(node.journal.stats().allocatedBytes()).isLessThanOrEqualTo(JournaledNode.CONFIG.bytes());
    }

    @Test
    void aRequestedCheckpointEmptiesAnIdleJournal() throws IOException {
        appendAndCommit(warmLog(0));
        node.runUpkeep();

        node.journal.checkpointSoon();
        node.runUpkeep();

        assertThat(pendingBytes()).isZero();
    }

    @Test
    void aSegmentHasNoEntriesOnceCompactionMayReplaceIt() throws IOException {
        PartitionLog log = warmLog(0);
        appendAndCommit(log);
        log.roll();
        assertThat(pendingBytes()).isPositive();

        syncFiles(log);

        assertThat(log.durability().recoveryPoint()).isEqualTo(3);
        assertThat(pendingBytes()).isZero();
    }

    @Test
    void compactionWaitsForTheReleaseOfASegmentThatRolledAtTheRecoveryPoint() throws IOException {
        PartitionLog log = warmLog(0);
        log.stage(Batches.plain(1, 1), 0, AppendOrigin.CLIENT);
        log.stage(Batches.plain(1, 1), 0, AppendOrigin.CLIENT);
        appendAndCommit(log);
        JournaledNode.checkpoint(log);
        log.roll();
        int size = log.view().segmentSizeInBytes(0);

        compact(log);
        assertThat(log.view().segmentSizeInBytes(0)).isEqualTo(size);

        syncFiles(log);
        compact(log);
        assertThat(log.view().segmentSizeInBytes(0)).isLessThan(size);
        assertThat(pendingBytes()).isZero();
    }

    private void compact(PartitionLog log) throws IOException {
        CompactionRun.begin(node.environment, log, 0, CompactionConfig.DEFAULT, 1 << 16)
                .runToEnd();
    }

    @Test
    void journalingResumesAfterAFullDisk() throws IOException {
        PartitionLog log = warmLog(0);
        appendAndCommit(log);
        disk.setCapacity(disk.usedBytes() + 10);
        assertThatThrownBy(() -> node.append(log, 100)).isInstanceOf(LogFailedException.class);
        log.rollBackFailedWrite();
        disk.setCapacity(Long.MAX_VALUE);
        node.append(log, 100);
        syncFiles(log);
        appendAndCommit(log);
        node.journal.drain();

        disk.losePower();
        start();

        assertThat(node.open(0).view().logEndOffset()).isEqualTo(5);
    }

    @Test
    void aFailedSyncFailsOnlyTheLogsThatWaitForIt() throws IOException {
        PartitionLog waiting = warmLog(0);
        PartitionLog other = warmLog(1);
        appendAndCommit(other);
        node.append(waiting, 100);
        disk.setFaults(new DiskFaults(0, 1000));
        node.journal.commit();
        disk.setFaults(DiskFaults.NONE);
        node.runUpkeep();

        assertThatThrownBy(waiting.durability()::confirmJournaled).hasMessageContaining("cannot sync the journal file");
        assertThat(waiting.isFailed()).isTrue();
        other.truncateTo(2);
        for (int i = 0; i < 2; i++) {
            node.append(other, 100);
            syncFiles(other);
        }
        assertThat(other.durability().durableEndOffset()).isEqualTo(4);
    }

    @Test
    void limitsTheFilesThatItLeavesUnsynced() throws IOException {
        node.directory.close();
        node = new JournaledNode(disk, ROOT, random, 2);
        appendAndCommit(warmLog(0));
        PartitionLog second = warmLog(1);

        node.append(second, 100);

        assertThat(second.durability().awaitsJournal()).isFalse();
    }

    @Test
    void checkReportsEntriesAndDamage() throws IOException {
        PartitionLog log = warmLog(0);
        appendAndCommit(log);
        appendAndCommit(log);
        disk.losePower();
        assertThat(check()).singleElement().asString().contains("the next start writes them");

        disk.flipBit(FIRST_FILE, JournalFile.BLOCK_BYTES + 100, 0);

        assertThat(check()).singleElement().asString().contains("lacks entries");
        assertThatThrownBy(this::start).isInstanceOf(CorruptLogException.class);
    }

    /** Appends a record, and seals its group. */
    private GroupWrite seal(PartitionLog log) throws IOException {
        node.append(log, 100);
        return Objects.requireNonNull(node.journal.seal());
    }

    @Test
    void aGroupIsNotConfirmedOrReplayedBeforeAnEarlierOne() throws IOException {
        PartitionLog first = warmLog(0);
        PartitionLog second = warmLog(1);
        node.journal.checkpointSoon();
        node.runUpkeep();
        appendAndCommit(first);
        long confirmedBytes = pendingBytes();
        seal(first);

        seal(second).finish();
        node.journal.confirmFinished();
        second.durability().confirmJournaled();

        assertThat(second.durability().durableEndOffset()).isEqualTo(2);
        disk.losePower();
        assertThat(pendingBytes()).isEqualTo(confirmedBytes);
    }

    @Test
    void damageIsFoundBehindOverlappingGroups() throws IOException {
        PartitionLog log = warmLog(0);
        appendAndCommit(log);
        GroupWrite second = seal(log);
        seal(log).finish();
        second.finish();
        disk.losePower();

        disk.flipBit(FIRST_FILE, JournalFile.BLOCK_BYTES + 100, 0);

        assertThatThrownBy(this::start).hasMessageContaining("lacks entries");
    }

    @Test
    void theFirstGroupOfAFileWaitsForAllEarlierOnes() throws IOException {
        PartitionLog log = warmLog(0);
        GroupWrite previous = seal(log);
        node.runUpkeep();
        GroupWrite next = seal(log);
        while (!next.isFirstInFile()) {
            assertThat(previous.commit().isDone()).isFalse();
            previous = next;
            next = seal(log);
        }

        assertThat(previous.commit().isDone()).isTrue();
    }

    @Test
    void replaysOnARealDiskAndLeavesNoFile(@TempDir Path root) throws IOException {
        Disk real = new RealDisk();
        node = new JournaledNode(real, root, random, 100);
        PartitionLog log = warmLog(0);
        int synced = log.view().segmentSizeInBytes(0);
        appendAndCommit(log);
        log.close(false);
        node.directory.close();
        try (DiskFile segment = real.openOrCreate(LogFiles.log(log.directory(), 0))) {
            segment.truncate(synced);
        }

        node = new JournaledNode(real, root, random, 100);
        PartitionLog again = node.open(0);

        assertThat(again.view().logEndOffset()).isEqualTo(3);
        assertThat(real.list(root.resolve("journal"))).isEmpty();
        again.close(true);
        node.directory.close();
    }
}
