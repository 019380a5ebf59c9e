/** Compares transactions and exactly-once Kafka Streams with Apache Kafka. */
@NullMarked
package io.rowlock.bench.transaction;

import org.jspecify.annotations.NullMarked;
