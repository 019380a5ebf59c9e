package io.rowlock.broker.assembly;

import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;

/** The stores of the cluster's metadata, which every feature may use. */
public record MetadataStores(MetadataStore metadata, LeadershipStore leadership) {}
