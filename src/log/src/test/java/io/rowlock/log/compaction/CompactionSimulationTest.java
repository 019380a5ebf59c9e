package io.rowlock.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.testkit.tier.BothTiers;
import io.rowlock.testkit.tier.Tier;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Random histories of a compacted log; see {@link CompactionSimulation} for what must hold. */
@BothTiers
class CompactionSimulationTest {
    private static final int HISTORIES = Tier.choose(80, 500);

    @Test
    void retainsTheSameRecordsAsKafkaAcrossCrashes() throws IOException, InvalidRecordsException {
        int compactions = 0;
        int crashes = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            CompactionSimulation history = new CompactionSimulation(seed);
            try {
                history.run(80);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
            compactions += history.compactions();
            crashes += history.crashes();
        }
        assertThat(compactions).isGreaterThan(4 * HISTORIES);
        assertThat(crashes).isGreaterThan(2 * HISTORIES);
    }
}
