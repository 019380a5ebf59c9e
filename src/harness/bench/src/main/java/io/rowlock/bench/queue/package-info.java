/** Benchmarks of the consumer protocol and of share groups. */
@NullMarked
package io.rowlock.bench.queue;

import org.jspecify.annotations.NullMarked;
