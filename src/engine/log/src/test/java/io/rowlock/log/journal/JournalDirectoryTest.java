package io.rowlock.log.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.log.PartitionLog;
import io.rowlock.log.check.DirectoryCheck;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A journal on a separate volume. */
class JournalDirectoryTest {

    private static final Path ROOT = Path.of("/data");
    private static final Path VOLUME = Path.of("/journal");
    private static final Path ELSEWHERE = Path.of("/elsewhere");

    private final QuietLog quiet = new QuietLog("io.rowlock.log");
    private final SimDisk disk = new SimDisk(1);
    private final SimRandom random = new SimRandom(2);

    @AfterEach
    void restoreLogging() {
        quiet.close();
    }

    private JournaledNode start(Path root, @Nullable Path journal) throws IOException {
        return new JournaledNode(disk, root, journal, random.split(), 100);
    }

    /** Appends 3 records, and returns whether the last one was confirmed through the journal. */
    private static boolean appendThree(JournaledNode node) throws IOException {
        PartitionLog log = node.open(0);
        for (int i = 0; i < 2; i++) {
            node.append(log, 100);
            JournaledNode.syncFiles(log);
        }
        node.runUpkeep();
        node.append(log, 100);
        return node.journal.commit() == 1;
    }

    private void crashWithEntries() throws IOException {
        assertThat(appendThree(start(ROOT, VOLUME))).isTrue();
        disk.losePower();
    }

    @Test
    void aNodeDoesNotStartWithoutItsJournalAndFindsItAtAnotherMountPoint() throws IOException {
        crashWithEntries();
        disk.move(VOLUME, ELSEWHERE);

        assertThatThrownBy(() -> start(ROOT, VOLUME)).hasMessageContaining("its journal in /journal is missing");
        assertThatThrownBy(() -> start(ROOT, null)).isInstanceOf(JournalDirectoryException.class);
        assertThat(new DirectoryCheck(disk, ROOT)
                        .run(any -> true, Runnable::run)
                        .findings())
                .anySatisfy(finding -> assertThat(finding).asString().contains("is missing"));

        assertThat(start(ROOT, ELSEWHERE).open(0).view().logEndOffset()).isEqualTo(3);
    }

    @Test
    void theJournalOfAnEarlierStartIsRejected() throws IOException {
        crashWithEntries();
        byte[] earlier = disk.readAll(VOLUME.resolve(JournalDirectory.LINK));
        crashWithEntries();

        disk.replace(VOLUME.resolve(JournalDirectory.LINK), earlier);

        assertThatThrownBy(() -> start(ROOT, VOLUME)).hasMessageContaining("from another start");
    }

    @Test
    void aDataDirectoryNeedsNoJournalAfterACleanShutdown() throws IOException {
        JournaledNode node = start(ROOT, VOLUME);
        assertThat(appendThree(node)).isTrue();
        node.journal.drain();
        disk.losePower();
        disk.move(VOLUME, ELSEWHERE);

        assertThat(start(ROOT, null).open(0).view().logEndOffset()).isEqualTo(3);
    }

    @Test
    void anotherNodeNeitherSharesNorRemovesTheJournal() throws IOException {
        assertThat(appendThree(start(ROOT, VOLUME))).isTrue();
        assertThatThrownBy(() -> start(ELSEWHERE, VOLUME)).hasMessageContaining("in use by another process");
        disk.losePower();

        assertThatThrownBy(() -> start(ELSEWHERE, VOLUME)).hasMessageContaining("another data directory");

        assertThat(start(ROOT, VOLUME).open(0).view().logEndOffset()).isEqualTo(3);
    }

    @Test
    void aDirectoryInsideTheDataDirectoryIsRejected() {
        assertThatThrownBy(() -> start(ROOT, ROOT.resolve("journal")))
                .hasMessageContaining("inside the data directory");
    }
}
