package io.rowlock.systemtest.cluster;

import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.SmallDisks;
import io.rowlock.systemtest.Timeline;
import io.rowlock.testkit.tier.SafetyTier;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests three nodes and their PostgreSQL under all faults in random order, up to 3 at a time, with idempotent producers
 * and a group. See {@link FaultRound}.
 * {@code -Drowlock.systemtest.faults=PT8H} runs rounds for 8 hours instead of one round.
 * {@code -Drowlock.systemtest.seed=<number>} selects the order.
 *
 * <p>{@code -Drowlock.systemtest.only=<words>} selects faults by name.
 */
@SafetyTier
class RandomFaultsTest {
    private static final Duration LENGTH = Duration.parse(System.getProperty("rowlock.systemtest.faults", "PT0S"));
    /** The same in every build, so that a failure is due to the code change. */
    static final long SEED = Long.getLong("rowlock.systemtest.seed", 1);

    @RegisterExtension
    @Order(1)
    static final SmallDisks disks = new SmallDisks();

    @RegisterExtension
    @Order(2)
    static final Cluster cluster =
            Cluster.linked("random-faults", disks::settings).withSickDisks();

    private final Timeline timeline = new Timeline();

    @Test
    @Timeout(value = 2, unit = TimeUnit.DAYS)
    void everyAcknowledgementStaysValid() {
        long end = System.nanoTime() + LENGTH.toNanos();
        long seed = SEED;
        do {
            timeline.add("round with seed " + seed);
            try {
                new FaultRound(cluster, disks, timeline).run(new Random(seed));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(explanation(seed), e);
            }
            seed++;
        } while (System.nanoTime() < end);
    }

    private String explanation(long seed) {
        return "The round of -Drowlock.systemtest.seed=" + seed + " went wrong. What the nodes wrote stands in "
                + cluster.processes().home() + "\n" + timeline;
    }
}
