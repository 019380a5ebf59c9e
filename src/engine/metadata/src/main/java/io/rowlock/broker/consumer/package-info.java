/** One model of the groups, queues, SQL positions and sinks that consume a topic. */
@NullMarked
package io.rowlock.broker.consumer;

import org.jspecify.annotations.NullMarked;
