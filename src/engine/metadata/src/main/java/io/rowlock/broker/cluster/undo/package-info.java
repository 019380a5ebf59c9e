/** The stored state of deleting a topic into the bucket, and of restoring it. */
@NullMarked
package io.rowlock.broker.cluster.undo;

import org.jspecify.annotations.NullMarked;
