/** Connects to PostgreSQL without the JVM's time zone. */
@NullMarked
package io.rowlock.node.command.sql.driver;

import org.jspecify.annotations.NullMarked;
