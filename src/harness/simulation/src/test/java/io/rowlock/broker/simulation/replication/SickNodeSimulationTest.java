package io.rowlock.broker.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.simulation.FullDiskScenarios;
import io.rowlock.broker.simulation.SickDiskSimulation;
import io.rowlock.broker.simulation.SickNodeScenarios;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.LongTier;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slow, hung and full disks, and nodes that keep restarting. */
class SickNodeSimulationTest {
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void aSickNodeHarmsNobodyAndIsReported() throws InterruptedException {
        // Each seed runs one scenario, and every tier runs them all.
        new SickNodeScenarios()
                .assertPasses(Seeds.of(48, SickNodeScenarios.Scenario.values().length), "offsets committed");
    }

    @Test
    @Simulation
    void demotionsLoseNothingUnderOtherFaults() throws InterruptedException {
        // The first quarter demotes no node for its restarts.
        new SickDiskSimulation()
                .assertPasses(Seeds.of(40, 16), "slow-disk demotions", "hung-disk demotions", "restarts demotions");
    }

    @Test
    @Simulation
    void retentionOrATrimFreesFullDisks() throws InterruptedException {
        new FullDiskScenarios().assertPasses(Seeds.of(24, FullDiskScenarios.COUNT), "offsets committed");
    }

    @LongTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a full node is not demoted | 0 | demotion.FullDiskCheck | fullChecks + 1 | 0
            a full follower stops fetching | 0 | partition.FollowerRole | refetchNanos < 0 | refetchNanos != 1
            retention waits for the high watermark | 4 | partition.maintenance.RetentionTask | makesRoom && | false &&
            a leader waits for a full follower | 4 | cluster.demotion.Demotion | cause == Cause.FULL_DISK | false
            deleted files keep their delay | 2 | assembly.PartitionServices | files.deleteNow(); | ;
            """)
    void findsThePlantedBugOfAFullDisk(String bug, int seed, String className, String from, String to)
            throws Exception {
        new FullDiskScenarios().assertFinds(bug, new Change(className, from, to), 19, seed);
    }

    @Test
    void aTrimFreesASegmentThatHasLaterRecords() {
        assertThat(FullDiskScenarios.trimAllButTwoRecords())
                .as("the records that each replica has kept")
                .containsExactly(2L, 2L, 2L);
    }

    @LongTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no comparison with peers | BUSY | 19 | demotion.SlowDiskReporter | own / RATIO | Long.MAX_VALUE
            a running probe is not timed | HUNG | 19 | demotion.DiskProbe | runningTicks++; | ;
            a hung node keeps its clients | HUNG_BUT_NEEDED | 19 | demotion.SlowDiskReporter | awaitedVersion = demotedVersion; | ;
            the minimum ISR is ignored | MIN_ISR | 19 | cluster.demotion.Demotion | isrFloor(p.elr().minIsr()) | COPIES_MIN
            the probation does not grow | RELAPSE | 19 | cluster.demotion.Demotion | count - 1 | 0
            a needed replica stays out | SECOND_FAILURE | 19 | partition.IsrProposer | Demotion.isrFloor(minIsr) | 0
            the obstacle is not reported | TWO_RACKS | 17 | demotion.SlowDiskReporter | obstacle = reason; | ;
            a restart ends the dead time | RESTARTS | 19 | balancer.DownNodes | !restarting | true
            a hung node registers again | SECOND_VOLUME | 19 | demotion.DemotionChecks | node.probe().isHung() | false
            a slow node blocks a repair | DEAD_PEER | 19 | balancer.plan.Evacuation | !nodes.isRunning(node) | !nodes.isUp(node)
            """)
    void findsThePlantedBug(
            String bug, SickNodeScenarios.Scenario scenario, int rule, String className, String from, String to)
            throws Exception {
        new SickNodeScenarios()
                .assertFinds(
                        bug,
                        new Change(className, from, to),
                        rule,
                        List.of(SickNodeScenarios.Scenario.values()).indexOf(scenario));
    }
}
