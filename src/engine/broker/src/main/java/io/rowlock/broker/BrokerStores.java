package io.rowlock.broker;

import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;

/** The stores that all nodes share. */
public record BrokerStores(MetadataStore metadata, CoordinatorStore groups, LeadershipStore leadership) {}
