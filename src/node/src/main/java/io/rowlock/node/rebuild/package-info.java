/**
 * Rebuilds a lost database from the nodes' data directories. Each node stores a metadata snapshot in its directory. The rebuild
 * merges the snapshots with the partition directories, and leaves the election of leaders to the recovery after a restore.
 */
@NullMarked
package io.rowlock.node.rebuild;

import org.jspecify.annotations.NullMarked;
