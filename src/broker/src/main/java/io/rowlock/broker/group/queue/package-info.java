/** The queue that orders, batches, retries and times out a shard's store operations. */
@NullMarked
package io.rowlock.broker.group.queue;

import org.jspecify.annotations.NullMarked;
