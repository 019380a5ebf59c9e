/** Runs the same applications on this connector and on SmallRye's Kafka connector, against the same broker. */
@NullMarked
package io.rowlock.connector;

import org.jspecify.annotations.NullMarked;
