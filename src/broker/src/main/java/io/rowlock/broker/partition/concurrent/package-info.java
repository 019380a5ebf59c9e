/** Batching of work with one batch in flight. */
@NullMarked
package io.rowlock.broker.partition.concurrent;

import org.jspecify.annotations.NullMarked;
