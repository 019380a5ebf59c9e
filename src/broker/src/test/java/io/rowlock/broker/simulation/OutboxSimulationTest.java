package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.Mutant;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.tier.BothTiers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.Tier;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link OutboxSimulation}. {@code rowlock.simulation.seeds} sets the number of seeds, and {@code rowlock.simulation.seed} the first. */
class OutboxSimulationTest {
    private static final int SEEDS = Tier.choose(12, 300);
    private static final int PLANTED_SEEDS_MAX = 200;

    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @BothTiers
    void everyCommittedRowAppearsOnceAndInOrder() throws InterruptedException {
        int count = Integer.getInteger("rowlock.simulation.seeds", SEEDS);
        EventCounts events =
                new SeedRunner(OutboxSimulationTest::run).runAll(Long.getLong("rowlock.simulation.seed", 0), count);
        System.out.println("Outboxes: " + events);
        if (count >= SEEDS) {
            assertThat(List.of(
                            "rows delivered",
                            "rows held",
                            "outbox takeovers",
                            "stored batches resumed",
                            "batches cancelled",
                            "relay writes fenced",
                            "failovers that lost relay writes",
                            "transactions rolled back"))
                    .allSatisfy(event -> assertThat(events.of(event)).as(event).isPositive());
        }
    }

    @Test
    void aSeedIsOneHistory() {
        assertThat(run(1)).hasToString(run(1).toString());
    }

    @LongTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the leader does not search;            leader.ConditionalAppend; from == view.endOffset();                    true
            a found batch need not be replicated;  leader.ConditionalAppend; search.nextOffset() <= now.highWatermark();  true
            a deleted range counts as searched;    leader.BatchSearch;       complete = next == from;                     complete = true
            a batch without response is cancelled; Lane;                     error == ErrorCode.REQUEST_TIMED_OUT ?;      false ?
            new rows overtake held ones;           RoundPlan;                candidates = lane.hasHeldRows();             candidates = false
            a fenced relay continues;              SourceLease;              !applied;                                    false
            """)
    @SuppressWarnings("unchecked") // The mutant is an OutboxSimulation.
    void findsAPlantedBug(String bug, String className, String from, String to) throws Exception {
        LongFunction<@Nullable String> mutant = new Mutant(
                        "io.rowlock.broker", new Change("outbox." + className, from, to))
                .create(OutboxSimulation.class, LongFunction.class);
        long seed = 0;
        String failure = mutant.apply(seed);
        while (failure == null && seed < PLANTED_SEEDS_MAX) {
            failure = mutant.apply(++seed);
        }
        System.out.println(bug + ": seed " + seed + ": " + failure);
        assertThat(failure).contains("rule 11");
        assertThat(new OutboxSimulation().apply(seed))
                .as("the same seed without the bug")
                .isNull();
    }

    private static EventCounts run(long seed) {
        try {
            return OutboxSimulation.run(seed);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "Repeat it with -Drowlock.simulation.seeds=1 -Drowlock.simulation.seed=" + seed, e);
        }
    }
}
