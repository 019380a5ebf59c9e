package io.rowlock.broker.simulation;

import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SafetyTier
class ErasureSimulationTest {
    @AutoClose
    final QuietLog quiet = new QuietLog("io.rowlock");

    private final SeededSimulation simulation = new ErasureSimulation();

    @Test
    @Simulation
    void nothingRemainsOfWhatWasDeletedBeforeTheReportedTime() throws InterruptedException {
        // Each seed runs one kind of topic, and every tier runs them all.
        simulation.assertPasses(Seeds.of(8, ErasureSimulation.CONFIGS.size()), "final trims", "final tombstones");
    }

    @Test
    void findsAReplacedRecord() throws Exception {
        simulation.assertFindsAReplacedRecord(ErasureSimulation.RULE, 21);
    }

    @LongTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the journal is not wiped;      erasure.FileBarrier;        directory.journal().continueWipe(); true
            discarded files do not count;  erasure.FileBarrier;        !directory.disk().exists(discarded.element()); true
            the first segment stays;       erasure.LogErasure;         log.firstSegmentOffset() >= goal.start(); true
            no log is uploaded again;      erasure.ErasureRound;       unchanged ? 0 : generation; 0
            the collector does not count;  erasure.ErasureCoordinator; bucket.collectedBelow(); Long.MAX_VALUE
            """)
    void findsAPlantedBug(String bug, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Change(className, from, to), ErasureSimulation.RULE);
    }
}
