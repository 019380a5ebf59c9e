/** The root command: settings as arguments, {@code --help}, {@code --version} and the commands that need no cluster. */
@NullMarked
package io.rowlock.node.command;

import org.jspecify.annotations.NullMarked;
