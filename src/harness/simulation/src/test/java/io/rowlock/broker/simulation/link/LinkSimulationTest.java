package io.rowlock.broker.simulation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkSimulationTest {

    private static final int SEEDS = 100;

    private final SeededSimulation simulation = new LinkSimulation();
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void aCopyIsOneHistoryOfItsSource() throws InterruptedException {
        simulation.assertPasses(
                SEEDS,
                "batches copied",
                "promotions",
                "failovers",
                "skips reported",
                "truncations in the source",
                "deletions in the source",
                "brokers of the source cut off",
                "produce: POLICY_VIOLATION");
    }

    @Test
    void aSeedIsOneHistory() {
        assertThat(simulation.run(1)).hasToString(simulation.run(1).toString());
    }

    @Test
    @SafetyTier
    void findsAReplacedRecord() throws Exception {
        simulation.assertFindsAReplacedRecord(LinkInvariants.RULE, 6);
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the source's epochs are not compared; 6;  link.copy.PrefixCheck;      result.epoch() == lastSourceEpoch && result.offset() >= end; true
            only the last batch is compared;      47; link.copy.PrefixCheck;      last.sourceEpoch() >= 0;                      false
            offsets do not wait for records;      0;  link.control.OffsetBarrier; return end == null;                           return true || end == null
            a promotion skips the last offsets;   7;  link.control.Promotion;     ? lastPass();                                 ? start(copying()).thenApply(done -> new Result(behind, List.of()))
            producers may write to a copy;        0;  partition.LinkedLog;        append.origin() != AppendOrigin.LINK;         false
            """)
    void findsAPlantedBug(String bug, long firstSeed, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Change(className, from, to), LinkInvariants.RULE, firstSeed);
    }

    @Test
    @SafetyTier
    void findsABoundaryThatKeepsTheProducersOfTheSource() throws Exception {
        Change change = new Change(
                "log.producer.ProducerState",
                "if (found != null) {",
                "if (found != null) { boundary = found; return null; } else if (false) {");
        simulation.assertFinds("producers outlive the boundary", "io.rowlock", change, LinkInvariants.RULE, 0);
    }

    @Test
    @SafetyTier
    void findsRecordsThatAreSkippedWithoutAReport() throws Exception {
        simulation.assertFinds(
                "a skip is silent",
                new Change("link.copy.PartitionCopy", "reportAndSkipTo(resumeAt, fetchOffset)", "skipTo(resumeAt)"),
                17);
    }
}
