/**
 * The {@link io.rowlock.broker.cluster.store.MetadataStore} and {@link io.rowlock.broker.cluster.store.LeadershipStore} in PostgreSQL: Panache for nodes, plain
 * SQL for the rest.
 *
 * <p>Order of locks: the advisory locks of {@link io.rowlock.node.metadata.ClusterLock} and the row of {@code rowlock.cluster} first; then leases, nodes, partitions. A lease renewal takes its own row
 * only, and so does a testimony, before it is decided whether to depose; who is about to depose passes over leases that are being
 * renewed.
 */
@NullMarked
package io.rowlock.node.metadata;

import org.jspecify.annotations.NullMarked;
