package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.feature.FeatureLevels;
import java.time.Duration;
import java.util.SortedSet;

/** The result of a {@linkplain MetadataStore#register registration}. */
public sealed interface RegistrationResult {

    /**
     * The node id is this directory's.
     *
     * @param clusterId Kafka's cluster id: 22 characters of base64
     * @param brokerEpoch larger than any given out before in this cluster
     * @param version metadata version that contains the registration
     */
    record Registered(String clusterId, long brokerEpoch, long version) implements RegistrationResult {}

    /** Another data directory holds this node id, and its lease runs for {@code remaining} more. */
    record HeldByOther(Duration remaining) implements RegistrationResult {}

    /** The cluster has finalized these levels, and the node does not support them. */
    record UnsupportedFeatures(FeatureLevels levels) implements RegistrationResult {}

    /** These nodes have a lease, and run a release that lacks the {@linkplain FeatureLevels#FLOOR floor} of this one. */
    record OlderNodesRunning(SortedSet<Integer> nodeIds) implements RegistrationResult {

        /** Tells the operator what to do. */
        public String advice() {
            return "The nodes " + nodeIds + " run a release before " + FeatureLevels.FLOOR_RELEASE
                    + ", and this release cannot run beside them. Upgrade all nodes to " + FeatureLevels.FLOOR_RELEASE
                    + " first, or stop all of them and then start them with this release. After a crash, wait until"
                    + " their leases have expired. See docs/manage/upgrade.md.";
        }
    }
}
