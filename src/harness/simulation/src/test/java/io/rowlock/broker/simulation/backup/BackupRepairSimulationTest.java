package io.rowlock.broker.simulation.backup;

import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.testkit.Mutant;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupRepairSimulationTest {
    private static final int SEEDS = 40;

    private final SeededSimulation simulation = new BackupRepairSimulation();

    @AutoClose
    final QuietLog quiet = new QuietLog("io.rowlock");

    @Test
    @Simulation
    void aBackupWithoutAProblemRestores() throws InterruptedException {
        // The first quarter loses no evicted records.
        simulation.assertPasses(
                Seeds.of(SEEDS, 16),
                "lost .chunk",
                "lost .page",
                "lost /sections/",
                "complete backups",
                "evicted records reported as lost");
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
        chunks are not verified; backup.format.KeyRange; sizes.getOrDefault(key, -1L) != extent.object().size(); false
        sections are not verified; backup.control.ManifestRound; !node.bucket().hasSection(section.name(), stored); false
        damage is not reported; backup.control.ManifestRound; summary(damage); summary(List.of())
        compacted records extend the backup; backup.upload.IndexUpdate; chunk.isCompacted(); false
        """)
    void findsAPlantedBug(String bug, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Mutant.Change(className, from, to), BackupRepairSimulation.RULE);
    }
}
