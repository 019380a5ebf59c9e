/** The state of share-partitions in PostgreSQL. */
@NullMarked
package io.rowlock.node.share;

import org.jspecify.annotations.NullMarked;
