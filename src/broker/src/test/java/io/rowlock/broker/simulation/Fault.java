package io.rowlock.broker.simulation;

import java.time.Duration;

/** A fault that a simulation can inject. */
@FunctionalInterface
interface Fault {

    /** Goes wrong now, with {@code node}. Whatever it breaks for a while it mends by itself, by {@link FaultWindow#later}. */
    void strike(FaultWindow trouble, SimNode node);

    /**
     * One kind of fault, which has chance to itself: what others do does not change when one is added.
     *
     * @param name decides, with the cluster's seed, when it strikes
     * @param clustersPerMille of so many clusters it is a part. The others show what it would cover up.
     * @param pause between two strikes on average
     */
    record Kind(String name, int clustersPerMille, Duration pause, Fault fault) {
        Kind(String name, int clustersPerMille, int pauseSeconds, Fault fault) {
            this(name, clustersPerMille, Duration.ofSeconds(pauseSeconds), fault);
        }
    }
}
