package io.rowlock.bench.failover;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.systemtest.process.ServerProcess;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * One kind of fault on one kind of cluster, as often as it is to be measured.
 *
 * @param name of the series
 * @param title for the reader
 * @param runs how many of them
 * @param cluster starts three nodes
 * @param usesDefaultTimeouts whether clients have their default limits of time; else they give a request half a second, since one that waits for a silent node
 *     measures its own patience
 */
record FailoverScenario(String name, String title, int runs, Starter cluster, boolean usesDefaultTimeouts) {

    /** Starts a cluster on fresh data. */
    @FunctionalInterface
    interface Starter {
        Running start();
    }

    /**
     * A cluster that runs. Nodes are known by their ids, from 1 on.
     *
     * @param nodes in the order of their ids
     * @param fault makes it happen to a node, and returns when it has
     * @param repair ends it, and returns when the node serves again
     * @param close ends all processes
     */
    record Running(
            List<? extends ServerProcess> nodes, IntConsumer fault, IntConsumer repair, BenchTarget.Closer close) {}
}
