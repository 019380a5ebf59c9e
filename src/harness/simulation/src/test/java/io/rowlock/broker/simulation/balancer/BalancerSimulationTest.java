package io.rowlock.broker.simulation.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.BalancerInvariants;
import io.rowlock.broker.simulation.BalancerSimulation;
import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalancerSimulationTest {

    private static final int SEEDS = 80;

    private final SeededSimulation simulation = new BalancerSimulation();
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void theBalancerLosesNothingAndComesToRest() throws InterruptedException {
        // The first quarter has no rejected commit.
        simulation.assertPasses(
                Seeds.of(SEEDS, 24),
                "retiring-node moves",
                "dead-node moves",
                "rack moves",
                "disk moves",
                "replica-count moves",
                "leader-count moves",
                "cancelled moves",
                "rejected commits of the balancer",
                "unregistered nodes");
    }

    @Test
    void aSeedIsOneHistory() {
        assertThat(simulation.run(1)).hasToString(simulation.run(1).toString());
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            a node is dead at once;              0;  balancer.DownNodes;           >= deadAfter.toNanos();        >= 0
            an operator's move is cancelled;     0;  balancer.plan.StuckMoves;     && plan.isOwn(partition);      && partition.busy
            a move waits for a dead target;      38; balancer.plan.BalancePlanner; StuckMoves.resolve(plan);      plan.hasSteps()
            a retiring node gets replicas;       10; balancer.plan.NodeRoles;      isUp(id) && !cordoned.contains(id); isUp(id)
            """)
    void findsAPlantedBug(String bug, long firstSeed, String className, String from, String to) throws Exception {
        simulation.assertFinds(bug, new Change(className, from, to), BalancerInvariants.RULE, firstSeed);
    }
}
