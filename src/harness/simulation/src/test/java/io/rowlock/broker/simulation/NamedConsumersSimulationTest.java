package io.rowlock.broker.simulation;

import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedConsumersSimulationTest {

    private final SeededSimulation simulation = new NamedConsumersSimulation();
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void retentionNeverPassesANamedConsumer() throws InterruptedException {
        simulation.assertPasses(24, "steps with a consumer behind the retention", "listed losses");
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a database that does not respond has no consumers | lag.RetentionHolds               | if (reading.unreadDatabases().isEmpty()) | if (true)
        a name without progress holds nothing             | lag.RetentionHolds               | ofNamed = allKnown ?                     | ofNamed = true ?
        unknown progress holds nothing                    | partition.storage.ConsumedOffset | new ConsumerHold(0,                      | new ConsumerHold(Long.MAX_VALUE,
        the bucket does not wait                          | backup.upload.IndexUpdate        | partition.retention()                    | partition.settings().log().retention()
        """)
    void findsAPlantedBug(String bug, String type, String original, String replacement) throws Exception {
        simulation.assertFinds(bug, new Change(type, original, replacement), NamedConsumersSimulation.RULE);
    }
}
