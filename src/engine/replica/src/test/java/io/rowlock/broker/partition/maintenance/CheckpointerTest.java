package io.rowlock.broker.partition.maintenance;

import static io.rowlock.broker.partition.SimulatedPartitions.ALL;
import static io.rowlock.broker.partition.SimulatedPartitions.CHECKPOINT_INTERVAL;
import static io.rowlock.broker.partition.SimulatedPartitions.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.partition.SimulatedPartitions;
import io.rowlock.testkit.QuietLog;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CheckpointerTest {
    private static final int PARTITIONS = 3;

    private final SimulatedPartitions sim = new SimulatedPartitions();

    @Test
    void aRoundSyncsOnePartitionInEachStepAndCheckpointsThemAll() throws IOException {
        try (QuietLog quiet = new QuietLog("io.rowlock")) {
            sim.start();
            for (int i = 0; i < PARTITIONS; i++) {
                sim.append(sim.assign(topic("t" + i, i, 0)), ALL);
                sim.syncAll();
            }

            sim.pass(CHECKPOINT_INTERVAL);
            for (int i = 0; i < PARTITIONS; i++) {
                assertThat(sim.syncs).hasSize(1);
                sim.sync();
                sim.pass(Checkpointer.STEP);
            }

            assertThat(sim.recoveryPoints()).contains("t0 0 1", "t1 0 1", "t2 0 1");
        }
    }
}
