package io.rowlock.broker.admin.configs;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeDefaults;
import io.rowlock.broker.config.RetentionDefaults;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import java.time.Duration;
import java.util.Map;

/**
 * Keeps this node's {@link NodeDefaults} stored. Its registration cannot store them, because a rolling upgrade raises the feature level
 * only after most nodes have registered.
 */
public final class NodeDefaultsAssembly implements FeatureAssembly {

    private static final System.Logger LOG = System.getLogger(NodeDefaultsAssembly.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final BrokerContext node;
    private final Map<String, String> own;
    private final PeriodicTask storing;

    public NodeDefaultsAssembly(BrokerContext node) {
        this.node = node;
        this.own = RetentionDefaults.setIn(node.staticSettings());
        OutageLogger outage = new OutageLogger(node.clock(), LOG, "Storing this node's default retention");
        this.storing = new PeriodicTask(
                node.scheduler(),
                () -> isOutdatedIn(node.image()) ? PAUSE : null,
                () -> node.access()
                        .updateEntries(entries -> NodeDefaults.store(entries, node.id(), own))
                        .thenRun(outage::succeeded),
                outage::failed);
    }

    private boolean isOutdatedIn(MetadataImage image) {
        return !NodeDefaults.of(node.id(), image).equals(own)
                && FeatureLevels.finalizedIn(image).isEnabled(Feature.SAFE_DEFAULTS);
    }

    @Override
    public void start() {
        node.metadata().addListener((previous, next, delta) -> storing.start());
    }

    @Override
    public void report(AlertSink alerts) {
        Map<String, String> imposed = NodeDefaults.imposedOn(node.staticSettings(), node.id(), node.image());
        if (!imposed.isEmpty()) {
            alerts.report(
                    AlertKind.CONFLICTING_SETTINGS,
                    "",
                    "Node " + node.id() + " has taken over the defaults " + imposed
                            + ", because its own would delete what another registered node retains.");
        }
    }

    @Override
    public void stop() {
        storing.stop();
    }
}
