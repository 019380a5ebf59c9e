/** The command line: settings as arguments, {@code --help}, {@code --version} and the list of commands. */
@NullMarked
package io.rowlock.node.cli;

import org.jspecify.annotations.NullMarked;
