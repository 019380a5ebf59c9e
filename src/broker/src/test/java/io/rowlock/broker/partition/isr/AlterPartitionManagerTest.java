package io.rowlock.broker.partition.isr;

import static io.rowlock.broker.partition.SimulatedPartitions.NODE;
import static io.rowlock.broker.partition.SimulatedPartitions.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaSimulation;
import io.rowlock.broker.partition.SimulatedPartitions;
import io.rowlock.broker.partition.SimulatedStore;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AlterPartitionManagerTest {

    @Test
    void aRequestThatThrowsIsRetried() throws IOException {
        SimulatedPartitions sim = new SimulatedPartitions();
        AtomicInteger asked = new AtomicInteger();
        sim.proposals = new AlterPartitionManager(
                NODE,
                () -> {
                    asked.incrementAndGet();
                    throw new IllegalStateException("not registered");
                },
                new SimulatedStore(new SimRandom(1), new ReplicaSimulation.Tally()).asSeenBy(NODE, () -> true),
                sim.scheduler);
        sim.start();
        Partition leader =
                sim.assign(topic("t", 1, new PartitionInfo(0, NODE, 1, 1, List.of(NODE, 2), List.of(NODE, 2))));
        sim.pass(Duration.ofSeconds(11));
        leader.owner().checkIsr(List.of(leader), Duration.ofSeconds(10));
        sim.owner.runAll();
        assertThat(asked).hasValue(1);
        sim.pass(Duration.ofSeconds(1));
        assertThat(asked.get()).isGreaterThan(1);
    }
}
