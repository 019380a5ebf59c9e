package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.tier.BothTiers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.tier.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link OutboxSimulation}. */
class OutboxSimulationTest {
    private static final int SEEDS = Tier.choose(12, 300);

    private final SeededSimulation simulation = new OutboxSimulation();
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @BothTiers
    void everyCommittedRowAppearsOnceAndInOrder() throws InterruptedException {
        simulation.assertPasses(
                SEEDS,
                "rows delivered",
                "rows held",
                "outbox takeovers",
                "stored batches resumed",
                "batches cancelled",
                "relay writes fenced",
                "failovers that lost relay writes",
                "transactions rolled back");
    }

    @Test
    void aSeedIsOneHistory() {
        assertThat(simulation.run(1)).hasToString(simulation.run(1).toString());
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the leader does not search;            leader.ConditionalAppend; from == view.endOffset();                    true
            a found batch need not be replicated;  leader.ConditionalAppend; search.nextOffset() <= now.highWatermark();  true
            a deleted range counts as searched;    leader.BatchSearch;       complete = next == from;                     complete = true
            a batch without response is cancelled; RelayPartition;           error == ErrorCode.REQUEST_TIMED_OUT ?;      false ?
            new rows overtake held ones;           BatchPlan;                candidates = relayPartition.hasHeldRows();      candidates = false
            a fenced relay continues;              SourceLease;              !applied;                                    false
            """)
    void findsAPlantedBug(String bug, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Change("outbox." + className, from, to), 11);
    }
}
