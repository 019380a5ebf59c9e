/** Measures failover times. */
@NullMarked
package io.rowlock.bench.failover;

import org.jspecify.annotations.NullMarked;
