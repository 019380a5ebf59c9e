package io.rowlock.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.log.PartitionLog;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class JournalWipeTest {
    private static final Path ROOT = Path.of("/data");
    private static final int SEEDS = 300;
    private static final int STEPS_MAX = 80;
    private static final int ROUNDS_MAX = 10;

    /** Enough for the log, but not for another file of the journal. */
    private static final int LITTLE_SPACE = 200_000;

    @Test
    void aWipeEndsWithoutFurtherAppendsOnceTheDiskHasSpace() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimDisk disk = new SimDisk(seed);
            JournaledNode node = afterRandomUse(disk, new SimRandom(seed));
            disk.setCapacity(Long.MAX_VALUE);
            node.journal.beginWipe();
            for (int round = 0; !node.journal.continueWipe(); round++) {
                assertThat(round).as("rounds with seed %d", seed).isLessThan(ROUNDS_MAX);
                node.runUpkeep();
            }
            for (Path file : JournalReader.list(disk, ROOT.resolve("journal"))) {
                byte[] bytes = disk.readAll(file);
                byte[] groups = Arrays.copyOfRange(bytes, JournalFile.BLOCK_BYTES, bytes.length);
                assertThat(groups).as("%s with seed %d", file, seed).isEqualTo(new byte[groups.length]);
            }
        }
    }

    @Test
    void aWipeEndsAfterAFullDiskLeftOneJournalFile() throws IOException {
        SimDisk disk = new SimDisk(1);
        JournaledNode node = new JournaledNode(disk, ROOT, new SimRandom(1), 100);
        PartitionLog log = node.open(0);
        for (int appends = 0; appends < 10 && node.upkeep.isEmpty(); appends++) {
            node.appendDurably(log, 100);
        }
        node.upkeep.remove(0).run();
        disk.setCapacity(disk.usedBytes() + LITTLE_SPACE);
        node.appendDurably(log, 100);
        node.runUpkeep();
        node.journal.beginWipe();
        assertThat(node.journal.continueWipe()).isFalse();
        node.runUpkeep();
        assertThat(JournalReader.list(disk, ROOT.resolve("journal"))).hasSize(1);

        disk.setCapacity(Long.MAX_VALUE);

        for (int round = 0; !node.journal.continueWipe(); round++) {
            assertThat(round).isLessThan(ROUNDS_MAX);
            node.runUpkeep();
        }
    }

    private static JournaledNode afterRandomUse(SimDisk disk, SimRandom random) throws IOException {
        JournaledNode node = new JournaledNode(disk, ROOT, random, 100);
        PartitionLog log = node.open(0);
        for (int left = random.nextInt(STEPS_MAX); left > 0; left--) {
            switch (random.nextInt(8)) {
                case 0 -> disk.setCapacity(random.chance(500) ? disk.usedBytes() + LITTLE_SPACE : Long.MAX_VALUE);
                case 1 -> node.journal.checkpointSoon();
                case 2 -> node.journal.beginWipe();
                case 3, 4 -> node.runUpkeep();
                default -> node.appendDurably(log, 100);
            }
        }
        return node;
    }
}
