package io.rowlock.broker.demotion;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Relieves demoted nodes of the partitions that no longer need them, and of new ones. The healthy node with the lowest id does it.
 * One check runs at a time.
 */
final class DemotionSweep {
    private final DemotionContext node;
    private long cleanVersion;

    DemotionSweep(DemotionContext node) {
        this.node = node;
    }

    CompletionStage<?> check() {
        MetadataImage image = node.image();
        if (image.version() != cleanVersion) {
            for (int demoted :
                    Demotion.causes(image.entries().get(Demotion.STORED)).keySet()) {
                if (isInCharge(image) && canRelieve(image, demoted)) {
                    return node.leadership().relieveDemoted(demoted);
                }
            }
            cleanVersion = image.version();
        }
        return CompletableFuture.completedFuture(null);
    }

    private boolean isInCharge(MetadataImage image) {
        return Demotion.isHealthy(image, node.id())
                && image.nodes().stream()
                        .noneMatch(other -> other.id() < node.id() && Demotion.isHealthy(image, other.id()));
    }

    private static boolean canRelieve(MetadataImage image, int demoted) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(p -> !Demotion.relieve(p, demoted, id -> Demotion.isHealthy(image, id))
                        .equals(p));
    }
}
