package io.rowlock.broker.assembly;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.metrics.MetricSink;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Connects one feature to a broker. Its constructor creates the feature's parts and registers its peer services.
 *
 * <p>The broker starts in four phases, from {@link #start} to {@link #startServing}. It runs each phase for all features,
 * in the order of their list. It may stop after any phase.
 */
public interface FeatureAssembly {

    /** Declares the feature's APIs. Each listener calls it once, and gets handlers of its own. */
    default void serve(ApiRegistry apis) {}

    /** The metadata is loaded, and the logs are opening. A metadata listener that is added here sees the partitions of each change. */
    default void start() {}

    /** The peer listeners are open. A broker without one skips this phase. */
    default void joinPeers(PeerContext peers) {}

    /**
     * The partitions are served. The feature loads the state that its clients need.
     *
     * @return completes when that state is loaded. The broker waits only briefly for it, so requests must be rejected until then
     */
    default CompletionStage<Void> load(NodeStanding standing) {
        return CompletableFuture.completedFuture(null);
    }

    /** The client listeners are open. */
    default void startServing() {}

    /** Writes the feature's metrics. */
    default void read(MetricSink sink) {}

    /** Reports the feature's current problems. Must not block. */
    default void report(AlertSink alerts) {}

    /** A controlled shutdown begins, and the listeners still serve. Must not block. */
    default void beginShutdown() {}

    /** Ends the feature's background work, after the listeners have stopped. Must not block. */
    default void stop() {}
}
