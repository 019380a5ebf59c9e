/** The command {@code rowlock sql}, which runs statements in the cluster's database. */
@NullMarked
package io.rowlock.node.command.sql;

import org.jspecify.annotations.NullMarked;
