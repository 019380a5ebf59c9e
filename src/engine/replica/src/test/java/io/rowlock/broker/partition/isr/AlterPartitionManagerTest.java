package io.rowlock.broker.partition.isr;

import static io.rowlock.broker.partition.SimulatedPartitions.NODE;
import static io.rowlock.broker.partition.SimulatedPartitions.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaSimulation;
import io.rowlock.broker.partition.SimulatedPartitions;
import io.rowlock.broker.partition.SimulatedStore;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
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
                () -> 2,
                new SimulatedStore(new SimRandom(1), new ReplicaSimulation.Tally()).asSeenBy(NODE, () -> true),
                sim.clock,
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

    @Test
    void aLargeClusterCollectsChangesForAPauseAfterEachCall() {
        ManualTime time = new ManualTime();
        List<Integer> batchSizes = new ArrayList<>();
        LeadershipStore store = (LeadershipStore) Proxy.newProxyInstance(
                LeadershipStore.class.getClassLoader(),
                new Class<?>[] {LeadershipStore.class},
                (proxy, method, arguments) -> {
                    int size = ((List<?>) arguments[2]).size();
                    batchSizes.add(size);
                    return CompletableFuture.completedFuture(Collections.nCopies(
                            size, new IsrChangeResult.Rejected(IsrChangeResult.Reason.NOT_LEADER, null)));
                });
        AlterPartitionManager manager = new AlterPartitionManager(NODE, () -> 1, () -> 32, store, time, time);

        for (int partition = 0; partition < 5; partition++) {
            manager.submit(
                    new IsrChange(new PartitionId(new UUID(1, 1), partition), 0, 0, List.of()), (result, lost) -> {});
        }
        time.advance(AlterPartitionManager.PAUSE_STEP);
        assertThat(batchSizes).containsExactly(1);

        time.advance(AlterPartitionManager.PAUSE_STEP);
        assertThat(batchSizes).containsExactly(1, 4);
    }
}
