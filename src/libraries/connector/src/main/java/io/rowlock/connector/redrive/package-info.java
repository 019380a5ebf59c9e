/** Reads the dead letters that a redrive returns to a channel's group. */
@NullMarked
package io.rowlock.connector.redrive;

import org.jspecify.annotations.NullMarked;
