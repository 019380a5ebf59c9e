package io.rowlock.node.boot;

import io.rowlock.broker.BrokerHealth;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.ports.Scheduler;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/** What serves clients, once the node is a member of its cluster. */
public interface Engine {

    /**
     * What the engine works with; all of it outlives the engine.
     *
     * @param directory locked; the engine marks the clean shutdown when it has closed all logs
     * @param membership kept by the node, which stops the engine when another process has its id
     * @param metadata shows the node's registration already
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
            GroupStore groupStore,
            MetadataCache metadata) {}

    /**
     * Opens the logs and the listeners; blocks until clients are served. Throws {@link StartupException} for what the
     * operator can mend, and then has closed all that it opened.
     */
    void start(Context context) throws Exception;

    /** What is wrong with it; null unless it runs. Any thread. */
    @Nullable
    BrokerHealth health();

    /** Tells what it does and has done, if it runs. Any thread that may wait for a moment. */
    void read(MetricSink sink);

    /** Closes the listeners and the logs; blocks until everything acknowledged is safe. */
    void stop() throws Exception;
}
