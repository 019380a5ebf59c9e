/** Defines the cases and workloads of the side-by-side comparison. */
@NullMarked
package io.rowlock.bench.workload;

import org.jspecify.annotations.NullMarked;
