/** Incoming channels that take their records from an inbox in SQL. */
@NullMarked
package io.rowlock.connector.inbox;

import org.jspecify.annotations.NullMarked;
