/** Compares the outbox relay with Debezium, Kafka Connect and Apache Kafka. */
@NullMarked
package io.rowlock.bench.outbox;

import org.jspecify.annotations.NullMarked;
