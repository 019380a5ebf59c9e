/** Handlers that describe the cluster's nodes, topics and partitions, as seen through one listener. */
@NullMarked
package io.rowlock.broker.topic.metadata;

import org.jspecify.annotations.NullMarked;
