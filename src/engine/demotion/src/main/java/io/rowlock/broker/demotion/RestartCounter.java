package io.rowlock.broker.demotion;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.store.DemotionOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Demotes the peers that keep registering without a controlled shutdown. The peers count, because a node may crash before it could.
 * The counts are only in memory, so restarts of the whole cluster demote no node. Thread-safe and non-blocking.
 */
final class RestartCounter implements MetadataCache.Listener {
    private static final System.Logger LOG = System.getLogger(RestartCounter.class.getName());
    private static final Duration WINDOW = Duration.ofMinutes(15);

    private record Restart(int node, long brokerEpoch, long atNanos) {}

    private final DemotionContext node;
    /** Only the listener uses it. */
    private final List<Restart> restarts = new ArrayList<>();
    /** The latest restarts of the nodes to demote. */
    private final NavigableMap<Integer, Restart> due = new ConcurrentSkipListMap<>();
    /** The same for the nodes that the rack rule keeps from being demoted. */
    private final Map<Integer, Restart> rejected = new ConcurrentSkipListMap<>();

    RestartCounter(DemotionContext node) {
        this.node = node;
    }

    @Override
    public void onChange(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (!node.membership().isSteady()) {
            // While PostgreSQL fails, healthy nodes repeat registrations whose outcome they do not know.
            return;
        }
        for (NodeInfo now : delta.nodes()) {
            NodeInfo before = previous.node(now.id());
            if (before != null
                    && now.id() != node.id()
                    && before.brokerEpoch() != now.brokerEpoch()
                    && (before.isActive() || before.state() == NodeState.FENCED)) {
                count(now);
            }
        }
    }

    private void count(NodeInfo peer) {
        Restart latest = new Restart(peer.id(), peer.brokerEpoch(), node.clock().monotonicNanos());
        restarts.removeIf(restart -> isOlder(restart, WINDOW));
        restarts.add(latest);
        int limit = node.settings().restarts();
        if (limit > 0
                && restarts.stream()
                                .filter(restart -> restart.node() == peer.id())
                                .count()
                        >= limit) {
            due.put(peer.id(), latest);
        }
    }

    private boolean isOlder(Restart restart, Duration age) {
        return node.clock().monotonicNanos() - restart.atNanos() > age.toNanos();
    }

    CompletionStage<?> check() {
        MetadataImage image = node.image();
        rejected.values()
                .removeIf(restart -> isOlder(restart, WINDOW)
                        || image.node(restart.node()) == null
                        || Demotion.isDemoted(image, restart.node()));
        // Such a node would have passed its probation by now.
        due.values()
                .removeIf(
                        restart -> isOlder(restart, node.settings().probation().plus(DiskProbe.INTERVAL)));
        Map.Entry<Integer, Restart> first = due.firstEntry();
        if (first == null) {
            return CompletableFuture.completedFuture(null);
        }
        Restart restart = first.getValue();
        return node.leadership()
                .demote(restart.node(), restart.brokerEpoch(), Demotion.Cause.RESTARTS)
                .thenAccept(outcome -> {
                    due.remove(restart.node(), restart);
                    if (outcome == DemotionOutcome.OTHER_RACK) {
                        rejected.put(restart.node(), restart);
                        LOG.log(System.Logger.Level.WARNING, describeRejection(restart.node()));
                    }
                });
    }

    void report(AlertSink alerts) {
        rejected.keySet().forEach(peer -> alerts.report(AlertKind.NODE_RESTARTING, "", describeRejection(peer)));
    }

    private static String describeRejection(int peer) {
        return "Node " + peer + " kept restarting, but was not demoted, because "
                + DemotionOutcome.OTHER_RACK.obstacle() + ".";
    }
}
