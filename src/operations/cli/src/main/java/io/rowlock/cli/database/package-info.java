/** The {@code database} command. */
@NullMarked
package io.rowlock.cli.database;

import org.jspecify.annotations.NullMarked;
