/** Benchmarks Rowlock and Apache Kafka on the same machine, in the same run, with the same clients. */
@NullMarked
package io.rowlock.bench;

import org.jspecify.annotations.NullMarked;
