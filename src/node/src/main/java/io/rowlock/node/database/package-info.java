/** Connections to PostgreSQL: their configuration, their checks at startup, and their replacement after a failover. */
@NullMarked
package io.rowlock.node.database;

import org.jspecify.annotations.NullMarked;
