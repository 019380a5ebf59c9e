package io.rowlock.broker.simulation.replication;

import io.rowlock.broker.simulation.ClusterSimulation;
import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.broker.simulation.SeededSimulation;

/** Like {@link SeededTransactions}, for {@link ClusterSimulation#withLateWrites}. */
public final class SeededLateWrites extends SeededSimulation {

    @Override
    public EventCounts run(long seed) {
        ClusterSimulation simulation = ClusterSimulation.withLateWrites(seed);
        return simulation.hasTransactions() ? simulation.run() : new EventCounts();
    }
}
