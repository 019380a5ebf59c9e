/** Connects the connector's exactly-once and outbox modes to the application's JTA transactions and datasources. */
@NullMarked
package io.rowlock.quarkus.runtime.sql;

import org.jspecify.annotations.NullMarked;
