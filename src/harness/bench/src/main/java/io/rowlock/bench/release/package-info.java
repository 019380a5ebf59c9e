/** Compares this build with the previous release and with Apache Kafka, on the work that a release must not slow down. */
@NullMarked
package io.rowlock.bench.release;

import org.jspecify.annotations.NullMarked;
