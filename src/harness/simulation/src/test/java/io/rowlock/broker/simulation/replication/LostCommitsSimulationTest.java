package io.rowlock.broker.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.ClusterSimulation;
import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import org.junit.jupiter.api.Test;

/** Runs clusters whose store returns to an older state, whichever nodes have seen the lost changes. */
class LostCommitsSimulationTest {

    private static final int SEEDS = 100;

    @Test
    @Simulation
    void noAcknowledgedRecordIsLost() throws InterruptedException {
        Seeds seeds = Seeds.of(SEEDS);
        EventCounts events = new EventCounts();
        try (QuietLog quiet = new QuietLog("io.rowlock")) {
            seeds.run(seed -> ClusterSimulation.withLostCommits(seed).run(), events::add);
        }
        System.out.println("Clusters of " + seeds + ": " + events);
        if (seeds.includeTheFixedOnes()) {
            assertThat(events.of("restores that lost commits")).isGreaterThan(seeds.count() / 2);
            assertThat(events.of("nodes given up in a roll call")).isPositive();
        }
    }
}
