package io.rowlock.broker.assembly;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeDefaults;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.BrokerSettings;
import java.util.List;
import java.util.function.Supplier;

/**
 * The effective broker settings: the static ones with the {@link NodeDefaults}, overridden by the dynamic ones. Any thread may read
 * them. Calls of {@link #apply} must not overlap.
 */
public final class DynamicBrokerSettings implements Supplier<BrokerSettings> {

    private static final System.Logger LOG = System.getLogger(DynamicBrokerSettings.class.getName());

    /** Receives changes of the settings. */
    @FunctionalInterface
    public interface Listener {
        void onChange(BrokerSettings before, BrokerSettings now);
    }

    private final BrokerSettings staticSettings;
    private final int self;
    private final Listener listener;
    private volatile BrokerSettings current;

    public DynamicBrokerSettings(BrokerSettings staticSettings, int self, Listener listener) {
        this.staticSettings = staticSettings;
        this.self = self;
        this.listener = listener;
        this.current = staticSettings;
        staticSettings.ineffective().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
    }

    @Override
    public BrokerSettings get() {
        return current;
    }

    public void apply(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        BrokerOverrides overrides = next.brokerOverrides();
        boolean overridden = delta.brokerOverrides() != null && !overrides.equals(previous.brokerOverrides());
        if (!overridden && !NodeDefaults.differ(previous, next)) {
            return;
        }
        BrokerSettings before = current;
        BrokerSettings now = NodeDefaults.applyTo(staticSettings, self, next)
                .withUsable(
                        overrides,
                        self,
                        unusable -> LOG.log(
                                System.Logger.Level.ERROR,
                                "Ignoring a dynamic broker setting: {0}",
                                unusable.getMessage()));
        current = now;
        if (overridden) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Dynamic broker settings: {0} for all nodes, {1} for this node",
                    overrides.allNodes(),
                    overrides.ofNode(self));
        }
        List<String> known = before.ineffective();
        now.ineffective().stream()
                .filter(warning -> !known.contains(warning))
                .forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        listener.onChange(before, now);
    }
}
