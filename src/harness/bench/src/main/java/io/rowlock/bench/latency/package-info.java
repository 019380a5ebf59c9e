/** Measures latency for minutes, so that it includes the stalls that background work causes. */
@NullMarked
package io.rowlock.bench.latency;

import org.jspecify.annotations.NullMarked;
