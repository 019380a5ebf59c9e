package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.rollcall.RollCall;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** Ends a roll call that waits only for nodes which an operator has drained and stopped. */
public final class DrainedNodes {

    private DrainedNodes() {}

    /**
     * Returns the roll call without its missing nodes if all of them are drained, and otherwise unchanged.
     *
     * <p>The store alone cannot show that. A drained node may have returned and taken over partitions in the lost commits. Their former
     * leaders saw that happen, so every other node must first have confirmed the store.
     */
    public static RollCall excuse(RollCall call, MetadataReader store) {
        Set<Integer> missing = new HashSet<>(call.waitsFor());
        missing.addAll(call.givenUp());
        boolean confirmed = call.finding() == RollCall.Finding.NONE || call.finding() == RollCall.Finding.TRUSTED;
        return confirmed && !missing.isEmpty() && areDrained(missing, store)
                ? RollCall.ended(call.incarnation())
                : call;
    }

    /** Without a cordon, an empty node may have run alone, and have received a new topic that no other node saw. */
    private static boolean areDrained(Set<Integer> ids, MetadataReader store) {
        Nodes nodes = store.nodes();
        return !ids.containsAll(nodes.byId().keySet())
                && Collections.disjoint(nodes.serving(), ids)
                && ReassignmentConfigs.cordoned(store.brokerConfigs().allNodes())
                        .containsAll(ids)
                && !store.recoveryStatus().anyRecovering()
                && store.partitionsOn(ids).isEmpty();
    }
}
