package io.rowlock.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.tier.BothTiers;
import io.rowlock.testkit.tier.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What must always hold for one partition's replicas, over many histories. */
@BothTiers
class ReplicaSimulationTest {

    private static final Seeds SEEDS =
            Seeds.of("rowlock.replica.seed", "rowlock.replica.histories", Tier.choose(200, 1_000));
    private static final int HISTORIES = SEEDS.count();

    /** Lost answers are told, and there are thousands. */
    private final QuietLog quiet = new QuietLog("io.rowlock.broker.partition");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    void acknowledgedRecordsSurviveEveryHistory() throws InterruptedException {
        ReplicaSimulation.Tally tally = new ReplicaSimulation.Tally();
        SEEDS.run(
                seed -> {
                    ReplicaSimulation.Tally one = new ReplicaSimulation.Tally();
                    new ReplicaSimulation(seed, one).run(1000);
                    return one;
                },
                tally::add);
        System.out.println(tally);
        assertThat(tally.acknowledged).isGreaterThan(10 * HISTORIES);
        assertThat(tally.elections).isGreaterThan(HISTORIES);
        assertThat(tally.truncations).isGreaterThan(HISTORIES / 2);
        assertThat(tally.crashes).isGreaterThan(HISTORIES);
        assertThat(tally.lostAnswers).isGreaterThan(HISTORIES / 2);
        assertThat(tally.inSyncChanges).isGreaterThan(HISTORIES);
        assertThat(tally.standbyElections).isGreaterThan(HISTORIES / 10);
    }
}
