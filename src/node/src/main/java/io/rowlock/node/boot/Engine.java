package io.rowlock.node.boot;

import io.rowlock.broker.BrokerHealth;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.rebuild.SnapshotWriter;
import io.rowlock.ports.Scheduler;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/** The component that serves clients once the node has joined its cluster. */
public interface Engine {

    /**
     * The components that the engine uses. All of them outlive it.
     *
     * @param directory locked; the engine marks the clean shutdown when it has closed all logs
     * @param membership maintained by the node, which stops the engine if another process takes its id
     * @param metadata already contains the node's registration
     */
    record Context(
            NodeSettings settings,
            LogEnvironment environment,
            Scheduler scheduler,
            Vertx vertx,
            LogDirectory directory,
            Membership membership,
            MetadataStore store,
            LeadershipStore leadershipStore,
            CoordinatorStore groupStore,
            MetadataCache metadata,
            SnapshotWriter snapshot) {}

    /**
     * Opens the logs and the listeners, and blocks until clients are served. Throws {@link StartupException} for a
     * problem that the operator can fix, after closing all that it opened.
     */
    void start(Context context) throws Exception;

    /** The health checks, or null if the engine is not running. Any thread. */
    @Nullable
    BrokerHealth health();

    /** The gateway for HTTP requests, or null if the engine is not running. Any thread. */
    @Nullable
    BrokerGateway gateway();

    /** The metrics of the nodes and their clients, or null if the engine is not running. Any thread. */
    @Nullable
    NodeStats stats();

    /** Writes the metrics to {@code sink}, if the engine is running. May block briefly. */
    void read(MetricSink sink);

    /** Closes the listeners and the logs. Blocks until all acknowledged records are durable. */
    void stop() throws Exception;
}
