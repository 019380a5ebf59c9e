package io.rowlock.broker.simulation.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.broker.simulation.SimInbox;
import io.rowlock.broker.simulation.outbox.LedgerSimulation.ModelBug;
import io.rowlock.testkit.Mutant;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link LedgerSimulation}. {@code rowlock.simulation.seeds} sets the number of seeds, and {@code rowlock.simulation.seed} the first. */
class LedgerSimulationTest {
    private static final int SEEDS = 60;
    private static final int PLANTED_SEEDS_MAX = 100;

    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void modelServicesBookAndEmitEveryTransferOnceAndInOrder() throws InterruptedException {
        Seeds seeds = Seeds.of(SEEDS);
        EventCounts events = new EventCounts();
        seeds.run(LedgerSimulationTest::run, events::add);
        System.out.println("Ledgers of " + seeds + ": " + events);
        if (seeds.includeTheFixedOnes()) {
            assertThat(List.of(
                            "transfers",
                            "services paused",
                            "services killed",
                            "waits for a position's lock",
                            "records already processed",
                            "commits without a response",
                            "transactions lost in a failover",
                            "inbox retries",
                            "inbox workers killed by a record",
                            "inbox records behind a locked one",
                            "full inboxes",
                            "outbox takeovers"))
                    .allSatisfy(event -> assertThat(events.of(event)).as(event).isPositive());
        }
    }

    @Test
    @SafetyTier
    void aSeedIsOneHistory() {
        assertThat(run(1)).hasToString(run(1).toString());
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            CONSUME_TAKES_NO_LOCK,         the table .* repeats
            IGNORES_THE_RESULT_OF_CONSUME, the table .* repeats
            CONTINUES_AFTER_A_ROLLBACK,    the table .* lacks
            PRODUCES_AFTER_THE_COMMIT,     Error: topic .* (lacks|reorders)
            """)
    void findsABugThatIsPlantedInAModel(ModelBug bug, String violation) {
        assertFinds(bug.name(), seed -> LedgerSimulation.failure(seed, bug, SimInbox.Bug.NONE), violation);
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the leader does not search;            leader.ConditionalAppend; from == view.endOffset();               true;               repeats
            a batch without response is cancelled; RelayPartition;           error == ErrorCode.REQUEST_TIMED_OUT ?; false ?;            repeats
            new rows overtake held ones;           BatchPlan;                candidates = relayPartition.hasHeldRows(); candidates = false; reorders
            a sink's write keeps the token;        sink.SinkSession;         environment.random().nextLong();        sink.token();       repeats
            an inbox ignores its limit;            sink.SinkSession;         Math.min(recordsMax, recordRoom);       recordsMax;         overflows before
            """)
    @SuppressWarnings("unchecked") // The mutant is a LedgerSimulation.
    void findsABugThatIsPlantedInTheRelay(String bug, String className, String from, String to, String violation)
            throws Exception {
        Mutant mutant = new Mutant("io.rowlock.broker", new Change("outbox." + className, from, to));
        assertFinds(bug, mutant.create(LedgerSimulation.class, LongFunction.class), violation);
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource({"TAKES_A_LOCKED_RECORD, repeats", "IGNORES_THE_PREDECESSOR, reorders", "LINKS_TO_A_LOCKED_RECORD, lacks"
    })
    void findsABugThatIsPlantedInTheInbox(SimInbox.Bug bug, String violation) {
        assertFinds(bug.name(), seed -> LedgerSimulation.failure(seed, ModelBug.NONE, bug), "the inbox " + violation);
    }

    private static void assertFinds(String bug, LongFunction<@Nullable String> broken, String violation) {
        long seed = 0;
        String failure = broken.apply(seed);
        while (failure == null && seed < PLANTED_SEEDS_MAX) {
            failure = broken.apply(++seed);
        }
        System.out.println(bug + ": seed " + seed + ": " + failure);
        assertThat(failure).containsPattern(violation + " transfer");
        assertThat(new LedgerSimulation().apply(seed))
                .as("the same seed without the bug")
                .isNull();
    }

    private static EventCounts run(long seed) {
        return LedgerSimulation.run(seed, ModelBug.NONE, SimInbox.Bug.NONE);
    }
}
