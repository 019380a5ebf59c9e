/** The commands that connect to a database with a node's settings, such as {@code rowlock sql}. */
@NullMarked
package io.rowlock.node.command.sql;

import org.jspecify.annotations.NullMarked;
