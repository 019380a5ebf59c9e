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

/** Runs {@link ShareSimulation}. {@code rowlock.simulation.seeds} sets the number of seeds, and {@code rowlock.simulation.seed} the first. */
class ShareSimulationTest {
    private static final int SEEDS = Tier.choose(6, 200);
    private static final int PLANTED_SEEDS_MAX = 200;

    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @BothTiers
    void everyRecordIsDeliveredAndNoneAfterItsAcknowledgement() throws InterruptedException {
        int count = Integer.getInteger("rowlock.simulation.seeds", SEEDS);
        EventCounts events =
                new SeedRunner(ShareSimulationTest::run).runAll(Long.getLong("rowlock.simulation.seed", 0), count);

        System.out.println("Share groups: " + events);
        if (count >= SEEDS) {
            assertThat(List.of(
                            "acknowledgements confirmed",
                            "redeliveries",
                            "dead letters",
                            "share sessions lost",
                            "acknowledgement: NOT_LEADER_OR_FOLLOWER",
                            "outages of the store",
                            "replies lost after the commit"))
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
            a response precedes its write;      SharePartition;              each.type() == Acknowledgement.Type.RENEW; true
            a stale leader delivers;            SharePartition;              return rounds.confirmed() >= round &&;     return true ||
            a fenced write counts as written;   ShareStoreClient;            outcomes.get(i) == Outcome.WRITTEN;        true
            a running write covers a later one; StoreRounds;                 waiter.round() <= confirmed;               true
            a failed dead letter is dropped;    deadletter.DeadLetterWriter; return 0;                                  return letters.size()
            a truncated log keeps its state;    SharePartitionLoader;        epochEnd < 0 ? view.endOffset() : epochEnd; Long.MAX_VALUE
            """)
    @SuppressWarnings("unchecked") // The mutant is a ShareSimulation.
    void findsAPlantedBug(String bug, String className, String from, String to) throws Exception {
        LongFunction<@Nullable String> mutant = new Mutant(
                        "io.rowlock.broker", new Change("share." + className, from, to))
                .create(ShareSimulation.class, LongFunction.class);
        long seed = 0;
        String failure = mutant.apply(seed);
        while (failure == null && seed < PLANTED_SEEDS_MAX) {
            failure = mutant.apply(++seed);
        }

        System.out.println(bug + ": seed " + seed + ": " + failure);
        assertThat(failure).contains("rule 12");
        assertThat(new ShareSimulation().apply(seed))
                .as("the same seed without the bug")
                .isNull();
    }

    private static EventCounts run(long seed) {
        try {
            return ShareSimulation.run(seed);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "Repeat it with -Drowlock.simulation.seeds=1 -Drowlock.simulation.seed=" + seed, e);
        }
    }
}
