package io.rowlock.broker.coordinator.slot;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.store.PollHints;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A {@link CoordinatorCluster} backed by the metadata image. */
public final class MetadataCoordinatorCluster implements CoordinatorCluster {

    private final int self;
    private final Supplier<MetadataImage> image;
    private final PollHints hints;
    private final LongSupplier brokerEpoch;
    private final BooleanSupplier steady;
    private final BooleanSupplier isolated;
    private final BooleanSupplier stale;

    /**
     * @param self this node
     * @param image supplies the latest image
     * @param brokerEpoch of the latest registration of this process
     * @param steady see {@link #mayTakeExpiredSlots}
     * @param isolated see {@link #isIsolated}
     * @param stale whether this node is demoted and cannot follow the metadata. It would take its slots back for ever
     */
    public MetadataCoordinatorCluster(
            int self,
            Supplier<MetadataImage> image,
            PollHints hints,
            LongSupplier brokerEpoch,
            BooleanSupplier steady,
            BooleanSupplier isolated,
            BooleanSupplier stale) {
        this.self = self;
        this.image = image;
        this.hints = hints;
        this.brokerEpoch = brokerEpoch;
        this.steady = steady;
        this.isolated = isolated;
        this.stale = stale;
    }

    @Override
    public long brokerEpoch() {
        return brokerEpoch.getAsLong();
    }

    @Override
    public boolean isFenced() {
        if (stale.getAsBoolean()) {
            return true;
        }
        NodeInfo node = image.get().node(self);
        long mine = brokerEpoch();
        return node != null
                && (node.brokerEpoch() > mine || (node.brokerEpoch() == mine && node.state() == NodeState.FENCED));
    }

    @Override
    public boolean isIsolated() {
        return isolated.getAsBoolean();
    }

    @Override
    public boolean mayTakeExpiredSlots() {
        return steady.getAsBoolean();
    }

    @Override
    public Set<Integer> activeNodes() {
        Set<Integer> active = new HashSet<>();
        for (NodeInfo node : image.get().nodes()) {
            if (node.isActive()) {
                active.add(node.id());
            }
        }
        Set<Integer> healthy = new HashSet<>(active);
        healthy.removeIf(node -> Demotion.isDemoted(image.get(), node));
        return healthy.isEmpty() ? active : healthy;
    }

    @Override
    public boolean hasLeft(int nodeId, long registered) {
        if (Demotion.isDemoted(image.get(), nodeId) && !activeNodes().contains(nodeId)) {
            return true;
        }
        NodeInfo node = image.get().node(nodeId);
        return node != null && !node.isServing() && node.brokerEpoch() >= registered;
    }

    @Override
    public boolean slotsMayHaveChanged() {
        return hints.takeSlotChange();
    }
}
