/** Runs the side-by-side comparison of Rowlock and Apache Kafka. */
@NullMarked
package io.rowlock.bench.comparison;

import org.jspecify.annotations.NullMarked;
