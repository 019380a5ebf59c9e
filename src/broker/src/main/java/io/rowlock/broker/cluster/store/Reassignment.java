package io.rowlock.broker.cluster.store;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where somebody wants a partition to be (KIP-455).
 *
 * @param replicas registered nodes, one at least and each once, in order of preference; null to have a reassignment that is
 *     under way cancelled
 * @param allowReplicationFactorChange whether there may be more or fewer of them than the partition has or is to have (KIP-860)
 */
public record Reassignment(@Nullable List<Integer> replicas, boolean allowReplicationFactorChange) {

    public Reassignment {
        replicas = replicas == null ? null : List.copyOf(replicas);
    }
}
