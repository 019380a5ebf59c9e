/** Tests of the calculations, options and helpers of the benchmarks. */
@NullMarked
package io.rowlock.bench;

import org.jspecify.annotations.NullMarked;
