package io.rowlock.broker.simulation.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.broker.simulation.SimOutbox;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link OutboxSimulation}. */
class OutboxSimulationTest {
    private static final int SEEDS = 120;

    private final SeededSimulation simulation = new OutboxSimulation();
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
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
                "transactions rolled back",
                "scheduled records delivered",
                "cancels committed",
                "cancels rolled back",
                "late cancels",
                "sink writes rejected",
                "records scheduled by an intake");
    }

    /** A node that repeated the write at once would never let the simulated time pass. */
    @ParameterizedTest
    @ValueSource(longs = {292627634000141L, 292627634000227L})
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLeaderWhoseOffsetGapHitsAFullDiskWaitsForSpace(long seed) {
        assertThat(simulation.apply(seed)).isNull();
    }

    @Test
    void aSeedIsOneHistory() {
        assertThat(simulation.run(1)).hasToString(simulation.run(1).toString());
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the leader does not search;            0;  leader.ConditionalAppend; from == view.endOffset();                    true
            a found batch need not be replicated;  56; leader.ConditionalAppend; search.nextOffset() <= now.highWatermark();  true
            a deleted range counts as searched;    0;  leader.BatchSearch;       complete = next == from;                     complete = true
            a batch without response is cancelled; 0;  RelayPartition;           error == ErrorCode.REQUEST_TIMED_OUT ?;      false ?
            new rows overtake held ones;           0;  BatchPlan;                candidates = relayPartition.hasHeldRows();      candidates = false
            a fenced relay continues;              0;  SourceLease;              !applied;                                    false
            """)
    void findsAPlantedBug(String bug, long firstSeed, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Change("outbox." + className, from, to), 11, firstSeed);
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            a write keeps the token;         sink.SinkSession; environment.random().nextLong();               sink.token()
            a write keeps the old positions; sink.SinkSession; topicId(), plan.end();                         topicId(), plan.start()
            deleted records go unreported;   sink.SinkPlan;    before.nextOffset() < result.logStartOffset(); false
            a table keeps truncated records; sink.SinkPlan;    changes.cleared().merge(;                      new TreeMap<Integer, Long>().merge(
            """)
    void findsABugThatIsPlantedInASink(String bug, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Change("outbox." + className, from, to), 16);
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource({"MOVES_LOCKED_RECORDS, after its cancel", "MOVES_EARLY, before its due time"})
    void findsABugThatIsPlantedInTheModelOfTheMove(SimOutbox.MoveBug bug, String violation) {
        assertThat(LongStream.range(0, 20)
                        .mapToObj(new OutboxSimulation(bug))
                        .filter(Objects::nonNull)
                        .findFirst())
                .hasValueSatisfying(failure -> assertThat(failure).contains("rule 16", violation));
    }
}
