package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.Mutant;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.seed.Seeds;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A simulation that a seed determines. As a function it returns the failure of a seed, or null, also inside a mutant. */
public abstract class SeededSimulation implements LongFunction<@Nullable String> {
    private static final int PLANTED_SEEDS = 201;

    /** Throws the first violation. */
    public abstract EventCounts run(long seed);

    @Override
    public final @Nullable String apply(long seed) {
        try {
            run(seed);
            return null;
        } catch (RuntimeException | AssertionError e) {
            return e.toString();
        }
    }

    /** Runs the {@link Seeds}, and checks that these events occurred. */
    public final void assertPasses(int fullCount, String... expectedEvents) throws InterruptedException {
        assertPasses(Seeds.of(fullCount), expectedEvents);
    }

    public final void assertPasses(Seeds seeds, String... expectedEvents) throws InterruptedException {
        EventCounts events = new EventCounts();
        seeds.run(this::run, events::add);

        System.out.println(getClass().getSimpleName() + ", " + seeds + ": " + events);
        if (seeds.includeTheFixedOnes()) {
            assertThat(expectedEvents)
                    .allSatisfy(event -> assertThat(events.of(event)).as(event).isPositive());
        }
    }

    /** Checks that some seed violates the rule with a bug planted in the broker, and passes without it. */
    public final void assertFinds(String bug, Change change, int rule) throws Exception {
        assertFinds(bug, change, rule, 0);
    }

    /** @param firstSeed where the search begins, so that a rare bug is found at once; the search wraps around to 0 */
    public final void assertFinds(String bug, Change change, int rule, long firstSeed) throws Exception {
        assertFinds(bug, "io.rowlock.broker", change, rule, firstSeed);
    }

    /** Checks that the simulation notices a lost record whose offset the next leader has acknowledged again. */
    public final void assertFindsAReplacedRecord(int rule, long firstSeed) throws Exception {
        Change change = new Change(
                "partition.LeaderRole", "acknowledge(localEnd, highWatermark,", "acknowledge(localEnd, localEnd,");
        assertFinds("acks=all does not wait for the followers", change, rule, firstSeed);
    }

    /** @param packageName has the changed class, and all classes that must see it */
    @SuppressWarnings("unchecked") // The mutant is a SeededSimulation.
    public final void assertFinds(String bug, String packageName, Change change, int rule, long firstSeed)
            throws Exception {
        LongFunction<@Nullable String> mutant = new Mutant(packageName, change).create(getClass(), LongFunction.class);
        long seed = firstSeed;
        String failure = mutant.apply(seed);
        for (int tried = 1; failure == null && tried < PLANTED_SEEDS; tried++) {
            seed = (firstSeed + tried) % PLANTED_SEEDS;
            failure = mutant.apply(seed);
        }

        System.out.println(bug + ": seed " + seed + ": " + failure);
        assertThat(failure).contains("rule " + rule);
        assertThat(apply(seed)).as("the same seed without the bug").isNull();
    }
}
