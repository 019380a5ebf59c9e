/** The {@code produce} and {@code consume} commands. */
@NullMarked
package io.rowlock.node.cli.records;

import org.jspecify.annotations.NullMarked;
