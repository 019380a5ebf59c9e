/** A service that books each payment once and produces a receipt: with Rowlock, or with Kafka and Debezium. */
@NullMarked
package io.rowlock.serviceapp;

import org.jspecify.annotations.NullMarked;
