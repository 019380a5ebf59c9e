/** The connector held against SmallRye's for Kafka: the same applications, through either, at the same broker. */
@NullMarked
package io.rowlock.connector;

import org.jspecify.annotations.NullMarked;
