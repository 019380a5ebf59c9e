/**
 * The {@link io.rowlock.broker.group.store.GroupStore} in PostgreSQL. It uses plain SQL and one statement for each batch,
 * because clients wait for every write.
 *
 * <p>Lock order: slots in ascending order, then groups, then offsets. The {@code rowlock.cluster} row is never locked.
 */
@NullMarked
package io.rowlock.node.group;

import org.jspecify.annotations.NullMarked;
