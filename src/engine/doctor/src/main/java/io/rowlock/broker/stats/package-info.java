/** Reads the metrics of other nodes. */
@NullMarked
package io.rowlock.broker.stats;

import org.jspecify.annotations.NullMarked;
