/** TODO */
@NullMarked
package io.rowlock.broker.partition.metrics;

import org.jspecify.annotations.NullMarked;
