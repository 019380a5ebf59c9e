package io.rowlock.bench.failover;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.systemtest.process.ServerProcess;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * One kind of fault on one kind of cluster.
 *
 * @param name the series name in the results file
 * @param title the title in the table
 * @param runs how often the fault is measured
 * @param cluster starts 3 nodes
 * @param usesDefaultTimeouts false for a request timeout of 500 ms. With a silent node, the default would measure only
 *     the client's timeout
 */
record FailoverScenario(String name, String title, int runs, Starter cluster, boolean usesDefaultTimeouts) {

    /** Starts a cluster on fresh data. */
    @FunctionalInterface
    interface Starter {
        Running start();
    }

    /**
     * A running cluster. Node ids start at 1.
     *
     * @param nodes in id order
     * @param fault injects the fault into a node, and returns when it is in effect
     * @param repair removes the fault, and returns when the node serves again
     * @param close stops all processes
     */
    record Running(
            List<? extends ServerProcess> nodes, IntConsumer fault, IntConsumer repair, BenchTarget.Closer close) {}
}
