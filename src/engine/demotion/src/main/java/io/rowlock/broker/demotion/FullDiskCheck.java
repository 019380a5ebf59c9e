package io.rowlock.broker.demotion;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Demotes this node while its disk is full, and speeds up retention while any disk is. One check runs at a time. */
final class FullDiskCheck {

    /** More than {@link DiskReserve#lacksSpace} shows after one rejected append. */
    private static final int CHECKS_UNTIL_DEMOTION = 3;

    private static final int TICKS_PER_RELIEF = 2;

    private final DemotionContext node;
    private long fullChecks;
    private long ticks;

    FullDiskCheck(DemotionContext node) {
        this.node = node;
    }

    /** Separate from {@link #check}, because the store may be on the full disk. */
    void relieve() {
        if (++ticks % TICKS_PER_RELIEF == 0
                && (node.reserve().lacksSpace()
                        || Demotion.causes(node.image().entries().get(Demotion.STORED))
                                .containsValue(Demotion.Cause.FULL_DISK))) {
            node.fullDiskRelief().run();
        }
    }

    CompletionStage<?> check() {
        fullChecks = node.reserve().lacksSpace() ? fullChecks + 1 : 0;
        return fullChecks >= CHECKS_UNTIL_DEMOTION && mayDemote(node.image())
                ? node.leadership().demote(node.id(), node.membership().brokerEpoch(), Demotion.Cause.FULL_DISK)
                : CompletableFuture.completedFuture(null);
    }

    private boolean mayDemote(MetadataImage image) {
        Demotion.Cause cause = Demotion.causeOf(image, node.id());
        return (cause == null || cause.compareTo(Demotion.Cause.FULL_DISK) < 0)
                && image.nodes().stream()
                        .anyMatch(other -> other.id() != node.id() && Demotion.isHealthy(image, other.id()));
    }
}
