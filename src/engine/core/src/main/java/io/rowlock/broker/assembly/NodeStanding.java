package io.rowlock.broker.assembly;

import io.rowlock.broker.cluster.membership.Membership;
import java.util.function.BooleanSupplier;

/**
 * What a node knows about its own place in the cluster. Thread-safe.
 *
 * @param mayBeFenced whether other nodes may have fenced this one without its knowledge
 * @param isMetadataStale whether other nodes lead partitions that this one takes for its own
 */
public record NodeStanding(Membership membership, BooleanSupplier mayBeFenced, BooleanSupplier isMetadataStale) {}
