package io.rowlock.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.log.LogEnvironment;
import io.rowlock.testkit.DiskFaults;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WriteBackPacerTest {
    private static final int STEP = 4_096;
    private static final Path ROOT = Path.of("/data");
    private static final Duration COMMIT = Duration.ofMillis(1);

    private final SimDisk disk = new SimDisk(1);
    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final LogEnvironment environment = new LogEnvironment(disk, clock, new SimRandom(1));
    private final Queue<Runnable> pool = new ArrayDeque<>();
    private final AtomicInteger overloads = new AtomicInteger();
    private final AtomicBoolean isDiskTheLimit = new AtomicBoolean();
    private final WriteBackPacer pacer = new WriteBackPacer(
            environment.fileHandles(),
            STEP,
            pool::add,
            overloads::incrementAndGet,
            isDiskTheLimit::get,
            clock,
            scheduler);
    private final List<SegmentFile> files = new ArrayList<>();

    @BeforeEach
    void createDirectory() throws IOException {
        disk.createDirectories(ROOT);
    }

    private SegmentFile fileWith(int bytes) throws IOException {
        SegmentFile file = SegmentFile.writable(environment, ROOT.resolve(files.size() + ".log"));
        files.add(file);
        append(file, bytes);
        return file;
    }

    private static void append(SegmentFile file, int bytes) throws IOException {
        file.write(file.size(), ByteBuffer.allocate(bytes));
    }

    private void commit() {
        pacer.onCommit(COMMIT.toNanos());
        runDueSteps();
    }

    private void runDueSteps() {
        while (scheduler.runDue() > 0) {
            pool.remove().run();
        }
    }

    private long unsyncedBytes() {
        return files.stream().mapToLong(SegmentFile::unsyncedBytes).sum();
    }

    @Test
    void aFileIsSyncedOnceItHasAStep() throws IOException {
        SegmentFile busy = fileWith(STEP - 1);
        SegmentFile quiet = fileWith(STEP / 2);
        commit();
        assertThat(busy.unsyncedBytes()).isEqualTo(STEP - 1);

        append(busy, STEP);
        commit();

        assertThat(busy.isUnsynced()).isFalse();
        assertThat(quiet.unsyncedBytes()).isEqualTo(STEP / 2);
        assertThat(scheduler.pending()).as("the timers of an idle node").isZero();
    }

    @Test
    void manySmallFilesAreSyncedDownToTheirTotalLimit() throws IOException {
        SegmentFile largest = fileWith(STEP - 1);
        for (int i = 0; i < 4 * WriteBackPacer.TOTAL_STEPS; i++) {
            fileWith(STEP / 2);
        }

        commit();

        assertThat(largest.isUnsynced()).isFalse();
        assertThat(unsyncedBytes()).isEqualTo(WriteBackPacer.TOTAL_STEPS * STEP);
    }

    @Test
    void tinyFilesAreLeftToTheCheckpoint() throws IOException {
        for (int i = 0; i < 2 * WriteBackPacer.TOTAL_STEPS * WriteBackPacer.STEP_PARTS; i++) {
            fileWith(STEP / WriteBackPacer.STEP_PARTS - 1);
        }

        commit();

        assertThat(files).allMatch(SegmentFile::isUnsynced);
    }

    @Test
    void aPauseFollowsEachSyncUnlessThePacerIsBehind() throws IOException {
        SegmentFile last = fileWith(STEP);
        SegmentFile second = fileWith(2 * STEP);
        SegmentFile behind = fileWith(WriteBackPacer.BEHIND_STEPS * STEP);
        disk.stallUpTo(Duration.ofSeconds(10), clock);
        disk.setFaults(DiskFaults.NONE.withStalls(1000));

        commit();
        assertThat(List.of(behind, second)).noneMatch(SegmentFile::isUnsynced);
        assertThat(last.isUnsynced()).isTrue();

        clock.advance(WriteBackPacer.PAUSE_MAX);
        runDueSteps();
        assertThat(last.isUnsynced()).isFalse();
    }

    @Test
    void aBurstHasTheDiskForItself() throws IOException {
        SegmentFile file = fileWith(0);
        saturate(file, WriteBackPacer.WINDOW.multipliedBy(3));
        assertThat(file.unsyncedBytes()).isGreaterThanOrEqualTo(4L * WriteBackPacer.BULK_COMMIT_BYTES);
        assertThat(overloads).hasValue(0);

        scheduler.advance(WriteBackPacer.WINDOW);
        commit();

        assertThat(file.isUnsynced()).isFalse();
    }

    @Test
    void aLongBurstIsAnOverloadAndIsWrittenBack() throws IOException {
        SegmentFile file = fileWith(0);
        saturate(file, WriteBackPacer.BURST.multipliedBy(2));
        assertThat(file.isUnsynced()).isFalse();
        assertThat(overloads).hasPositiveValue();

        scheduler.advance(WriteBackPacer.WINDOW);
        commit();
        saturate(file, WriteBackPacer.WINDOW.multipliedBy(2));
        assertThat(file.isUnsynced()).as("unsynced after one quiet window").isFalse();

        scheduler.advance(WriteBackPacer.BURST.multipliedBy(2));
        commit();
        saturate(file, WriteBackPacer.WINDOW.multipliedBy(2));
        assertThat(file.isUnsynced()).as("unsynced in the next burst").isTrue();
    }

    @Test
    void aDiskThatIsKnownToBeTheLimitHasNoBurst() throws IOException {
        isDiskTheLimit.set(true);
        SegmentFile file = fileWith(0);

        saturate(file, WriteBackPacer.WINDOW.multipliedBy(3));

        assertThat(file.isUnsynced()).isFalse();
        assertThat(overloads).hasPositiveValue();
    }

    private void saturate(SegmentFile file, Duration time) throws IOException {
        Duration bulk = WriteBackPacer.WINDOW.dividedBy(2);
        for (int i = 0; i < time.dividedBy(bulk); i++) {
            append(file, WriteBackPacer.BULK_COMMIT_BYTES);
            scheduler.advance(bulk);
            pacer.onCommit(bulk.toNanos());
            runDueSteps();
        }
    }

    @Test
    void aSlowDiskIsNoBurst() throws IOException {
        SegmentFile file = fileWith(0);
        for (int i = 0; i < 6; i++) {
            append(file, STEP);
            pacer.onCommit(WriteBackPacer.WINDOW.toNanos());
            runDueSteps();
            clock.advance(WriteBackPacer.WINDOW);
            assertThat(file.isUnsynced()).isFalse();
        }
    }

    @Test
    void aFailedSyncFailsTheFileAndIsNotRetried() throws IOException {
        SegmentFile failed = fileWith(STEP);
        try (LoggedWarnings warnings = new LoggedWarnings(WriteBackPacer.class.getName())) {
            disk.setFaults(new DiskFaults(0, 1000));
            commit();
            disk.setFaults(DiskFaults.NONE);
            SegmentFile other = fileWith(STEP);
            commit();

            assertThat(warnings.messages()).singleElement().asString().contains("Cannot write back " + failed.path());
            assertThat(other.isUnsynced()).isFalse();
        }
        assertThatThrownBy(failed::syncWrites).hasMessageContaining("an earlier sync");
        assertThatThrownBy(() -> append(failed, 1)).hasMessageContaining("an earlier sync");
    }
}
