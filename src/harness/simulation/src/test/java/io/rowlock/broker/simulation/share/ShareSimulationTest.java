package io.rowlock.broker.simulation.share;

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

/** Runs {@link ShareSimulation}. */
class ShareSimulationTest {
    private static final int SEEDS = 120;

    private final SeededSimulation simulation = new ShareSimulation();
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void everyRecordIsDeliveredAndNoneAfterItsAcknowledgement() throws InterruptedException {
        simulation.assertPasses(
                SEEDS,
                "acknowledgements confirmed",
                "redeliveries",
                "dead letters",
                "share sessions lost",
                "acknowledgement: NOT_LEADER_OR_FOLLOWER",
                "outages of the store",
                "replies lost after the commit");
    }

    @Test
    @Simulation
    void noRecordIsLostWhileTheBrokerCreatesTheDeadLetterTopic() throws InterruptedException {
        new ShareSimulation.NewDeadLetterTopic().assertPasses(16, "dead letters");
    }

    @Test
    void aSeedIsOneHistory() {
        assertThat(simulation.run(1)).hasToString(simulation.run(1).toString());
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            a response precedes its write;      0;   SharePartition;              each.type() == Acknowledgement.Type.RENEW; true
            a fenced write counts as written;   109; ShareStoreClient;            outcomes.get(i) == Outcome.WRITTEN;        true
            a failed dead letter is dropped;    0;   deadletter.DeadLetterWriter; return 0;                                  return letters.size()
            """)
    void findsAPlantedBug(String bug, long firstSeed, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Change("share." + className, from, to), 12, firstSeed);
    }

    @Test
    @SafetyTier
    void findsAStaleLeaderThatDelivers() throws Exception {
        Change change = new Change("share.SharePartition", "return rounds.confirmed() >= round &&", "return true ||");
        new ShareSimulation.StaleLeader().assertFinds("a stale leader delivers", change, 12);
    }

    @Test
    @SafetyTier
    void findsARunningWriteThatCoversALaterOne() throws Exception {
        Change change = new Change("share.ShareStateWrites", "waiter.round() <= confirmed", "true");
        new ShareSimulation.SlowStore().assertFinds("a running write covers a later one", change, 12, 19);
    }

    @Test
    @Simulation
    void noRecordIsSkippedAfterAnUncleanElection() throws InterruptedException {
        new ShareSimulation.UncleanElection().assertPasses(8, "unclean elections");
    }

    @Test
    @SafetyTier
    void findsAPlantedBugAfterAnUncleanElection() throws Exception {
        new ShareSimulation.UncleanElection()
                .assertFinds(
                        "a truncated log retains its state",
                        new Change(
                                "share.SharePartitionLoader",
                                "epochEnd < 0 ? view.endOffset() : epochEnd",
                                "Long.MAX_VALUE"),
                        12);
    }
}
