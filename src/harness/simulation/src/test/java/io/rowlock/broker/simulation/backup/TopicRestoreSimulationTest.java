package io.rowlock.broker.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.BackupInvariants;
import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.broker.simulation.TopicRestoreSimulation;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicRestoreSimulationTest {
    private final SeededSimulation simulation = new TopicRestoreSimulation();
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void aRestoredTopicHasEveryAcknowledgedRecord() throws InterruptedException {
        // Only about one seed in nine has an incomplete restore.
        simulation.assertPasses(
                Seeds.of(60, 45), "restored topics", "complete restores", "incomplete restores", "verified records");
    }

    @SafetyTier
    @ParameterizedTest
    @ValueSource(longs = {292627634000257L, 292627634000609L})
    void aTopicThatTheStoreHasLostLeavesTheBucketOnceThatIsAcknowledged(long seed) {
        assertThat(simulation.run(seed).of("acknowledged losses")).isPositive();
    }

    @Test
    @SafetyTier
    void findsAReplacedRecord() throws Exception {
        simulation.assertFindsAReplacedRecord(BackupInvariants.RULE, 85);
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            a deletion does not stop writes;     partition.LinkedLog;           partition.settings().remote().deleting(); false
            a deletion does not upload the tail; backup.undo.FinalUpload;       listing == null;                          true
            """)
    void findsAPlantedBug(String bug, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Change(className, from, to), BackupInvariants.RULE);
    }
}
