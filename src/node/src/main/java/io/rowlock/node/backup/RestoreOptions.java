package io.rowlock.node.backup;

import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.config.BrokerSettings;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a {@link Restore}.
 *
 * @param clusterId null for the only cluster in the bucket
 * @param manifest null for any number
 * @param before null for any time
 * @param nodeId of the node whose settings the command has
 * @param nodes all nodes of the new cluster, or empty if they are unknown
 * @param ignoreDamage whether to finish without the objects that are missing or damaged
 * @param broker that node's static settings
 * @param isDrill whether the new cluster must not reach the sources of its links, as even a paused link would
 */
public record RestoreOptions(
        @Nullable String clusterId,
        @Nullable Long manifest,
        @Nullable Instant before,
        int nodeId,
        Set<Integer> nodes,
        boolean ignoreDamage,
        BrokerSettings broker,
        boolean isDrill) {

    boolean allows(ManifestId id) {
        return (manifest == null || manifest == id.number())
                && (before == null || Instant.ofEpochMilli(id.startedAtMillis()).isBefore(before));
    }

    boolean allows(RestoreOrigin origin) {
        return (clusterId == null || clusterId.equals(origin.clusterId())) && allows(origin.manifest());
    }

    String describeLimit() {
        return (manifest == null ? "" : " with the manifest " + manifest)
                + (before == null ? "" : " that began before " + before);
    }
}
