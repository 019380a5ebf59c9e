/** The metrics that a node exports in addition to the broker's. */
@NullMarked
package io.rowlock.node.metrics;

import org.jspecify.annotations.NullMarked;
