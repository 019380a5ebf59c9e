/** Produce: validates batches, passes them to the owner threads, and responds when all appends are done. */
@NullMarked
package io.rowlock.broker.records.produce;

import org.jspecify.annotations.NullMarked;
