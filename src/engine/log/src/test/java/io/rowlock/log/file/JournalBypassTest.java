package io.rowlock.log.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.log.LogEnvironment;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JournalBypassTest {
    private static final Path ROOT = Path.of("/data");
    private static final int JOURNALED = 1_000;

    private final SimDisk disk = new SimDisk(1);
    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final LogEnvironment environment = new LogEnvironment(disk, clock, new SimRandom(1));
    private Set<SegmentFile> bypassing = Set.of();
    private final JournalBypass bypass =
            new JournalBypass(environment.fileHandles(), chosen -> bypassing = chosen, clock, scheduler);
    private int created;

    @BeforeEach
    void createDirectory() throws IOException {
        disk.createDirectories(ROOT);
    }

    private SegmentFile newFile() {
        return SegmentFile.writable(environment, ROOT.resolve(created++ + ".log"));
    }

    private static void append(SegmentFile file, int bytes) throws IOException {
        file.write(file.writtenBytes(), ByteBuffer.allocate(bytes));
    }

    /** Writes and syncs that much in each file. The journal is saturated unless it is bypassed. */
    private void period(int bytes, SegmentFile... files) throws IOException {
        for (int half = 0; half < 2; half++) {
            if (bypassing.isEmpty()) {
                bypass.onOverload();
            }
            for (SegmentFile file : files) {
                append(file, bytes / 2);
                file.sync();
            }
            scheduler.advance(JournalBypass.PERIOD.dividedBy(2));
        }
    }

    @Test
    void aBypassStaysUntilTheJournalCouldTakeTheLoad() throws IOException {
        SegmentFile busy = newFile();
        period(JOURNALED, busy);
        assertThat(bypassing).containsExactly(busy);

        period(2 * JOURNALED, busy);
        period(JOURNALED, busy);
        assertThat(bypassing).containsExactly(busy);

        period(JOURNALED / 2, busy);
        assertThat(bypassing).isEmpty();
        assertThat(scheduler.pending()).as("the timers of an idle node").isZero();

        period(JOURNALED, busy);
        assertThat(bypassing).as("in the next overload").containsExactly(busy);
    }

    @Test
    void aSlowerBypassIsTriedAgainOnlyAfterADelay() throws IOException {
        SegmentFile busy = newFile();
        period(JOURNALED, busy);
        period(JOURNALED / 2, busy);

        for (int i = 0; i < JournalBypass.RETRY_DELAY.dividedBy(JournalBypass.PERIOD); i++) {
            period(JOURNALED, busy);
            assertThat(bypassing).isEmpty();
        }
        period(JOURNALED, busy);
        assertThat(bypassing).containsExactly(busy);
    }

    @Test
    void onlyTheBusiestSegmentsBypassAndARollIsFollowed() throws IOException {
        SegmentFile busy = newFile();
        SegmentFile quiet = newFile();
        bypass.onOverload();
        append(quiet, JOURNALED / JournalBypass.SEGMENTS_MAX / 2);
        period(JOURNALED, busy);
        assertThat(bypassing).containsExactly(busy);

        SegmentFile next = newFile();
        period(2 * JOURNALED, next);
        assertThat(bypassing).containsExactly(next);
    }

    @Test
    void manySegmentsStayInTheJournal() throws IOException {
        List<SegmentFile> files = new ArrayList<>();
        while (files.size() < 2 * JournalBypass.SEGMENTS_MAX) {
            files.add(newFile());
        }
        for (int i = 0; i < 3; i++) {
            period(JOURNALED, files.toArray(SegmentFile[]::new));
            assertThat(bypassing).isEmpty();
        }
    }

    @Test
    void eachSegmentWaitsOnlyForItsOwnWriteBack() throws IOException {
        SegmentFile busy = newFile();
        SegmentFile behind = newFile();
        append(behind, 3 * JOURNALED);
        bypass.onOverload();
        append(behind, JOURNALED / 2);
        period(JOURNALED, busy);
        assertThat(bypassing).containsExactly(busy);

        period(JOURNALED, busy, behind);
        assertThat(bypassing).containsExactlyInAnyOrder(busy, behind);
    }
}
