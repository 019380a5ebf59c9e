package io.rowlock.broker.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.ClusterSimulation;
import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs clusters under all faults, and checks {@link ClientHistory} and {@link ReplicaInvariants}. The seeds are fixed,
 * unless {@code rowlock.simulation.seeds} sets their number or {@code rowlock.simulation.seed} the first one.
 */
class ClusterSimulationTest {
    private static final int SEEDS = 600;
    /** The minimum count of each event per 1,000 clusters, so that the run proves something. */
    private static final Map<String, Integer> PER_THOUSAND_AT_LEAST = Map.ofEntries(
            Map.entry("elections", 3_000),
            Map.entry("in-sync replicas added", 6_000),
            Map.entry("in-sync replicas removed", 8_000),
            Map.entry("truncations", 250),
            Map.entry("unclean restarts", 1_000),
            Map.entry("journal replays", 500),
            Map.entry("unclean elections", 50),
            Map.entry("records that an unclean election must keep", 1_000),
            Map.entry("kills", 1_500),
            Map.entry("power losses", 2_000),
            Map.entry("pauses past the lease", 600),
            Map.entry("deposed nodes that came back", 300),
            Map.entry("planned stops", 500),
            Map.entry("slow nodes", 300),
            Map.entry("full disks", 300),
            Map.entry("failing disks", 150),
            Map.entry("processes started anew after their disk failed", 50),
            Map.entry("disks replaced", 70),
            Map.entry("disks put back to an older copy", 70),
            Map.entry("changes of the durability", 300),
            Map.entry("links cut", 400),
            Map.entry("links cut one way", 400),
            Map.entry("isolated nodes", 200),
            Map.entry("partitions taken from silent leaders", 20),
            Map.entry("outages of the store", 400),
            Map.entry("replies lost after the commit", 1_000),
            Map.entry("questions answered when nobody waited any more", 1_000),
            Map.entry("stores put back to before a move", 5),
            Map.entry("reassignments", 500),
            Map.entry("reassignments cancelled", 20),
            Map.entry("reassignments done", 200),
            Map.entry("offsets committed", 8_000),
            Map.entry("V1 commits", 2_500),
            Map.entry("V2 commits", 3_000),
            Map.entry("V1 aborts", 800),
            Map.entry("V2 aborts", 1_200),
            Map.entry("transactions aborted with a write in flight", 700),
            Map.entry("requests rejected after a transaction timeout", 400),
            Map.entry("requests of zombies rejected", 600),
            Map.entry("delayed requests of transactional clients", 2_500),
            Map.entry("calls between nodes repeated", 2_500),
            Map.entry("producer ids replaced", 50),
            Map.entry("TXN_OFFSET_COMMIT: NONE", 4_000),
            Map.entry("OFFSET_FETCH: UNSTABLE_OFFSET_COMMIT", 1_200),
            Map.entry("committed records read", 30_000),
            Map.entry("aborted records skipped", 12_000),
            Map.entry("fetches limited by the last stable offset", 8_000),
            Map.entry("records acknowledged by all", 200_000),
            Map.entry("records read", 800_000));

    /** Nodes warn of everything that happens to them. */
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void invariantsHoldUnderAllFaults() throws InterruptedException {
        Seeds seeds = Seeds.of(SEEDS);

        EventCounts events = new EventCounts();
        seeds.run(ClusterSimulationTest::run, events::add);
        System.out.println("Clusters of " + seeds + ": " + events);
        if (seeds.includeTheFixedOnes()) {
            PER_THOUSAND_AT_LEAST.forEach((what, perThousand) -> assertThat(events.of(what))
                    .as(what)
                    .isGreaterThanOrEqualTo((long) seeds.count() * perThousand / 1000));
        }
    }

    @Test
    void aSeedIsOneHistory() {
        assertThat(run(1)).hasToString(run(1).toString());
    }

    private static EventCounts run(long seed) {
        ClusterSimulation simulation = new ClusterSimulation(seed);
        try {
            return simulation.run();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("after " + simulation.nowMillis() + " ms: " + e.getMessage(), e);
        }
    }
}
