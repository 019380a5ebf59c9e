package io.rowlock.broker.cluster.store;

import java.util.UUID;

/**
 * One version of the metadata, as nobody can mistake it for another one: a store that was put back to an older state gives the
 * same numbers once more.
 *
 * @param clusterId Kafka's cluster id
 * @param timeline changes whenever somebody finds that the store was put back
 * @param version within the history
 * @param changeId made at random for the change that made this version
 */
public record TimelinePosition(String clusterId, UUID timeline, long version, UUID changeId) {}
