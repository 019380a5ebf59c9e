/** Measures many partitions, many groups, large logs and long runs of commits. */
@NullMarked
package io.rowlock.bench.scale;

import org.jspecify.annotations.NullMarked;
