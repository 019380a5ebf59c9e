/** Scrubs the replicas of a node, and repairs their damage from other replicas or the bucket. */
@NullMarked
package io.rowlock.broker.repair;

import org.jspecify.annotations.NullMarked;
