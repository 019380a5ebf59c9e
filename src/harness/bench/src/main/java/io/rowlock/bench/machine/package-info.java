/** Sets up the conditions of a measurement: the speed of syncs, and the state of free memory. */
@NullMarked
package io.rowlock.bench.machine;

import org.jspecify.annotations.NullMarked;
